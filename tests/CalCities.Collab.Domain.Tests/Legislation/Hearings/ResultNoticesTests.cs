using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Legislators;
using CalCities.Collab.Notices;

namespace CalCities.Collab.Hearings;

/// <summary>What a bill's followers are told of its hearing, by the bill's rules and the hearing's together.</summary>
public sealed class ResultNoticesTests
{
    private const string TakenBack = "(taken back)";

    private static readonly HearingId Id = new("CX15-2025-03-11");
    private static readonly BillId Trees = SomeBills.Number.Id;
    private static readonly LegislatureFact Committee = SomeCommittee.Fact();
    private static readonly Actor Staff = By.Person("staff", Duty.Staff), Mayor = By.Person("mayor", new Seat(new("eq"), Role.Member));
    private static readonly BillObservation Before = SomeBills.Observed with { RollCalls = [] };
    private static readonly BillObservation Voted = Before with { RollCalls = [SomeCommittee.Roll(Id.Day, 1, "Do pass.", 9, 2)] };
    private static readonly BillAction Passed = SomeCommittee.Row(Id.Day.AddDays(1), "From committee: Do pass. (Ayes 9. Noes 2.)");

    [Fact]
    public void In_any_order_of_reports_undos_roll_calls_and_rows_the_last_thing_told_is_the_outcome_and_nothing_is_told_twice()
    {
        foreach (var seed in Enumerable.Range(0, Effort.Of(300, 2_000, 20_000)))
        {
            var story = new HearingStory(seed, Id.Day);
            var room = new Room(story.Seen);
            while (!story.IsPublished || !story.OneIn(4))
            {
                if (!story.IsPublished && story.OneIn(5))
                    room.Import(story.NextExtract());
                else
                    room.Do(story.NextInRoom(room.Heard), story.OneIn(4) ? Mayor : Staff);
                var (last, outcome) = (room.Told.LastOrDefault(TakenBack), room.Heard.ConfirmedOutcome()?.InWords() ?? TakenBack);
                Assert.True(Agree(last, outcome), $"Seed {seed}: told “{last}”, but it is “{outcome}”.");
            }

            Assert.Equal((seed, story.Truth), (seed, room.Heard.Outcome!.InWords()));
            Assert.False(room.Told.Zip(room.Told.Skip(1)).Any(pair => Agree(pair.First, pair.Second)), $"Seed {seed} told it twice.");
        }
    }

    [Fact]
    public void A_roll_call_is_told_at_once_and_its_row_a_day_later_tells_nothing()
    {
        var room = new Room(Before);
        room.Import(new BillCommand.Observe(Voted));
        Assert.Equal(["Passed 9–2"], room.Told);

        room.Import(new BillCommand.Observe(Voted with { History = [.. Before.History!.Value, Passed] }));
        Assert.Equal(["Passed 9–2"], room.Told);

        room.Import(new BillCommand.Observe(Voted with { Rescinded = [Passed] }));
        Assert.Equal(["Passed 9–2", "A vote to pass it was taken back"], room.Told);
    }

    [Fact]
    public void A_second_vote_is_an_update_and_another_count_is_a_correction()
    {
        var room = new Room(Before);
        room.Do(new HearingCommand.Report(Trees, new(MomentKind.Failed, 4, 3, "")), Staff);
        room.Do(new HearingCommand.Report(Trees, new(MomentKind.ReconsiderationGranted, null, null, "")), Staff);
        room.Do(new HearingCommand.Report(Trees, new(MomentKind.Passed, 8, 2, "")), Staff);
        Assert.True(room.Last!.IsUpdate);

        room.Import(new BillCommand.Observe(Voted));

        Assert.False(room.Last.IsUpdate);
        Assert.EndsWith("It replaces “Passed 8–2”.", room.Last.Notice.Excerpt, StringComparison.Ordinal);
        Assert.Equal(
            ["Failed 4–3; it needed 7", "Failed 4–3; it needed 7. It may be voted on again", "Passed 8–2", "Passed 9–2"], room.Told);
    }

