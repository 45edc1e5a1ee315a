using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Meetings;

/// <summary>
/// What a viewer may see of a meeting: all that has happened, but how a vote stands only as the body's rule has it. While it is hidden, pages still show all else and one's own seat's
/// ballot; of events, nothing that came after it was opened is told.
/// </summary>
public sealed class MeetingSight : ISight<MeetingView, MeetingEvent>
{
    public static string StreamType => "meeting";

    public static MeetingView? For(Viewer viewer, MeetingView view) =>
        view.Plan is not { } plan || MeetingRights.See.Against(viewer.Standing.To(plan.Group)) is not null ? null
        : MaySeeTally(viewer, view) ? view
        : view.CutFor(view.Session!.Of(viewer.Member)?.Seat.Holder, SeesWhomToCall(viewer, view));

    public static Recorded<MeetingEvent>? For(Viewer viewer, MeetingView view, Recorded<MeetingEvent> recorded) =>
        view.Plan is not { } plan || MeetingRights.See.Against(viewer.Standing.To(plan.Group)) is not null || recorded.Version > ToldUpTo(viewer, view) ? null : recorded;

    public static long ToldUpTo(Viewer viewer, MeetingView view) => MaySeeTally(viewer, view) ? long.MaxValue : view.Opened;

    public static bool NumbersAnswers => false;

    /// <summary>Of a hidden roll call one's own seat's ballot; who keeps the roll sees with each whom to call still.</summary>
    public static long SeenUpTo(Viewer viewer, MeetingView view, long version) =>
        MaySeeTally(viewer, view) || SeesWhomToCall(viewer, view) ? version
        : Math.Max(view.LastPublic, view.Session is { Vote: { } open } session && session.Of(viewer.Member) is { } own && view.BallotOf(open.Vote, own.Seat.Holder) is { } ballot ? ballot.Version : 0);

    /// <summary>
    /// The votes whose ballots the body's rule hides in this state of its meeting, the last one last: the open one, and those that were voided while they were open, until another vote on
    /// their motion is closed or the motion is gone. Nobody looks at ballots by voiding them.
    /// </summary>
    public static IEnumerable<BallotBox> HiddenIn(Meeting now) => now is Meeting.Sitting m ? HiddenIn(m.Session) : [];

    /// <inheritdoc cref="HiddenIn(Meeting)" />
    internal static IEnumerable<BallotBox> HiddenIn(Session session) => session.Rules.Tally == TallyPolicy.Live ? []
        : from vote in session.Results.Where(done => done.Why is null && session.Motions.Any(motion => motion.Motion == done.Motion.Motion)
              && !session.Results.Any(later => later.Vote.Vote > done.Vote.Vote && later.Motion.Motion == done.Motion.Motion && later.Why is not null)).Select(done => done.Vote).Append(session.Vote)
          where vote is not null
          select vote;

    /// <summary>Tells how an open vote stands, and nothing else.</summary>
    internal static bool IsOfTheTally(MeetingEvent happened) => happened is MeetingEvent.Voted or MeetingEvent.BallotTakenOut or MeetingEvent.DidNotAnswer or MeetingEvent.MarkedSilent or MeetingEvent.AllMarkedSilent or MeetingEvent.SilenceTakenBack or MeetingEvent.HandsEntered;

    /// <summary>Who presides and who keeps the roll; they see no more than others of how it stands.</summary>
    private static bool SeesWhomToCall(Viewer viewer, MeetingView view) => MeetingRights.MayKeepRoll(viewer.Member, viewer.Standing, view.Plan!.Group, view.Session);

    private static bool MaySeeTally(Viewer viewer, MeetingView view) => HiddenIn(view.State).LastOrDefault() is not { } last
        || (view.Session!.Rules.Tally == TallyPolicy.AfterOwnVote && view.Session.Of(viewer.Member) is { } seat && last.Ballots.ContainsKey(seat.Seat.Holder.Value));
}
