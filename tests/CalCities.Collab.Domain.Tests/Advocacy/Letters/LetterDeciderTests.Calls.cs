using CalCities.Collab.CityActions;
using CalCities.Collab.Hearings;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Letters;

using FakeLetters = FakeAggregate<LetterDecider, CityLetters, LetterCommand, LetterEvent>;

/// <summary>Calls that officials make from a hearing's page.</summary>
public sealed partial class LetterDeciderTests
{
    private static readonly HearingId Hearing = HearingId.Of("CX15", new(2025, 7, 16));
    private static readonly LegislatorId OfDavis = new("1"), OfMerced = new("2");
    private static readonly LetterCommand.RecordCall Call = new(Hearing, OfDavis);

    [Fact]
    public void A_call_to_the_citys_legislator_counts_once_as_the_citys_until_its_caller_takes_it_back()
    {
        var called = WithLegislators(Oppose).When(Call, Official)
            .ThenRecorded(new LetterEvent.CallRecorded(Hearing, OfDavis, Oppose, IsOwn: false, Line));
        var takeBack = new LetterCommand.TakeBackCall(Hearing, OfDavis);

        var action = Assert.Single(CityAction.OfCalls(called.State));
        Assert.Equal((Davis.City, CityActionKind.Call, Oppose, "CX15"), (action.City, action.Kind, action.Words, action.Body));
        Assert.Equal([OfDavis], action.Legislators);
        called.When(Call, Official).ThenNothing();
        called.When(takeBack, By.Person("colleague")).ThenNothing();
        Assert.Empty(CityAction.OfCalls(called.When(takeBack, Official).After.State));
    }

    [Fact]
    public void A_call_speaks_for_the_citys_own_position_where_it_has_one() =>
        WithLegislators(Oppose).Do(new LetterCommand.StandApart(Support, Vote)).When(Call, Official)
            .ThenRecorded(new LetterEvent.CallRecorded(Hearing, OfDavis, Support, IsOwn: true, Line));

    [Fact]
    public void A_call_needs_an_official_her_own_legislator_a_hearing_and_a_position()
    {
        WithLegislators(Oppose).When(Call, Staff).ThenRefused(LetterRefusals.OnlyItsOfficials);
        WithLegislators(Oppose).When(Call with { Legislator = OfMerced }, Official).ThenRefused(LetterRefusals.NotYourLegislator);
        WithLegislators(Oppose).When(Call with { Hearing = new("soon") }, Official).ThenRefused(LetterRefusals.NoSuchHearing);
        WithLegislators(league: null).When(Call, Official).ThenRefused(LetterRefusals.NothingInForce);
    }

    [Fact]
    public void A_city_records_only_so_many_calls_on_a_bill()
    {
        var calls = Enumerable.Range(1, HearingCalls.MaxCalls)
            .Select(day => Call with { Hearing = HearingId.Of("CX15", Hearing.Day.AddDays(day)) });
        var full = calls.Aggregate(WithLegislators(Oppose), (letters, call) => letters.When(call, Official).After);

        Assert.Equal(HearingCalls.MaxCalls, full.State.Calls.Length);
        full.When(Call, Official).ThenRefused(LetterRefusals.TooManyCalls);
    }

    private static FakeLetters WithLegislators(Voting.MotionWords? league) =>
        Knowing(league, Amended).Knowing(LegislatureId.California.Stream, new LegislatureFact(SomeLegislators.OfThree));
}
