using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Positions;

using FakePosition = FakeAggregate<PositionDecider, PositionView, PositionCommand, PositionEvent>;

public sealed partial class PositionDeciderTests
{
    private static readonly BillId Ab831 = new("202520260AB831");
    private static readonly GroupId Eq = new("eq"), Rt = new("rt"), Board = new("board"), Division = new("sacramento-valley");

    // The prints of AB 831 as the Legislature's extract has them; the hub learns of each on its own day.
    private static readonly BillPrint
        Introduced = new("20250AB83199INT", 99, new(2025, 2, 19), "Introduced", "Gaming: Tribal-state gaming compacts.", By.Start.AddDays(-20)),
        Gutted = new("20250AB83198AMD", 98, new(2025, 6, 23), "Amended Senate", "Gambling: operation of a contest or sweepstakes.", By.Start.AddDays(100)),
        Amended = new("20250AB83197AMD", 97, new(2025, 7, 16), "Amended Senate", "Gambling: operation of a contest or sweepstakes.", By.Start.AddDays(120)),
        Again = new("20250AB83196AMD", 96, new(2025, 9, 3), "Amended Senate", "Gambling: operation of a contest or sweepstakes.", By.Start.AddDays(170)),
        Enrolled = new("20250AB83195ENR", 95, new(2025, 9, 16), "Enrolled", "Gambling: operation of a contest or sweepstakes.", By.Start.AddDays(180));

    private static readonly Actor
        Staff = By.Person("staff", Duty.Staff), Rule = By.Rule,
        BoardChair = By.Person("president", new Seat(Board, Role.Chair)), EqChair = By.Person("eq-chair", new Seat(Eq, Role.Chair)), Director = By.Person("director", new Seat(Board, Role.Member));

    private static readonly MotionWords Support = new(Position.Support, "", ""), Oppose = new(Position.Oppose, "", "Work with the author."), Watch = new(Position.Watch, "", "");

    private static readonly FakePosition Blank = Knowing(Introduced);

    [Fact]
    public void Staff_advise_and_it_is_bound_to_the_text_that_the_hub_knew()
    {
        var advised = Blank.Do(Staff, new PositionCommand.Recommend(Support, "Cities gain."));

        Assert.Equal((Introduced.Id, "Cities gain.", PositionEntryKind.Recommendation), (advised.State.Advice!.Print, advised.State.Advice.Note, advised.State.Advice.Kind));
        Assert.Null(advised.State.InForce);
    }

    [Fact]
    public void Advice_a_pending_review_a_committee_and_a_failed_motion_are_never_the_position_in_force()
    {
        var said = Blank.Do(Staff, new PositionCommand.Recommend(new(Position.PendingReview, "", ""), ""))
            .Do(Rule, Resolved(Eq, GroupPower.Recommends, Support, ResolutionStatus.Adopted))
            .Do(Rule, Resolved(Board, GroupPower.Decides, Oppose, ResolutionStatus.Rejected));

        Assert.Null(said.State.InForce);
        Assert.IsType<DecisionsFact>(PositionDecider.GetFact(said.State));
    }

    [Fact]
    public void Under_existing_policy_staff_s_position_is_in_force_until_the_Board_decides()
    {
        var taken = Blank.Do(Staff, new PositionCommand.TakeUnderPolicy(Support, "Summary of Existing Policy, p. 12"));
        Assert.Equal(PositionEntryKind.UnderPolicy, taken.State.InForce!.Kind);
        var decided = taken.Do(Rule, Resolved(Board, GroupPower.Decides, Oppose, ResolutionStatus.Adopted));
        var told = (PositionFact)PositionDecider.GetFact(decided.State)!;
        Assert.Equal((Position.Oppose, Board), (decided.State.InForce!.Words.Position, decided.State.InForce.By!.Group));
        Assert.Equal(new("AB 831", Oppose, Board, Introduced.Id) { At = By.Start }, told with { Decisions = [] });
        Assert.Equal(PositionRefusals.BodyDecided, decided.RefusalOf(Staff, new PositionCommand.TakeUnderPolicy(Support, "Summary, p. 12")));
    }

    [Fact]
    public void While_the_Board_reconsiders_the_earlier_position_is_in_force_and_then_what_it_decides()
    {
        var decided = Blank.Do(Staff, new PositionCommand.TakeUnderPolicy(Watch, "Summary, p. 3")).Do(Rule, Resolved(Board, GroupPower.Decides, Support, ResolutionStatus.Adopted));
        var suspended = decided.Do(Rule, Resolved(Board, GroupPower.Decides, Support, ResolutionStatus.Suspended));

        Assert.Equal(Watch, suspended.State.InForce!.Words);
        Assert.NotNull(suspended.State.Suspended);
        Assert.Equal(PositionRefusals.BodyDecided, suspended.RefusalOf(Staff, new PositionCommand.TakeUnderPolicy(Support, "Summary, p. 12")));
        Assert.Equal(Position.Support, suspended.Do(Rule, Resolved(Board, GroupPower.Decides, Support, ResolutionStatus.Adopted)).State.InForce!.Words.Position);
        Assert.Equal(Position.Watch, suspended.Do(Rule, Resolved(Board, GroupPower.Decides, Support, ResolutionStatus.Rejected)).State.InForce!.Words.Position);
    }

