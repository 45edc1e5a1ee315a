using CalCities.Collab.Kernel;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>Votes that were taken on paper while the hub was away: entered by name afterwards, by chair or clerk, and decided by the same rules of order, of quorum and of counting.</summary>
public sealed partial class MeetingDecider
{
    /// <summary>An outage over a long weekend.</summary>
    public const int MaxPaperDays = 7;

    private static Decision<MeetingEvent> OpenPaperVote(Meeting.Sitting m, MeetingCommand.OpenVote c, DateTimeOffset taken, Actor.Person by, Circumstances given) =>
        EntersPaper(m, by, Act.OpenRollCall) is { } refusal ? refusal
        : c.Method != VoteMethod.RollCall ? MeetingRefusals.PaperIsARollCall
        : taken > given.Time || taken < given.Time.AddDays(-MaxPaperDays) ? MeetingRefusals.BadPaperTime
        : m.Session.Top is not { } motion || motion.Motion != c.Motion ? MeetingRefusals.NotLastMotion
        : !MayNeed(m.Session, motion.Kind, c.Needs) ? MeetingRefusals.NeedsLess
        : new MeetingEvent.VoteOpened(m.Session.LastVote + 1, c.Motion, c.Method, RuleOf(m.Session, motion.Kind, c.Needs)) { TakenOnPaper = taken };

    /// <summary>Why this person may not enter what paper says, or the one who presides could not have done this now, if so.</summary>
    private static Refusal? EntersPaper(Meeting.Sitting m, Actor.Person by, Act? act = null) =>
        MeetingRights.EnterPaper.Against(ToChair(m, by)) is { } refusal ? refusal
        : act is { } done && m.Session.Presiding is { } presiding ? Parliamentarian.Against(m.Session, presiding, m.Session.Of(presiding), Voting.Move.Of(done))?.Refusal
        : null;

    private static bool IsOnPaper(Session session, int number) =>
        (session.Vote?.Vote == number ? session.Vote : session.Results.LastOrDefault(done => done.Vote.Vote == number)?.Vote)?.TakenOnPaper is not null;
}
