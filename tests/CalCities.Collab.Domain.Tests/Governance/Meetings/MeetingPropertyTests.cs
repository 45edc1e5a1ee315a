using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using CsCheck;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>Random acts of everyone around a committee in a meeting that is called to order.</summary>
public sealed class MeetingPropertyTests
{
    private static readonly Gen<Actor.Person> Anyone = OneOf([.. Everyone, .. Seated, Chair, Chair, Chair, Chair, Chair, Chair, Chair, Chair, Clerk, Clerk, Clerk, Clerk, Clerk, Clerk, Clerk, Clerk]);
    private static readonly Gen<Actor.Person> Seat = OneOf(Seated);
    private static readonly Gen<Choice> AnyChoice = Gen.Enum<Choice>();
    private static readonly Gen<int> Small = Gen.Int[1, 6];

    private static readonly Gen<MotionWords> AnyWords = Gen.OneOf(
        Gen.Const(SupportIt), Gen.Const(new MotionWords(Position.OpposeUnlessAmended, "with a fee", "")), Gen.Const(new MotionWords(null, "", "so ordered")));

    private static readonly Gen<MeetingCommand> AnyCommand = Gen.Frequency(
        (4, Small.Select(item => (MeetingCommand)new MeetingCommand.CallItem(item))),
        (1, Gen.Const((MeetingCommand)new MeetingCommand.FinishItem())),
        (8, Gen.Select(Seat, Gen.Enum<MotionKind>(), AnyWords, (seat, kind, words) => (MeetingCommand)new MeetingCommand.MakeMotion(seat.Member, kind, words))),
        (16, Gen.Select(Seat, Gen.Int[0, 2], AnyWords, (seat, kind, words) => (MeetingCommand)new MeetingCommand.MakeMotion(seat.Member, (MotionKind)kind, words))),
        (6, Gen.Select(Seat, Small, (seat, motion) => (MeetingCommand)new MeetingCommand.SecondMotion(motion, seat.Member))),
        (2, Gen.Select(Small, Gen.Bool, (motion, goes) => (MeetingCommand)new MeetingCommand.SettleSecond(motion, goes))),
        (1, Small.Select(motion => (MeetingCommand)new MeetingCommand.WithdrawMotion(motion))),
        (1, Gen.Select(Small, AnyWords, (motion, words) => (MeetingCommand)new MeetingCommand.AmendFriendly(motion, words))),
        (8, Gen.Select(Small, Gen.Enum<VoteMethod>(), (motion, method) => (MeetingCommand)new MeetingCommand.OpenVote(motion, method))),
        (1, Small.Select(motion => (MeetingCommand)new MeetingCommand.OpenVote(motion, VoteMethod.RollCall) { TakenOnPaper = By.Start })),
        (3, Gen.Select(Gen.Int[1, 5], Seat, AnyChoice, (item, seat, choice) => (MeetingCommand)new MeetingCommand.Except(item, seat.Member, choice))),
        (20, Gen.Select(Small, Seat, AnyChoice, Gen.Int[1, 2], (vote, seat, choice, wording) => (MeetingCommand)new MeetingCommand.Cast(vote, seat.Member, choice, wording))),
        (6, Gen.Select(Small, Seat, (vote, seat) => (MeetingCommand)new MeetingCommand.Object(vote, seat.Member))),
        (4, Gen.Select(Small, Seat, (vote, seat) => (MeetingCommand)new MeetingCommand.AskMoreTime(vote, seat.Member))),
        (3, Small.Select(vote => (MeetingCommand)new MeetingCommand.LetWindowRun(vote))),
        (2, Small.Select(vote => (MeetingCommand)new MeetingCommand.RemindIn(vote, 60))),
        (2, Gen.Select(Small, Seat, (vote, seat) => (MeetingCommand)new MeetingCommand.CallAgain(vote, seat.Member))),
        (2, Gen.Select(Small, Seat, AnyChoice, (vote, seat, choice) => (MeetingCommand)new MeetingCommand.TakeOutBallot(vote, seat.Member, choice))),
        (4, Gen.Select(Small, Seat, Gen.Enum<Silence>(), (vote, seat, silence) => (MeetingCommand)new MeetingCommand.MarkSilent(vote, seat.Member, silence))),
        (2, Gen.Select(Small, Gen.Int[-1, 5], Gen.Int[0, 5], (vote, yes, no) => (MeetingCommand)new MeetingCommand.EnterHands(vote, yes, no, 0))),
        (8, Small.Select(vote => (MeetingCommand)new MeetingCommand.CloseVote(vote))),
        (2, Small.Select(vote => (MeetingCommand)new MeetingCommand.VoidVote(vote, "again"))),
        (1, Seat.Select(seat => (MeetingCommand)new MeetingCommand.RaisePoint(seat.Member, "a point"))),
        (2, Gen.Bool.Select(well => (MeetingCommand)new MeetingCommand.RuleOnPoint(well, "so it is"))),
        (2, OneOf(Move.All).Select(move => (MeetingCommand)new MeetingCommand.RuleInOrder(move, "needed"))),
        (2, Seat.Select(seat => (MeetingCommand)new MeetingCommand.StepOut(seat.Member))),
        (3, Seat.Select(seat => (MeetingCommand)new MeetingCommand.Return(seat.Member))),
        (1, Gen.Select(Seat, Gen.Bool, (seat, wasMistaken) => (MeetingCommand)new MeetingCommand.Leave(seat.Member) { WasMistaken = wasMistaken })),
        (2, Gen.Select(Seat, Gen.Bool, (seat, remote) => (MeetingCommand)new MeetingCommand.CheckIn(seat.Member, seat.Member, remote))),
        (2, Gen.Const((MeetingCommand)new MeetingCommand.CheckIn(Ana.Member, Alternate.Member, false))),
        (1, Gen.Select(Seat, Small, (seat, item) => (MeetingCommand)new MeetingCommand.Recuse(seat.Member, item, "an interest"))),
        (1, Small.Select(item => (MeetingCommand)new MeetingCommand.Recuse(Ana.Member, item, "an interest"))),
        (1, Gen.Select(OneOf([.. Seated, Alternate]), Small, (person, item) => (MeetingCommand)new MeetingCommand.TakeBackRecusal(person.Member, item))),
        (1, Gen.Select(Seat, Gen.Enum<Side>(), (seat, side) => (MeetingCommand)new MeetingCommand.AskToSpeak(seat.Member, side))),
        (1, Small.Select(speaker => (MeetingCommand)new MeetingCommand.Recognise(speaker, 60))),
        (1, Small.Select(speaker => (MeetingCommand)new MeetingCommand.SkipSpeaker(speaker))),
        (1, Gen.Const((MeetingCommand)new MeetingCommand.TakeTheChair())),
        (1, Seat.Select(seat => (MeetingCommand)new MeetingCommand.NameProTem(seat.Member))),
        (1, Gen.Const((MeetingCommand)new MeetingCommand.Recess())),
        (1, Gen.Int[0, 5].Select(i => i == 0 ? (MeetingCommand)new MeetingCommand.Adjourn() : new MeetingCommand.Resume())),
        (2, Gen.Const((MeetingCommand)new MeetingCommand.Resume())),
        (1, Gen.Select(Seat, Small, (seat, item) => (MeetingCommand)new MeetingCommand.PullItem(item, seat.Member))));

