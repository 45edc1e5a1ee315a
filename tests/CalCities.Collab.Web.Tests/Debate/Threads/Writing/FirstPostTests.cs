using Bunit;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads.Writing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Threads;

/// <summary>Saying something about a bill before one's group has a thread on it.</summary>
public sealed class FirstPostTests(GrainHost shared) : PagesOnAHub(shared), IClassFixture<GrainHost>
{
    private GroupId eq, housing;
    private MemberId davis, lodi, staff;

    private BillId Bill => OwnBill.Number.Id;

    private BillThread InEq => new(Bill, eq, "Environmental Quality", $"{OwnBill.Number}", Readers.GroupOnly, null);

    private ThreadQueries Queries => Hub.Services.GetRequiredService<ThreadQueries>();

    protected override async Task Begin()
    {
        eq = await Hub.Found("eq", "Environmental Quality");
        housing = await Hub.Found("hced", "Housing");
        davis = await Hub.Join("davis", "Mayor", "Davis", Duty.None, (eq, Role.Member), (housing, Role.Member));
        lodi = await Hub.Join("lodi", "Mayor", "Lodi", Duty.None, (eq, Role.Chair));
        staff = await Hub.Join("staff", "Legislative staff", null, Duty.Staff);
        await Do(Bill, new BillCommand.Observe(OwnBill));
        await Hub.CaughtUp();
        JSInterop.Mode = JSRuntimeMode.Loose;
    }

    [Fact, Everyday]
    public async Task A_post_opens_the_thread_of_the_chosen_group_and_its_box_outlasts_a_thread_that_appears_meanwhile()
    {
        await SignIn(davis);
        var page = Render<BillDiscussion>(p => p.Add(c => c.Bill, Bill));
        await page.WaitForAssertionAsync(() => Assert.False(page.Find("textarea").HasAttribute("disabled")), Patience);
        var composer = page.FindComponent<Composer>();
        await page.InvokeAsync(() => page.Find("#first-post-group").ChangeAsync(new() { Value = "hced" }));
        await page.InvokeAsync(composer.Instance.OnTyping);
        await As(staff)(new("open-to-all"), new("open"), new ThreadCommand.Open(housing, Bill, "For everyone", Readers.AllMembers));
        await Shows(page, ".talk-head h2", "For everyone");
        Assert.EndsWith("in Housing.", Words(page.Find("#first-post-readers")), StringComparison.Ordinal);
        Assert.StartsWith("Current and future members of Housing,", Words(composer.Find(".audience")), StringComparison.Ordinal);

        Assert.Null((await composer.Post("Trees first.")).Refusal);

        await Shows(page, "li.post .words", "Trees first.");
        await Shows(page, "#first-post-readers");
        await Hub.CaughtUp();
        var rows = (await Queries.On(Bill, Xunit.TestContext.Current.CancellationToken)).Rows;
        Assert.Equal([(housing, Readers.GroupOnly, 1), (housing, Readers.AllMembers, 0)], rows.Select(r => (r.Group, r.Readers, r.Posts)));
    }

    [Fact]
    public async Task Two_people_at_once_get_one_thread_and_never_a_strange_or_closed_one()
    {
        await As(staff)(InEq.IdOf(1), new("open"), new ThreadCommand.Open(eq, null, "Something else", Readers.AllMembers));

        // The second person opens it after the first has looked for it and found none.
        (ThreadId, Outcome?) second = default;
        var first = await InEq.FindOrOpen(Hub.Grains, Queries, async (thread, id, command) =>
        {
            second = await InEq.FindOrOpen(Hub.Grains, Queries, As(lodi));
            return await As(davis)(thread, id, command);
        });
        Assert.Equal((InEq.IdOf(2), null), first);
        Assert.Equal(first, second);

        await As(lodi)(first.Thread, new("close"), new ThreadCommand.Close());
        await Hub.CaughtUp();
        Assert.Equal((InEq.IdOf(3), null), await InEq.FindOrOpen(Hub.Grains, Queries, As(davis)));
        var refused = await (InEq with { Group = housing }).FindOrOpen(Hub.Grains, Queries, As(lodi));
        Assert.Equal(new Outcome.Refused(ThreadRefusals.NoSeat), refused.Failure);
    }

    private Func<ThreadId, CommandId, ThreadCommand, Task<Outcome>> As(MemberId member) => (thread, id, command) =>
        Hub.Dispatcher.Execute(Caller.InProcess(member), thread, id, command, Xunit.TestContext.Current.CancellationToken);
}
