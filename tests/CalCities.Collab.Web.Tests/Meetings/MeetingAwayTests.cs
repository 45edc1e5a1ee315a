using Bunit;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings.Preparing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Meetings;

/// <summary>A meeting's page while the hub's records can't be read.</summary>
public sealed class MeetingAwayTests : PagesOnAHub
{
    private readonly MemoryLog log = new();
    private MemberId member;

    protected override void Exchange(IServiceCollection services) => services.AddSingleton(log.Topics);

    protected override async Task Begin() => log.Join((member = await Hub.Join("member", "Mayor", "Davis")).Value);

    [Fact]
    public async Task Its_page_waits_for_them_and_one_that_is_open_says_that_it_may_be_old()
    {
        var (june, eq) = (new MeetingId("june"), new GroupId("eq"));
        log.Of<MeetingEvent>(june.Stream).Append(member, new MeetingEvent.Scheduled(eq, "Environmental Quality", "June meeting", false, log.Clock.GetUtcNow().AddDays(7), new Place("1400 K Street", "", "", "", false), 72, new Byline("Clerk", null, null, Duty.Clerk)));
        log.BeforeCall = () => throw new TimeoutException();
        await SignIn(member);
        var page = Render<MeetingPage>(p => p.Add(c => c.Id, june.Value));
        var failures = 0;
        log.BeforeCall = () => throw new TimeoutException($"Call {Interlocked.Increment(ref failures)} fails.");
        await Until(() => Volatile.Read(ref failures) > 2);
        Assert.Equal("Loading the meeting …", page.Find("[role=status]").TextContent);

        log.BeforeCall = () => Task.CompletedTask;
        await Until(() => page.FindAll("h1").Any(title => title.TextContent == "June meeting"));
        await Until(() => page.FindAll(".notice").Count == 0);

        log.BeforeCall = () => throw new TimeoutException();
        await Until(() => page.FindAll(".notice").Count > 0);
        Assert.StartsWith("Reconnecting.", page.Find(".notice").TextContent, StringComparison.Ordinal);
    }

    private Task Until(Func<bool> reached) => MemoryLog.Until(() =>
    {
        log.Clock.Advance(TimeSpan.FromSeconds(1));
        return reached();
    });
}
