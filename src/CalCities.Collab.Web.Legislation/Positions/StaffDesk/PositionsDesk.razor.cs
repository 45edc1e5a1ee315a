using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Desks;
using CalCities.Collab.Groups;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.PolicyAreas;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.WebUtilities;

namespace CalCities.Collab.Positions.StaffDesk;

/// <summary>Reads the desk's rows, and knows which of its dialogs is open.</summary>
public sealed partial class PositionsDesk
{
    private const string AreasLead = "The lead of its area";

    private Watch<MemberView>? me;
    private DeskGrid<PositionRow>? grid;
    private List<PositionRow>? rows;
    private ImmutableArray<string> sessions = [];
    private ImmutableArray<GroupRow> groups = [];
    private ImmutableArray<MemberRow> staff = [];
    private string? session;
    private PositionRow? edited, noting;
    private PositionRow[]? positioning;
    private Choice? choosing;

    [Inject] private LeagueBills League { get; set; } = null!;
    [Inject] private BillQueries Bills { get; set; } = null!;
    [Inject] private GroupQueries Groups { get; set; } = null!;
    [Inject] private MemberQueries Members { get; set; } = null!;

    private bool MayEdit => me?.Viewer is { } viewer && PositionRights.MayAdvise(viewer.Profile);

    protected override async Task Follow()
    {
        me = await Watch(Me);
        (sessions, groups, staff) = (await Bills.Sessions(Gone), await Groups.All(), await Members.Staff(Gone));
        var asked = QueryHelpers.ParseQuery(new Uri(Navigation.Uri).Query).GetValueOrDefault("session").ToString();
        session ??= sessions.Skip(1).Contains(asked, StringComparer.Ordinal) ? asked : "";
        await ReadSession();
    }

    private static string NameOf(IReadOnlyList<PositionRow> some) =>
        some is [var only] ? only.Now.Number.ToString() : Plural.Of(some.Count, "bill");

    private static string SessionName(string years) => new BillNumber(years, 0, "AB", 1).SessionName();

    private Task ShowSession(string years)
    {
        session = years == sessions[0] ? "" : years;
        return ReadSession();
    }

    private async Task ReadSession()
    {
        var asked = session;
        var bills = await League.OfSession(string.IsNullOrEmpty(asked) ? sessions.FirstOrDefault("") : asked, me!.Viewer, Gone);
        if (asked == session)
            rows = bills.ConvertAll(bill => new PositionRow(bill));
    }

    private async Task ReadAgain(IEnumerable<PositionRow> some)
    {
        var bills = (await League.Read(some.Select(row => row.Now.Id), me!.Viewer, Gone)).ToDictionary(bill => bill.Id);
        foreach (var row in some.Union(rows ?? []))
            row.Now = bills.GetValueOrDefault(row.Now.Id, row.Now);
    }

    private void OpenNote(PositionRow row)
    {
        if (row.Draft is null || row.Draft.Text == row.Draft.Shown)
            row.Draft = new() { Text = row.Note, Shown = row.Note };
        noting = row;
        grid!.KeepInPlace([row]);
    }

    private Task NoteSaved(PositionRow row)
    {
        row.Draft = new() { Text = row.Draft!.Text, Shown = row.Draft.Text };
        noting = noting == row ? null : noting;
        (said, refused, last) = ($"Saved the note on {row.Now.Number}.", null, null);
        return ReadAgain([row]);
    }

    private Task CloseEdited()
    {
        var row = edited;
        edited = null;
        return row is null ? Task.CompletedTask : ReadAgain([row]);
    }

    private IEnumerable<(string Key, string Words, Func<Task> Apply)> OptionsFor(Choice choice)
    {
        var some = choice.Rows;
        if (choice.Column == PositionColumns.Priority)
        {
            foreach (var tier in Enum.GetValues<Tier>())
                yield return (tier.ToString(), PositionWords.Of(tier), () => SetTier(some, tier));
            yield return ("", "No priority", () => SetTier(some, null));
        }
        else if (choice.Column == PositionColumns.Lead)
        {
            foreach (var member in staff)
                yield return (member.Member.Value, member.DisplayName, () => SetLead(some, member.Member.Value));
            yield return ("", AreasLead, () => SetLead(some, ""));
        }
        else
        {
            foreach (var area in groups.Where(group => group.Kind == GroupKind.PolicyCommittee))
            {
                var (inside, name) = (Array.FindAll(some, row => IsIn(row.Now, area.Group)), AreaNames.Short(area.Name));
                if (inside.Length < some.Length)
                    yield return ($"add {area.Group}", $"Add to {name}", () => Mark([.. some.Except(inside)], area.Group, Verdict.Tracked));
                if (inside.Length > 0)
                    yield return ($"remove {area.Group}", $"Remove from {name}", () => Mark(inside, area.Group, Verdict.SetAside));
            }
        }

        static bool IsIn(LeagueBill bill, GroupId area) => bill.Areas.Any(one => one.Group == area);
    }

    private Task Choose(Func<Task> apply)
    {
        if (choosing is null)
            return Task.CompletedTask;
        choosing = null;
        return apply();
    }

    /// <summary>A column whose value is being chosen for these rows.</summary>
    private sealed record Choice(string Column, PositionRow[] Rows);
}
