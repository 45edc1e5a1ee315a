using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;

namespace CalCities.Collab.Meetings;

/// <summary>
/// Who may do what in a meeting of a group: the decider refuses by these rows, pages show controls by them. Staff never vote, and
/// they open or close a vote or change the roll only as a group's clerk.
/// </summary>
public sealed class MeetingRights : IRights
{
    private const ActorKinds Chairs = ActorKinds.Chair | ActorKinds.ViceChair;

    /// <summary>A clerk, and the members who do that work in a group that keeps its own record.</summary>
    internal const ActorKinds Clerks = ActorKinds.CommitteeClerk | ActorKinds.Secretary;

    /// <summary>Who sits in the seat at hand by this meeting's roll: its holder, or an alternate in their place.</summary>
    internal const ActorKinds Sits = ActorKinds.Oneself | ActorKinds.AlternateSeated;

    /// <summary>An admin runs the hub and takes part in nothing; a follower looks on.</summary>
    private const ActorKinds Apart = ActorKinds.Admin | ActorKinds.Follower;

    public static readonly Right See = new("any", Relations.Everyone | ActorKinds.ApiToken, MeetingRefusals.NoSuchMeeting, "see meeting");

    public static readonly Right Manage = new("planned or under way", Chairs | Clerks | ActorKinds.Staff,
        MeetingRefusals.NotYourMeeting,
        "meetings.schedule", "meetings.rearrange", "meetings.cancel", "meetings.add-item", "meetings.change-item", "meetings.move-item",
        "meetings.remove-item", "meetings.table-item", "meetings.post-agenda", "meetings.add-items", "meetings.send-reminder",
        "meetings.ask-for-stances",
        "meetings.restore-item")
    { Never = Apart };

    /// <summary>What waits on the body's docket is put on its next agenda by the hub.</summary>
    public static readonly Right PlaceByRule = new("planned, from the docket", ActorKinds.Rule, MeetingRefusals.OnlyPeople,
        "meetings.add-item");

    /// <summary>Beside the right: it is the one who presides now.</summary>
    public static readonly Right Preside = new("in session", Chairs, MeetingRefusals.OnlyTheChairPresides,
        "meetings.call-to-order", "meetings.recess", "meetings.resume", "meetings.adjourn",
        "meetings.take-the-chair", "meetings.call-item", "meetings.open-stage", "meetings.finish-item", "meetings.recognise",
        "meetings.extend-time", "meetings.end-speech", "meetings.close-list", "meetings.open-list", "meetings.skip-speaker",
        "meetings.limit-speeches", "meetings.rule-on-point", "meetings.rule-in-order", "meetings.settle-second", "meetings.open-vote",
        "meetings.close-vote", "meetings.void-vote", "meetings.abandon-vote", "meetings.let-window-run", "meetings.remind-in",
        "meetings.open-nominations", "meetings.close-nominations", "meetings.put-candidate", "meetings.hand-over-offices",
        "meetings.announce-disputes", "meetings.recognize-member", "meetings.declare-voice-vote", "meetings.order-roll-call")
    { Never = Apart | ActorKinds.Staff };

    /// <summary>In most rooms the chair speaks and the clerk presses.</summary>
    public static readonly Right PresideForOfficer = Preside with { State = "for whoever presides", May = Clerks };

    /// <summary>They only enter whom the body named.</summary>
    public static readonly Right NameProTem = new("neither chair nor vice chair can preside", Clerks | ActorKinds.Staff,
        MeetingRefusals.ProTemByClerk, "meetings.name-pro-tem")
    { Never = Apart };

    public static readonly Right KeepRoll = new("planned or in session", Chairs | Clerks,
        MeetingRefusals.OnlyChairOrClerk,
        "meetings.open-roll", "meetings.close-roll", "meetings.add-speaker", "meetings.call-again", "meetings.mark-silent",
        "meetings.mark-all-silent", "meetings.take-back-silence", "meetings.enter-hands")
    { Never = Apart | ActorKinds.Staff };

    /// <summary>For oneself; chair and clerk enter it for anyone, marked so.</summary>
    public static readonly Right Attend = new("a seat on the roll", Sits | Clerks | Chairs, MeetingRefusals.NotYourSeat,
        "meetings.check-in", "meetings.step-out", "meetings.return", "meetings.leave", "meetings.recuse", "meetings.take-back-recusal",
        "meetings.answer-nomination")
    { Never = Apart | ActorKinds.Staff };

