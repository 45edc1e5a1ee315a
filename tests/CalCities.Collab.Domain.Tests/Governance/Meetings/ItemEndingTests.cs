using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Dockets;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeDocket = FakeAggregate<DocketDecider, DocketView, DocketCommand, DocketEvent>;
using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>Every item ends in a stated way, what isn't decided waits, and the minutes say what else a real meeting does.</summary>
public sealed class ItemEndingTests
{
    private static readonly BillId Ab1 = new("202520260AB1");

    [Theory]
    [InlineData(null, "Nothing was decided, and the item was continued.", true)]
    [InlineData(ItemEnding.Continued, "Nothing was decided, and the item was continued.", true)]
    [InlineData(ItemEnding.Received, "The item was received without a vote.", false)]
    [InlineData(ItemEnding.Consensus, "Direction by consensus, without a vote: Staff will seek amendments.", false)]
    [InlineData(ItemEnding.Withdrawn, "The item was withdrawn.", false)]
    public void An_item_without_a_decision_ends_as_the_chair_says_and_otherwise_waits(ItemEnding? ending, string written, bool waits)
    {
        var over = OnSb54.Do(Chair, new FinishItem { Ending = ending, Direction = "Staff will seek amendments" }).Do(Chair, new Adjourn());

        Assert.Contains(written, ActionMinutesTests.Read(over));
        Assert.Equal(waits ? [2, 3, 4, 5] : [2, 3, 5], Waiting(over));
    }

    [Fact]
    public void An_ending_is_stated_only_where_no_vote_decided_and_a_consensus_needs_its_words()
    {
        var received = new FinishItem { Ending = ItemEnding.Received };
        var resolution = new ResolutionText(new("annual"), 1, "RESOLVED, to ask.", LineChanges.None, null, false);
        var onResolution = InSession.Given(new MeetingEvent.ItemAdded(
            new(6, Item(ItemKind.Action, "Roads") with { Resolution = resolution }, null), new("The hub", null, null, default)));

        Debated.VotedBy(Choice.Yes).After.When(received, Chair).ThenRefused(ItemEndings.DecidedByVote);
        InSession.Do(Chair, new CallItem(2)).When(received, Chair).ThenRefused(ItemEndings.DecidedByVote);
        OnSb54.When(new FinishItem { Ending = ItemEnding.Consensus, Direction = " " }, Chair).ThenRefused(ItemEndings.BadDirection);
        onResolution.Do(Chair, new CallItem(6)).When(received, Chair).ThenRefused(ItemEndings.NeedsAVote);
    }

    [Fact]
    public void Without_a_quorum_the_minutes_say_so_and_every_item_goes_to_the_next_meeting()
    {
        var over = RollOpen.Do(Chair, new CheckIn(Chair.Member, Chair.Member, false)).Do(Chair, new CallToOrder()).Do(Chair, new Adjourn());

        Assert.Contains("There was no quorum.", ActionMinutesTests.Read(over)[1], StringComparison.Ordinal);
        Assert.Equal([1, 2, 3, 4, 5], Waiting(over));
    }

    [Fact]
    public void The_minutes_name_an_item_that_left_the_posted_agenda_and_a_member_who_was_named_to_preside()
    {
        var roll = new[] { Ana, Ben, Cal }.Aggregate(RollOpen, (now, one) => now.Do(one, new CheckIn(one.Member, one.Member, false)));
        var held = roll.Do(Clerk, new RemoveItem(4)).Do(Clerk, new NameProTem(Ana.Member)).Do(Ana, new CallToOrder());

        var minutes = ActionMinutesTests.Read(held);
        Assert.Equal("As neither the chair nor the vice chair could preside, the members named Mayor, Arcata, to do so.", minutes[1]);
        Assert.Equal("Removed from the agenda: item 4 (SB 54: Solid waste).", minutes[^1]);
    }

