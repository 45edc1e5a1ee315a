using Bunit;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Referrals;

/// <summary>A caucus's view on its way to the committee and back, on a real hub.</summary>
public sealed class GroupViewsTests : PagesOnAHub
{
    private const string ViewForm = "form[aria-label='View of the Latino Caucus']";

    private static readonly BillId Bill = SomeBills.Number.Id;
    private static readonly MeetingId Meeting = new("caucus");
    private GroupId eq, latino;
    private MemberId staff, chair, president, outsider;

    protected override async Task Begin()
    {
        eq = await Hub.Found("eq", "Environmental Quality");
        latino = await Hub.Found("latino", "Latino", GroupKind.Caucus);
        staff = await Hub.Join("staff", "Legislative staff", null, Duty.Staff);
        chair = await Hub.Join("chair", "Mayor", "Davis", seats: (eq, Role.Chair));
        president = await Hub.Join("president", "Mayor", "Ojai", seats: (latino, Role.Chair));
        outsider = await Hub.Join("outsider", "Mayor", "Biggs");
        await Do(Bill, new BillCommand.Observe(SomeBills.Observed));
        await Hub.CaughtUp();
        await As(president, latino, (GroupCommand)new GroupCommand.ShowOffice(true));
    }

    [Fact]
    public async Task A_view_by_motion_needs_no_retyping_and_stops_saying_so_when_the_vote_is_voided()
    {
        MeetingCommand[] meeting =
        [
            new MeetingCommand.Schedule(latino, "Caucus", false, TestClock.Now.AddDays(7), new("City hall", "", "", "", true)),
            new MeetingCommand.AddItem(new(ItemKind.Action, "The bill", Bill, null, [])), new MeetingCommand.PostAgenda(),
            new MeetingCommand.OpenRoll(latino), new MeetingCommand.CheckIn(president, president, false),
            new MeetingCommand.CheckIn(outsider, outsider, false), new MeetingCommand.CallToOrder(), new MeetingCommand.CallItem(1),
            new MeetingCommand.MakeMotion(president, MotionKind.Main, new(null, "", "We support it")),
            new MeetingCommand.SecondMotion(1, outsider), new MeetingCommand.OpenVote(1, VoteMethod.RollCall),
            new MeetingCommand.Cast(1, president, Choice.Yes, 1), new MeetingCommand.Cast(1, outsider, Choice.Yes, 1),
            new MeetingCommand.CloseVote(1),
        ];
        await Do(latino, new GroupCommand.FillSeat(outsider, Role.Member));
        await Hub.CaughtUp();
        foreach (var command in meeting)
            await As(command is MeetingCommand.Cast ballot ? ballot.Seat : president, Meeting, command);
        var page = await Open(president);

        await page.WaitForElementAsync("label:has(.line) [name=source-latino]", Patience);
        await Change(page, "label:has(.line) [name=source-latino]", true);
        await Submit(page, ViewForm);
        await Shows(page, $"{ViewForm} .refusal", ReferralRefusals.NoStance.Sentence);
        await Change(page, "[name=stance-latino]", true);
        await Submit(page, ViewForm);
        await Shows(page, ".facts > :first-child", "By an adopted motion");
        Assert.EndsWith("“We support it”", Words(page.Find(".said p")), StringComparison.Ordinal);

        await As(president, Meeting, (MeetingCommand)new MeetingCommand.VoidVote(1, "No quorum"));
        await Shows(page, ".facts > :first-child, .warns",
            "By its officers", "The vote on the motion it cites was voided, reconsidered or entered by mistake.");
    }