    /// <summary>Numbers of motions and votes are mostly those at hand: a number from 1 to 6 says how far back.</summary>
    private static readonly Gen<FakeMeeting> AnyPast = Gen.Select(Anyone, AnyCommand, Gen.Int[0, 5]).Array[10, 120]
        .Select(acts => acts.Aggregate(InSession, (meeting, act) =>
            act is (_, MeetingCommand.Cast c, 1 or 2 or 3) ? TakenOut(meeting, c) : meeting.When(act.Item3 == 0 ? act.Item2 : AtHand(meeting.Now(), act.Item2), act.Item1).After));

    /// <summary>A vote that comes to its end: what hinders it is cleared away, what is pending, or a new motion, is seconded and put (half of the time with an amendment to it), everyone votes alike, and whoever presides closes.</summary>
    private static FakeMeeting TakenOut(FakeMeeting meeting, MeetingCommand.Cast like)
    {
        return new (Actor.Person Person, Func<Session, MeetingCommand> Command)[]
        {
            (Chair, _ => new MeetingCommand.Resume()), (Chair, _ => new MeetingCommand.RuleOnPoint(true, "so it is")),
            (Clerk, _ => new MeetingCommand.Return(Ben.Member)), (Clerk, _ => new MeetingCommand.Return(Cal.Member)), (Clerk, _ => new MeetingCommand.Return(ViceChair.Member)),
            (Chair, session => new MeetingCommand.CallItem(session.Item ?? like.Vote)),
            (Ben, session => new MeetingCommand.SecondMotion(session.Business.LastMotion, Ben.Member)),
            (Clerk, _ => Moved(MotionKind.Main, SupportIt)), (Clerk, _ => Moved(like.Wording == 2 ? MotionKind.Amend : MotionKind.Main, new(Position.Oppose, "", ""))),
            (Chair, session => new MeetingCommand.OpenVote(session.Top?.Motion ?? 0, VoteMethod.RollCall)),
            (Clerk, session => new MeetingCommand.CallAgain(session.Votes.LastVote, Ben.Member)), (Clerk, session => Cast(session, Ana, Choice.Abstain)), (Clerk, session => new MeetingCommand.TakeOutBallot(session.Votes.LastVote, Ana.Member, Choice.Abstain)),
            (Chair, session => Cast(session, Chair, like.Choice)), (ViceChair, session => Cast(session, ViceChair, like.Choice)), (Ana, session => Cast(session, Ana, like.Choice)),
            (Ben, session => Cast(session, Ben, like.Choice)), (Cal, session => Cast(session, Cal, Choice.No)),
            (Chair, session => new MeetingCommand.CloseVote(session.Votes.LastVote)),
        }
        .Aggregate(meeting, (now, act) => now.When(act.Command(now.Now()), act.Person).After);

        MeetingCommand Moved(MotionKind kind, MotionWords words) => new MeetingCommand.MakeMotion(like.Seat, kind, words) { SecondedBy = like.Seat == Ben.Member ? Cal.Member : Ben.Member };
    }

