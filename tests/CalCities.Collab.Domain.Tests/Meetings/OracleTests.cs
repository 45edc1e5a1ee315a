using System.Globalization;
using System.IO.Compression;
using System.Text.Json;
using CalCities.Collab.Kernel;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>The rules decide, and pages read, exactly as they did before they were taken apart.</summary>
public sealed class OracleTests
{
    [Fact]
    public void Random_meetings_are_decided_alike_after_each_act()
    {
        var (acts, seen) = (0, new SortedDictionary<string, int>(StringComparer.Ordinal));
        for (var seed = 0; acts < Effort.Of(gate: 20_000, full: 1_000_000); seed++)
        {
            var meeting = new RandomMeeting(seed);
            var old = Oracle.MeetingView.Blank(meeting.View.Meeting.Stream);
            for (var left = 600; left > 0; left -= meeting.HasEnded ? 6 : 1, acts++)
            {
                var (command, given) = meeting.Next();
                var decided = MeetingDecider.Decide(meeting.View.State, command, given);
                Same(Written(Oracle.MeetingDecider.Decide(old.State, command, given)), Written(decided), $"{seed} {command}");
                foreach (var name in decided.Events.Select(happened => happened.GetType().Name).Append("!" + decided.Refusal?.Code))
                    seen[name] = seen.GetValueOrDefault(name) + 1;
                foreach (var happened in decided.Events)
                    old = Oracle.MeetingView.Fold(old, meeting.Record(happened, given));
                if (!decided.Events.IsEmpty)
                    Compare(old, meeting.View, MeetingPast.Everyone[acts % 10], $"{seed} after {command}");
            }

            Assert.Equal(Kinds.Write(old.Record), Kinds.Write(meeting.View.Record));
            Assert.Equal(Kinds.Write(old.Ballots), Kinds.Write(meeting.View.Ballots));
        }

        var missed = typeof(MeetingEvent).GetNestedTypes().Select(type => type.Name).Except(seen.Keys);
        TestContext.Current.TestOutputHelper!.WriteLine($"{acts} acts: {string.Concat(seen)}; never: {string.Join(' ', missed)}");
    }

