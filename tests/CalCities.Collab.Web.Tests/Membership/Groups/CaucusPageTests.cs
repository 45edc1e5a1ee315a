using Bunit;
using CalCities.Collab.Cities;
using CalCities.Collab.Inbox;
using CalCities.Collab.PolicyAreas;
using CalCities.Collab.Sessions;
using CalCities.Collab.Threads;
using CalCities.Collab.Threads.Writing;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Authorization;

namespace CalCities.Collab.Groups;

/// <summary>Requests to join and the lobbyist, with several people's pages open at once.</summary>
public sealed class CaucusPageTests : PagesOnAHub
{
    private const string Notices = "ul[aria-label=Notifications] b", Private = "a[href^='/threads/ours']";
    private const string Card = "[aria-labelledby=lobbyist] a";

    private GroupId latino;
    private MemberId vice, mayor, staff;

    protected override async Task Begin()
    {
        latino = await Hub.Found("latino", "Latino", GroupKind.Caucus);
        await Do(new CityId("eureka"), new CityCommand.Register("Eureka", "Humboldt", await Hub.Found("n", "North", GroupKind.Division)));
        await Do(new CityId("eureka"), new CityCommand.Admit(new(1950, 1, 1)));
        vice = await Hub.Join("vice", "Mayor", "Davis", seats: (latino, Role.ViceChair));
        mayor = await Hub.Join("mayor", "Mayor", "Eureka");
        staff = await Hub.Join("staff", "Legislative staff", null, Duty.Staff);
        await Send(vice, new ThreadId("ours"), new ThreadCommand.Open(latino, null, "Between us", Readers.GroupOnly));
        await Send(vice, new ThreadId("ours"), new ThreadCommand.Post(new("first"), null, null, Stance.None, "Hello", []));
        await Hub.CaughtUp();
    }

    [Fact]
    public async Task Whoever_asks_to_join_reads_the_caucuss_discussions_only_while_an_officers_approval_stands()
    {
        var (page, inbox, toDos) = (Open(mayor, latino), As<InboxPage>(mayor), As<InboxPage>(vice));
        await Press(page, "Ask to join");
        await Press(page, "Withdraw my request");
        await Press(page, "Ask to join");
        await Shows(page, "header .chip", "Waiting for approval");
        await Queues(toDos, "a.btn[href='/groups/latino?tab=people']", "Review: Latino Caucus");
        await Hub.CaughtUp();
        await Shows(As<InboxPage>(vice), "a[href$='tab=people']", "Review: Latino Caucus");
        Assert.Empty(page.FindAll(Private));

        GoTo("tab=people");
        var officers = Open(vice, latino);
        await Press(officers, "Decline");
        await Queues(inbox, Notices, "New: Your request to join the Latino Caucus was declined. Its officers can tell you more.");
        await Shows(toDos, ".queue li a.btn");
        await Shows(page, "header .chip", "Request declined");

        await Press(officers, "Approve instead");
        await Queues(inbox, Notices, "New: You joined Latino as a member, so see what is coming up there.");
        GoTo("tab=discussions");
        await page.WaitForAssertionAsync(() => Assert.NotEmpty(page.FindAll(Private)), Patience);

        GoTo("tab=people");
        await Press(officers, "Decline instead");
        await Shows(page, "#roster", "Roster 1 seated");
        GoTo("tab=settings");
        await Press(officers, "Let any official join");
        await Shows(page, "header button.primary", "Join");
    }

    [Fact]
    public async Task She_is_told_who_will_read_and_see_before_she_joins_and_can_hide_her_seat_first_and_show_it_later()
    {
        const string Before = "[aria-labelledby=before-joining] > p", Listed = "[aria-labelledby=roster] a[href='/people/mayor']";
        var outsider = await Hub.Join("outsider", "Mayor", "Ojai");
        await Send(vice, latino, new GroupCommand.RequireApproval(false));
        GoTo("tab=settings");
        var settings = Open(vice, latino);
        await Press(settings, "Open the roster");
        await Press(settings, "Yes, open it");
        GoTo("tab=people");
        var (page, others) = (Open(mayor, latino), Open(outsider, latino));
        var readers = "Members of the Latino Caucus, any eligible official who chooses to join, league staff and the league’s clerk can "
            + "read your posts here, by email or in connected apps, but your city’s record download leaves them out. "
            + "A discussion that everyone with an account can read says so.";
        await Shows(page, $"{Before}:nth-of-type(-n+2)", readers,
            "Everyone with an account will see that you belong, on the roster and on your profile.");

        await Press(page, "Hide my seat");
        await Press(page, "Join");
        await Shows(page, Before);
        await Shows(others, "#roster", "Roster 2 seated");
        await Shows(others, "[aria-labelledby=roster] > p:first-of-type", "Members who hide their seats aren’t listed here.");
        await page.WaitForAssertionAsync(() => Assert.NotEmpty(page.FindAll(Listed)), Patience);
        Assert.Empty(others.FindAll(Listed));

        await Press(page, "Show my seat");
        await Press(page, "Yes, show it");
        await others.WaitForAssertionAsync(() => Assert.NotEmpty(others.FindAll(Listed)), Patience);
    }