    [Fact]
    public void A_vote_that_is_voided_brings_back_the_decision_before_it()
    {
        var twice = Blank.Do(Rule, Resolved(Board, GroupPower.Decides, Support, ResolutionStatus.Adopted)).Do(Rule, Resolved(Board, GroupPower.Decides, Oppose, ResolutionStatus.Adopted, motion: 2));

        Assert.Equal(Position.Oppose, twice.State.InForce!.Words.Position);
        Assert.Equal(Position.Support, twice.Do(Rule, Resolved(Board, GroupPower.Decides, Oppose, ResolutionStatus.TakenBack, motion: 2)).State.InForce!.Words.Position);
    }

    [Fact]
    public void What_a_body_decided_stands_once_and_a_repeat_records_nothing()
    {
        var once = Blank.Do(Rule, Resolved(Eq, GroupPower.Recommends, Support, ResolutionStatus.Adopted));

        once.When(Resolved(Eq, GroupPower.Recommends, Support, ResolutionStatus.Adopted), Rule).ThenNothing();
        Blank.When(Resolved(Eq, GroupPower.Recommends, Support, ResolutionStatus.TakenBack), Rule).ThenNothing();
    }

    [Fact]
    public void Committees_that_differ_stand_side_by_side()
    {
        var said = Blank.Do(Rule, Resolved(Eq, GroupPower.Recommends, Support, ResolutionStatus.Adopted)).Do(Rule, Resolved(Rt, GroupPower.Recommends, Watch, ResolutionStatus.Adopted))
            .Do(Rule, Resolved(Eq, GroupPower.Recommends, Oppose, ResolutionStatus.Adopted, motion: 2));

        Assert.Equal([(Eq, Position.Oppose), (Rt, Position.Watch)], said.State.OfCommittees.Select(word => (word.By!.Group, word.Words.Position!.Value)));
        Assert.Equal(3, said.State.Entries.Length);
    }

    [Fact]
    public void A_later_motion_that_fails_leaves_the_committee_s_recommendation_standing()
    {
        var failed = Blank.Do(Rule, Resolved(Rt, GroupPower.Recommends, Watch, ResolutionStatus.Rejected)).Do(Rule, Resolved(Eq, GroupPower.Recommends, Support, ResolutionStatus.Adopted))
            .Do(Rule, Resolved(Eq, GroupPower.Recommends, Oppose, ResolutionStatus.Rejected, motion: 2, At: By.Start.AddDays(30)));

        Assert.Equal([(Rt, ResolutionStatus.Rejected), (Eq, ResolutionStatus.Adopted)], failed.State.OfCommittees.Select(word => (word.By!.Group, word.Standing)));
    }

    [Fact]
    public void A_decision_is_bound_to_the_text_known_when_it_was_taken_though_it_is_told_later()
    {
        var told = Knowing(Gutted, Introduced).At(By.Start.AddDays(101)).Do(Rule, Resolved(Board, GroupPower.Decides, Support, ResolutionStatus.Adopted));

        Assert.Equal(Introduced.Id, told.State.InForce!.Print);
    }

    [Fact]
    public void When_the_bill_ends_the_position_says_once_what_was_asked_and_what_came_of_it()
    {
        var decided = Blank.Do(Rule, Resolved(Board, GroupPower.Decides, Support, ResolutionStatus.Adopted));
        var vetoed = decided.When(new PositionCommand.Conclude(Ending.Vetoed, "Vetoed by Governor."), Rule)
            .ThenRecorded(new PositionEvent.Concluded("AB 831", Ending.Vetoed, "Vetoed by Governor.", new Asked(Support, decided.State.InForce!.By!.Name)));

        vetoed.When(new PositionCommand.Conclude(Ending.Vetoed, "Vetoed."), Rule).ThenNothing();
        vetoed.When(new PositionCommand.Conclude(Ending.Died, "Died on file."), Rule).ThenNothing();
        Assert.Equal(Ending.Chaptered, vetoed.Do(Rule, new PositionCommand.Conclude(Ending.Chaptered, "Veto overridden.")).State.Conclusion!.End);
        var resumed = vetoed.When(new PositionCommand.Resume(), Rule).ThenRecorded(new PositionEvent.Resumed());
        Assert.Null(resumed.State.Conclusion);
        resumed.When(new PositionCommand.Resume(), Rule).ThenNothing();
        Assert.Equal(PositionRefusals.OnlyTheLegislature, vetoed.RefusalOf(Staff, new PositionCommand.Resume()));
        Blank.When(new PositionCommand.Conclude(Ending.Died, "Died."), Rule).ThenRecorded(new PositionEvent.Concluded("AB 831", Ending.Died, "Died.", null));
        Assert.Equal(PositionRefusals.OnlyTheLegislature, Blank.RefusalOf(Staff, new PositionCommand.Conclude(Ending.Died, "Died.")));
    }

