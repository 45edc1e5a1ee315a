using CalCities.Collab.Bills;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Positions;

using FakePosition = FakeAggregate<PositionDecider, PositionView, PositionCommand, PositionEvent>;

public sealed class StaffPositionTests
{
    private static readonly Actor Staff = By.Person("staff", Duty.Staff);

    private static readonly FakePosition Opposed = new FakePosition(PositionId.Of(SomeBills.Number.Id).Stream)
        .Knowing(SomeBills.Number.Id.Stream, new BillFact("AB 9001", "Trees")).When(Take(Position.Oppose), Staff).After;

    [Fact]
    public void A_position_under_policy_is_taken_back_and_the_one_before_it_stands_again()
    {
        var watched = Opposed.When(Take(Position.Watch), Staff).After;

        var once = watched.When(new PositionCommand.TakeBackEntry(2, "Wrong bill."), Staff).After;

        Assert.Equal(Position.Oppose, once.State.InForce!.Words.Position);
        Assert.Null(once.When(new PositionCommand.TakeBackEntry(1, "Wrong too."), Staff).After.State.InForce);
    }

    [Fact]
    public void Whoever_saw_no_position_does_not_replace_one() =>
        Opposed.When(Take(Position.Watch) with { IsFirst = true }, Staff).ThenRefused(PositionRefusals.HasPosition);

    [Fact]
    public void The_position_in_force_is_not_taken_again() =>
        Opposed.When(Take(Position.Oppose), Staff).ThenRefused(PositionRefusals.SamePosition);

    [Fact]
    public void Under_another_policy_it_is_a_new_decision() =>
        Assert.Equal("Page 4", Opposed.When(Take(Position.Oppose) with { Policy = "Page 4" }, Staff).After.State.InForce!.Note);

    private static PositionCommand.TakeUnderPolicy Take(Position position) => new(new(position, "", ""), "Existing policy");
}
