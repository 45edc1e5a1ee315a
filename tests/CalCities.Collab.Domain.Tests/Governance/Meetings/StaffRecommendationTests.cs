using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>An agenda gives one staff recommendation on a bill. In item 1, staff recommend supporting SB 54.</summary>
public sealed class StaffRecommendationTests
{
    private static readonly MotionWords OpposeIt = new(Position.Oppose, "", "");
    private static readonly ItemText Bare = Item(ItemKind.Action, "Solid waste", Sb54);
    private static readonly ItemText Supporting = Bare with { Recommends = SupportIt }, Opposing = Bare with { Recommends = OpposeIt };
    private static readonly FakeMeeting One = Scheduled.Do(Clerk, new AddItem(Supporting));

    [Fact]
    public void Nobody_writes_a_second_staff_recommendation_that_differs()
    {
        var refusal = StaffRecommendations.Contradicts(1, SupportIt);

        One.When(new AddItem(Opposing), Clerk).ThenRefused(refusal);
        One.Do(Clerk, new AddItem(Supporting)).When(new ChangeItem(2, Opposing), Clerk).ThenRefused(refusal);
    }

    [Fact]
    public void Both_items_change_once_the_recommendation_is_taken_off_one()
    {
        var changed = One.Do(Clerk, new AddItem(Supporting)).Do(Clerk, new ChangeItem(1, Bare))
            .Do(Clerk, new ChangeItem(2, Opposing)).Do(Clerk, new ChangeItem(1, Opposing));

        Assert.Equal([OpposeIt, OpposeIt], Published(changed));
    }

    [Fact]
    public void A_committee_may_recommend_something_else() =>
        Assert.Equal([SupportIt, OpposeIt], Published(One.Do(By.Rule, new AddItem(Opposing) { Source = "committee" })));

    [Fact]
    public void An_agenda_is_not_posted_while_a_carried_item_or_staffs_latest_advice_differs()
    {
        var carried = One.Do(By.Rule, new AddItem(Opposing) { Source = "carried:may:4" });
        var advised = One.Do(Clerk, new AddItem(Bare with { PublishesAdvice = true }))
            .KnowingNow(PositionId.Of(Sb54).Stream, new DecisionsFact { Advice = OpposeIt });

        carried.Do(Clerk, new ChangeItem(2, Opposing with { Title = "Landfills" }))
            .When(new PostAgenda(), Clerk).ThenRefused(StaffRecommendations.Disagree(1, 2));
        advised.When(new PostAgenda(), Clerk).ThenRefused(StaffRecommendations.Disagree(1, 2));
        Assert.Equal([SupportIt, SupportIt], Published(carried.Do(Clerk, new ChangeItem(2, Supporting))));
    }

    [Fact]
    public void Two_carried_items_that_differ_are_corrected_one_at_a_time()
    {
        var corrected = One.Do(By.Rule, new AddItem(Opposing) { Source = "carried:may:4" })
            .Do(By.Rule, new AddItem(Opposing) { Source = "carried:may:5" })
            .Do(Clerk, new ChangeItem(2, Supporting)).Do(Clerk, new ChangeItem(3, Supporting));

        Assert.Equal([SupportIt, SupportIt, SupportIt], Published(corrected));
    }

    private static MotionWords?[] Published(FakeMeeting meeting) =>
        [.. meeting.Do(Clerk, new PostAgenda()).Plan().Published.Select(item => item.Text.Recommends)];
}