    [Fact]
    public void Of_a_bill_that_was_replaced_since_the_league_asked_nothing_when_it_ends() =>
        Later(Decided(Introduced), Gutted, Introduced).When(new PositionCommand.Conclude(Ending.Chaptered, "Chaptered."), Rule).ThenRecorded(new PositionEvent.Concluded("AB 831", Ending.Chaptered, "Chaptered.", null));

    [Fact]
    public void Of_a_position_that_the_Board_did_not_reaffirm_nobody_is_told_that_the_league_had_it_when_the_bill_ends() =>
        Decided(Introduced).Do(Rule, Resolved(Board, GroupPower.Decides, Oppose, ResolutionStatus.Rejected, motion: 2, At: By.Start.AddDays(364)))
            .When(new PositionCommand.Conclude(Ending.Chaptered, "Chaptered."), Rule).ThenRecorded(new PositionEvent.Concluded("AB 831", Ending.Chaptered, "Chaptered.", null));

    [Theory]
    [InlineData(9, 2, "Chaptered")]
    [InlineData(3, 2, null)]   // the bill's first events: it had ended before the hub knew of it
    public void An_end_is_told_to_the_position_where_the_hub_knew_the_bill_before(long version, int part, string? end)
    {
        BillAction[] history =
        [
            new(new(2025, 9, 1), 1, "Vetoed by Governor.", null, "Governor", null, null, "Vetoed"),
            new(new(2025, 9, 9), 2, "Chaptered by Secretary of State.", null, "Secretary of State", null, null, "Chaptered"),
        ];
        var told = ConcludeWhenEnded.When(new(Ab831.Stream, version, version, new("import:x"), part, new ActorName(null, "import"), By.Start, new BillEvent.HistoryTold([.. history])));

        Assert.Equal(end, told.SingleOrDefault()?.Command is PositionCommand.Conclude conclude ? conclude.End.ToString() : null);
    }

    public static TheoryData<string, string[], Freshness> Texts => new()
    {
        { "20250AB83199INT", ["20250AB83199INT"], Freshness.Fresh },
        { "20250AB83199INT", ["20250AB83198AMD", "20250AB83199INT"], Freshness.Replaced },
        { "20250AB83198AMD", ["20250AB83197AMD", "20250AB83198AMD", "20250AB83199INT"], Freshness.Stale },
        { "20250AB83196AMD", ["20250AB83195ENR", "20250AB83196AMD", "20250AB83197AMD"], Freshness.Fresh },
        { "20250AB83197AMD", ["20250AB83195ENR", "20250AB83197AMD", "20250AB83198AMD"], Freshness.Stale }, // the amendment between them never came
        { "20250AB83199INT", ["20250AB83197AMD", "20250AB83198AMD", "20250AB83199INT"], Freshness.Replaced },
        { "", ["20250AB83199INT"], Freshness.Stale },
        { "", [], Freshness.Fresh },
        { "20250AB83198AMD", ["20250AB83199INT"], Freshness.Stale },
    };

    [Theory, MemberData(nameof(Texts))]
    public void A_position_is_stale_on_a_later_text_and_replaced_with_its_subject(string bound, string[] known, Freshness expected) =>
        Assert.Equal(expected, FreshnessOf.Print(bound, [.. new[] { Enrolled, Again, Amended, Gutted, Introduced }.Where(print => known.Contains(print.Id, StringComparer.Ordinal))]));

    /// <summary>The words and relating clauses of the first print and the later ones ("words relating"), what becomes of a position on the first, and whether the latest is shown as changed.</summary>
    public static TheoryData<string[], Freshness, bool> Words => new()
    {
        { ["a gaming"], Freshness.Fresh, false },
        { ["a gaming", "b gaming"], Freshness.Stale, false },
        { ["a gaming", "a gaming"], Freshness.Fresh, true }, // a coauthor joined
        { ["a gaming", "a gaming", "a gaming"], Freshness.Fresh, true },
        { ["a gaming", "b gaming", "a gaming"], Freshness.Fresh, true }, // amended, and back
        { ["a gaming", "a gaming", "b gaming"], Freshness.Stale, false },
        { ["a gaming", "b gambling"], Freshness.Replaced, false },
        { ["a gaming", "b gaming, and declaring the urgency thereof, to take effect immediately"], Freshness.Stale, false },
        { ["a budget, and making an appropriation therefor", "b budget"], Freshness.Stale, false },
        { [" ", "b gambling"], Freshness.Stale, false }, // the first print's words aren't there
        { [" ", " "], Freshness.Stale, false },
    };

    [Theory, MemberData(nameof(Words))]
    public void A_print_with_the_same_words_leaves_a_position_fresh_and_another_relating_clause_replaces_the_bill(string[] told, Freshness expected, bool isReprinted)
    {
        ImmutableArray<BillPrint> prints = [.. told.Select((words, i) => new BillPrint($"{99 - i}", 99 - i, new(2025, 2, 19), i == 0 ? "Introduced" : "Amended Senate", "Games.", By.Start)
        {
            Text = words.Split(' ', 2)[0], Relating = words.Split(' ', 2)[1],
        }).Reverse()];

        Assert.Equal((expected, isReprinted), (FreshnessOf.Print("99", prints), FreshnessOf.Reprinted("99", prints) == prints[0] && prints.Length > 1));
    }

