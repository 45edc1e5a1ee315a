using CalCities.Collab.Following;
using CalCities.Collab.Inbox;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Notices;
using CalCities.Collab.Voting;
using static CalCities.Collab.Notices.NoticeAction;

namespace CalCities.Collab.Meetings;

/// <summary>Tells a body of its meetings and their results, and notes who voted on a bill.</summary>
public sealed class MeetingNotices : INoticeRules<MeetingEvent, MeetingView>
{
    public static readonly NoticeType AgendaPosted = new("agenda-posted", InboxKind.Meetings, MayRead)
    {
        IsForCalendar = true,
        CoversWholeLog = true,
    };
    public static readonly NoticeType AgendaRevised = AgendaPosted with { Name = "agenda-revised" };
    public static readonly NoticeType Changed =
        AgendaPosted with { Name = "meeting-changed", CalendarEffect = CalendarEffect.AddsOrUpdates };
    public static readonly NoticeType Canceled = AgendaPosted with { Name = "meeting-canceled", CalendarEffect = CalendarEffect.Cancels };
    public static readonly NoticeType Result = new("vote-result", InboxKind.Results, MayRead) { CoversWholeLog = true };
    public static readonly NoticeType Decided = new("meeting-decisions", InboxKind.Results, MayRead)
    {
        StandsAlone = true,
        IsEmailOnly = true,
        IsHighlight = true,
    };
    public static readonly NoticeType MinutesFinal = new("minutes-final", InboxKind.Results, MayRead)
    {
        StandsAlone = true,
        IsHighlight = true,
    };
    public static readonly NoticeType Reconsidered = new("vote-reconsidered", InboxKind.Results, MayRead);
    public static readonly NoticeType BallotCorrected = new("ballot-corrected", InboxKind.Results, MayRead) { StandsAlone = true };
    public static readonly NoticeType VoteOpen = new("vote-open", InboxKind.Meetings, MayRead)
    {
        StandsAlone = true,
        IsPushed = true,
        IsFleeting = true,
    };

    /// <summary>Keys by which <see cref="OutdatedMeetingNotices"/> stops emails.</summary>
    internal const string AgendaKey = "agenda", ChangeKey = "change";

    private const string OpenVote = "open-vote", VotesKey = "vote", MinutesKey = "minutes", SummaryKey = "decisions";

    public static int Version => 4;

    public static IEnumerable<NoticeAction> When(Recorded<MeetingEvent> recorded, MeetingView view) => recorded.Event switch
    {
        MeetingEvent.AgendaPosted e => [Agenda(view, e)],
        MeetingEvent.Rearranged e => [Change(view)],
        MeetingEvent.Cancelled e =>
            [NotifyBody(view, Canceled, $"“{view.Plan!.Title}” is canceled.", $"{Schedule(view)}: {e.Reason}")],
        MeetingEvent.VoteOpened { Method: VoteMethod.RollCall, TakenOnPaper: null } or MeetingEvent.Objected
            or MeetingEvent.RollCallDemanded => [CallToVote(view)],
        MeetingEvent.VoteClosed e => [.. Closed(view, view.Session!.Votes.ResultOf(e.Vote)!), StopCalling(view)],
        MeetingEvent.ItemSent e => [Announce(view, view.Session!.Votes.ResultOf(e.Vote)!) with { IsUpdate = true }],
        MeetingEvent.VoteVoided e => [TakeBack(view, KeyOf(e.Vote)), .. StandsAgain(view, e), StopCalling(view)],
        MeetingEvent.BallotCorrected e => Corrected(view, e),
        MeetingEvent.VoteCorrected e => Recounted(view, e),
        MeetingEvent.ResultRetracted e => [TakeBack(view, KeyOf(e.Vote))],
        MeetingEvent.RecordCorrected { Status.IsVoting: false } => [StopCalling(view)],
        MeetingEvent.Resolved e => e.On.Select(on => new Join(Audiences.ParticipantsIn(on.Bill), VotersOn(view, e.Vote, on.Item))),
        MeetingEvent.Adjourned => Summarize(view),
        MeetingEvent.MinutesApproved { AsCorrected: false } => [Minutes(view, "approved")],
        MeetingEvent.CorrectionsFinished => [Minutes(view, FormattableString.Invariant($"corrected/{recorded.Version}"))],
        MeetingEvent.ApprovalUndone => [TakeBack(view, MinutesKey)],
        _ => [],
    };

    /// <summary>Each result that the body was told of and that still stands, as a sentence with its count.</summary>
    public static IEnumerable<string> DecisionsOf(MeetingView view) =>
        from done in view.Session?.Results ?? []
        where done is { Stands: true, Why: not null }
        where Parliamentarian.Disposes(view.Session!, done.Motion.Kind) || done is { IsAdopted: true, Motion.To: not null }
        select $"{Announcement.Of(view.Plan!, view.Session!, done)}. {DecisionWords.CountOf(done.Why!)}{WordingOf(done.Motion)}";

