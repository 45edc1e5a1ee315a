using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;

namespace CalCities.Collab.Meetings;

/// <summary>
/// What a viewer may see of a meeting: all that has happened, but how a vote stands only as the body's rule has it. While it is hidden,
/// pages still show all else and one's own seat's ballot; of events, nothing that came after it was opened is told.
/// The ballots of a vote that was voided while they were hidden are never shown.
/// </summary>
public sealed class MeetingVisibility : IActorVisibility<MeetingView, MeetingEvent>
{
    public static bool NumbersAnswers => false;

    public static MeetingView? For(Viewer viewer, MeetingView view)
    {
        if (!MaySee(viewer, view))
            return null;
        var seen = MaySeeTally(viewer, view)
            ? HiddenTally.WithoutVoided(view)
            : HiddenTally.Cut(view, SeatOf(viewer, view), SeesWhomToCall(viewer, view));
        return HiddenTally.WithOwnVoided(seen, view, viewer.Member);
    }

    /// <summary>The hub's own programs see what every member without a seat does. The public reads only posted agendas.</summary>
    public static MeetingView For(Actor? who, MeetingView view)
    {
        if (who is not Actor.Program || view.Meeting.IsPractice)
            return MeetingView.Blank(view.Meeting.Stream);
        return For(MeetingAudience.Members, view);
    }

    /// <summary>A null viewer is the public, which the caller has let in. Null for someone who may not know of the meeting.</summary>
    public static MeetingAudience? AudienceOf(Viewer? viewer, MeetingView view)
    {
        if (viewer is null)
            return view.Plan is null || view.Meeting.IsPractice ? null : MeetingAudience.Public;
        if (!MaySee(viewer, view))
            return view is { Meeting.IsPractice: false, Session.Rules.HasPublicGallery: true } ? MeetingAudience.Public : null;
        return view.Session is { Rules.Tally: TallyPolicy.AfterOwnVote } && HiddenIn(view.State) is not null && MaySeeTally(viewer, view)
            ? MeetingAudience.Voters
            : MeetingAudience.Members;
    }

    /// <summary>What all of an audience see alike. It holds nobody's own ballot while a tally is hidden.</summary>
    public static MeetingView For(MeetingAudience audience, MeetingView view)
    {
        if (HiddenIn(view.State) is null || (audience == MeetingAudience.Voters && view.Session!.Rules.Tally == TallyPolicy.AfterOwnVote))
            return HiddenTally.WithoutVoided(view, isForPublic: audience == MeetingAudience.Public);
        return HiddenTally.Cut(view, own: null, keepsRoll: false);
    }

    /// <summary>Whether this person has no seat or duty in a meeting that is under way, and so is sent to its gallery.</summary>
    public static bool OnlyWatches(Viewer viewer, MeetingView view) =>
        view is { IsSitting: true, Meeting.IsPractice: false, Plan.Group: var group } && viewer.Profile.RoleIn(group) is null
        && !MeetingRights.MayManage(viewer.Profile, group) && SeatOf(viewer, view) is null;

    public static Recorded<MeetingEvent>? For(Viewer viewer, MeetingView view, Recorded<MeetingEvent> recorded) =>
        MaySee(viewer, view) && recorded.Version <= ApiVersionLimit(viewer, view) ? HiddenTally.Told(view, recorded) : null;

    public static GroupId? RestrictingGroup(Viewer viewer, StreamId stream, MeetingView view) =>
        view.Plan is { Group: var group } && !SeatRights.SurelySeesAll(viewer.Profile, group) && !WasOnRoll(viewer, view) ? group : null;

    /// <summary>Its roll was opened while its caucus hid a seat. That holds even if the roll is closed again.</summary>
    private static bool HasPrivateRoll(MeetingView view) => view.Session is { Rules.HasPrivateRoll: true }
        || (view.Session is null && view.Proceedings.Any(step => step.Event is MeetingEvent.RollOpened { Rules.HasPrivateRoll: true }));

    public static long ApiVersionLimit(Viewer viewer, MeetingView view) => MaySeeTally(viewer, view) ? long.MaxValue : view.Opened;

    /// <summary>
    /// Under a hidden tally, only her own ballot and a change of the turnout redraw a member's page. Every ballot redraws the chair's and
    /// the clerk's, and none that of someone without a seat.
    /// </summary>
    public static long PageVersion(Viewer viewer, MeetingView view, long version)
    {
        if (MaySeeTally(viewer, view) || SeesWhomToCall(viewer, view))
            return version;
        if (SeatOf(viewer, view) is not { } seat)
            return view.LastNonTallyVersion;

        var ownVersion = view.BallotOf(view.Session!.Vote!.Vote, seat.Holder)?.Version ?? 0;
        return Math.Max(view.LastNonTallyVersion, Math.Max(view.LastTurnoutVersion, ownVersion));
    }

    /// <summary>The open vote, if the body's rule hides its tally.</summary>
    public static BallotBox? HiddenIn(Meeting now) =>
        now is Meeting.Sitting { Session: { Rules.Tally: not TallyPolicy.Live } session } ? session.Vote : null;

    /// <summary>Tells how an open vote stands, and nothing else.</summary>
    public static bool IsOfTheTally(MeetingEvent happened) =>
        happened is MeetingEvent.Voted or MeetingEvent.BallotTakenOut or MeetingEvent.HandsEntered or MeetingEvent.DidNotAnswer
            or MeetingEvent.MarkedSilent or MeetingEvent.AllMarkedSilent or MeetingEvent.SilenceTakenBack or MeetingEvent.BallotRepeated;

    private static bool MaySee(Viewer viewer, MeetingView view) =>
        view.Plan is { } plan && MeetingFact.MayBeSeenBy(viewer.Profile, plan.Group)
        && (!view.Meeting.IsPractice || PracticeIds.ChairOf(view.Meeting) == viewer.Member)
        && (!HasPrivateRoll(view) || MaySeePrivateRoll(viewer, view));

    private static bool MaySeePrivateRoll(Viewer viewer, MeetingView view) =>
        SeatRights.MaySeeHidden(viewer.Profile, view.Plan!.Group) || viewer.Member == MemberId.AnyMember || WasOnRoll(viewer, view);

    /// <summary>Someone who has left the caucus still sees the meetings whose roll she is on.</summary>
    private static bool WasOnRoll(Viewer viewer, MeetingView view) =>
        view.Attendance.Any(seat => seat.Holder == viewer.Member || seat.Occupant == viewer.Member);

    private static MeetingSeat? SeatOf(Viewer viewer, MeetingView view) => view.Session!.Roll.SeatOf(viewer.Member);

    /// <summary>Who presides and who keeps the roll; they see counted hands, and no more than others of a roll call.</summary>
    private static bool SeesWhomToCall(Viewer viewer, MeetingView view) =>
        MeetingRights.MayKeepRoll(viewer.Member, viewer.Profile, view.Plan!.Group, view.Session);

    private static bool MaySeeTally(Viewer viewer, MeetingView view) => HiddenIn(view.State) is not { } open
        || (view.Session!.Rules.Tally == TallyPolicy.AfterOwnVote && SeatOf(viewer, view) is { } seat && open.HasBallot(seat.Holder));
}