    [Fact]
    public void An_item_that_is_left_and_resumed_was_only_set_aside() => Assert.Contains(
        "The item was set aside until later in the meeting.",
        ActionMinutesTests.Read(OnSb54.Do(Chair, new FinishItem()).Do(Chair, new CallItem(4))));

    [Fact]
    public void A_posted_item_that_was_removed_by_mistake_comes_back_in_its_place_with_its_notice()
    {
        var removed = InSession.Do(Clerk, new RemoveItem(3)).Do(Clerk, new RemoveItem(5));
        var restored = removed.Do(Clerk, new RestoreItem(3)).Do(Clerk, new AddItem(Item(ItemKind.Action, "Another")));

        Assert.Equal([1, 2, 3, 4, 6], restored.Plan().Items.Select(item => item.Item));
        Assert.Equal([1, 2, 3, 4], restored.Plan().Posted.Order());
        Assert.Equal(ActionMinutesTests.Read(InSession), ActionMinutesTests.Read(restored));
        Assert.False(removed.Do(Clerk, new RestoreItem(3)).Plan().IsChanged);
        restored.When(new RestoreItem(3), Clerk).ThenNothing();
        removed.When(new RestoreItem(5), Clerk).ThenRefused(MeetingRefusals.NoSuchItem);
        removed.When(new RestoreItem(3), Ana).ThenRefused(InSession.RefusalOf(Ana, new RemoveItem(3))!);
    }

    [Theory]
    [InlineData("Women's", "The group")]
    [InlineData("Coastal Cities Group", "The Coastal Cities Group")]
    public void A_result_calls_a_group_by_its_name_only_where_that_makes_a_sentence(string name, string called)
    {
        var voted = Opened(RollOf(EqGroup with { Name = name, Power = GroupPower.Discusses })).Do(Chair, new CallItem(4))
            .WithMotion(Moves(Ana, MotionKind.Main)).VotedBy(Choice.Yes).After;

        Assert.Equal($"{called} adopts the motion: “so ordered”.", voted.Meaning());
    }

    [Fact]
    public void A_closed_session_has_its_subject_its_times_and_its_report()
    {
        var closed = InSession.Do(Chair, new Recess { ClosedSessionOn = "Existing litigation" });
        var time = California.Time(closed.Log[^1].Time);

        InSession.When(new Recess { ClosedSessionOn = "" }, Chair).ThenRefused(ChairRefusals.NoClosedSubject);
        closed.When(new Resume(), Chair).ThenRefused(ChairRefusals.NoReport);
        Assert.Equal(
        [
            $"The body went into closed session at {time} on this subject: Existing litigation.",
            $"The meeting reconvened in open session at {time}, with this report: No reportable action.",
        ], ActionMinutesTests.Read(closed.Do(Chair, new Resume { Report = "No reportable action" }))[^2..]);
    }

    [Theory]
    [InlineData("Approve the consent calendar except item 3", false), InlineData("Approve all but the work program", false)]
    [InlineData("Approve item 2", false), InlineData("Adopt it with the exception of the minutes", false)]
    [InlineData("Approve items 2 and 3", true), InlineData("Approve consent items 2-3 without objection", true)]
    [InlineData("Approve the consent calendar as presented", true), InlineData("", true)]
    public void A_motion_on_the_consent_calendar_that_leaves_an_item_out_is_refused(string words, bool isTaken) => Assert.Equal(
        isTaken ? null : OperativeWords.CalendarWithException,
        InSession.Do(Chair, new CallItem(2)).RefusalOf(Ana, Moves(Ana, MotionKind.Main, new(null, "", words))));