    /// <summary>For the seat that one sits in; the clerk enters it for anyone, marked so.</summary>
    public static readonly Right TakePart = new("a seat that is present and not recused", Sits | ActorKinds.CommitteeClerk,
        MeetingRefusals.NotYourSeat,
        "meetings.ask-to-speak", "meetings.cast", "meetings.take-out-ballot", "meetings.object", "meetings.ask-more-time",
        "meetings.pull-item", "meetings.except", "meetings.raise-point", "meetings.enter-ballot", "meetings.report-audio")
    { Never = Apart | ActorKinds.Staff | ActorKinds.Recused };

    /// <summary>Those who have a vote themselves. Unlike a clerk, they never replace a ballot that was cast on a device.</summary>
    public static readonly Right EnterAloud = new("presiding or secretary, for a member who said it aloud", Chairs | ActorKinds.Secretary,
        MeetingRefusals.NotYourSeat,
        "meetings.pull-item", "meetings.except", "meetings.raise-point", "meetings.object", "meetings.enter-ballot",
        "meetings.take-out-ballot")
    { Never = TakePart.Never };

    /// <summary>What a member says aloud, chair and clerk may enter with the member's name.</summary>
    public static readonly Right Move = new("a seat that is present and not recused", Sits | Clerks | Chairs,
        MeetingRefusals.NotYourSeat,
        "meetings.make-motion", "meetings.second-motion", "meetings.nominate", "meetings.second-nomination")
    { Never = Apart | ActorKinds.Staff };

    /// <summary>Whose speech or motion it is, the chair and the clerk.</summary>
    public static readonly Right TakeBack = new("one's own speech or motion", Sits | Clerks | Chairs,
        MeetingRefusals.NotYourSeat,
        "meetings.take-off-list", "meetings.withdraw-motion", "meetings.amend-friendly")
    { Never = Apart | ActorKinds.Staff };

    /// <summary>What another meeting tabled to this one comes by the hub's own rule.</summary>
    public static readonly Right ComeOver = new("tabled to it", ActorKinds.Rule, MeetingRefusals.OnlyByTabling, "meetings.take-over",
        "meetings.hand-back");

    public static readonly Right Correct = new("minutes not yet final", Clerks, MeetingRefusals.OnlyTheClerkCorrects,
        "meetings.add-paragraph", "meetings.edit-paragraph", "meetings.remove-paragraph",
        "meetings.finish-corrections")
    { Never = Apart | ActorKinds.Staff };

    public static readonly Right ListStaff = KeepRoll with { State = "minutes not yet final", Acts = ["meetings.list-staff"] };

    public static readonly Right TakeNotes = KeepRoll with { State = "under way, and an hour longer", Acts = ["meetings.take-notes"] };

    public static readonly Right Publish = Manage with
    {
        State = "adjourned",
        Acts = ["meetings.publish-minutes", "meetings.withdraw-minutes"],
    };

    public static readonly Right Approve = new("any", ActorKinds.Rule, MeetingRefusals.OnlyTheHub, "meetings.approve-minutes",
        "meetings.undo-approval", "meetings.store-minutes");

    /// <summary>What was decided on paper while the hub was away: nobody changes it from their own device.</summary>
    public static readonly Right EnterPaper = new("a vote taken on paper", Chairs | Clerks, MeetingRefusals.PaperByClerk,
        "meetings.open-vote", "meetings.cast", "meetings.take-out-ballot", "meetings.close-vote", "meetings.enter-ballot")
    { Never = Apart | ActorKinds.Staff };

    /// <summary>What the docket placed follows what it rests on.</summary>
    public static readonly Right Revise = new("placed from the docket", ActorKinds.Rule, MeetingRefusals.OnlyByDocket,
        "meetings.revise-item", "meetings.remove-placed-item", "meetings.restate-resolution", "meetings.follow-measure");

    public static readonly Right HandOverAtMidnight = new("not adjourned by midnight", ActorKinds.Rule, MeetingRefusals.OnlyPeople,
        "meetings.hand-over-offices");