    [Fact]
    public void Staff_confirm_a_stale_position_with_reason_and_direction()
    {
        var stale = Later(Decided(Gutted), Amended, Gutted, Introduced);

        Assert.Equal(Freshness.Stale, stale.State.FreshnessOn([Amended, Gutted, Introduced]));
        Assert.Equal(PositionRefusals.BadReason, stale.RefusalOf(Staff, new PositionCommand.Confirm("", "Board, June")));
        Assert.Equal(PositionRefusals.BadReason, stale.RefusalOf(Staff, new PositionCommand.Confirm("Only dates moved.", " ")));

        var confirmed = stale.Do(Staff, new PositionCommand.Confirm("Only dates moved.", "Board, June: oppose unless local control stays."));
        Assert.Equal(Freshness.Fresh, confirmed.State.FreshnessOn([Amended, Gutted, Introduced]));
        Assert.Equal((Gutted.Id, Amended.Id), (confirmed.State.InForce!.Print, confirmed.State.Confirmed!.Print));
        confirmed.When(new PositionCommand.Confirm("Again.", "Board, June"), Staff).ThenNothing();
    }

    [Fact]
    public void Words_that_were_corrected_without_a_new_version_leave_a_position_stale_until_it_is_confirmed()
    {
        var (before, since) = (Introduced with { Corrected = Introduced.Since }, Introduced with { Corrected = By.Start });
        var decided = Later(Decided(Introduced), since);

        Assert.Equal((Freshness.Fresh, Freshness.Stale), (decided.State.FreshnessOn([before]), decided.State.FreshnessOn([since])));
        Assert.False(((PositionFact)PositionDecider.GetFact(decided.State)!).IsFreshOn([since]));
        Assert.Equal(Freshness.Fresh, decided.Do(Staff, new PositionCommand.Confirm("A misprint.", "Board, March")).State.FreshnessOn([since]));
    }

    [Fact]
    public void Staff_confirm_only_the_text_that_they_were_shown()
    {
        var confirm = new PositionCommand.Confirm("Only dates moved.", "Board, June") { Shown = Amended.Id };

        Assert.Equal(PositionRefusals.AmendedAgain, Later(Decided(Gutted), Again, Amended, Gutted, Introduced).RefusalOf(Staff, confirm));
        Later(Decided(Gutted), Enrolled, Again, Amended, Gutted, Introduced).Do(Staff, confirm with { Shown = Again.Id });   // enrolled, it reads as they saw it
    }

    [Fact]
    public void A_new_decision_is_not_confirmed_by_an_old_confirmation()
    {
        var confirmed = Later(Decided(Gutted), Amended, Gutted, Introduced).Do(Staff, new PositionCommand.Confirm("Only dates moved.", "Board, June"));

        Assert.Null(confirmed.Do(Rule, Resolved(Board, GroupPower.Decides, Oppose, ResolutionStatus.Adopted, motion: 2, At: By.Start.AddDays(105))).State.Confirmed);
    }

    [Fact]
    public void A_gut_and_amend_is_the_body_s_to_judge() =>
        Assert.Equal(PositionRefusals.CantConfirmReplaced, Later(Decided(Introduced), Gutted, Introduced).RefusalOf(Staff, new PositionCommand.Confirm("Same aim.", "Board, March")));

    [Fact]
    public void What_the_Board_did_not_reaffirm_is_not_confirmed_by_staff()
    {
        PositionCommand confirm = new PositionCommand.Confirm("Only dates moved.", "Board, June");
        FakePosition Voted(MotionWords words) => Later(Decided(Gutted), Amended, Gutted, Introduced).Do(Rule, Resolved(Board, GroupPower.Decides, words, ResolutionStatus.Rejected, motion: 2, At: By.Start.AddDays(105)));

        Assert.Equal(PositionRefusals.Declined, Voted(Oppose).RefusalOf(Staff, confirm));
        Voted(Support).Do(Staff, confirm);   // that the Board did not turn around says nothing against it
        Assert.Equal([true, false], new[] { Oppose, Support }.Select(words => ((PositionFact)PositionDecider.GetFact(Voted(words).State)!).IsDeclined));

        var underPolicy = Later(Knowing(Gutted).Do(Staff, new PositionCommand.TakeUnderPolicy(Oppose, "Summary, p. 12")), Amended, Gutted, Introduced);
        Assert.Equal(PositionRefusals.Declined, underPolicy.Do(Rule, Resolved(Board, GroupPower.Decides, Oppose, ResolutionStatus.Rejected, motion: 2, At: By.Start.AddDays(364))).RefusalOf(Staff, confirm));
        Voted(Oppose).Do(Rule, Resolved(Board, GroupPower.Decides, Oppose, ResolutionStatus.Adopted, motion: 3, At: By.Start.AddDays(106)));
    }

