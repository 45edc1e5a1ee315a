namespace CalCities.Collab.Api;

public sealed class RehearsalTests
{
    [Fact]
    public async Task Every_post_of_the_warm_up_reaches_every_follower() => Assert.Equal(
        Rehearsal.Posts * Rehearsal.Followers, await Rehearsal.Run(() => Task.CompletedTask, TestContext.Current.CancellationToken));
}
