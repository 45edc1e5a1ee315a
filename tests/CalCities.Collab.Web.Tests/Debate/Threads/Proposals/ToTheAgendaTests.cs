using Bunit;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing.Debates;
using CalCities.Collab.Positions;
using CalCities.Collab.Sessions;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads.Posts;
using CalCities.Collab.Threads.Proposals;
using CalCities.Collab.Voting;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Threads;

/// <summary>A proposed motion's way from its thread to the vote and back, on a real hub.</summary>
public sealed class ToTheAgendaTests(GrainHost shared) : PagesOnAHub(shared), IClassFixture<GrainHost>
{
    private static readonly MeetingId OfBoard = new("board-july");
    private static readonly MotionWords Proposed = new(Position.SupportIfAmended, "the state pays", "");
    private static readonly DateTimeOffset Soon = TestClock.Now.AddDays(7), Later = Soon.AddDays(30);
    private GroupId eq;
    private MemberId chair, vice, clerk;
    private int sent;

    private BillNumber Number => OwnBill.Number;
    private BillId Bill => Number.Id;
    private ThreadId Trees => new(Own["trees"]);
    private MeetingId June => new(Own["june"]);
    private MeetingId July => new(Own["july"]);

    protected override async Task Begin()
    {
        JSInterop.Mode = JSRuntimeMode.Loose;
        eq = await Hub.Found(Own["eq"], "Environmental Quality");
        await Hub.Found("board", "Board of Directors", GroupKind.Board);
        chair = await Hub.Join("chair", "Mayor", "Davis", Duty.None, (eq, Role.Chair), (GroupId.Board, Role.Chair));
        vice = await Hub.Join("vice", "Mayor", "Ojai", Duty.None, (eq, Role.ViceChair), (GroupId.Board, Role.Member));
        clerk = await Hub.Join("clerk", "Clerk", null, Duty.Clerk);
        await Do(Bill, new BillCommand.Observe(OwnBill));
        await Act(chair, Trees, new ThreadCommand.Open(eq, Bill, "Who waters them?", Readers.GroupOnly));
        await Act(vice, Trees, new ThreadCommand.Post(new("p1"), null, null, Stance.For, "We would.", []));
        await Act(chair, Trees, new ThreadCommand.Summarize("Ojai would water them (#1).", 0, 1));
        await Act(vice, Trees, new ThreadCommand.Propose(null, Proposed));
    }

    [Fact, Everyday, OwnHub]
    public async Task A_motion_goes_from_its_thread_to_the_vote_and_the_outcome_comes_back()
    {
        await Schedule(June, eq, Soon, withBill: true);
        await SignIn(chair);
        var motion = Render<SendToAgenda>(await Parts(chair));
        await Press(motion, "Send to the agenda");
        Assert.Equal("AB 9001: proposed motion", (await motion.WaitForElementAsync("#agenda-title-1", Patience)).GetAttribute("value"));
        await Shows(motion, ".forecast", $"It will go on the agenda of {California.Date(Soon)}.");
        Assert.False(motion.Find("[type=checkbox]").HasAttribute("checked"));
        await motion.InvokeAsync(() => motion.Find("[type=checkbox]").ChangeAsync(new() { Value = true }));
        await motion.InvokeAsync(() => motion.Find("form").SubmitAsync());
        motion.Render(await Parts(chair));
        await Shows(motion, ".sent a", $"On the agenda of {California.Date(Soon)}, item 1");
        Assert.True((await Look(chair)).Item1.Submissions.Single().Brief!.IsPublished);

        var (view, debater) = await Look(chair);
        var outcome = Render<DebateOutcome>(p => p.Add(c => c.View, view).Add(c => c.Debater, debater));
        await CallFirstItem(June, eq);
        await SignIn(vice);
        var room = Render<MeetingPage>(p => p.Add(c => c.Id, June.Value));
        await Press(room, "Agenda and papers");
        await Shows(room, $".agenda a[href^='/threads/{Trees}']", "Read the debate in Environmental Quality");
        await Press(room, "Move");
        await Press(room, "Move the proposed motion: Support if amended: the state pays");
        await Act(chair, June, new MeetingCommand.SecondMotion(1, chair));
        Assert.Empty(outcome.FindAll("section"));
        await Vote(June, 1);
        var recommended = "Environmental Quality recommended “Support if amended: the state pays” "
            + $"This is the wording that was proposed here. {California.Date(TestClock.Now)}: 2 Yes, 0 No";
        await Shows(outcome, "li", recommended);

        await Act(chair, June, new MeetingCommand.VoidVote(1, "Miscounted"));
        await Shows(outcome, "li");
        await Vote(June, 2);
        await Schedule(OfBoard, GroupId.Board, Later, withBill: false);
        await CallFirstItem(OfBoard, GroupId.Board);
        var boardRoom = Render<MeetingPage>(p => p.Add(c => c.Id, OfBoard.Value));
        await Press(boardRoom, "Agenda and papers");
        await Shows(boardRoom, ".agenda .brief-text",
            "Summary Ojai would water them (post #1). Stances in the discussion, which are not a vote "
            + "Support 1, If amended 0, Oppose 0. A post from each side - Support: “We would.” (post #1)");
        await Act(clerk, OfBoard, new MeetingCommand.MakeMotion(vice, MotionKind.Main, new(Position.Watch, "", "")) { SecondedBy = chair });
        await Vote(OfBoard, 1);
        await Hub.ByRule("conclude-position-when-ended", PositionId.Of(Bill), "end",
            new PositionCommand.Conclude(Ending.Vetoed, "Vetoed."));
        await Shows(outcome, "li", recommended,
            $"Board of Directors took the position “Watch” This is the league’s position. {California.Date(TestClock.Now)}: 2 Yes, 0 No",
            "AB 9001 was vetoed Vetoed. The bill’s history");
    }