    [Fact]
    public void Nothing_in_force_can_not_be_confirmed_reaffirmed_or_reopened()
    {
        Assert.Equal(PositionRefusals.NothingInForce, Blank.RefusalOf(Staff, new PositionCommand.Confirm("Same.", "Board")));
        Assert.Equal(PositionRefusals.NothingInForce, Blank.RefusalOf(BoardChair, new PositionCommand.AskReaffirmation(Board)));
        Assert.Equal(PositionRefusals.NothingInForce, Blank.RefusalOf(BoardChair, new PositionCommand.Reopen(Board, "New facts.")));
    }

    [Fact]
    public void The_chair_asks_the_body_anew_and_its_vote_closes_that()
    {
        var fresh = Decided(Introduced);
        Assert.Equal(PositionRefusals.NotStale, fresh.RefusalOf(BoardChair, new PositionCommand.AskReaffirmation(Board)));

        var asked = Later(fresh, Gutted, Introduced).Do(BoardChair, new PositionCommand.AskReaffirmation(Board));
        Assert.True(asked.State.Reopening!.IsReaffirmation);
        asked.Do(BoardChair, new PositionCommand.AskReaffirmation(Board));   // its item may have ended without a vote
        Assert.Null(asked.Do(Rule, Resolved(Board, GroupPower.Decides, Oppose, ResolutionStatus.Adopted, motion: 2)).State.Reopening);
        Assert.NotNull(asked.Do(Rule, Resolved(Eq, GroupPower.Recommends, Oppose, ResolutionStatus.Adopted, motion: 2)).State.Reopening);

        var reopened = fresh.Do(BoardChair, new PositionCommand.Reopen(Board, "New facts."));
        Assert.Equal("New facts.", reopened.State.Reopening!.Reason);
        Assert.Equal("Once more.", reopened.Do(BoardChair, new PositionCommand.Reopen(Board, "Once more.")).State.Reopening!.Reason);
        Assert.Equal(PositionRefusals.BadReason, fresh.RefusalOf(BoardChair, new PositionCommand.Reopen(Board, "")));
    }

    [Fact]
    public void Only_the_chair_of_the_body_that_decided_asks_it_anew()
    {
        var decided = Decided(Introduced);

        Assert.Equal(PositionRefusals.OnlyItsChair, decided.RefusalOf(Director, new PositionCommand.Reopen(Board, "New facts.")));
        Assert.Equal(PositionRefusals.OnlyItsChair, decided.RefusalOf(EqChair, new PositionCommand.Reopen(Board, "New facts.")));
        Assert.Equal(PositionRefusals.OnlyItsChair, decided.RefusalOf(Staff, new PositionCommand.Reopen(Board, "New facts.")));
        Assert.Equal(PositionRefusals.OfAnotherBody, decided.RefusalOf(EqChair, new PositionCommand.Reopen(Eq, "New facts.")));
    }

    [Fact]
    public void Nobody_enters_a_body_s_decision_by_hand()
    {
        foreach (var actor in new[] { Staff, BoardChair, EqChair, By.TheHub, By.Person("admin", Duty.Admin), By.Person("follower", Duty.Follower) })
            Assert.Equal(PositionRefusals.OnlyByVote, Blank.RefusalOf(actor, Resolved(Board, GroupPower.Decides, Support, ResolutionStatus.Adopted)));
        foreach (var actor in new[] { BoardChair, EqChair, Rule, By.TheHub, By.Person("admin", Duty.Admin), By.Person("follower", Duty.Follower), By.Person("clerk", Duty.Clerk) })
            Assert.Equal(PositionRefusals.OnlyStaff, Blank.RefusalOf(actor, new PositionCommand.TakeUnderPolicy(Support, "Summary, p. 12")));
    }

    private static readonly PositionCommand.EnterDecision ByBoard = new(Board, Support, new(2025, 3, 1), Introduced.Id, "Minutes of March 1", true);

    [Fact]
    public void What_a_body_decided_elsewhere_staff_enter_with_its_day_its_version_and_where_it_is_written()
    {
        var entered = Blank.Do(Staff, ByBoard with { Group = Eq });
        var word = Assert.Single(entered.State.OfCommittees);
        Assert.Equal((true, Eq, "Environmental Quality", Introduced.Id, "Minutes of March 1"), (word.IsEntered, word.By!.Group, word.By.Name, word.Print, word.Note));
        Assert.Equal(ByBoard.Day, California.Day(word.At));
        Assert.Null(entered.State.InForce);
        entered.When(ByBoard with { Group = Eq }, Staff).ThenNothing();
        Assert.Equal(2, entered.Do(Staff, ByBoard with { Group = Eq, Words = Watch }).State.Entries.Length);   // nothing is overwritten

        Assert.Equal((Position.Support, true), (Blank.Do(Staff, ByBoard).State.InForce!.Words.Position, Blank.Do(Staff, ByBoard).State.InForce!.IsEntered));
        Assert.False(Assert.IsType<PositionEvent.DecisionEntered>(Blank.When(ByBoard, Staff).Decision.Events.Single()).ForBoard);   // it has decided
    }

