using System.Globalization;
using CalCities.Collab.Cities;
using CalCities.Collab.Design;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Subscriptions;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Groups;

/// <summary>One group: its threads, the bills they are about, its meetings and who sits in it.</summary>
public sealed partial class GroupPage : LiveComponent
{
    /// <summary>On a phone, a roster with more seats than this starts out folded.</summary>
    private const int LongRoster = 20;

    private static readonly PageTab Settings = new("settings", "Settings", "keeping");

    private static readonly PageTab[] AllTabs =
    [
        new("discussions", "Discussions"),
        new("meetings", "Meetings", "meetings", "docket", "elections"),
        new("bills", "Bills", "bills", "views"),
        new("people", "People", "own-seat", "own-emails", "roster", "appointees", "cities", "attendance", "next-term"),
    ];

    private Watch<GroupView>? group;
    private IndexWatch<Roster>? roster;
    private IndexWatch<GroupNames>? groups;
    private bool looked;
    private ImmutableArray<CityRow> cities = [];

    [Parameter, EditorRequired] public required string Slug { get; set; }

    [SupplyParameterFromQuery(Name = "tab")] private string? Tab { get; set; }

    [Inject] private GroupQueries Groups { get; set; } = null!;
    [Inject] private CityQueries Cities { get; set; } = null!;

    protected override bool FollowsEveryChange => true;

    private GroupView? view => group?.View;
    private IReadOnlyDictionary<string, GroupRow> names => groups?.Result?.BySlug ?? GroupNames.None;

    /// <summary>Null until it is known which appointers are caucuses.</summary>
    private SeenAppointers? Appointers =>
        groups is { Result: { } all, Viewer: { } viewer } ? new(viewer.Profile, all.BySlug.Values) : null;

    private ImmutableArray<RosterRow>? Rows =>
        roster?.Result is { } found && Appointers is { } seen ? seen.In(view!.Group, VisibleSeats.Among(view, found.Rows)) : null;

    private ImmutableSortedDictionary<string, int> Allotments => Appointers?.In(view!.Group, view.Allotments) ?? view!.Allotments.Clear();

    private bool IsSeated => view!.Seats.ContainsKey(Me.Value);

    private string? RosterNote => view switch
    {
        { HiddenSeats: > 0, Privacy.IsRosterPrivate: true } => "This roster is private. Only officers who agreed to it are listed here.",
        { HiddenSeats: > 0 } => "Members who hide their seats aren’t listed here.",
        { Kind: GroupKind.Caucus } caucus when caucus.Seats.Keys.Any(member => caucus.Privacy.Hides(new(member))) =>
            "This list includes seats that are hidden from people outside the caucus. Don’t share it.",
        _ => null,
    };

    private bool MayVacate(Appointer? by) => group?.Viewer is { } viewer && GroupRights.MayAppoint(viewer.Profile, by);

    /// <summary>Whether who looks fills any seat of this group.</summary>
    private bool MayVacateAny => view is { End: null } && (MayVacate(null) || view.Allotments.Keys.Any(key => MayVacate(new Appointer(key))));

    private int Vacancies => view!.Vacancies;

    /// <summary>How many of a policy committee's voting seats elected officials hold (docs/domain/league.md: they must be the majority); nothing for other bodies.</summary>
    private (int Elected, int Voting) Elected => view is { Kind: GroupKind.PolicyCommittee } && roster?.Result?.Rows is { } rows
        ? (rows.Count(row => RosterPart.Counts(row) && row.IsElected), rows.Count(RosterPart.Counts))
        : default;

    private static string Beginning(NextTerm next) => California.Time(next.Begins) == "12:00 a.m." ? California.Date(next.Begins) : California.DateAndTime(next.Begins);

    private static string Begins(NextTerm next) => next.IsOverdue ? $"was due {Beginning(next)}" : $"begins {Beginning(next)}";

    private string NextSeats(NextTerm next)
    {
        var vacant = GroupDecider.VacanciesIn(view!.Allotments, next.Seats);
        var filled = next.Seats.Count == 0 ? "Nobody is on its roster yet" : $"{Plural.Of(next.Seats.Count, "person", "people")} on its roster";
        return vacant == 0 ? filled : string.Create(CultureInfo.InvariantCulture, $"{filled}, {vacant:N0} vacant");
    }

    protected override async Task Follow()
    {
        var id = new GroupId(Slug);
        if (!id.Stream.IsWellFormed())
        {
            (group, looked) = (null, true);
            return;
        }

        group = await Watch(id);
        looked = true;
        if (view is null)
            return;
        if (cities.IsEmpty && view.Kind is GroupKind.Division or GroupKind.Exchange)
            cities = await Cities.All(Gone);
        roster = await WatchIndex($"groups/{id}", "roster", async _ => new Roster(await Groups.Roster(id)), (_, found) => found);
        groups = await WatchIndex(GroupQueries.TopicOfAll, "names", async _ => new GroupNames((await Groups.All(withEnded: true)).ToDictionary(row => row.Group.Value, StringComparer.Ordinal)), (_, all) => all);
    }

    private PageTab[] OfferedTabs() => MayChange ? [.. AllTabs, Settings] : AllTabs;

    private bool MayChange => view is { End: null } && group?.Viewer is { Profile: var profile }
        && (GroupRights.MayManage(profile) || GroupRights.AllowSoundings.Allows(profile.To(view.Group)));

    private sealed record Roster(ImmutableArray<RosterRow> Rows);

    private sealed record GroupNames(IReadOnlyDictionary<string, GroupRow> BySlug)
    {
        public static readonly IReadOnlyDictionary<string, GroupRow> None = ImmutableDictionary<string, GroupRow>.Empty;
    }
}
