using CalCities.Collab.Api;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using static System.FormattableString;

namespace CalCities.Collab.Bench;

/// <summary>Commands through /hubs/live. Each costs all that the host does until it is idle, with the indexes and policies.</summary>
internal static class Commands
{
    private const int Rounds = 3;

    public static List<Step> All() =>
    [
        .. OfMeeting(new(SizedLeague.Committee), SizedLeague.CommitteeSeats),
        .. OfMeeting(new(SizedLeague.Assembly), SizedLeague.AssemblySeats),
        .. OfDiscussion(),
        .. Samples(),
    ];

    /// <summary>Three items are taken through a vote, and three old votes are corrected, with the chair's page open.</summary>
    private static IEnumerable<Step> OfMeeting(MeetingId meeting, ImmutableArray<MemberId> seats)
    {
        var (mover, seconder) = (seats[1], seats[2]);
        string[] names =
            ["call-item", "undo", "make-motion", "open-vote", "cast", "close-vote", "propose-correction", "confirm-correction"];
        return InRounds($"/meetings/{meeting}", meeting.Stream, "meetings", names, async (hub, round, send) =>
        {
            var (chair, clerk) = (SizedLeague.Chair, AgedLeague.Clerk);
            var item = SizedLeague.RollCallsOf(meeting.Value, hub.Times) + round;
            await send(chair, new MeetingCommand.CallItem(item));
            await send(chair, new MeetingCommand.Undo(await hub.LastCommandIn(meeting.Stream)));
            await send(chair, new MeetingCommand.CallItem(item));
            await send(chair, new MeetingCommand.MakeMotion(mover, MotionKind.Main, new(null, "", "Adopt it")) { SecondedBy = seconder });
            await send(chair, new MeetingCommand.OpenVote(item, VoteMethod.RollCall));
            await send(clerk, new MeetingCommand.Cast(item, mover, Choice.Yes, 1));
            await send(clerk, new MeetingCommand.MarkAllSilent(item, seats.Remove(mover)));
            await send(chair, new MeetingCommand.CloseVote(item));
            await send(chair, new MeetingCommand.FinishItem());
            await send(clerk, new MeetingCommand.ProposeCorrection(new RecordCorrection.Ballot(round, seconder, Choice.No), "Misheard."));
            await send(chair, new MeetingCommand.ConfirmCorrection(await hub.LastCommandIn(meeting.Stream), Results: 0));
        });
    }

    private static IEnumerable<Step> OfDiscussion()
    {
        var thread = new ThreadId(SizedLeague.Discussion);
        return InRounds($"/threads/{thread}", thread.Stream, "threads", ["post", "agree"], async (_, round, send) =>
        {
            var post = new PostId(Invariant($"walk-{round}"));
            await send(AgedLeague.Member, new ThreadCommand.Post(post, null, null, Stance.For, AgedLeague.Prose(round), []));
            await send(SizedLeague.Chair, new ThreadCommand.Agree(post));
        });
    }

    /// <summary>A step for each name. The first that is taken on a hub plays all rounds, and each has its kind's cheapest.</summary>
    private static IEnumerable<Step> InRounds(
        string page, StreamId stream, string slice, string[] names, Func<WalkedHub, int, Func<MemberId, ICommand, Task>, Task> play)
    {
        Dictionary<WalkedHub, ILookup<string, Cost>> played = [];
        return from name in names
               let kind = $"{slice}.{name}"
               select new Step($"`{kind}`, {stream.Key}", async hub =>
               {
                   if (!played.TryGetValue(hub, out var costs))
                       played[hub] = costs = await Play(hub);
                   return costs[kind].MinBy(cost => cost.Usage.Processor)! with { FirstWait = costs[kind].First().FirstWait };
               });

        async Task<ILookup<string, Cost>> Play(WalkedHub hub)
        {
            var chair = SizedLeague.Chair;
            var open = await LivePage.Open(hub.Host.Address, hub.Session(chair), hub.Browser(chair), page, text: "");
            List<(string Kind, Cost Cost)> costs = [];
            for (var round = 1; round <= Rounds; round++)
            {
                await play(hub, round, async (by, command) =>
                {
                    var bytes = open.Bytes;
                    var cost = await Send(hub, by, stream, command);
                    if (cost.Note != ExecuteAnswer.Recorded)
                        throw new InvalidOperationException($"The hub answered {command} with {cost.Note}.");
                    costs.Add((Kinds.OfTheHub.NameOf(command), cost with { Bytes = open.Bytes - bytes }));
                });
            }

            await open.Close(hub.Host.Address, hub.Browser(chair));
            return costs.ToLookup(one => one.Kind, one => one.Cost, StringComparer.Ordinal);
        }
    }

    /// <summary>Staff send a made-up command of every kind to the longest stream of its type. The rules refuse most of them.</summary>
    private static IEnumerable<Step> Samples() =>
        from id in typeof(ICommand).Assembly.GetTypes()
        let aggregate = id.GetInterface(typeof(IAggregateId<,>).Name)
        where id.IsValueType && aggregate is not null
        let type = ((StreamId)id.GetProperty(nameof(MemberId.Stream))!.GetValue(Activator.CreateInstance(id, "none"))!).Type
        let family = aggregate.GenericTypeArguments[0]
        from command in Sample.OfEvery(family, AgedLeague.Member, new GroupId("c0"), new BillId(SizedLeague.Bill))
        select new Step($"`{Kinds.OfTheHub.NameOf(command)}`, a sample", async hub =>
        {
            var stream = hub.LongestStreams.GetValueOrDefault(type, new(type, "none"));
            var first = await Send(hub, AgedLeague.Staff, stream, (ICommand)command);
            return first.Note == ExecuteAnswer.Recorded
                ? first
                : await Send(hub, AgedLeague.Staff, stream, (ICommand)command) with { FirstWait = first.FirstWait };
        });

    private static async Task<Cost> Send(WalkedHub hub, MemberId by, StreamId stream, ICommand command)
    {
        var client = await hub.Client(by);
        return await hub.Once(async () =>
        {
            var answer = await client.Execute(stream, $"{Guid.NewGuid():N}", command);
            return (0, answer.Code ?? answer.Outcome);
        });
    }
}