    /// <summary>The sentence has no room for a position's condition, or for long words.</summary>
    private static string WordingOf(StatedMotion motion)
    {
        var (position, condition, text) = (motion.Words.Position, motion.Words.Condition, motion.Words.Text);
        var isQuotedWhole = position is null ? text.Length <= Announcement.MaxQuoted : condition.Length + text.Length == 0;
        return isQuotedWhole || !motion.Covers.IsEmpty ? "" : $"\nThe motion: {motion.Words.InWords()}";
    }

    /// <summary>One email with all decisions takes the place of those that still wait for the digest.</summary>
    private static NoticeAction[] Summarize(MeetingView view)
    {
        if (!DecisionsOf(view).Any())
            return [TakeBack(view, SummaryKey)];
        var tell = Summary(view, claim: string.Join('\n', DecisionsOf(view)), changes: "");
        return [new Expire(SubjectOf(view), VotesKey) { OnlyWith = Decided }, tell with { IsUpdate = true }];
    }

    /// <summary>Its email lists the decisions as they stand when it is sent, below what a correction changed.</summary>
    internal static Notify Summary(MeetingView view, string claim, string changes) =>
        NotifyBody(view, Decided, $"What was decided in “{view.Plan!.Title}”.", changes, SummaryKey) with
        {
            Claim = claim,
            IncludesActor = true,
        };

    private static Withdraw TakeBack(MeetingView view, string key) => new(SubjectOf(view), key) { IncludesEarlier = true };

    private static Notify Minutes(MeetingView view, string claim)
    {
        var tell = NotifyBody(view, MinutesFinal, $"The minutes of “{view.Plan!.Title}” are approved.", Schedule(view), MinutesKey);
        return tell with { Notice = tell.Notice with { Address = $"/meetings/{view.Meeting}/record" }, Claim = claim, IsUpdate = true };
    }

    private static Notify Agenda(MeetingView view, MeetingEvent.AgendaPosted e)
    {
        var excerpt = $"{Schedule(view)}: {Plural.Of(e.Items.Length, "item")}";
        return e.Revision > 1
            ? NotifyBody(view, AgendaRevised, $"The agenda for “{view.Plan!.Title}” was revised.", excerpt, AgendaKey)
            : NotifyBody(view, AgendaPosted, $"The agenda for “{view.Plan!.Title}” is posted and ready to read.", excerpt, AgendaKey);
    }

    /// <summary>It mentions the agenda, since it stops an email about that with the old date.</summary>
    private static Notify Change(MeetingView view)
    {
        var excerpt = view.Plan!.Revision > 0 ? $"{Schedule(view)}. The agenda is posted." : Schedule(view);
        return NotifyBody(view, Changed, $"“{view.Plan.Title}” has changed. Check the time and place.", excerpt, ChangeKey);
    }

    /// <summary>Those who have checked in, also if they have stepped out: they are the ones who would miss it.</summary>
    private static Notify CallToVote(MeetingView view)
    {
        var (plan, session) = (view.Plan!, view.Session!);
        var voters = session.Roll.Seats.Values
            .Where(seat => seat.Attendance is Attendance.Present or Attendance.SteppedOut && !session.IsOut(seat));
        var sentence = $"A vote is open in “{plan.Title}”. Vote now.";
        var notice = new Notice(VoteOpen, SubjectOf(view), plan.Title, sentence, $"/meetings/{view.Meeting}#ballot");
        var occupants = Audience.Of(voters.Select(seat => seat.Occupant).OfType<MemberId>());
        return new(occupants, notice with { Key = OpenVote, Group = plan.Group });
    }

    private static Retract StopCalling(MeetingView view) => new(SubjectOf(view), OpenVote);

    /// <summary>Only a main motion or its substitute decides anything outside the meeting.</summary>
    private static NoticeAction[] Closed(MeetingView view, VoteDone done)
    {
        var (plan, session) = (view.Plan!, view.Session!);
        if (Decisions.ReopenedBy(session, done) is not { } reopened)
            return Parliamentarian.Disposes(session, done.Motion.Kind) ? [Announce(view, done)] : [];
        var sentence = $"{plan.GroupName} reconsidered its vote on {Announcement.MatterOf(plan, reopened.Motion)}. It no longer stands.";
        return
        [
            new Retract(SubjectOf(view), KeyOf(reopened.Vote.Vote)),
            NotifyBody(view, Reconsidered, sentence, DecisionWords.CountOf(done.Why!), KeyOf(done.Vote.Vote)) with { Claim = sentence },
        ];
    }

    /// <summary>After adjournment the summary emails the results, so this notice is past due and only for the inbox.</summary>
    private static Notify Announce(MeetingView view, VoteDone done)
    {
        var sentence = $"{Announcement.Of(view.Plan!, view.Session!, done)}.";
        var tell = NotifyBody(view, Result, sentence, DecisionWords.CountOf(done.Why!), KeyOf(done.Vote.Vote));
        var notice = tell.Notice with { Due = view.State is Meeting.Adjourned ? DateTimeOffset.UnixEpoch : null };
        return tell with { Notice = notice, Claim = sentence + WordingOf(done.Motion) };
    }

