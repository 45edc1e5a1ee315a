using static System.FormattableString;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>The credentials desk: who holds each seat's vote, and the report on that.</summary>
public static class CredentialRules
{
    /// <summary>The subject under which an election is reported.</summary>
    internal const string Election = "Election";

    internal static bool IsElectionResult(this MeetingEvent.Reported report) => report.Subject == Election;

    public static readonly Refusal OnlyTheDesk = new("OnlyTheDesk", "Only the chair and the clerk keep credentials. Ask at the desk.");
    public static readonly Refusal Frozen = new("CredentialsFrozen", "No vote changes hands while one is open. Wait for the close.");
    public static readonly Refusal ChangedHands = new("ChangedHands", "This vote has just changed hands. Look again.");

    public static string Report(Session session)
    {
        var present = session.Roll.Seats.Values.Where(seat => seat.IsPresent).ToList();
        var alternates = present.Count(seat => seat.HasAlternateIn());
        var units = session.Roll.IsByCity ? "member cities" : "seats";
        return Invariant($"Represented: {present.Count} of {session.Roll.Filled} {units}, {alternates} of them by an alternate. ")
            + Invariant($"A quorum is {session.QuorumNeeded}, and is {(session.HasQuorum ? "" : "not ")}present.");
    }

    internal static Decision<MeetingEvent> HandOver(MeetingContext context, MeetingCommand.HandOver c)
    {
        if (context.LacksInGroup(CredentialRights.Manage) is { } refusal)
            return refusal;
        if (context.Roll.Find(c.Seat) is not { } seat)
            return MeetingRefusals.NoSuchSeat;
        var holding = seat.IsOccupied ? seat.Occupant : null;
        if (holding == c.To)
            return Decision<MeetingEvent>.Accept();
        if (context.Session.Vote is not null)
            return Frozen;
        if (holding != c.From)
            return ChangedHands;
        if (context.Decision.GetFact<MemberFact>(c.To.Stream) is not { } next
            || (c.To != seat.Holder && !seat.Seat.Alternates.Contains(c.To)))
            return MeetingRefusals.NotItsAlternate;
        if (context.Roll.SeatOf(c.To) is { } other && other != seat)
            return MeetingRefusals.SeatedElsewhere;
        if (context.Session.IsKeptOut(seat, c.To))
            return MeetingRefusals.RecusedMeanwhile;
        var arrived = new MeetingEvent.CheckedIn(c.Seat, c.To, Byline.Of(next.Profile, context.Plan.Group), IsRemote: false);
        return holding is null ? arrived : Decision<MeetingEvent>.Accept(new MeetingEvent.Left(c.Seat), arrived);
    }

    internal static Decision<MeetingEvent> Report(MeetingContext context) => context.LacksInGroup(CredentialRights.Manage) is { } refusal
        ? refusal
        : new MeetingEvent.Reported("Credentials report", Report(context.Session));

    /// <summary>Approved minutes stay as they are; the election's own page still has its result.</summary>
    internal static Decision<MeetingEvent> ReportElection(Meeting meeting, MeetingCommand.ReportElection c, Actor actor)
    {
        if (CredentialRights.ReportElection.Validate(Relations.Of(actor)) is { } refusal)
            return refusal;
        if (meeting is Meeting.Adjourned or Meeting.Sitting { HasBegun: true } && meeting.ItsPlan.Minutes.Approved is null)
            return new MeetingEvent.Reported(Election, PlainText.Line(c.Words)) { Winners = c.Winners };
        // The winners take office even if the meeting can no longer record that.
        if (c.Winners is [{ TermBegins: null }, ..] winners)
            return new MeetingEvent.OfficesSettled(meeting.ItsPlan.Group, new([.. winners.Select(won => won.Officer)], []), new([], []));
        return Decision<MeetingEvent>.Accept();
    }
}

public sealed class CredentialRights : IRights
{
    public static readonly Right Manage = new("any", ActorKinds.Chair | ActorKinds.ViceChair | ActorKinds.CommitteeClerk,
        CredentialRules.OnlyTheDesk, "meetings.hand-over", "meetings.report-credentials");

    public static readonly Right ReportElection = new("any", ActorKinds.Rule, MeetingRefusals.OnlyTheHub, "meetings.report-election");

    public static ImmutableArray<Right> Rows { get; } = [Manage, ReportElection];
}
