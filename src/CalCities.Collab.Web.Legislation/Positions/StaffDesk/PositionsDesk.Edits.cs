using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.PolicyAreas;
using CalCities.Collab.Security;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Positions.StaffDesk;

/// <summary>The desk's edits of one bill or many. None overwrites what the desk didn't show, and the last can be undone.</summary>
public sealed partial class PositionsDesk
{
    private const int MaxNamed = 10;

    private static readonly Refusal ChangedMeanwhile = new("ChangedMeanwhile",
        "Someone else changed this since you opened the desk. The desk now shows their change. Check it, then try again.");

    private static readonly Refusal NewerDecision = new("NewerDecision",
        "A newer decision stays in force. To put this one on record too, press Edit.");

    private readonly Dictionary<string, PositionDraft> drafts = new(StringComparer.Ordinal);
    private Task earlierEdits = Task.CompletedTask;
    private LastEdit? last;
    private string? said, refused;

    [Inject] private IGrainFactory Grains { get; set; } = null!;

    private static string KeyOf(PositionRow[] some) => string.Join(' ', some.Select(row => row.Now.Id));

    /// <summary>Each bill, and each selection of bills, has its own. One bill's begins with its position.</summary>
    private PositionDraft DraftOf(PositionRow[] some)
    {
        if (!drafts.TryGetValue(KeyOf(some), out var draft))
            drafts[KeyOf(some)] = draft = new(some is [var only] ? only.InForce?.Words : null);
        return draft;
    }

    private void OpenPosition(PositionRow[] some)
    {
        if (DraftOf(some).IsEdited)
            DraftOf(some).IsResumed = true;
        else
            drafts.Remove(KeyOf(some));
        positioning = some;
    }

    private async Task<Refusal?> SetPosition(PositionRow[] some)
    {
        var sent = DraftOf(some).Copy();
        var refusal = await Apply(some, new("position", bill => bill.Said.InForce?.Said, Take, TakeBack));
        // While it was saved, the dialog may have been opened for other bills.
        if (refusal is null && positioning == some)
            positioning = null;
        if (refused is null)
            drafts.Remove(KeyOf(some));
        StateHasChanged();
        return refusal;

        async Task<Outcome> Take(LeagueBill bill)
        {
            if (sent is { Body: not "", Day: { } day } && bill.Said.InForce is { By: not null } newest && newest.At > PositionEntry.On(day))
                return new Outcome.Refused(NewerDecision);
            return await Send(bill, sent.For(bill));
        }

        Task<Outcome> TakeBack(LeagueBill bill, long version) =>
            Send(bill, new PositionCommand.TakeBackEntry(version, "Undone on the Positions desk."));
    }

    private async Task SetTier(PositionRow[] some, Tier? tier) => await Apply(some, new("priority", bill => bill.Said.Tier,
        bill => Send(bill, new PositionCommand.SetTier(tier)), (bill, _) => Send(bill, new PositionCommand.SetTier(bill.Said.Tier))));

    private async Task SetLead(PositionRow[] some, string? lead) => await Apply(some, new("lead", bill => bill.OwnLead,
        bill => Send(bill, new BillReviewCommand.Assign([bill.Id], string.IsNullOrEmpty(lead) ? null : new MemberId(lead))),
        (bill, _) => Send(bill, new BillReviewCommand.Assign([bill.Id], bill.OwnLead))));

    private async Task Mark(PositionRow[] some, GroupId area, Verdict verdict)
    {
        await Apply(some, new("areas", MarkOf,
            bill => Change(bill, new(bill.Id, verdict, Rewrites.Last(bill.Bill.Prints)), MarkOf(bill).Verdict),
            (bill, _) => Change(bill, MarkOf(bill), verdict)));

        BillMark MarkOf(LeagueBill bill) => bill.Review.MarkOf(area, bill.Id);

        Task<Outcome> Change(LeagueBill bill, BillMark to, Verdict shown) => Send(bill, new BillReviewCommand.Mark(area, [new(to, shown)]));
    }

    private Task<Outcome> Send(LeagueBill bill, PositionCommand command) =>
        ExecuteOneOfMany(PositionId.Of(bill.Id), command, waiting => said = waiting);

