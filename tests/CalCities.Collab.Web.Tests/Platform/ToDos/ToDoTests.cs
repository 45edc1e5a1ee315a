using System.Security.Claims;
using Bunit;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Elections;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Referrals;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Today;

/// <summary>Each to-do comes and goes on a list that stays open.</summary>
public sealed class ToDoTests : PagesOnAHub
{
    private const string Links = "li a.btn";

    private static readonly BillId Bill = SomeBills.Number.Id;
    private static readonly ElectionId Officers = new("officers");
    private static readonly ThreadId Bins = new("bins");
    private static readonly Place Hall = new("City hall", "", "", "", true);

    private GroupId caucus;
    private MemberId staff, chair, davis, ojai;

    protected override async Task Begin()
    {
        caucus = await Hub.Found("latino", "Latino", GroupKind.Caucus);
        staff = await Hub.Join("staff", "Legislative staff", null, Duty.Staff);
        chair = await Hub.Join("chair", "Mayor", "Biggs", seats: (caucus, Role.Chair));
        davis = await Hub.Join("davis", "Mayor", "Davis", seats: (caucus, Role.Member));
        ojai = await Hub.Join("ojai", "Mayor", "Ojai", seats: (caucus, Role.Member));
    }

    [Fact]
    public async Task An_election_asks_each_person_for_their_own_next_step_and_no_longer()
    {
        var plan = new ElectionPlan(caucus, "Officers", [new("President", 1, Role.Chair)], null, false, ElectionMethod.Plurality,
            TieBreak.Lot, false, 1, true, null, null, []);
        await As(staff, Officers, new ElectionCommand.Plan(plan));
        var year = LegislativeCalendar.YearOn(California.Day(TestClock.Now));
        var dates = new LegislativeCalendarCommand.SetYear(year, [new(CalendarDate.LastDay, new(year, 8, 31))], 0);
        await As(staff, CalendarId.Legislature, dates);
        var (nominee, officer, outsider) = (await ListOf(davis), await ListOf(staff), await ListOf(await Hub.Join("x", "Mayor", "Weed")));

        await As(ojai, Officers, new ElectionCommand.Nominate(0, davis, false));
        await Queues(nominee, Links, "Answer: Officers");
        await As(davis, Officers, new ElectionCommand.Accept(1, ""));
        await Queues(nominee, Links);

        await As(staff, Officers, new ElectionCommand.Open(1, TestClock.Now.AddDays(3), []));
        await Queues(nominee, Links, "Vote: Officers");
        await As(davis, Officers, new ElectionCommand.Cast(1, [[1]], null));
        await Queues(nominee, Links);
        await Queues(await ListOf(ojai), Links, "Vote: Officers");
        Assert.Equal((true, false), (await HasRead(davis), await HasRead(ojai)));
        Assert.Empty(officer.FindAll(Links).Concat(outsider.FindAll(Links)));

        await As(ojai, Officers, new ElectionCommand.Cast(1, [[1]], null));
        await As(chair, Officers, new ElectionCommand.Cast(1, [[1]], null));
        await As(staff, Officers, new ElectionCommand.Close(1));
        await Queues(officer, Links, "Declare: Officers");
        await Queues(nominee, Links);
        await Hub.CaughtUp();
        await As(staff, Officers, new ElectionCommand.Declare(1));
        await Queues(officer, Links);
    }

    [Fact]
    public async Task A_secret_count_asks_only_the_inspectors_who_have_not_entered_their_key_sheet()
    {
        MemberId[] inspectors =
        [
            ojai, await Hub.Join("weed", "Mayor", "Weed", seats: (caucus, Role.Member)),
            await Hub.Join("galt", "Mayor", "Galt", seats: (caucus, Role.Member)),
        ];
        TestInspector[] keys = [new(1), new(2), new(3)];
        var plan = new ElectionPlan(caucus, "Officers", [new("President", 1, Role.Chair)], null, false, ElectionMethod.Plurality,
            TieBreak.Lot, false, 1, false, null, null, [.. inspectors]);
        await As(staff, Officers, new ElectionCommand.Plan(plan with { Secret = true }));
        await As(chair, Officers, new ElectionCommand.Nominate(0, chair, false));
        await As(davis, Officers, new ElectionCommand.Nominate(0, davis, false));
        foreach (var (inspector, key) in inspectors.Zip(keys))
            await As(inspector, Officers, new ElectionCommand.MakeKey(key.KeyJson));
        var publicKeys = Array.ConvertAll(keys, key => TrusteeKeys.PublicKeyOf(key.KeyJson));
        foreach (var (place, inspector) in inspectors.Index())
            await As(inspector, Officers, new ElectionCommand.PassTrial(publicKeys[place], publicKeys[Inspector.Before(place)]));
        await As(staff, Officers, new ElectionCommand.Open(1, null, []));
        var opened = await Hub.Grains.GetGrain<IElectionGrain>(Officers.Value).Committed();
        var election = SecretBallots.ElectionJson(Officers, opened, opened.Rounds[0]);
        var ballots = Enumerable.Range(0, SecretRules.MinBallots).Select(seed => TestVoter.Ballot(election, [0], seed)).ToList();
        foreach (var (voter, ballot) in inspectors.Concat([chair, davis]).Zip(ballots))
            await As(voter, Officers, new ElectionCommand.CastSecret(1, ballot, null));
        await As(staff, Officers, new ElectionCommand.Close(1));

        var first = await ListOf(ojai);
        await Queues(first, Links, "Count: Officers");
        await Queues(await ListOf(davis), Links);

        await As(ojai, Officers, new ElectionCommand.EnterShare(1, 0, keys[0].Decrypt(BeleniosElection.Read(election).Sum(ballots))));
        await Queues(first, Links);
        await Queues(await ListOf(inspectors[1]), Links, "Count: Officers");
    }