    /// <summary>Days between a vote of the Board in the hub and what staff enter of it afterwards, and which of both is in force.</summary>
    [Theory]
    [InlineData(-1, false)]
    [InlineData(0, false)]
    [InlineData(1, true)]
    public void The_newest_decision_is_in_force_whenever_it_is_entered(int after, bool entered)
    {
        var voted = Blank.Do(Rule, Resolved(Board, GroupPower.Decides, Oppose, ResolutionStatus.Adopted, At: By.Start.AddDays(10)));

        var both = voted.Do(Staff, ByBoard with { Day = California.Day(By.Start).AddDays(10 + after) });
        Assert.Equal((entered, 2), (both.State.InForce!.IsEntered, both.State.Entries.Length));
    }

    [Fact]
    public void An_entry_is_taken_back_with_its_reason_and_a_vote_is_not()
    {
        var voted = Blank.Do(Rule, Resolved(Board, GroupPower.Decides, Oppose, ResolutionStatus.Adopted, At: By.Start.AddDays(-30)));
        var entered = voted.Do(Staff, ByBoard with { Day = California.Day(By.Start) });
        var said = entered.State.InForce!.Said;
        Assert.Equal(PositionRefusals.TakeBackReason, entered.RefusalOf(Staff, new PositionCommand.TakeBackEntry(said, " ")));
        Assert.Equal(PositionRefusals.NotEntered, entered.RefusalOf(Staff, new PositionCommand.TakeBackEntry(1, "Another bill.")));

        var taken = entered.Do(Staff, new PositionCommand.TakeBackEntry(said, "It was another bill."));
        Assert.Equal((Position.Oppose, 2, "It was another bill."), (taken.State.InForce!.Words.Position, taken.State.Entries.Length, taken.State.Entries[^1].TakenBackFor));
        taken.When(new PositionCommand.TakeBackEntry(said, "Again."), Staff).ThenNothing();
        Assert.Single(taken.Do(Staff, ByBoard with { Day = California.Day(By.Start) }).State.Entries, word => word is { IsEntered: true, Standing: ResolutionStatus.Adopted });
    }

    [Fact]
    public void An_entry_says_who_decided_when_on_what_and_where_it_is_written()
    {
        foreach (var (wrong, refusal) in new (PositionCommand.EnterDecision, Refusal)[]
        {
            (ByBoard with { Group = new("davis-friends") }, PositionRefusals.NoSuchBody),
            (ByBoard with { Group = Division }, PositionRefusals.NoSuchBody),
            (ByBoard with { Words = new(null, "", "Support it.") }, PositionRefusals.BadWords),
            (ByBoard with { Day = California.Day(By.Start).AddDays(201) }, PositionRefusals.BadDay),
            (ByBoard with { Day = Introduced.Date.AddDays(-1) }, PositionRefusals.BadDay),
            (ByBoard with { Print = "" }, PositionRefusals.BadPrint),
            (ByBoard with { Print = Gutted.Id }, PositionRefusals.BadPrint),
            (ByBoard with { Source = " " }, PositionRefusals.SourceMissing),
        })
            Assert.Equal(refusal, Blank.RefusalOf(Staff, wrong));
        Assert.Equal(PositionRefusals.BadPrint, Knowing(Gutted, Introduced).RefusalOf(Staff, ByBoard with { Day = Gutted.Date.AddDays(-1), Print = Gutted.Id }));   // it wasn't printed yet
        foreach (var actor in new[] { BoardChair, EqChair, Director, Rule, By.TheHub, By.Person("admin", Duty.Admin), By.Person("follower", Duty.Follower), By.Person("clerk", Duty.Clerk) })
        {
            Assert.Equal(PositionRefusals.OnlyStaffEnter, Blank.RefusalOf(actor, ByBoard));
            Assert.Equal(PositionRefusals.OnlyStaffEnter, Blank.RefusalOf(actor, new PositionCommand.TakeBackEntry(1, "No.")));
        }
    }

    [Fact]
    public void A_decision_entered_answers_what_the_chair_asked_only_if_it_was_taken_since()
    {
        var asked = Decided(Introduced).Do(BoardChair, new PositionCommand.Reopen(Board, "New facts."));

        foreach (var (day, answers) in new[] { (ByBoard.Day, false), (California.Day(By.Start).AddDays(210), true) })
        {
            var entered = asked.At(By.Start.AddDays(220)).Do(Staff, ByBoard with { Day = day });
            Assert.Equal((answers, answers), (entered.State.Reopening is null, Assert.IsType<PositionEvent.DecisionEntered>(entered.Log[^1].Event).Answers));
        }
    }

    [Fact]
    public void Taking_back_a_mistaken_entry_brings_back_what_the_chair_asked_unless_the_body_has_answered_since()
    {
        var asked = Decided(Introduced).Do(BoardChair, new PositionCommand.Reopen(Board, "New facts.")).At(By.Start.AddDays(220));
        var entered = asked.Do(Staff, ByBoard with { Day = California.Day(By.Start).AddDays(210) });
        var takeBack = new PositionCommand.TakeBackEntry(entered.State.InForce!.Said, "It was another bill.");

        var back = entered.Do(Staff, takeBack);
        Assert.Equal(asked.State.Reopening, back.State.Reopening);
        Assert.Equal(asked.State.Reopening, Assert.IsType<PositionEvent.EntryTakenBack>(back.Log[^1].Event).AsksAgain);
        Assert.Null(back.Do(Staff, ByBoard with { Day = California.Day(By.Start).AddDays(210), Words = Watch }).State.Reopening);   // the right one answers it

        var voted = entered.Do(Rule, Resolved(Board, GroupPower.Decides, Watch, ResolutionStatus.Adopted, motion: 2, At: By.Start.AddDays(215)));
        Assert.Null(voted.Do(Staff, takeBack).State.Reopening);
    }