    public static readonly Right FollowRoster = new("under way", ActorKinds.Rule, MeetingRefusals.OnlyByRoster, "meetings.revise-roll");

    public static ImmutableArray<Right> Rows { get; } =
    [
        See, Manage, PlaceByRule, Revise, FollowRoster, ComeOver, Preside, PresideForOfficer, NameProTem, KeepRoll, EnterPaper,
        Attend, TakePart, Move, TakeBack, Correct, Approve, EnterAloud, ListStaff, TakeNotes, Publish, HandOverAtMidnight,
    ];

    /// <summary>Who someone is to a group's meetings. A staff member who is its clerk acts there as a clerk.</summary>
    public static ActorKinds ToMeetingsOf(Profile profile, GroupId group) =>
        profile.RoleIn(group) == Role.Clerk ? profile.To(group) & ~ActorKinds.Staff : profile.To(group);

    public static bool MayManage(Profile profile, GroupId group) => Manage.Allows(ToMeetingsOf(profile, group));

    /// <summary>Whether there is any group whose meetings someone of this standing schedules.</summary>
    public static bool MayKeepSomewhere(Profile profile) =>
        Manage.Allows(Relations.Of(profile)) || profile.Seats.Any(seat => MayManage(profile, seat.Group));

    /// <summary>Session: null before the roll is opened.</summary>
    public static bool MayPreside(MemberId member, Profile profile, GroupId group, Session? session) =>
        Preside.Allows(ToChair(member, profile, group, session));

    public static bool MayNameProTem(Profile profile, GroupId group) => NameProTem.Allows(ToMeetingsOf(profile, group));

    /// <inheritdoc cref="MayPreside" />
    public static bool MayKeepRoll(MemberId member, Profile profile, GroupId group, Session? session) =>
        KeepRoll.Allows(ToChair(member, profile, group, session));

    /// <summary>Has any member's own buttons, the ballot among them: a clerk, and never a secretary.</summary>
    public static bool MayActForAnySeat(Profile profile, GroupId group) => TakePart.Allows(ToMeetingsOf(profile, group) & ~Sits);

    public static bool MayCorrect(Profile profile, GroupId group) => Correct.Allows(ToMeetingsOf(profile, group));

    /// <summary>The same in one meeting, whose secretary may have been succeeded in it.</summary>
    public static bool MayCorrect(MemberId member, Profile profile, GroupId group, Session? session) =>
        Correct.Allows(ToChair(member, profile, group, session));

    /// <summary>
    /// Who someone is to the chair: whom the body named to preside is a vice chair for as long as they sit here. Whether an alternate is
    /// seated, the roll says and not the roster.
    /// </summary>
    internal static ActorKinds ToChair(MemberId member, Profile profile, GroupId group, Session? session)
    {
        var kinds = ToMeetingsOf(profile, group) & ~(ActorKinds.AlternateSeated | ActorKinds.AlternateUnseated);
        // A secretary whose successor is elected in the meeting finishes its minutes.
        if (session is { HasElection: true } && session.Roll.FirstSecretary == member && profile.RoleIn(group) is not null)
            kinds |= ActorKinds.Secretary;
        // A president whose successor is elected in the meeting presides until someone takes the chair.
        var presides = session?.Roll is { } roll && roll.SeatOf(member) is not null
            && (roll.ProTem == member || (roll.Presiding == member && !session.IsChairVacant));
        return presides ? kinds | ActorKinds.ViceChair : kinds;
    }

    /// <summary>
    /// Who someone is to a seat of a meeting: who sits in it (its holder or a seated alternate), while they have a place in the group,
    /// its clerk or chair; recused where they take no part in the item at hand.
    /// </summary>
    internal static ActorKinds To(Actor.Person person, GroupId group, MeetingSeat? seat, Session session)
    {
        var kinds = ToChair(person.Member, person.Profile, group, session);
        if (session.Roll.SeatOf(person.Member) is { } own && session.IsOut(own))
            kinds |= ActorKinds.Recused;
        if (seat?.Occupant != person.Member || person.Profile.RoleIn(group) is null)
            return kinds;
        return kinds | (seat.Holder == person.Member ? ActorKinds.Oneself : ActorKinds.AlternateSeated);
    }
}