    [Fact, Everyday]
    public async Task A_deadline_comes_first_and_a_dismissal_lasts_until_it_is_undone_or_something_new_happens()
    {
        const string View = "Send view: AB 9001: Street trees: grants", Review = "Review: Bins";
        await Do(Bill, new BillCommand.Observe(SomeBills.Observed));
        await As(chair, Bins, new ThreadCommand.Open(caucus, null, "Bins", Readers.GroupOnly));
        await As(chair, Bins, new ThreadCommand.Propose(null, new(null, "", "Buy bins")));
        var list = await ListOf(chair);

        await As(davis, Bins, new ThreadCommand.SuggestChange(1, 1, new(null, "", "Buy green bins"), ""));
        await As(staff, ReferralId.Of(Bill), new ReferralCommand.Ask([caucus], California.Day(TestClock.Now).AddDays(5)));
        await Queues(list, Links, View, Review);
        await Queues(await ListOf(davis), Links);

        await list.InvokeAsync(() => list.Find("[aria-label='Dismiss: Bins']").ClickAsync());
        var later = await ListOf(chair);
        await Queues(later, Links, View);
        await later.InvokeAsync(() => later.Find("details button").ClickAsync());
        await Queues(await ListOf(chair), Links, View, Review);

        await later.InvokeAsync(() => later.Find("[aria-label='Dismiss: Bins']").ClickAsync());
        await As(ojai, Bins, new ThreadCommand.SuggestChange(1, 1, new(null, "", "Buy blue bins"), ""));
        await Queues(later, Links, View, Review);

        await As(chair, Bins, new ThreadCommand.DeclineChange(1, 1));
        await As(chair, Bins, new ThreadCommand.DeclineChange(1, 2));
        var print = SomeBills.After(SomeBills.Observed).Prints[0].Id;
        await As(chair, caucus, new GroupCommand.ShowOffice(true));
        await As(chair, ReferralId.Of(Bill), new ReferralCommand.SendView(caucus, ViewStance.For, "Shade.", print, null, 0, false));
        await Queues(later, Links);
    }

    [Fact]
    public async Task Minutes_that_were_approved_as_corrected_wait_for_the_clerk_alone()
    {
        var (may, clerk) = (new MeetingId("may"), await Hub.Join("clerk", "Clerk", null, Duty.Clerk));
        MeetingCommand[] meeting =
        [
            new MeetingCommand.Schedule(caucus, "May", false, TestClock.Now.AddDays(7), Hall),
            new MeetingCommand.AddItem(new(ItemKind.Action, "Bins", null, null, [])), new MeetingCommand.PostAgenda(),
            new MeetingCommand.OpenRoll(caucus), new MeetingCommand.CheckIn(chair, chair, false),
            new MeetingCommand.CheckIn(davis, davis, false), new MeetingCommand.CallToOrder(), new MeetingCommand.Adjourn(),
        ];
        foreach (var command in meeting)
            await As(chair, may, command);
        var list = await ListOf(clerk);

        var approval = new MeetingCommand.ApproveMinutes(new("june"), 1, caucus, "June", TestClock.Now) { AsCorrected = true };
        Assert.IsType<Outcome.Recorded>(await Hub.Grains.GetGrain<IMeetingGrain>(may.Value).Execute(new("approve"), approval, By.Rule, []));

        await Queues(list, Links, $"Finish: Minutes of May, {California.Date(TestClock.Now)}");
        await Queues(await ListOf(davis), Links);
        await As(clerk, may, new MeetingCommand.FinishCorrections());
        await Queues(list, Links);
    }

    /// <summary>Whether the call to vote counts as read, on the bell and for email.</summary>
    private async Task<bool> HasRead(MemberId member) => InboxMarks.None.HasRead(
        (await Services.GetRequiredService<InboxQueries>().Of(member)).Rows.Single(row => row.Type == ElectionNotices.Opened),
        new Dictionary<ThreadId, Versions>());

    /// <summary>Returns once it has read all of its sources, and keeps this member while others sign in.</summary>
    private async Task<IRenderedComponent<Queue>> ListOf(MemberId member)
    {
        await Hub.CaughtUp();
        var user = new ClaimsPrincipal(new ClaimsIdentity([new(ClaimTypes.NameIdentifier, member.Value)], "test"));
        var list = Render<Queue>(p => p.Add(queue => queue.Filter, QueueFilter.NeedsYou)
            .AddCascadingValue(Task.FromResult(new AuthenticationState(user))));
        await Shows(list, ".skeleton");
        return list;
    }

    private async Task As<TCommand, TEvent>(MemberId member, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand
    {
        var outcome = await Hub.Dispatcher.Execute(
            Caller.InProcess(member), to, new(Guid.NewGuid().ToString("N")), command, Xunit.TestContext.Current.CancellationToken);
        Assert.True(outcome is Outcome.Recorded, outcome.ToString());
    }
}
