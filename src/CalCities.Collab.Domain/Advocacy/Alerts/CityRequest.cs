using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Alerts;

public enum RequestKind
{
    /// <summary>Staff's words alone say what to do.</summary>
    Any = 0,
    Letter = 1,
    Call = 2,
}

/// <summary>
/// What a city is asked to do on a bill, by an alert or by a hearing's deadline for letters. It names what ends it, and
/// <see cref="WhyOver"/> is the one rule for that.
/// </summary>
/// <param name="Words">The position that it speaks for.</param>
/// <param name="Body">Whose decision it is about: a committee's or floor's code, or a name. Null means whoever decides next.</param>
public sealed record CityRequest(BillId Bill, RequestKind Kind, MotionWords Words, string? Body, DateTimeOffset Since)
{
    /// <summary>The hearing that was set when it was made.</summary>
    public HearingId? Hearing { get; init; }

    /// <summary>Where the bill was when it was made.</summary>
    public BillStage? Stage { get; init; }

    /// <summary>The letter that a hearing's deadline asks for, from when the bill was set and the city had this position.</summary>
    public static CityRequest ForDeadline(HearingId hearing, HearingBillRow bill, PositionFact position) =>
        new(bill.Bill, RequestKind.Letter, position.Words, hearing.Committee, new[] { bill.Told, position.At }.Max() ?? default)
        {
            Hearing = hearing,
        };

    /// <summary>Null while there is still something to do.</summary>
    /// <param name="position">The position in force.</param>
    /// <param name="decisions">What hearings have decided on this bill.</param>
    public AlertEnd? WhyOver(BillFact? bill, PositionFact? position, IEnumerable<(HearingId At, HearingDecision Decision)> decisions)
    {
        if (bill?.Successor is not null)
            return AlertEnd.Renumbered;
        if (position?.OnBallot.Length > 0)
            return AlertEnd.OnBallot;
        if (bill is { HasEnded: true })
            return AlertEnd.MeasureEnded;
        if (position is null or { IsDeclined: true } || !position.AsksAs(Words))
            return AlertEnd.PositionChanged;
        if (PositionFact.IsReplacedSince(Since, bill?.Prints ?? []) || position.IsReplacedOn(bill?.Prints ?? []))
            return AlertEnd.Replaced;
        if (decisions.Any(one => IsEndedBy(one.At, one.Decision)))
            return AlertEnd.Decided;
        return bill?.Stage is { } now && HasMovedOn(now) ? AlertEnd.MovedOn : null;
    }

    /// <summary>A result from before the request doesn't end it: it is then about a second vote.</summary>
    private bool IsEndedBy(HearingId hearing, HearingDecision decision)
    {
        if (hearing == Hearing)
            return true;
        if (hearing.Day < California.Day(Since) || decision.ReportedAt < Since)
            return false;
        return Body is null || Body == hearing.Committee || decision.StopsBill;
    }

    /// <summary>A bill can leave a committee without a vote, or stop at a deadline.</summary>
    private bool HasMovedOn(BillStage now)
    {
        if (Stage is not { } then)
            return false;
        if (now.IsStopped && !then.IsStopped)
            return true;
        return then.Holder is not null && (Body ?? then.Holder) == then.Holder && now.Holder is not null && now.Holder != then.Holder;
    }
}