    [Theory]
    [InlineData("meetings.backup", 319)]
    [InlineData("bills.backup", 12)]
    public void Released_logs_are_read_alike_and_go_on_alike_from_each_command(string archive, int events)
    {
        using var zip = ZipFile.OpenRead(Repository.Released(archive));
        using var rows = new StreamReader(zip.GetEntry("events.tsv")!.Open());
        var log = (from line in rows.ReadToEnd().Split('\n')
                   let row = line.Replace(@"\\", @"\", StringComparison.Ordinal).Split('\t')
                   where row.Length > 9 && row[1].StartsWith("meeting/", StringComparison.Ordinal)
                   select new Recorded<MeetingEvent>(
                       new MeetingId(row[1][8..]).Stream, long.Parse(row[2], CultureInfo.InvariantCulture), 0, new(row[5]), 0,
                       JsonSerializer.Deserialize<ActorName>(row[8], Kinds.Json)!, DateTimeOffset.Parse(row[9], CultureInfo.InvariantCulture),
                       Kinds.OfTheHub.Read<MeetingEvent>(row[3], row[4]))).ToList();
        Assert.Equal(events, log.Count);
        foreach (var stream in log.GroupBy(recorded => recorded.Stream))
        {
            var (old, now) = (Oracle.MeetingView.Blank(stream.Key), MeetingView.Blank(stream.Key));
            foreach (var command in stream.GroupBy(recorded => recorded.Command))
            {
                if (command.First().Event is MeetingEvent.VoteClosed closed)
                    Assert.Equal(Kinds.Write(closed.Why), Kinds.Write(Teller.WhyOf(now.Session!, now.Session!.Vote!)));
                (old, now) = (command.Aggregate(old, Oracle.MeetingView.Fold), command.Aggregate(now, MeetingView.Fold));
                Compare(old, now, new(command.First().Actor.Member ?? new("clerk"), MeetingPast.Clerk.Standing), command.Key.ToString());
            }

            Assert.Equal(Kinds.Write(old.Record), Kinds.Write(now.Record));
            Assert.Equal(Kinds.Write(old.Ballots), Kinds.Write(now.Ballots));
        }
    }

    private static void Compare(Oracle.MeetingView old, MeetingView now, Actor.Person who, string at)
    {
        Same(Oracle.MeetingDecider.Tell(old.State), MeetingDecider.Tell(now.State), at);
        var viewer = MeetingPast.Viewer(who);
        Same(
            new[] { Oracle.MeetingSight.ToldUpTo(viewer, old), Oracle.MeetingSight.SeenUpTo(viewer, old, old.Version) },
            new[] { MeetingSight.ToldUpTo(viewer, now), MeetingSight.SeenUpTo(viewer, now, now.Version) }, at);
        var (was, seen) = (Oracle.MeetingSight.For(viewer, old)!, MeetingSight.For(viewer, now)!);
        if ((was.Session, seen.Session) is not ({ } a, { } b))
            return;
        Same(
            new object?[]
            {
                was.Hidden, was.Awaited, was.IsTied, was.Record.Count, was.Ballots.LastOrDefault().Value, was.Attendance, a.Phase, a.Item,
                a.Stage, a.AsksRecusals, a.Speakers, a.Speech, a.Spoken, a.Late, a.Finished, a.Nominees, a.Point, a.Ruling, a.Vote?.Ballots,
                a.Vote?.Silent, a.Vote?.Unanswered, a.Vote?.Hands, a.Top?.MovedBy, a.Top?.SecondedBy, was.Plan!.Next(a), a.Floor.BeforeVote is not null,
                Enumerable.Range(1, 8).Select(a.IsPutOff), a.Results.Select(done => done.Vote.Ballots.Count), Oracle.ReadyWords.Of(was.Plan, a),
            },
            new object?[]
            {
                seen.Hidden, seen.Awaited, seen.IsTied, seen.Record.Count, seen.Ballots.LastOrDefault().Value, seen.Attendance, b.Phase, b.Item,
                b.Business.Stage, b.Business.AsksRecusals, b.Speakers.Waiting, b.Speakers.Speech, b.Speakers.Spoken, b.Roll.Late, b.Business.Finished, b.Business.Nominees, b.Business.Point, b.Business.Ruling, b.Vote?.Ballots,
                b.Vote?.Silent, b.Vote?.Unanswered, b.Vote?.Hands, b.Top?.MovedBy, b.Top?.SecondedBy, seen.Plan!.Next(b), b.Business.BeforeVote is not null,
                Enumerable.Range(1, 8).Select(b.IsPutOff), b.Results.Select(done => done.Vote.Ballots.Count), ReadyWords.Of(seen.Plan, b),
            }, at);
        if (!now.IsSitting)
            return;
        Same(a.Floor.Item, Parliamentarian.SituationOf(b, Move.All[0]).Item, at);
        foreach (var move in Move.All)
        {
            var (before, after) = (Oracle.Parliamentarian.Against(a, who.Member, a.Of(who.Member), move), Parliamentarian.Against(b, who.Member, b.Roll.SeatOf(who.Member), move));
            if (before != after)
                Assert.Fail($"{at}: {move} {before} {after}");
        }
    }

    private static object[] Written(Decision<MeetingEvent> decided) =>
        [decided.Refusal?.ToString() ?? "", .. decided.Events.Select(happened => happened.GetType().Name + Kinds.Write(happened))];

    private static void Same(object? old, object? now, string at)
    {
        var (was, isNow) = (Kinds.Write(old ?? ""), Kinds.Write(now ?? ""));
        if (was == isNow)
            return;
        var from = Math.Max(0, was.AsSpan().CommonPrefixLength(isNow) - 80);
        Assert.Fail($"{at}\n{string.Concat(was.Skip(from).Take(200))}\n{string.Concat(isNow.Skip(from).Take(200))}");
    }
}