    private Task<Outcome> Send(LeagueBill bill, BillReviewCommand command) =>
        ExecuteOneOfMany(new BillReviewId(bill.Number.Years), command, waiting => said = waiting);

    /// <summary>Returns the first refusal if no bill took the edit.</summary>
    private Task<Refusal?> Apply(PositionRow[] some, Edit edit) => InTurn(async () =>
    {
        var before = some.ToDictionary(row => row, row => row.Now);
        var (saved, refusal) = await SendAll(before, edit, row => edit.Do(row.Now), "Saved");
        var changed = saved.Where(one => !edit.IsSame(before[one.Key], one.Key.Now)).ToDictionary();
        if (changed.Count > 0)
            last = new(edit, changed.Keys.ToDictionary(row => row, row => row.Now), row => edit.Undo(before[row], changed[row].Version));
        return saved.Count == 0 ? refusal : null;
    });

    private async Task Undo(LastEdit done)
    {
        if (last != done)
            return;
        last = null;
        await grid!.ClearSelection();
        if (await InTurn(async () => (await SendAll(done.After, done.Edit, done.Undo, "Restored")).Refusal) == WebRefusals.NotReached)
            last = done;
    }

    /// <summary>A cell can change faster than it is saved, so each edit waits for the one before it.</summary>
    private Task<Refusal?> InTurn(Func<Task<Refusal?>> work)
    {
        var earlier = earlierEdits;
        var turn = Run();
        earlierEdits = turn;
        return turn;

        async Task<Refusal?> Run()
        {
            await earlier;
            return await work();
        }
    }

    private async Task<(Dictionary<PositionRow, Outcome.Recorded> Saved, Refusal? Refusal)> SendAll(
        Dictionary<PositionRow, LeagueBill> shown, Edit edit, Func<PositionRow, Task<Outcome>> send, string verb)
    {
        (said, refused, last) = ("Saving…", null, null);
        grid!.KeepInPlace(shown.Keys);
        Dictionary<PositionRow, Outcome.Recorded> saved = [];
        List<(Refusal Why, BillNumber Bill)> problems = [];
        await ReadAgain(shown.Keys);
        foreach (var (row, seen) in shown)
        {
            var outcome = edit.IsSame(seen, row.Now) ? await send(row) : new Outcome.Refused(ChangedMeanwhile);
            if (outcome is Outcome.Recorded recorded)
                saved[row] = recorded;
            else
                problems.Add(((outcome as Outcome.Refused)?.Refusal ?? WebRefusals.NotReached, seen.Number));
        }

        if (saved.Count > 0)
            await Grains.GetGrain<IFeedRunner>(IFeedRunner.Key).WaitFor(saved.Values.Max(recorded => recorded.Position));
        await ReadAgain(shown.Keys);
        said = saved.Count == 0 ? null : $"{verb} the {edit.Name} of {NameOf([.. saved.Keys])}.";
        refused = problems.Count == 0 ? null : string.Join(' ', problems.GroupBy(one => one.Why, one => one.Bill).Select(InWords));
        return (saved, problems.Count == 0 ? null : problems[0].Why);
    }

    private static string InWords(IGrouping<Refusal, BillNumber> bills) => string.Join(", ", bills.Take(MaxNamed))
        + (bills.Count() - MaxNamed is > 0 and var more ? $" and {Plural.Of(more, "other")}" : "") + $": {bills.Key.Sentence}";

    /// <param name="Value">The part of a bill that it changes.</param>
    /// <param name="Undo">Gets the bill as it was before, and the version that the edit was recorded at.</param>
    private sealed record Edit(
        string Name, Func<LeagueBill, object?> Value, Func<LeagueBill, Task<Outcome>> Do, Func<LeagueBill, long, Task<Outcome>> Undo)
    {
        public bool IsSame(LeagueBill one, LeagueBill other) => Equals(Value(one), Value(other));
    }

    private sealed record LastEdit(Edit Edit, Dictionary<PositionRow, LeagueBill> After, Func<PositionRow, Task<Outcome>> Undo);
}
