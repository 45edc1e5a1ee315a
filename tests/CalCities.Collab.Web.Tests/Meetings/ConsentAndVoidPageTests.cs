using Bunit;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.Panels;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>Changing a bill to Consent, and agreeing to void a vote, on a meeting's own page.</summary>
public sealed class ConsentAndVoidPageTests : PagesOnAHub
{
    private MemberId staff;

    protected override async Task Begin() => staff = await Hub.Join("staff", "Advocate", null, Duty.Staff);

    [Fact]
    public async Task A_bill_is_changed_to_consent_only_with_a_recommendation_and_keeps_staffs()
    {
        var (eq, june, bill) = (await Hub.Found("eq", "Environmental Quality"), new MeetingId("june"), OwnBill.Number.Id);
        await Do(bill, new BillCommand.Observe(OwnBill));
        await Act(june, new MeetingCommand.Schedule(eq, "June meeting", false, TestClock.Now.AddDays(30), new("Hall", "", "", "", true)));
        await Act(june, new MeetingCommand.AddItem(new(ItemKind.Action, "Waste", bill, null, [])));
        await Hub.CaughtUp();
        await SignIn(staff);
        var page = Render<MeetingPage>(p => p.Add(x => x.Id, june.Value));
        await Press(page, "Change Waste …");
        await page.WaitForElementAsync("#item-1-kind", Patience);
        await page.InvokeAsync(() => page.Find("#item-1-kind").ChangeAsync(nameof(ItemKind.Consent)));

        await Submit(page, "li.item .ask form");
        await Shows(page, "#item-1-position-error", ConsentItems.NeedsRecommendation.Sentence);

        await Act(PositionId.Of(bill), new PositionCommand.Recommend(new(Position.Support, "", ""), ""));
        await Hub.CaughtUp();
        await Submit(page, "li.item .ask form");
        await page.WaitForAssertionAsync(
            () => Assert.Matches("Consent.*Staff: Support Public once posted", Words(page.Find("ol.agenda"))), Patience);
    }

    [Fact]
    public async Task A_member_agrees_to_the_chairs_request_with_two_presses_and_the_vote_is_void()
    {
        var vote = await OpenVote.InSession(Hub, 3, TallyPolicy.AfterOwnVote);
        await vote.Put();
        await vote.Do(vote.Electors[1], vote.Cast(vote.Electors[1], Choice.No));
        await vote.Do(vote.Chair, vote.Cast(vote.Chair, Choice.Yes));
        await SignIn(vote.Electors[2]);
        var page = Render<MeetingPage>(p => p.Add(x => x.Id, vote.Meeting.Value));

        await vote.Do(vote.Chair, new MeetingCommand.VoidVote(1, "Misread"));
        await Press(page, "Agree to void vote 1");
        await Submit(page, "form[aria-label='Agree to void vote 1']");

        await page.WaitForAssertionAsync(
            () => Assert.Equal(["Misread"], page.FindComponent<LivePanel>().Instance.Room.Session!.Results.Select(done => done.Voided)),
            Patience);
    }

    private static async Task Press(IRenderedComponent<MeetingPage> page, string name)
    {
        await page.WaitForAssertionAsync(() => Assert.Single(page.FindAll("button"), button => Words(button) == name), Patience);
        await page.InvokeAsync(() => page.FindAll("button").Single(button => Words(button) == name).ClickAsync(new()));
    }

    private static async Task Submit(IRenderedComponent<MeetingPage> page, string form)
    {
        await page.WaitForElementAsync(form, Patience);
        await page.InvokeAsync(() => page.Find(form).SubmitAsync());
    }

    private async Task Act<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, TCommand command) where TCommand : class, ICommand =>
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(staff), to, new($"{Guid.NewGuid():N}"), command));
}
