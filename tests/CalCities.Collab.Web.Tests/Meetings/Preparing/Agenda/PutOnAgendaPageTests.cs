using Bunit;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Preparing.Agenda;
using CalCities.Collab.PolicyAreas;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Meetings;

/// <summary>Staff come from the review with three bills, and put them on the later of their committee's two meetings.</summary>
public sealed class PutOnAgendaPageTests(GrainHost shared) : PagesOnAHub(shared), IClassFixture<GrainHost>
{
    private readonly BillObservation[] observed = [OwnBills.Next(), OwnBills.Next(), OwnBills.Next()];
    private GroupId eq;
    private MemberId chair, staff;

    private BillId[] Bills => [.. observed.Select(bill => bill.Number.Id)];
    private MeetingId July => new(Own["july"]);

    private string FromReview =>
        $"bills={MarkInLink.Join(Bills.Select(bill => new MarkInLink(eq, new(bill, Verdict.Tracked, ""))))}&group={eq}";

    protected override async Task Begin()
    {
        JSInterop.Mode = JSRuntimeMode.Loose;
        eq = await Hub.Found(Own["eq"], "Environmental Quality");
        chair = await Hub.Join(Own["chair"], "Mayor", "Davis", Duty.None, (eq, Role.Chair));
        staff = await Hub.Join(Own["staff"], "Legislative Advocate", null, Duty.Staff);
        foreach (var bill in observed)
            await Do(bill.Number.Id, new BillCommand.Observe(bill));
        await Schedule(new(Own["june"]), days: 7);
        await Schedule(July, days: 37);
        await Hub.CaughtUp();
        await SignIn(staff);
    }

    [Fact, Everyday]
    public async Task Undo_after_a_reload_keeps_the_item_with_a_file_and_the_discussion_with_a_stance_and_says_so()
    {
        var page = await Open(FromReview);
        Assert.Empty(await Tracked());
        await page.InvokeAsync(() => page.Find("#to-meeting").ChangeAsync(new() { Value = July.Value }));
        await Send(page);
        var tracked = await Tracked();
        Assert.Equal(Bills, tracked);
        var threads = (await Plan()).Discussions;
        var report = new ItemFile(July, new string('a', 64), "Report.pdf", FileFormat.Pdf, 2_000, IsReport: true, IsPublic: false);
        await Act(chair, July, new MeetingCommand.AttachFile(1, report));
        await Act(chair, threads[2], new ThreadCommand.SetStance(Stance.For));

        await DisposeComponentsAsync();
        var reloaded = Render<PutOnAgendaPage>();
        await Undo(reloaded);

        await Says(reloaded, PutOnAgendaWords.Undone([Bills[0]], [Bills[1]]));
        Assert.Equal(Bills[0], Assert.Single((await Plan()).Items).Text.Bill);
        var removed = await Task.WhenAll(IsRemoved(threads[1]), IsRemoved(threads[2]), IsRemoved(threads[3]));
        Assert.Equal([false, false, true], removed);
        Assert.Equal(Bills[0], Assert.Single(await Tracked()));
    }

    [Fact]
    public async Task A_press_that_was_cut_short_comes_back_to_its_meeting_and_its_undo_leaves_nothing()
    {
        // The host was lost after the press had opened the first discussion.
        var first = DerivedThreadId.Of($"press/{Bills[0]}", eq, number: 1);
        await Act(staff, first, new ThreadCommand.Open(eq, Bills[0], "The first bill", Readers.GroupOnly) { IsForAgenda = true });
        await Hub.CaughtUp();

        var page = await Open($"bills={string.Join(',', Bills)}&group={eq}&meeting={July}&press=press");
        Assert.Equal(July.Value, page.Find("#to-meeting").GetAttribute("value"));
        await Send(page);
        var threads = (await Plan()).Discussions;
        Assert.Equal(first, threads[1]);
        await Undo(page);

        await Says(page, "Undone.");
        Assert.Empty((await Plan()).Items);
        Assert.All(await Task.WhenAll(threads.Values.Select(IsRemoved)), Assert.True);
        Assert.Equal(July.Value, page.Find("#to-meeting").GetAttribute("value"));
    }

    [Fact]
    public async Task A_press_that_the_meeting_refuses_leaves_no_discussion_and_tracks_nothing()
    {
        var reports = Enumerable.Range(1, MeetingLimits.MaxItems)
            .Select(number => FormattableString.Invariant($"Report {number}"))
            .Select(title => new ItemText(Voting.ItemKind.Informational, title, null, null, []));
        await Act(chair, July, new MeetingCommand.AddItems([], [.. reports]));

        var page = await Open($"{FromReview}&meeting={July}");
        await page.InvokeAsync(() => page.Find("form").SubmitAsync());

        await Shows(page, ".refusal", MeetingRefusals.TooManyItems.Sentence);
        await Hub.CaughtUp();
        Assert.Empty((await Services.GetRequiredService<ThreadQueries>().OpenIn(eq, Cancel)).Rows);
        Assert.Empty(await Tracked());
    }

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    private static Task Says(IRenderedComponent<PutOnAgendaPage> page, string sentence) =>
        page.WaitForAssertionAsync(() => Assert.Contains(page.FindAll("p[role=status]"), one => one.TextContent == sentence), Patience);

    private static async Task Send(IRenderedComponent<PutOnAgendaPage> page)
    {
        await page.InvokeAsync(() => page.Find("form").SubmitAsync());
        await page.WaitForElementAsync("a.primary[href^='/meetings/']", Patience);
    }

    private static async Task Undo(IRenderedComponent<PutOnAgendaPage> page)
    {
        await page.WaitForElementAsync(".row > button.quiet", Patience);
        await page.InvokeAsync(() => page.Find(".row > button.quiet").ClickAsync(new()));
    }

    private async Task<IRenderedComponent<PutOnAgendaPage>> Open(string query)
    {
        Services.GetRequiredService<NavigationManager>().NavigateTo($"/admin/agenda?{query}");
        var page = Render<PutOnAgendaPage>();
        await page.WaitForElementAsync("#to-meeting", Patience);
        return page;
    }

    private Viewer AsStaff => new(staff, new("Legislative Advocate", null, Duty.Staff, []));

    private async Task<MeetingPlan> Plan() => (await Services.GetRequiredService<LiveTopics>().Read(July, AsStaff, Cancel)).View!.Plan!;

    private async Task<BillId[]> Tracked()
    {
        var review = new BillReviewId(observed[0].Number.Years);
        var marks = (await Services.GetRequiredService<LiveTopics>().Read(review, AsStaff, Cancel)).View ?? BillReview.Empty;
        return [.. Bills.Where(bill => marks.MarkOf(eq, bill).Verdict == Verdict.Tracked)];
    }

    private async Task<bool> IsRemoved(ThreadId thread) => (await Hub.Grains.FactOf(thread))!.IsRemoved;

    private Task Schedule(MeetingId meeting, int days) => Act(chair, meeting,
        new MeetingCommand.Schedule(eq, "Meeting", false, TestClock.Now.AddDays(days), new("Hall", "", "", "", true)));

    private async Task Act<TCommand, TEvent>(MemberId member, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand
    {
        var outcome = await Hub.Dispatcher.Execute(Caller.InProcess(member), to, new(Guid.NewGuid().ToString("N")), command);
        Assert.True(outcome is Outcome.Recorded, $"{command}: {outcome}");
    }
}
