using CalCities.Collab.Groups;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>A practice meeting, and the played members who have raised a hand in it: each does so once.</summary>
public sealed record PracticeMeeting(Meeting Meeting, ImmutableArray<MemberId> HaveAsked);

/// <summary>Hands every command of a practice meeting to <see cref="MeetingDecider"/>, with played members for the real ones.</summary>
public sealed class PracticeDecider : IDecider<PracticeMeeting, MeetingCommand, MeetingEvent>
{
    /// <summary>The name under which the hub acts for a played member.</summary>
    public const string Rule = "practice";

    public static PracticeMeeting Initial => new(MeetingDecider.Initial, []);

    /// <summary>Nothing, so to every other decider, to the open-meeting guard and to the public there is no such meeting.</summary>
    public static Fact? GetFact(PracticeMeeting state) => null;

    /// <summary>The command that starts one: it is scheduled for now, with its agenda posted and its roll open.</summary>
    public static MeetingCommand Start(GroupId group) => Schedule(group, DateTimeOffset.UnixEpoch);

    public static bool MayStart(Profile profile, GroupId group) =>
        profile.RoleIn(group) is Role.Chair or Role.ViceChair && MeetingRights.Preside.Allows(MeetingRights.ToMeetingsOf(profile, group));

    public static PracticeMeeting Fold(PracticeMeeting state, Recorded<MeetingEvent> recorded) => new(
        MeetingDecider.Fold(state.Meeting, recorded),
        recorded is { Event: MeetingEvent.AskedToSpeak { Seat: { } seat }, Actor.Program: Rule }
            ? state.HaveAsked.Add(seat)
            : state.HaveAsked);

    public static Decision<MeetingEvent> Decide(PracticeMeeting state, MeetingCommand command, DecisionContext context) =>
        context.Actor switch
        {
            Actor.Policy { Name: Rule } => Play(state, command, context.Time),
            Actor.Person person when person.Member == PracticeIds.ChairOf(MeetingId.Of(context.To)) =>
                ByChair(state.Meeting, command, person, context),
            _ => MeetingRefusals.NoSuchMeeting,
        };

    /// <summary>What the meeting's rules say to a played member's act.</summary>
    internal static Decision<MeetingEvent> AsPlayed(Meeting meeting, Cue cue, DateTimeOffset time)
    {
        var person = PracticeCast.Person(cue.By, meeting.ItsPlan.Group);
        return MeetingDecider.Decide(meeting, cue.Command, new(person, time, [FactOf(person)]));
    }

    /// <summary>Nothing happens where the chair was quicker, and this is no longer what they would do.</summary>
    private static Decision<MeetingEvent> Play(PracticeMeeting state, MeetingCommand command, DateTimeOffset time) =>
        PlayedMembers.Next(state) is { } cue && cue.Command == command
            ? AsPlayed(state.Meeting, cue, time)
            : Decision<MeetingEvent>.Accept();

    private static Decision<MeetingEvent> ByChair(Meeting meeting, MeetingCommand command, Actor.Person chair, DecisionContext context)
    {
        if (meeting is Meeting.Unscheduled && command is MeetingCommand.Schedule start)
            return Begin(start.Group, chair, context);
        if (meeting is Meeting.Unscheduled)
            return MeetingRefusals.NoSuchMeeting;
        if (command is MeetingCommand.PublishMinutes)
            return MeetingRefusals.NoMinutesYet with { Sentence = "A practice meeting’s minutes can’t be published." };
        if (command is MeetingCommand.Rearrange)
            return PracticeRefusals.PracticeKeepsItsTitle;
        if (command is MeetingCommand.Recuse recusal && recusal.Seat == chair.Member)
            return PracticeRefusals.NobodyElsePresides;

        var body = meeting.ItsPlan.Group;
        var played = from seat in (meeting as Meeting.Sitting)?.Session.Roll.Seats.Values ?? []
                     where PracticeCast.IsPlayed(seat.Holder)
                     select FactOf(PracticeCast.Person(seat.Holder, body));
        return MeetingDecider.Decide(meeting, command,
            context with { Facts = [.. played, .. WithPlayedSeats(context.Facts, body, chair)] });
    }

    private static Decision<MeetingEvent> Begin(GroupId group, Actor.Person chair, DecisionContext context)
    {
        if (!PracticeIds.For(chair.Member, context.Time).Contains(MeetingId.Of(context.To)))
            return PracticeRefusals.TooManyPractices;
        if (!MayStart(chair.Profile, group))
            return PracticeRefusals.OnlyChairsPractice;
        var sitting = context with { Facts = WithPlayedSeats(context.Facts, group, chair) };
        if (sitting.GetFact<GroupFact>(group.Stream) is not { } body)
            return MeetingRefusals.NoSuchGroup;

        // It begins at once, so its agenda can only be in time if it needs no notice.
        var planning = context with { Facts = [new(group.Stream, 0, body with { Rules = body.Rules with { NoticeHours = 0 } })] };
        return InTurn(
        [
            (Schedule(group, context.Time.AddSeconds(1)), planning),
            .. PracticeAgenda.For(body.Power).Select(item => ((MeetingCommand)new MeetingCommand.AddItem(item), planning)),
            (new MeetingCommand.PostAgenda(), planning),
            (new MeetingCommand.OpenRoll(group), sitting),
        ]);
    }

    private static MeetingCommand.Schedule Schedule(GroupId group, DateTimeOffset starts) =>
        new(group, PracticeAgenda.Title, IsSpecial: false, starts, PracticeAgenda.Place);

    /// <summary>The events of all these commands, each decided after the one before; or the first refusal.</summary>
    private static Decision<MeetingEvent> InTurn(ImmutableArray<(MeetingCommand Command, DecisionContext Decision)> steps)
    {
        var meeting = MeetingDecider.Initial;
        List<MeetingEvent> events = [];
        foreach (var (command, context) in steps)
        {
            var decision = MeetingDecider.Decide(meeting, command, context);
            if (decision.Refusal is not null)
                return decision;
            foreach (var happened in decision.Events)
            {
                events.Add(happened);
                Recorded<MeetingEvent> recorded =
                    new(context.To, events.Count, 0, default, 0, context.Actor.NameInLog, context.Time, happened);
                meeting = MeetingDecider.Fold(meeting, recorded);
            }
        }

        return Decision<MeetingEvent>.Accept([.. events]);
    }

    private static ImmutableArray<KnownFact> WithPlayedSeats(ImmutableArray<KnownFact> facts, GroupId group, Actor.Person chair) =>
    [
        .. facts.Select(known => known is { Fact: GroupFact real } && known.Stream == group.Stream
            ? known with { Fact = PracticeCast.InPlaceOf(real, chair.Member, chair.Profile.RoleIn(group) ?? Role.Chair) }
            : known),
    ];

    private static KnownFact FactOf(Actor.Person played) => new(played.Member.Stream, 0, new MemberFact(played.Profile));
}