    private static MeetingCommand.Cast Cast(Session session, Actor.Person person, Choice choice) => new(session.Votes.LastVote, person.Member, choice, session.Top?.Wording ?? 1);

    private static MeetingCommand AtHand(Session session, MeetingCommand command) => command switch
    {
        MeetingCommand.SecondMotion c => c with { Motion = session.Business.LastMotion },
        MeetingCommand.SettleSecond c => c with { Motion = session.Top?.Motion ?? session.Business.LastMotion },
        MeetingCommand.OpenVote c => c with { Motion = session.Top?.Motion ?? session.Business.LastMotion },
        MeetingCommand.WithdrawMotion c => c with { Motion = session.Top?.Motion ?? session.Business.LastMotion },
        MeetingCommand.AmendFriendly c => c with { Motion = session.Top?.Motion ?? session.Business.LastMotion },
        MeetingCommand.Cast c => c with { Vote = session.Votes.LastVote, Wording = session.Top?.Wording ?? 1 },
        MeetingCommand.Object c => c with { Vote = session.Votes.LastVote },
        MeetingCommand.AskMoreTime c => c with { Vote = session.Votes.LastVote },
        MeetingCommand.LetWindowRun c => c with { Vote = session.Votes.LastVote },
        MeetingCommand.RemindIn c => c with { Vote = session.Votes.LastVote },
        MeetingCommand.Recuse c => c with { Item = session.Item ?? c.Item },
        MeetingCommand.TakeBackRecusal c => c with { Item = session.Item ?? c.Item },
        MeetingCommand.CallAgain c => c with { Vote = session.Votes.LastVote },
        MeetingCommand.TakeOutBallot c => c with { Vote = session.Votes.LastVote },
        MeetingCommand.MarkSilent c => c with { Vote = session.Votes.LastVote },
        MeetingCommand.EnterHands c => c with { Vote = session.Votes.LastVote },
        MeetingCommand.CloseVote c => c with { Vote = session.Votes.LastVote },
        MeetingCommand.VoidVote c => c with { Vote = session.Votes.LastVote },
        _ => command,
    };

    [Fact]
    public void Whatever_is_decided_can_be_folded_by_the_rules_and_by_the_view_and_they_agree() =>
        AnyPast.SampleRounds(meeting =>
        {
            Assert.Equal(meeting.Log.Length, meeting.View().Version);
            Assert.Equal(meeting.State.GetType(), meeting.View().State.GetType());
        });

    /// <summary>At every version of the log, of the open vote and of all before it.</summary>
    [Fact]
    public void The_tally_is_the_fold_of_any_prefix_of_the_log_and_nobody_counts_twice() =>
        AnyPast.SampleRounds(meeting =>
        {
            var (state, cast) = (MeetingDecider.Initial, new Dictionary<int, SortedDictionary<string, Choice>>());
            foreach (var recorded in meeting.Log)
            {
                var before = state;
                state = MeetingDecider.Fold(state, recorded);
                if (recorded.Event is MeetingEvent.VoteOpened opened)
                    cast[opened.Vote] = new(StringComparer.Ordinal);
                if (recorded.Event is MeetingEvent.Voted voted)
                    cast[voted.Vote][voted.Seat.Value] = voted.Choice;
                if (recorded.Event is MeetingEvent.BallotTakenOut mistaken)
                    cast[mistaken.Vote].Remove(mistaken.Seat.Value);
                // With an interest in the item, or in one of the calendar, one's ballot goes when another sits down in the seat.
                if (recorded.Event is MeetingEvent.CheckedIn sits && before is Meeting.Sitting { Session: { Vote: { } at } was } && was.Roll.Find(sits.Seat) is var seat && seat!.Occupant != sits.Occupant
                    && (was.IsOut(at.CastBy(seat)) || was.Top!.Covers.Any(item => was.Roll.IsRecused(at.CastBy(seat), item))))
                    cast[at.Vote].Remove(sits.Seat.Value);
                if (state is not Meeting.Sitting { Session: var session })
                    continue;
                foreach (var vote in session.Results.Select(done => done.Vote).Concat(session.Vote is { } open ? [open] : []))
                    Assert.Equal(cast[vote.Vote], vote.Ballots);
                if (session.Vote is { Method: not VoteMethod.HandCount } now)
                    Assert.Equal(6, Teller.ResultOf(session, now).Count.Seats);   // five filled and one vacant, each in one place
                Assert.All(session.Results, done => Assert.Equal(6, done.Why?.Count.Seats ?? 6));
            }
        });