    [Fact]
    public void A_members_vote_that_was_told_wrong_is_corrected_though_the_count_was_right()
    {
        var room = new Room(Before);
        foreach (var mark in SomeCommittee.Marks(Trees, 9, 1).Append(new HearingCommand.MarkVote(Trees, 0, "12", Ballot.No)))
            room.Do(mark, Staff);
        room.Do(new HearingCommand.ReportRoll(Trees, 0, new(MomentKind.Passed, 9, 2, "")), Staff);
        var first = room.Last!;

        room.Import(new BillCommand.Observe(Voted));

        Assert.NotEqual(first.Claim, room.Last!.Claim, StringComparer.Ordinal);
        Assert.EndsWith("hearing. District 11 voted no. District 12 didn’t vote.", room.Last.Notice.Excerpt, StringComparison.Ordinal);
    }

    [Fact]
    public void A_vote_of_weeks_ago_reaches_no_hearing()
    {
        var room = new Room(Before);
        room.Import(new BillCommand.Observe(Before with { RollCalls = [SomeCommittee.Roll(Id.Day.AddDays(-15), 1, "Do pass.", 9, 2)] }));
        Assert.Empty(room.Told);
    }

    /// <summary>The same words, where one may lack the count.</summary>
    private static bool Agree(string one, string other) => one == other || WithoutCount(one) == other || one == WithoutCount(other);

    private static string WithoutCount(string words) =>
        words.Replace(" 4–3; it needed 7", "", StringComparison.Ordinal).TrimEnd([.. " 0123456789–"]);

    private sealed class Room(BillObservation first)
    {
        private FakeAggregate<BillDecider, BillView, BillCommand, BillEvent> bill =
            new FakeAggregate<BillDecider, BillView, BillCommand, BillEvent>(first.Number.Id.Stream)
                .When(new BillCommand.Observe(first), By.TheHub).After;

        private FakeAggregate<HearingDecider, HearingView, HearingCommand, HearingEvent> hearing =
            new FakeAggregate<HearingDecider, HearingView, HearingCommand, HearingEvent>(Id.Stream)
                .Knowing(LegislatureId.California.Stream, Committee)
                .When(new HearingCommand.Observe(SomeCommittee.Name, [new("9 a.m.", "", "")], [new(first.Number.Id, 1, default, null)]),
                    By.TheHub).After;

        public List<string> Told { get; } = [];

        public NoticeAction.Notify? Last { get; private set; }

        public BillHeard Heard => hearing.State.Bills[0];

        private HashSet<string> BillKeys { get; } = new(StringComparer.Ordinal);

        public void Import(BillCommand extract)
        {
            var known = bill.Log.Length;
            bill = bill.When(extract, By.TheHub).After;
            foreach (var recorded in bill.Log.Skip(known))
            {
                // A bill's own news is told once under its key.
                var news = BillNotices.When(recorded).OfType<NoticeAction.Notify>().Where(tell => BillKeys.Add(tell.Notice.Key));
                Told.AddRange(news.Where(tell => !tell.To.IsNobody).Select(tell => tell.Notice.Sentence));
                foreach (var sent in TellHearingsWhenBillsTold.When(recorded))
                {
                    Assert.Equal(Id.Stream, sent.To);
                    Do(sent.Command, By.Rule);
                }
            }
        }

        public void Do(HearingCommand command, Actor by)
        {
            var decision = hearing.When(command, by).Decision;
            foreach (var happened in decision.Refusal is null ? decision.Events : [])
            {
                hearing = hearing.GivenBy(by, happened);
                if (ResultNotices.When(hearing.Log[^1], hearing.State).FirstOrDefault() is not { } action)
                    continue;
                Last = action as NoticeAction.Notify;
                Told.Add(Last?.Notice.Sentence[(Heard.Number.Length + 2)..^1] ?? TakenBack);
            }
        }
    }
}