    [Fact]
    public async Task An_officer_with_a_hidden_seat_is_asked_and_is_named_only_once_she_says_so()
    {
        const string Listed = "[aria-labelledby=roster] a[href='/people/vice']";
        await Queues(As<InboxPage>(vice), "a[href*='tab=people'] b",
            "New: You hold an office in Latino, and your seat is hidden. Choose whether to be named as an officer.");
        GoTo("tab=people");
        var (page, others) = (Open(vice, latino), Open(mayor, latino));
        await Shows(others, "#roster", "Roster 1 seated");
        Assert.Empty(others.FindAll(Listed));

        await Press(page, "Name me as an officer");
        await Press(page, "Yes, name me");

        await others.WaitForAssertionAsync(() => Assert.NotEmpty(others.FindAll(Listed)), Patience);
    }

    [Fact]
    public async Task Members_are_told_when_staff_open_the_roster()
    {
        await Send(staff, latino, new GroupCommand.SetRosterPrivacy(IsPrivate: false));

        await Queues(As<InboxPage>(vice), "a[href$='tab=people'] b",
            "New: Latino now shows its roster to everyone with an account. Hidden seats stay hidden, so check yours.");
    }

    [Fact]
    public async Task The_writing_box_suggests_a_groups_members_only_to_someone_who_writes_there()
    {
        JSInterop.Mode = JSRuntimeMode.Loose;

        Assert.Equal(["vice"], await Suggested(staff));
        Assert.Empty(await Suggested(mayor));

        async Task<string[]> Suggested(MemberId writer)
        {
            var box = Render<Composer>(with => with.AddCascadingValue(Session(writer))
                .Add(one => one.Thread, new ThreadId("ours")).Add(one => one.Group, latino).Add(one => one.Readers, Readers.GroupOnly)
                .Add(one => one.Me, writer).Add(one => one.Typing, () => { }));
            return [.. (await box.InvokeAsync(() => box.Instance.Suggest("ma"))).Select(person => person.Id)];
        }
    }

    [Fact]
    public async Task A_groups_lobbyist_is_its_areas_lead_until_staff_name_someone_or_nobody()
    {
        var (eq, other) = (await Hub.Found("eq", "Environmental Quality"), await Hub.Join("other", "Advocate", null, Duty.Staff));
        await Hub.Grains.GetGrain<IContactGrain>(staff.Value).Save(new("lead@example.org", ""));
        var rules = AreaRulesView.Unchanged.Of(eq) with { Lead = staff };
        await Send(staff, AreaRulesId.League, new AreaRulesCommand.Set(Area: eq, Rules: rules, Shown: 0));
        await Hub.CaughtUp();
        var page = Open(mayor, eq);
        await Shows(page, Card, "Legislative staff", "lead@example.org");

        await Send(staff, eq, new GroupCommand.NameLobbyist(new(other, "Call (916) 555-0100")));
        await Shows(page, Card, "Advocate", "(916) 555-0100");
        await Send(staff, eq, new GroupCommand.NameLobbyist(Lobbyist.Nobody));
        await Shows(page, Card);
    }

    private static async Task Press(IRenderedComponent<GroupPage> page, string words)
    {
        await page.WaitForAssertionAsync(() => Assert.Contains(page.FindAll("button"), button => Words(button) == words), Patience);
        await page.InvokeAsync(() => page.FindAll("button").Single(button => Words(button) == words).ClickAsync(new()));
    }

    private async Task<AuthenticationState> Session(MemberId member)
    {
        var credential = await Hub.Grains.GetGrain<IAccessGrain>(member.Value).Begin("A browser", "test");
        return new(SignedIn.Principal(new(member, credential), member.Value));
    }

    private IRenderedComponent<T> As<T>(MemberId member) where T : IComponent => Render<T>(p => p.AddCascadingValue(Session(member)));

    private IRenderedComponent<GroupPage> Open(MemberId member, GroupId group) =>
        Render<GroupPage>(p => p.AddCascadingValue(Session(member)).Add(page => page.Slug, group.Value));

    private async Task Send<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand => Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(
            Caller.InProcess(by), to, new(Guid.NewGuid().ToString("N")), command, Xunit.TestContext.Current.CancellationToken));
}