    /// <summary>When a reconsideration is void, the result that it had set aside is shown again.</summary>
    private static IEnumerable<NoticeAction> StandsAgain(MeetingView view, MeetingEvent.VoteVoided e) =>
        view.Session!.Votes.ResultOf(e.Vote) is { IsAdopted: true } voided
            ? NotReconsidered(view.Session, voided).Select(done => new Restore(SubjectOf(view), KeyOf(done.Vote.Vote)))
            : [];

    /// <summary>The decision that this vote was to reconsider, if that stands.</summary>
    private static IEnumerable<VoteDone> NotReconsidered(Session session, VoteDone vote) =>
        vote.Motion is { Kind: MotionKind.Reconsider, Item: { } item }
            ? session.Results.Where(done => done.Stands && done.Vote.Vote < vote.Vote.Vote && done.Motion.IsOn(item))
                .Where(done => Decisions.Decides(session, done)).TakeLast(1)
            : [];

    /// <summary>The member is told, and the notice of the result gets the new count.</summary>
    private static IEnumerable<NoticeAction> Corrected(MeetingView view, MeetingEvent.BallotCorrected e)
    {
        var (plan, done) = (view.Plan!, view.Session!.Votes.ResultOf(e.Vote)!);
        var sentence = FormattableString.Invariant(
            $"Your ballot in vote {e.Vote} was corrected from {e.Was} to {e.Choice}. Tell the chair if that is wrong.");
        var notice = new Notice(BallotCorrected, SubjectOf(view), plan.Title, sentence, $"/meetings/{view.Meeting}");
        yield return new Notify(Audience.Of(done.Corrections[^1].Member), notice with { Excerpt = e.Reason, Group = plan.Group });
        if (done.Voided is null)
            yield return new Revise(SubjectOf(view), KeyOf(e.Vote), DecisionWords.CountOf(e.Why));
    }

    /// <summary>A new result takes the place of the old one's notice. Otherwise that gets the new count.</summary>
    private static NoticeAction[] Recounted(MeetingView view, MeetingEvent.VoteCorrected e) =>
    [
        .. e.IsNewResult ? NewResult(view, view.Session!.Votes.ResultOf(e.Vote)!) : [],
        new Revise(SubjectOf(view), KeyOf(e.Vote), DecisionWords.CountOf(e.Why)),
    ];

    /// <summary>A motion to reconsider that turns out otherwise also sets aside or restores the decision before it.</summary>
    private static NoticeAction[] NewResult(MeetingView view, VoteDone done) => done.Stands && Closed(view, done) is [_, ..] told
        ? told
        : [TakeBack(view, KeyOf(done.Vote.Vote)), .. NotReconsidered(view.Session!, done).Select(earlier => Announce(view, earlier))];

    /// <summary>Only a roll call records names, so in any other vote everyone present counts as having voted.</summary>
    private static Audience VotersOn(MeetingView view, int vote, int item)
    {
        if (view.Session is not { } session || session.Votes.ResultOf(vote) is not { Voided: null } done)
            return Audience.Nobody;
        var seats = done.Vote.Method is not VoteMethod.RollCall
            ? session.Roll.Seats.Values.Where(seat => seat.IsPresent)
            : view.Ballots.GetValueOrDefault(vote)?.Values.Select(ballot => ballot.CastBy) ?? [];
        return Audience.Of(seats.Where(seat => !session.Roll.IsRecused(seat, item)).Select(seat => seat.Occupant).OfType<MemberId>());
    }

    /// <summary>The group's seats and followers. Muting a group counts only while one has a seat in it.</summary>
    internal static Notify NotifyBody(MeetingView view, NoticeType type, string sentence, string excerpt, string key = "")
    {
        var plan = view.Plan!;
        var seats = Audiences.SeatsOf(plan.Group);
        Audience followers = Audiences.FollowersOf(plan.Group.Stream);
        if (plan.Group.KeepsOwnRecord())
            followers = followers.Except(Audiences.KeptOutOf(plan.Group).Linked());
        var body = seats.Plus(followers).Except(Audiences.WhoMuted(plan.Group).Among(seats));
        var notice = new Notice(type, SubjectOf(view), plan.Title, sentence, $"/meetings/{view.Meeting}");
        return new(body, notice with { Excerpt = excerpt, Key = key, Group = plan.Group });
    }

    private static bool MayRead(Profile profile, Notice notice) => notice.Group is { } group && MeetingFact.MayBeSeenBy(profile, group);

    private static string Schedule(MeetingView view) => $"{view.Plan!.GroupName}, {California.Appointment(view.Plan.Starts)}";

    private static SubjectId SubjectOf(MeetingView view) => SubjectId.Of(view.Meeting.Stream);

    private static string KeyOf(int vote) => FormattableString.Invariant($"{VotesKey}/{vote}");
}