    [Fact]
    public void A_committee_s_earlier_recommendation_goes_before_the_Board_again_when_its_later_one_is_taken_back()
    {
        var june = Blank.Do(Rule, Resolved(Eq, GroupPower.Recommends, Support, ResolutionStatus.Adopted));
        var august = june.Do(Rule, Resolved(Eq, GroupPower.Recommends, Oppose, ResolutionStatus.Adopted, motion: 2, At: By.Start.AddDays(60)));
        var voided = Resolved(Eq, GroupPower.Recommends, Oppose, ResolutionStatus.TakenBack, motion: 2, At: By.Start.AddDays(60));

        Assert.Equal((1, Support), StandsAgain(august, voided) is { } again ? (again.Said, again.Words) : default);
        Assert.NotNull(StandsAgain(august.Do(Rule, voided with { Standing = ResolutionStatus.Suspended }), voided with { Standing = ResolutionStatus.Rejected }));
        // The earlier one goes while the later stands, there was none before, or the Board has decided since.
        Assert.Null(StandsAgain(august, voided with { By = voided.By with { Motion = 1 }, Words = Support }));
        Assert.Null(StandsAgain(june, voided with { By = voided.By with { Motion = 1 }, Words = Support }));
        Assert.Null(StandsAgain(august.Do(Rule, Resolved(Board, GroupPower.Decides, Watch, ResolutionStatus.Adopted, motion: 3, At: By.Start.AddDays(30))), voided));

        Earlier? StandsAgain(FakePosition position, PositionCommand.Resolve command) => Assert.IsType<PositionEvent.Resolved>(position.Do(Rule, command).Log[^1].Event).StandsAgain;
    }

    [Fact]
    public void Words_have_a_position_and_a_conditional_one_its_condition()
    {
        Assert.Equal(PositionRefusals.BadWords, Blank.RefusalOf(Staff, new PositionCommand.Recommend(new(null, "", "Support it."), "")));
        Assert.Equal(PositionRefusals.BadWords, Blank.RefusalOf(Staff, new PositionCommand.Recommend(new(Position.SupportIfAmended, " ", ""), "")));
        Assert.Equal(PositionRefusals.BadWords, Blank.RefusalOf(Staff, new PositionCommand.Recommend(new((Position)99, "", ""), "")));
        Assert.Equal(PositionRefusals.BadWords, Blank.RefusalOf(Staff, new PositionCommand.TakeUnderPolicy(new(Position.PendingReview, "", ""), "Summary")));
        Assert.Equal(PositionRefusals.PolicyMissing, Blank.RefusalOf(Staff, new PositionCommand.TakeUnderPolicy(Support, " ")));
        Assert.Equal(PositionRefusals.AnalysisTooLong, Blank.RefusalOf(Staff, new PositionCommand.Recommend(Support, new string('a', PositionDecider.MaxAnalysisLength + 1))));
        Assert.Equal(PositionRefusals.NoSuchMeasure, new FakePosition(PositionId.Of(Ab831).Stream).RefusalOf(Staff, new PositionCommand.Recommend(Support, "")));
    }

    [Fact]
    public void A_tier_is_set_and_taken_away()
    {
        var hot = Blank.Do(Staff, new PositionCommand.SetTier(Tier.Hot));

        Assert.Equal(Tier.Hot, hot.State.Tier);
        hot.When(new PositionCommand.SetTier(Tier.Hot), Staff).ThenNothing();
        Assert.Null(hot.Do(Staff, new PositionCommand.SetTier(null)).State.Tier);
    }

    [Fact]
    public void A_measure_that_qualified_for_the_ballot_says_so_to_all_who_ask_for_letters_or_calls()
    {
        var measure = Decided(Introduced).Do(Staff, new PositionCommand.PutOnBallot("Proposition 33"));

        Assert.Equal("Proposition 33", ((PositionFact)PositionDecider.GetFact(measure.State)!).OnBallot);
        Assert.Equal("Proposition 50", ((PositionFact)PositionDecider.GetFact(Decided(Introduced).State with { Number = "Proposition 50" })!).OnBallot);   // staff entered it as one
        Assert.Equal("Proposition 33", ((PositionFact)PositionDecider.GetFact(Blank.Do(Staff, new PositionCommand.PutOnBallot("Proposition 33")).State)!).OnBallot);   // cities may have positions where the league has none
        measure.When(new PositionCommand.PutOnBallot(" Proposition  33 "), Staff).ThenNothing();
        Assert.Equal("", measure.Do(Staff, new PositionCommand.PutOnBallot("")).State.OnBallot);
        Assert.Equal(PositionRefusals.BadMeasure, measure.RefusalOf(Staff, new PositionCommand.PutOnBallot(new string('a', PositionDecider.MaxReasonLength + 1))));
        Assert.Equal(PositionRefusals.OnlyStaff, measure.RefusalOf(BoardChair, new PositionCommand.PutOnBallot("")));
    }