    [Fact]
    public async Task A_view_typed_during_the_vote_reaches_the_Board_and_the_group_reads_the_outcome_while_it_stands()
    {
        await SignIn(outsider);
        var idle = Render<GroupViews>(p => p.Add(c => c.Bill, Bill));
        Assert.Empty(idle.Markup.Trim());
        await Refer();
        var page = await Open(president);
        await page.WaitForElementAsync(ViewForm, Patience);
        await Change(page, "[name=stance-latino]", true);
        await Change(page, "#view-reasons-latino", "Neighbors <b>first</b>.");

        await Resolve(eq, GroupPower.Recommends, ResolutionStatus.Adopted);
        await Shows(page, $"{ViewForm} [type=submit]", "Send to the Board");
        await Submit(page, ViewForm);
        await Shows(idle, ".said .analysis", "Neighbors <b>first</b>.");

        var answering = await Open(chair, compact: true);
        await answering.WaitForElementAsync("textarea", Patience);
        await Change(answering, "textarea", "I will tell the Board.");
        await Submit(answering, "form");
        await Resolve(GroupId.Board, GroupPower.Decides, ResolutionStatus.Adopted);
        await SignIn(president);
        var own = Render<ViewsOfGroup>(p => p.Add(c => c.Group, latino));
        await Shows(own, ".answer .analysis, .outcome b",
            "I will tell the Board.", "eq recommends “Oppose”.", "The board took the position “Oppose”.");
        await Told(ReferralNotices.Outcome, 1);

        await Resolve(GroupId.Board, GroupPower.Decides, ResolutionStatus.TakenBack);
        await Shows(own, ".outcome b", "eq recommends “Oppose”.");
        await Told(ReferralNotices.Outcome, 0);
    }

    [Fact]
    public async Task A_comment_reaches_the_committee_alone_and_a_late_one_stays_in_its_form()
    {
        await Refer();
        var (bystander, committee, page) = (await Open(president), await Open(chair, compact: true), await Open(outsider));
        await page.WaitForElementAsync("#comment-eq", Patience);
        await Change(page, "#comment-eq", "Think of small counties.");
        await Submit(page, "form");

        await committee.WaitForElementAsync("[value=comments]", Patience);
        await committee.InvokeAsync(() => committee.Find("[value=comments]").Click());
        await Shows(committee, ".analysis", "Think of small counties.");

        await Change(page, "#comment-eq", "And towns.");
        await Resolve(eq, GroupPower.Recommends, ResolutionStatus.Adopted);
        await Submit(page, "form");
        await Shows(page, "[role=alert]", ReferralRefusals.CommentsClosed.Sentence);
        Assert.Equal("And towns.", page.Find("#comment-eq").GetAttribute("value"));
        await Shows(bystander, $"{ViewForm} [type=submit]", "Send to the Board");
        Assert.Empty(bystander.FindAll("[value=comments]"));
    }

    private static Task Change(IRenderedComponent<GroupViews> page, string field, object value) =>
        page.InvokeAsync(() => page.Find(field).Change(value));

    private static Task Submit(IRenderedComponent<GroupViews> page, string form) => page.InvokeAsync(() => page.Find(form).SubmitAsync());

    private async Task<IRenderedComponent<GroupViews>> Open(MemberId member, bool compact = false)
    {
        await SignIn(member);
        var page = Render<GroupViews>(p => p.Add(c => c.Bill, Bill).Add(c => c.Compact, compact));
        await Shows(page, "h2", "What our groups say");
        return page;
    }

    private Task Refer() => As<ReferralCommand, ReferralEvent>(staff, ReferralId.Of(Bill), new ReferralCommand.Refer(eq));

    private async Task As<TCommand, TEvent>(MemberId member, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand
    {
        var outcome = await Hub.Dispatcher.Execute(Caller.InProcess(member), to, new($"{Guid.NewGuid()}"), command);
        Assert.True(outcome is Outcome.Recorded, $"{command}: {outcome}");
    }

    private async Task Resolve(GroupId body, GroupPower power, ResolutionStatus standing)
    {
        var command = new PositionCommand.Resolve(
            new(body, body.Value, power, new("june"), 1, 1, 1), new(Position.Oppose, "", ""), standing, TestClock.Now);
        Assert.IsType<Outcome.Recorded>(await Hub.ByRule("resolve-position-when-voted", PositionId.Of(Bill), $"{Guid.NewGuid()}", command));
    }

    private async Task Told(Notices.NoticeType type, int count)
    {
        await Hub.CaughtUp();
        var inbox = await Services.GetRequiredService<InboxQueries>().Of(president, Xunit.TestContext.Current.CancellationToken);
        Assert.Equal(count, inbox.Rows.Count(row => row.Notice.Type == type && !row.IsWithdrawal));
    }
}
