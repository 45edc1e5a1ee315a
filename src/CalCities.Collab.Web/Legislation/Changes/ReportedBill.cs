using System.Collections.Immutable;
using CalCities.Collab.BillLists;
using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;
using CalCities.Collab.Kernel;
using CalCities.Collab.Letters;
using CalCities.Collab.Meetings;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Changes;

/// <summary>A change in words. Codes names the code sections that an amendment added or dropped, and is empty for others.</summary>
internal sealed record ReportedChange(BillNews News, string Words, string Codes);

/// <summary>What the report can say of one bill. Changes are those of its period, oldest first. Summary may be empty.</summary>
internal sealed record ReportedBill(WatchedBill Watched, ListEntry Entry, string Summary, ImmutableArray<ReportedChange> Changes)
{
    /// <summary>What the city has recorded or written, if it still holds.</summary>
    public CityPosition? Stated { get; init; }

    public LegislativeCalendar Calendar { get; init; } = LegislativeCalendar.Empty;

    public BillView Bill => Watched.Bill;

    public bool HasTwoPositions => CityPosition.Differ(Entry.Position, Stated?.Position);

    /// <summary>What has the council's authority goes before the list, and a contradiction is never hidden.</summary>
    public string Ours => (Stated, Entry.Position) switch
    {
        ({ } stated, { } listed) when HasTwoPositions => $"{MotionText.Of(stated.Position)} (our list says {MotionText.Of(listed)})",
        ({ } stated, _) => MotionText.Of(stated.Position),
        (_, { } listed) => MotionText.Of(listed),
        _ => "Not set",
    };

    public string Leagues
    {
        get
        {
            if (Watched.League is not { InForce.Words.Position: { } position } league)
                return Watched.League?.Suspended is null ? "None taken" : "Being reconsidered";
            var since = league.IsDeclined ? "The Board has since voted No" : PositionWords.Since(league.FreshnessOn(Bill.Prints));
            return since is null ? MotionText.Of(position) : $"{MotionText.Of(position)} ({char.ToLowerInvariant(since[0])}{since[1..]})";
        }
    }

    public string Status => NewerThanHistory is { Bills: [{ Outcome: { } outcome }] } heard
        ? $"{heard.Committee}: {(outcome with { Details = "" }).WithCertainty()}"
        : Bill.Whereabouts.Length > 0 ? Bill.Whereabouts : "Not known";

    /// <summary>A hearing whose result the bill's history, and so its status, doesn't have yet.</summary>
    private HearingRow? NewerThanHistory => Watched.Recent.LastOrDefault(row =>
        row.Bills[0].Outcome is not null && Bill.SessionEnd is null && Bill.History.All(action => action.Date < row.Hearing.Day));

    public string? Hearing(DateOnly today)
    {
        if (Watched.Hearings.FirstOrDefault(row => row.Bills[0].Standing == HearingStanding.Set) is { } set)
        {
            var due = California.Day(set.LettersDue);
            var letters = due < today ? "" : $" Letters are due {California.Date(due)}{(set.IsDueKnown ? "" : " (estimated)")}.";
            return $"Hearing in {set.Committee} on {California.Date(set.Hearing.Day)}.{letters}";
        }

        var announced = Watched.Changes(today).Where(news => news.Kind == BillNewsKind.HearingSet).Min(news => news.Hearing);
        return announced is { } day ? $"Hearing on {California.Date(day)}." : null;
    }

    /// <summary>Null for a bill that has ended, is stopped or was just voted on, and for a measure that is not the Legislature's.</summary>
    public string? WayAhead(DateOnly today)
    {
        if (NewerThanHistory is not null)
            return null;
        var steps = BillSteps.Of(Bill);
        if (BillStatus.Of(Bill).HasEnded || Bill.Number!.Kind is not null || steps.Any(step => step.State == StepState.Stopped))
            return null;
        var ahead = steps.Skip(1).Where(step => step.State is StepState.Now or StepState.ToCome).Select(step => step.Name).ToList();
        if (ahead is ["Governor"] && GovernorsClock.Of(Bill, Calendar) is { } clock && clock.By >= today)
            return $"The Governor has {clock.Until()} to sign or veto it.";
        var hearing = Bill.PlaceNow()?.Secondary == "Committee" ? "No hearing is set. " : "";
        return ahead.Count == 0 ? null : $"{hearing}Still ahead: {string.Join(", ", ahead)}.";
    }
}