    [Fact]
    public void One_motion_takes_a_position_on_two_bills_and_whoever_is_recused_from_either_has_no_vote()
    {
        var up = WithItems(Scheduled.Knowing(Ab1.Stream, new BillFact("AB 1", "Rates")),
            Item(ItemKind.Action, "Solid waste", Sb54), Item(ItemKind.Action, "Rates", Ab1), Item(ItemKind.Action, "Dues"));
        var motion = Moves(Ana, MotionKind.Main, SupportIt) with { AlsoOn = [2] };
        var closed = up.WithMotion(motion).VotedBy(Choice.Yes);
        var over = closed.After.Do(Chair, new Adjourn());

        Assert.Equal([Sb54, Ab1], closed.Decision.Events.OfType<MeetingEvent.Resolved>().Single().On.Select(on => on.Bill));
        Assert.Contains(ActionMinutesTests.Read(over), text => text.Contains("position on SB 54 and AB 1:", StringComparison.Ordinal));
        Assert.Contains("Not taken up: item 3 (Dues).", ActionMinutesTests.Read(over));
        Assert.Equal([3], Waiting(over));
        Assert.Equal(3, closed.After.Do(Chair, new FinishItem()).Plan().Next(closed.After.Do(Chair, new FinishItem()).Now())!.Item);
        Assert.False(closed.After.Do(Chair, new VoidVote(1, "Miscounted")).Now().Business.IsFinished(2));
        var recused = up.Do(Cal, new Recuse(Cal.Member, 2, "A contract")).WithMotion(motion);
        Assert.True(recused.Now().IsOut(Cal.Member));
        Assert.Equal(
            ["Taken up together with item 2. AB 1: Rates.", "Recusal. Council Member, Colusa, was recused from item 2: “A contract.”"],
            ActionMinutesTests.Read(recused)[^3..^1]);
        up.When(motion with { AlsoOn = [3] }, Ana).ThenRefused(JoinedItems.NotAlike);
    }

    [Fact]
    public void One_motion_approves_two_sets_of_minutes()
    {
        MeetingId[] earlier = [new("april"), new("may")];
        var fact = new MeetingFact(Eq, "Earlier", By.Start, false, true, null) { HasMinutes = true };
        ItemText[] items =
        [
            .. earlier.Select(id => Item(ItemKind.Action, $"{id}") with { Recommends = new(null, "", $"Approve {id}") { Approves = id } }),
        ];
        var up = WithItems(earlier.Aggregate(Scheduled, (meeting, id) => meeting.Knowing(id.Stream, fact)), items);

        var closed = up.WithMotion(Moves(Ana, MotionKind.Main, items[0].Recommends) with { AlsoOn = [2] }).VotedBy(Choice.Yes);

        Assert.Equal(earlier, closed.Decision.Events.OfType<MeetingEvent.MinutesAdopted>().Select(adopted => adopted.Of));
        Assert.Equal("Approve april. Approve may", closed.After.Now().Results[0].Motion.Words.Text);
    }

    [Fact]
    public void A_committee_s_chair_is_told_when_its_recommendation_is_ended_without_a_vote()
    {
        var (board, item) = (new MeetingId("board"), Item(ItemKind.Action, "SB 54: recommendation", Sb54));
        var docket = new FakeDocket(DocketId.Of(GroupId.Board).Stream)
            .Given(new DocketEvent.Entered(1, "sb54", item) { From = Eq, Meeting = board });

        docket.When(new DocketCommand.EndMeeting(board, false, []) { WithoutVote = ["sb54"] }, By.Rule)
            .ThenRecorded(new DocketEvent.EndedWithoutVote(Eq, board, item.Title), new DocketEvent.AgendaClosed(board, false));
    }

    /// <summary>The first of them is up.</summary>
    private static FakeMeeting WithItems(FakeMeeting scheduled, params ItemText[] items) => Opened(
            items.Aggregate(scheduled, (meeting, item) => meeting.Do(Clerk, new AddItem(item)))
                .Do(Clerk, new PostAgenda()).Do(Clerk, new OpenRoll(Eq)))
        .Do(Chair, new CallItem(1));

    private static int[] Waiting(FakeMeeting over) =>
        [.. ((MeetingEvent.Adjourned)over.Log[^1].Event).Unfinished!.Value.Select(one => one.Item)];
}