    [Fact]
    public async Task A_motion_that_misses_a_posted_agenda_says_where_it_waits_and_its_bill_is_marked_there()
    {
        await Act(chair, Trees, new ThreadCommand.SendToAgenda(1, 1, $"{Number}: proposed motion", "They would (#1).", []));
        await SignIn(vice);
        var motion = Render<SendToAgenda>(await Parts(clerk));
        await Shows(motion, ".sent b", "No meeting is scheduled, so it waits for an agenda.");

        await Act(chair, Trees, new ThreadCommand.TakeOffAgenda(1));
        await Schedule(June, eq, Soon, withBill: true);
        await Act(clerk, June, new MeetingCommand.PostAgenda());
        await Act(chair, Trees, new ThreadCommand.SendToAgenda(1, 1, $"{Number}: proposed motion", "They would (#1).", []));
        var first = $"{Number} is on the agenda of {California.Date(Soon)}, item 1, and a member can move this wording there.";
        await Shows(motion, ".sent b", first);
        var room = Render<MeetingPage>(p => p.Add(c => c.Id, June.Value));
        await Shows(room, ".agenda [role=note] > p", $"A proposed motion on {Number} is waiting: “Support if amended: the state pays” "
            + "To move it at this meeting, pull the item from the consent calendar.");
        await Shows(room, ".brief-text", "They would (#1).");
        await Act(chair, Trees, new ThreadCommand.Hide(new("p1"), "Private"));
        await Shows(room, ".brief-text");

        await Schedule(July, eq, Later, withBill: false);
        await Shows(motion, ".sent > p:nth-child(2)",
            $"If that meeting doesn’t decide it, it comes up on the agenda of {California.Date(Later)}, item 1.");
        await Act(clerk, July, new MeetingCommand.RemoveItem(1));
        await Shows(motion, ".sent b", $"Its item was removed from the agenda of {California.Date(Later)}.");
    }

    [Fact]
    public async Task A_motion_whose_bill_is_decided_at_an_earlier_meeting_says_so_and_takes_no_more_changes()
    {
        await Schedule(June, eq, Soon, withBill: true);
        await Act(clerk, June, new MeetingCommand.PostAgenda());
        await Act(chair, Trees, new ThreadCommand.SendToAgenda(1, 1, $"{Number}: proposed motion", "", []));
        await SignIn(chair);
        var (view, debater) = await Look(chair);
        var motion = Render<ProposedMotion>(p => p.Add(c => c.View, view).Add(c => c.Number, 1).Add(c => c.Proposal, view.Proposals[0])
            .Add(c => c.In, new Drafting(debater, Trees, view.Head!, IsOpen: true, TakesPositions: true, SoundingsAreOff: false)
            {
                Seats = new Dictionary<string, Held>(StringComparer.Ordinal),
                KeepsTextOutOfEmail = false,
                Requests = [],
            }));
        await CallFirstItem(June, eq);
        await Act(clerk, June, new MeetingCommand.MakeMotion(vice, MotionKind.Main, OperativeWords.AdoptCalendar) { SecondedBy = chair });

        await Vote(June, 1);
        await Shows(motion, ".sent b", $"It was decided on the agenda of {California.Date(Soon)}, item 1");
        await FollowTheTrail();
        await Shows(motion, ".motion > button");
        Assert.DoesNotContain("Take off the agenda", motion.Markup, StringComparison.Ordinal);

        await Act(chair, June, new MeetingCommand.VoidVote(1, "Miscounted"));
        await FollowTheTrail();
        await Shows(motion, ".motion > button", "Suggest a change");
        Assert.Contains("Take off the agenda", motion.Markup, StringComparison.Ordinal);

        async Task FollowTheTrail()
        {
            await Hub.CaughtUp();
            var decided = await Services.GetRequiredService<IDecidedMotions>().In(Trees);
            motion.Render(p => p.Add(c => c.IsDecided, decided.Contains(1)));
        }
    }

