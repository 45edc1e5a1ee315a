using CalCities.Collab.Groups;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Letters;

public sealed partial class LetterDeciderTests
{
    [Fact]
    public void A_ballot_name_asks_before_it_replaces_a_colleagues() =>
        new FakeAggregate<PositionDecider, PositionView, PositionCommand, PositionEvent>(PositionId.Of(Ab831).Stream)
            .Knowing(Ab831.Stream, Bill([Amended]))
            .When(new PositionCommand.PutOnBallot("Proposition 4"), Staff).After
            .AsksBeforeReplacing("Proposition 4", Staff, seen => new PositionCommand.PutOnBallot("") { Replaces = seen });

    [Fact]
    public void A_citys_position_asks_before_it_replaces_a_colleagues() =>
        Knowing(Oppose, Amended).When(new LetterCommand.StandApart(Support, Vote), Official).After.AsksBeforeReplacing(
            OwnPosition.Wording(Support, Vote), Official, seen => new LetterCommand.StandApart(Condition, Vote) { Replaces = seen });

    [Fact]
    public void A_citys_position_from_before_a_gut_and_amend_differs_from_nothing()
    {
        var own = new OwnPosition(Support, Vote, Introduced.Id, By.Start.AddDays(-15));

        Assert.Equal(Support, own.IfDifferent(Oppose, [Introduced]));
        Assert.Null(own.IfDifferent(Oppose, [Gutted, Introduced]));
    }

    [Fact]
    public void A_sample_asks_before_it_replaces_a_colleagues() =>
        new FakeAggregate<SampleDecider, SampleView, SampleCommand, SampleEvent>(SampleLetterId.Of(Ab831).Stream)
            .Knowing(Ab831.Stream, Bill([Amended]))
            .Knowing(PositionId.Of(Ab831).Stream, new PositionFact("AB 831", Oppose, GroupId.Board, Amended.Id))
            .When(new SampleCommand.Write("We oppose {bill}."), Staff).After
            .AsksBeforeReplacing("We oppose {bill}.", Staff, seen => new SampleCommand.Write("No on {bill}.") { Replaces = seen });
}
