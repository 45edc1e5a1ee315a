using System.Globalization;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>Everyone in the room presses whatever they like, at once and in any order, through the real dispatcher.</summary>
public sealed class OddOrdersTests
{
    private const int Members = 5;
    private static readonly int Presses = Effort.Of(gate: 1_000, full: 1_500);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task A_meeting_in_which_everyone_presses_everything_stays_whole_and_can_be_ended(int seed)
    {
        await using var kept = await KeptDatabase.New("SQLite");
        await using var hub = await GrainHost.Start(kept.ConnectionString);
        var room = await OpenVote.InSession(hub, Members);
        MemberId[] people = [.. room.Electors, room.Chair, room.Chair, room.Chair, room.Chair, new("clerk"), new("clerk"), new("nobody")];
        var chance = new Random(seed);
        var presses = Enumerable.Range(0, Presses).Select(number => (Id: new CommandId(string.Create(CultureInfo.InvariantCulture, $"press-{number}")), By: people[chance.Next(people.Length)], Command: Anything(chance, room))).ToArray();
        var recorded = 0;
        await Parallel.ForEachAsync(presses, new ParallelOptions { MaxDegreeOfParallelism = 8, CancellationToken = Cancel }, async (press, cancel) =>
        {
            var first = await hub.Dispatcher.Execute(press.By, room.Meeting, press.Id, press.Command, cancel);
            Assert.True(first is Outcome.Recorded or Outcome.Refused, $"{press.Command} by {press.By}: {first}");
            if (first is Outcome.Recorded)
                Interlocked.Increment(ref recorded);
            Assert.IsNotType<Outcome.Unknown>(await hub.Dispatcher.Execute(press.By, room.Meeting, press.Id, press.Command, cancel));   // a double press
        });
        Assert.InRange(recorded, 50, Presses);

        // What one press brought about stands together and once in the log.
        Assert.All((await Events(hub, room)).GroupBy(happened => happened.Command), press => Assert.Equal(press.Count(), press.Max(happened => happened.Version) - press.Min(happened => happened.Version) + 1));

        // Whatever came of it, the chair can end it: first what is open on the floor, then the meeting.
        for (var tries = 0; await Look(hub, room) is { State: Meeting.Sitting { Session: var session } }; tries++)
        {
            Assert.True(tries < 20, $"Nobody can end the meeting: {session.Business}");
            MeetingCommand[] ways =
            [
                new MeetingCommand.CheckIn(room.Chair, room.Chair, false), new MeetingCommand.TakeTheChair(), new MeetingCommand.Resume(), new MeetingCommand.RuleOnPoint(true, "so it is"),
                new MeetingCommand.VoidVote(session.Votes.LastVote, "the meeting ends"),
                .. room.Electors.Select(seat => new MeetingCommand.MarkSilent(session.Votes.LastVote, seat, Silence.Unreachable)), new MeetingCommand.EnterHands(session.Votes.LastVote, 0, 0, 0), new MeetingCommand.LetWindowRun(session.Votes.LastVote), new MeetingCommand.CloseVote(session.Votes.LastVote), .. session.Business.Motions.Reverse().Select(motion => new MeetingCommand.WithdrawMotion(motion.Motion)),
                new MeetingCommand.RuleInOrder(Move.Of(Act.Adjourn), "its mover has left"), new MeetingCommand.Adjourn(),
            ];
            foreach (var (number, way) in ways.Index())
                await hub.Dispatcher.Execute(room.Chair, room.Meeting, new(string.Create(CultureInfo.InvariantCulture, $"end-{tries}-{number}")), way, Cancel);
        }
    }

    /// <summary>The log as it is read again from its beginning, by the rules and by the view.</summary>
    private static async Task<MeetingView> Look(GrainHost hub, OpenVote room) => (await Events(hub, room)).Aggregate(MeetingView.Blank(room.Meeting.Stream), MeetingView.Fold);

    private static async Task<List<Recorded<MeetingEvent>>> Events(GrainHost hub, OpenVote room)
    {
        var (grain, all) = (hub.Grains.GetGrain<IMeetingGrain>(room.Meeting.Value), new List<Recorded<MeetingEvent>>());
        for (var read = (await grain.ReadAfter(0)).Events; !read.IsEmpty; read = (await grain.ReadAfter(all.Count)).Events)
            all.AddRange(read);
        return all;
    }

    private static MeetingCommand Anything(Random chance, OpenVote room)
    {
        var seat = room.Electors[chance.Next(Members)];
        var near = chance.Next(1, 12);
        return chance.Next(28) switch
        {
            0 => new MeetingCommand.CallItem(chance.Next(1, 3)),
            1 => new MeetingCommand.AddItem(new ItemText((ItemKind)chance.Next(4), "A late matter", null, null, [])),
            2 => new MeetingCommand.OpenStage((Stage)chance.Next(6)),
            3 or 4 or 5 => new MeetingCommand.MakeMotion(seat, (MotionKind)chance.Next(16), new MotionWords(null, "", "so ordered")) { SecondedBy = chance.Next(2) == 0 ? null : room.Electors[chance.Next(Members)] },
            6 => new MeetingCommand.SecondMotion(near, seat),
            7 or 8 => new MeetingCommand.OpenVote(near, (VoteMethod)chance.Next(3)),
            9 or 10 or 11 => new MeetingCommand.Cast(near, seat, (Choice)chance.Next(3), 1),
            12 => new MeetingCommand.CloseVote(near),
            13 => new MeetingCommand.VoidVote(near, "again"),
            14 => new MeetingCommand.RaisePoint(seat, "a point"),
            15 => new MeetingCommand.RuleOnPoint(chance.Next(2) == 0, "so it is"),
            16 => new MeetingCommand.StepOut(seat),
            17 => new MeetingCommand.Return(seat),
            18 => new MeetingCommand.CheckIn(seat, seat, chance.Next(2) == 0),
            19 => new MeetingCommand.Recuse(seat, chance.Next(1, 4), "an interest"),
            20 => new MeetingCommand.AskToSpeak(seat, (Side)chance.Next(4)),
            21 => new MeetingCommand.Recognise(near, 60),
            22 => new MeetingCommand.SkipSpeaker(near),
            23 => new MeetingCommand.RuleInOrder(Move.All[chance.Next(Move.All.Length)], "needed"),
            24 => new MeetingCommand.PullItem(chance.Next(1, 4), seat),
            25 => new MeetingCommand.TakeBackRecusal(seat, chance.Next(1, 4)),
            26 => new MeetingCommand.CallAgain(near, seat),
            _ => new MeetingCommand.MarkSilent(near, seat, (Silence)chance.Next(2)),
        };
    }
}