    [Fact]
    public void Every_result_is_recomputed_from_the_log_to_the_byte() =>
        AnyPast.SampleRounds(meeting =>
        {
            var state = MeetingDecider.Initial;
            foreach (var recorded in meeting.Log)
            {
                if (recorded.Event is MeetingEvent.VoteClosed closed && state is Meeting.Sitting { Session: { Vote: { } vote } session })
                    Assert.Equal(Kinds.Write(closed.Why), Kinds.Write(Teller.ResultOf(session, vote)));
                state = MeetingDecider.Fold(state, recorded);
            }
        });

    [Fact]
    public void Four_motions_of_substance_are_never_on_the_floor() =>
        AnyPast.SampleRounds(meeting =>
            Assert.True(meeting.Now().Business.Motions.Count(motion => motion.Kind <= MotionKind.Substitute) <= 3));

    [Fact]
    public void There_is_always_a_lawful_way_on_for_the_chair_or_the_vice_chair() =>
        AnyPast.Where(meeting => meeting.State is Meeting.Sitting).SampleRounds(meeting =>
        {
            var session = meeting.Now();
            MeetingCommand[] ways =
            [
                new MeetingCommand.Adjourn(), new MeetingCommand.Resume(), new MeetingCommand.RuleOnPoint(true, "so it is"), new MeetingCommand.TakeTheChair(),
                new MeetingCommand.CloseVote(session.Votes.LastVote), new MeetingCommand.VoidVote(session.Votes.LastVote, "again"), new MeetingCommand.OpenVote(session.Business.LastMotion, VoteMethod.RollCall),
                .. session.Business.Motions.Select(motion => new MeetingCommand.OpenVote(motion.Motion, VoteMethod.RollCall)), .. session.Business.Motions.Select(motion => new MeetingCommand.SettleSecond(motion.Motion, false)),
                .. Seated.Select(person => new MeetingCommand.CheckIn(person.Member, person.Member, false)),
            ];
            Assert.Contains(ways, way => new Actor.Person[] { Chair, ViceChair, Clerk }.Any(person => meeting.When(way, person).Decision is { Refusal: null, Events.IsEmpty: false }));
        });

    [Fact]
    public void A_vote_that_was_closed_never_changes_but_by_being_voided_or_taken_up_again() =>
        AnyPast.SampleRounds(meeting =>
        {
            var state = MeetingDecider.Initial;
            foreach (var recorded in meeting.Log)
            {
                var next = MeetingDecider.Fold(state, recorded);
                if (state is Meeting.Sitting before && next is Meeting.Sitting after)
                    Assert.All(before.Session.Results.Zip(after.Session.Results), pair =>
                        Assert.Equal((Kinds.Write(pair.First.Why ?? (object)"none"), pair.First.Vote), (Kinds.Write(pair.Second.Why ?? (object)"none"), pair.Second.Vote)));
                state = next;
            }
        });

    [Fact, Long]
    public void The_random_meetings_reach_what_they_are_to_test()
    {
        string[] wanted = ["VoteClosed", "VoteVoided", "Voted", "Objected", "MarkedSilent", "PointRuledOn", "Recused", "RecusalTakenBack", "DidNotAnswer", "BallotTakenOut", "Excepted", "RuledInOrder", "ActRuledInOrder", "adopted Main", "adopted Amend", "Adjourned"];
        var reached = new HashSet<string>(StringComparer.Ordinal);
        // What is rare is waited for: a hundred at a time, until all has come.
        for (var round = 0; round < 500 && !reached.IsSupersetOf(wanted); round++)
        {
            AnyPast.Sample(meeting =>
            {
                foreach (var recorded in meeting.Log)
                    reached.Add(recorded.Event.GetType().Name);
                foreach (var done in meeting.Now().Results.Where(done => done.Why is { Outcome: VoteOutcome.Adopted }))
                    reached.Add($"adopted {done.Motion.Kind}");
            }, iter: 100, threads: 1);
        }

        Assert.Empty(wanted.Except(reached, StringComparer.Ordinal));
    }

    private static Gen<T> OneOf<T>(ImmutableArray<T> choices) => Gen.Int[0, choices.Length - 1].Select(i => choices[i]);
}
