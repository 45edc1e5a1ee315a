using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;
using Microsoft.Extensions.Time.Testing;

namespace CalCities.Collab.Threads;

using FakeThread = FakeAggregate<ThreadDecider, DiscussionThread, ThreadCommand, ThreadEvent>;

[Quick]
public sealed class OverviewPaceTests
{
    private static readonly Actor Chair = By.Person("chair", new Seat(new("eq"), Role.Chair));

    private static readonly FakeThread Opened = new FakeThread(new ThreadId("t1").Stream)
        .Knowing(new GroupId("eq").Stream, new GroupFact("Environmental Quality", GroupKind.PolicyCommittee))
        .When(new ThreadCommand.Open(new("eq"), null, "Bins", Readers.GroupOnly), Chair).After;

    private static readonly FakeThread Posted = Opened.When(new ThreadCommand.Post(new("p1"), null, null, Stance.For, "Yes.", []), Chair)
        .After;

    [Fact]
    public void In_a_crowd_a_post_waits_for_its_turn_and_then_comes_by_itself()
    {
        var (clock, viewer, redrawn) = (new FakeTimeProvider(), Chair.Looking(), 0);
        using var pace = new OverviewPace(clock, () => redrawn++);
        pace.Follow(View(Opened), viewer, 1_000);
        Assert.Empty(pace.Follow(View(Posted), viewer, 1_000).Posts);

        clock.Advance(TimeSpan.FromSeconds(10) + Discussion.Grace);
        Assert.Equal(1, redrawn);
        Assert.Single(pace.Follow(View(Posted), viewer, 1_000).Posts);
    }

    [Theory]
    [InlineData(OverviewPace.Crowd - 1, false, 2)]
    [InlineData(OverviewPace.Crowd, false, 1)]
    [InlineData(1_000, true, 3)]
    public void A_committee_sees_a_post_at_once_and_a_crowd_a_hidden_one(int here, bool isHidden, long shown)
    {
        var viewer = Chair.Looking();
        using var pace = new OverviewPace(new FakeTimeProvider(), () => { });
        pace.Follow(View(Opened), viewer, here);
        var now = isHidden ? Posted.When(new ThreadCommand.Hide(new("p1"), "Why"), Chair).After : Posted;

        Assert.Equal(shown, pace.Follow(View(now), viewer, here).Version);
    }

    private static ThreadView View(FakeThread thread) => thread.Log.Aggregate(ThreadView.Blank(thread.Stream), ThreadView.Fold);
}