    [Fact]
    public void The_vote_of_a_meeting_becomes_the_body_s_word()
    {
        var recorded = new Recorded<MeetingEvent>(new MeetingId("eq-next").Stream, 9, 40, new CommandId("c"), 1, new ActorName(null, null), By.Start,
            new MeetingEvent.Resolved(3, 2, Eq, "Environmental Quality", GroupPower.Recommends, [new Resolution(4, Ab831, "AB 831", Support, ResolutionStatus.Adopted)]));

        var sent = Assert.Single(ResolveWhenVoted.When(recorded));
        Assert.Equal(PositionId.Of(Ab831).Stream, sent.To);
        Assert.Equal(new PositionCommand.Resolve(new BodyMotion(Eq, "Environmental Quality", GroupPower.Recommends, new MeetingId("eq-next"), 2, 4, 3), Support, ResolutionStatus.Adopted, By.Start), sent.Command);
    }

    [Fact]
    public void A_vote_taken_on_paper_is_bound_to_the_version_of_then_however_late_it_is_entered()
    {
        var taken = Gutted.Since.AddHours(-1);
        var entered = new Recorded<MeetingEvent>(new MeetingId("june").Stream, 9, 40, new CommandId("c"), 1, new ActorName(null, null), Gutted.Since.AddDays(2),
            new MeetingEvent.Resolved(1, 1, Board, "Board", GroupPower.Decides, [new Resolution(4, Ab831, "AB 831", Support, ResolutionStatus.Adopted) { TakenOnPaper = taken }]));

        var word = Knowing(Gutted, Introduced).Do(Rule, Assert.Single(ResolveWhenVoted.When(entered)).Command).State.InForce!;
        Assert.Equal((Introduced.Id, taken), (word.Print, word.At));
    }

    [Fact]
    public void Staff_summarize_a_bill_in_a_few_lines_and_an_empty_text_removes_the_summary()
    {
        var longest = new string('a', PositionDecider.MaxSummaryLength);
        var summarized = Blank.Do(Staff, new PositionCommand.Summarize($" {longest}\n"));

        Assert.Equal(longest, summarized.State.Summary?.Text);
        summarized.When(new PositionCommand.Summarize($"{longest}a"), Staff).ThenRefused(PositionRefusals.SummaryTooLong);
        summarized.When(new PositionCommand.Summarize("Mine"), new Actor.Program("test"))
            .ThenRefused(PositionRefusals.OnlyStaff);
        Assert.Null(summarized.Do(Staff, new PositionCommand.Summarize(" ")).State.Summary);
    }

    [Fact]
    public void Its_command_asks_for_the_bill_of_its_stream() =>
        Assert.Equal([Ab831.Stream], ((ICommand)new PositionCommand.SetTier(null)).NeedsFor(PositionId.Of(Ab831).Stream));

    /// <summary>The Board opposes it, on this print.</summary>
    private static FakePosition Decided(BillPrint on) =>
        Knowing(on).Do(Rule, Resolved(Board, GroupPower.Decides, Oppose, ResolutionStatus.Adopted, At: on.Since.AddHours(1)));

    /// <summary>The same past, with these prints known a year later.</summary>
    private static FakePosition Later(FakePosition position, params ImmutableArray<BillPrint> prints) =>
        position.Log.Aggregate(Knowing([.. prints]).At(By.Start.AddDays(365)), (again, recorded) => again.Given(recorded.Event));

    private static FakePosition Knowing(params BillPrint[] prints) =>
        new FakePosition(PositionId.Of(Ab831).Stream).Knowing(Ab831.Stream, new BillFact("AB 831", "Gambling") { Prints = [.. prints] })
            .Knowing(Board.Stream, new GroupFact("Board of Directors", GroupKind.Board) { Power = GroupPower.Decides })
            .Knowing(Eq.Stream, new GroupFact("Environmental Quality", GroupKind.PolicyCommittee) { Power = GroupPower.Recommends })
            .Knowing(Division.Stream, new GroupFact("Sacramento Valley", GroupKind.Division) { Power = GroupPower.Discusses }).At(By.Start.AddDays(200));

    private static PositionCommand.Resolve Resolved(GroupId group, GroupPower power, MotionWords words, ResolutionStatus standing, int motion = 1, DateTimeOffset? At = null) =>
        new(new BodyMotion(group, group.Value, power, new MeetingId("june"), motion, 4, motion), words, standing, At ?? By.Start);
}

internal static class PositionSteps
{
    public static FakePosition Do(this FakePosition position, Actor actor, PositionCommand command)
    {
        var decided = position.When(command, actor);
        Assert.Null(decided.Decision.Refusal);
        Assert.NotEmpty(decided.Decision.Events);
        _ = decided.After.State;
        return decided.After;
    }

    public static Refusal? RefusalOf(this FakePosition position, Actor actor, PositionCommand command) => position.When(command, actor).Decision.Refusal;
}
