using CalCities.Collab.BillLists;
using CalCities.Collab.Bills;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Changes;

/// <summary>A change in words. Codes names the code sections that an amendment added or dropped, and is empty for others.</summary>
internal sealed record ReportedChange(BillNews News, string Words, string Codes);

/// <summary>What the report can say of one bill. Changes are those of its period, oldest first. Summary may be empty.</summary>
internal sealed record ReportedBill(
    WatchedBill Watched, BillOutlook Outlook, ListEntry Entry, string Summary, ImmutableArray<ReportedChange> Changes)
{
    /// <summary>What the city has recorded or written, if it still holds.</summary>
    public CityPosition? Stated { get; init; }

    public BillView Bill => Watched.Bill;

    public bool HasTwoPositions => CityPosition.Differ(Entry.Position, Stated?.Position);

    public string Ours => ListedPositions.Ours(Stated, Entry.Position) ?? "Not set";

    public string Leagues => ListedPositions.Leagues(Watched.League, Bill.Prints) ?? "None taken";

    public string Status => Outlook.Status.Words is "" ? "Not known" : Outlook.Status.Words;

    /// <summary>Null unless a hearing is set.</summary>
    public string? Hearing()
    {
        if (Outlook is not { Next: { } next, NextDay: { } day } || !next.IsCommittee())
            return null;
        var letters = Outlook.TakesLetters is { } open
            ? $" Letters are due {California.Date(open.LettersDue)}{open.DueMark}."
            : "";
        return $"Hearing in {next.Name} on {California.Date(day)}.{letters}";
    }

    /// <summary>Null for a bill that has ended, is stopped or was just voted on, and for a measure that is not the Legislature's.</summary>
    public string? WayAhead()
    {
        if (Outlook is { Heard: not null } or { Status.HasEnded: true } or { Status.IsStopped: true } || Bill.Number!.Kind is not null)
            return null;
        if (Outlook.NextDay is not null)
            return $"{Outlook.NextInWords}.";
        var ahead = BillSteps.Of(Bill).Skip(1).Where(step => step.State is StepState.Now or StepState.ToCome).Select(step => step.Name);
        var hearing = Outlook.Next?.IsCommittee() is true ? "No hearing is set. " : "";
        return string.Join(", ", ahead) is [_, ..] steps ? $"{hearing}Still ahead: {steps}." : null;
    }
}
