using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Notices;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Positions;

using FakePosition = FakeAggregate<PositionDecider, PositionView, PositionCommand, PositionEvent>;

/// <summary>The position in force, its staleness and the bill's outcome, as they are told.</summary>
public sealed class PositionNoticesTests
{
    private static readonly BillId Bill = new("202520260AB831");
    private static readonly Actor Staff = By.Person("staff", Duty.Staff);
    private static readonly PositionCommand Check = new PositionCommand.CheckFreshness();

    private static readonly BillPrint
        Introduced = new("99INT", 99, new(2025, 2, 19), "Introduced", "Gaming compacts.", By.Start.AddDays(-20)) { Text = "first" },
        Amended = new("98AMD", 98, new(2025, 3, 10), "Amended Senate", "Gaming compacts.", By.Start),
        Again = Amended with { Id = "97AMD", Order = 97 };

    private static readonly FakePosition Taken = With(new(PositionId.Of(Bill).Stream), Introduced)
        .When(new PositionCommand.TakeUnderPolicy(new(Position.Support, "", ""), "p. 4"), Staff).After;

    private static readonly FakePosition Stale = With(Taken, Amended, Introduced).When(Check, By.Rule).After;

    [Fact]
    public void Followers_see_only_the_position_in_force() => Assert.Equal(
        [
            $"tell (followers/bill/{Bill} and linked areas/{Bill}): The league took a position on AB 831.",
            "restore position/1",
        ], Lines(Taken));

    [Fact]
    public void A_vote_in_the_hub_is_told_to_those_who_debated_unless_they_sit_in_the_body()
    {
        var motion = new BodyMotion(GroupId.Board, "Board of Directors", GroupPower.Decides, new("june"), 1, 1, 1);
        var vote = new PositionCommand.Resolve(motion, new(Position.Oppose, "", ""), ResolutionStatus.Adopted, By.Start);

        Assert.Contains(
            $"tell participants/{Bill} except ((followers/bill/{Bill} and linked areas/{Bill}) and seats/board): "
            + "The league took a position on AB 831.", Lines(Taken.When(vote, By.Rule).After), StringComparer.Ordinal);
    }

    [Theory]
    [InlineData(Position.Oppose, "Oppose (under existing policy)")]
    [InlineData(Position.Watch, "Watch (staff)")]
    public void Staffs_position_is_said_to_rest_on_a_policy_unless_they_only_watch(Position position, string excerpt)
    {
        var taken = With(new(Taken.Stream), Introduced).When(new PositionCommand.TakeUnderPolicy(new(position, "", ""), "A note"), Staff);

        Assert.Equal(excerpt, Assert.Single(Actions(taken.After).OfType<NoticeAction.Notify>()).Notice.Excerpt);
    }

    [Fact]
    public void Each_amendment_makes_a_position_stale_once()
    {
        Taken.When(Check, By.Rule).ThenNothing();
        With(Taken, Amended, Introduced).When(Check, By.Rule).ThenRecorded(new PositionEvent.WentStale("98AMD", false))
            .When(Check, By.Rule).ThenNothing();
        With(Stale, Again, Amended, Introduced).When(Check, By.Rule).ThenRecorded(new PositionEvent.WentStale("97AMD", false));
    }

    [Fact]
    public void A_bill_without_a_position_and_one_that_has_ended_need_no_review()
    {
        With(new(Taken.Stream), Amended, Introduced).When(Check, By.Rule).ThenNothing();
        Taken.KnowingNow(Bill.Stream, new BillFact("AB 831", "") { Prints = [Amended, Introduced], HasEnded = true })
            .When(Check, By.Rule).ThenNothing();
    }

    [Fact]
    public void A_stale_position_is_told_to_staff_and_the_chair_of_the_body_that_decides() => Assert.Equal(
        [
            "retract stale",
            "tell (staff and chairs/board): AB 831 was amended after the league took its position. "
                + "Check whether the position still applies.",
        ], Lines(Stale));

    [Fact]
    public void The_notice_goes_when_staff_confirm_or_the_print_has_the_same_words()
    {
        Assert.Equal(["retract stale"], Lines(Stale.When(new PositionCommand.Confirm("A date changed.", "Policy 4"), Staff).After));
        var reprinted = With(Stale, Amended with { Text = Introduced.Text }, Introduced);
        Assert.Equal(["retract stale"], Lines(reprinted.When(Check, By.Rule).ThenRecorded(new PositionEvent.FreshAgain())));
    }

    [Fact]
    public void Only_the_hub_checks_a_position() => Taken.When(Check, Staff).ThenRefused(PositionRefusals.OnlyTheLegislature);

    [Fact]
    public void An_outcome_says_what_the_league_asked_and_to_a_city_s_writers_what_their_city_asked()
    {
        var actions = Actions(Taken.When(new PositionCommand.Conclude(Ending.Vetoed, "Vetoed by Governor."), By.Rule).After);

        const string League = "The league’s position was Support (under existing policy).";
        var excerpts = actions.OfType<NoticeAction.Notify>().ToDictionary(tell => tell.To, tell => tell.Notice.Excerpt);
        Assert.Equal($"{League} Vetoed by Governor.", excerpts[Audiences.ParticipantsIn(Bill)]);
        Assert.Equal($"{League} Your city’s was Oppose. Vetoed by Governor.",
            excerpts[Audiences.WritersOn(Bill, Position.Oppose).Linked()]);
        Assert.Equal([$"retract Vetoed from participants/{Bill}", "retract letters-due"], actions.Lines()[..2]);
    }

    private static FakePosition With(FakePosition position, params ImmutableArray<BillPrint> prints) =>
        position.KnowingNow(Bill.Stream, new BillFact("AB 831", "Gaming compacts.") { Prints = prints });

    private static NoticeAction[] Actions(FakePosition position) =>
        NoticeLines.ActionsFor<PositionNotices, PositionEvent, PositionView>(position.Log);

    private static string[] Lines(FakePosition position) => Actions(position).Lines();
}