    [Fact]
    public async Task A_chair_moves_what_missed_a_posted_agenda_onto_it_from_the_later_one()
    {
        await Schedule(June, eq, Soon, withBill: true);
        await Act(clerk, June, new MeetingCommand.PostAgenda());
        await Schedule(July, eq, Later, withBill: false);
        await Act(chair, Trees, new ThreadCommand.SendToAgenda(1, 1, $"{Number}: proposed motion", "", []));
        await SignIn(vice);
        var (june, july) = (Open(June), Open(July));
        await july.WaitForElementAsync(".agenda li", Patience);

        await Press(june, $"Add to this agenda: {Number}: proposed motion");

        await Shows(june, "#missed h3");
        await Shows(july, ".agenda li");
        await Shows(Render<SendToAgenda>(await Parts(clerk)), ".sent b", $"On the agenda of {California.Date(Soon)}, item 1");

        IRenderedComponent<MeetingPage> Open(MeetingId meeting) => Render<MeetingPage>(p => p.Add(c => c.Id, meeting.Value));
    }

    [Fact]
    public async Task The_second_chair_to_send_a_motion_is_told_so_and_can_approve_her_text_as_its_brief()
    {
        await SignIn(vice);
        var motion = Render<SendToAgenda>(await Parts(vice));
        await Press(motion, "Send to the agenda");
        await motion.WaitForElementAsync("#agenda-brief-1", Patience);
        await motion.InvokeAsync(() => motion.Find("#agenda-brief-1").ChangeAsync(new ChangeEventArgs { Value = "My own brief." }));
        await Act(chair, Trees, new ThreadCommand.SendToAgenda(1, 1, $"{Number}: proposed motion", "The chair’s brief.", []));
        motion.Render(await Parts(vice));

        await motion.InvokeAsync(() => motion.Find("form").SubmitAsync());
        await Shows(motion, "[role=alert]", ProposalRefusals.AlreadySent(new("Mayor", "Davis", Role.Chair, Duty.None)).Sentence);
        await Shows(motion, "button[type=submit]", "Approve the brief");
        await motion.InvokeAsync(() => motion.Find("form").SubmitAsync());
        Assert.Equal("My own brief.", (await Look(vice)).View.Submissions.Single().Brief!.Text);
    }

    private static async Task Press<T>(IRenderedComponent<T> page, string name) where T : IComponent
    {
        await page.WaitForAssertionAsync(
            () => Assert.Contains(name, page.FindAll("button").Select(Words), StringComparer.Ordinal), Patience);
        await page.InvokeAsync(() => page.FindAll("button").Single(button => Words(button) == name).ClickAsync(new()));
    }

    private async Task<(ThreadView View, Debater Debater)> Look(MemberId member)
    {
        var viewer = new Viewer(member, (await Presence.ProfileOf(Hub.Grains, member))!);
        var view = await Read();
        return (view, new(viewer, () => view, async (id, command) =>
        {
            var outcome = await Hub.Dispatcher.Execute(member, Trees, id, command, Xunit.TestContext.Current.CancellationToken);
            view = await Read();
            return outcome;
        }));

        async Task<ThreadView> Read() =>
            (await Services.GetRequiredService<LiveTopics>().Read(Trees, viewer)).View!;
    }

    private async Task<Action<ComponentParameterCollectionBuilder<SendToAgenda>>> Parts(MemberId member)
    {
        var (view, debater) = await Look(member);
        return parts => parts.Add(c => c.View, view).Add(c => c.Proposal, view.Proposals[0]).Add(c => c.Debater, debater);
    }

    private async Task Schedule(MeetingId meeting, GroupId group, DateTimeOffset starts, bool withBill)
    {
        await Act(clerk, meeting, new MeetingCommand.Schedule(group, "Meeting", false, starts, new("City hall", "", "", "", true)));
        if (withBill)
            await Act(clerk, meeting, new MeetingCommand.AddItem(new(ItemKind.Consent, "Trees", Bill, new(Position.Watch, "", ""), [])));
    }

    private async Task CallFirstItem(MeetingId meeting, GroupId group)
    {
        await Act(clerk, meeting, new MeetingCommand.PostAgenda());
        await Act(clerk, meeting, new MeetingCommand.OpenRoll(group));
        await Act(chair, meeting, new MeetingCommand.CheckIn(chair, chair, false));
        await Act(vice, meeting, new MeetingCommand.CheckIn(vice, vice, false));
        await Act(chair, meeting, new MeetingCommand.CallToOrder());
        await Act(chair, meeting, new MeetingCommand.CallItem(1));
    }

    private async Task Vote(MeetingId meeting, int vote)
    {
        await Act(chair, meeting, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        await Act(chair, meeting, new MeetingCommand.Cast(vote, chair, Choice.Yes, 1));
        await Act(vice, meeting, new MeetingCommand.Cast(vote, vice, Choice.Yes, 1));
        await Act(chair, meeting, new MeetingCommand.CloseVote(vote));
    }

    private Task Act(MemberId by, ThreadId thread, ThreadCommand command) => Settle(Hub.Dispatcher.Execute(by, thread, NextId(), command));

    private Task Act(MemberId by, MeetingId meeting, MeetingCommand command) =>
        Settle(Hub.Dispatcher.Execute(by, meeting, NextId(), command));

    private CommandId NextId() => new($"act-{++sent}");

    private async Task Settle(Task<Outcome> sending)
    {
        var outcome = await sending;
        Assert.True(outcome is Outcome.Recorded, outcome.ToString());
        await Hub.CaughtUp();
    }
}
