using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>The standard items, and the copy of the last agenda.</summary>
public sealed class RecurringItemsTests
{
    /// <summary>It was called to order a week before its posted day.</summary>
    private const string JuneMinutes = "Minutes of Mar 11, 2025";

    private static readonly BillId Ab1 = new("202520260AB1");

    /// <summary>An agenda on which the docket has placed an item.</summary>
    private static readonly FakeMeeting Next = Scheduled.Knowing(Ab1.Stream, new BillFact("AB 1", "Fees"))
        .Knowing(new MeetingId("last").Stream, new MeetingFact(Eq, "Last", Starts, false, true, null) { HasMinutes = true })
        .Do(By.Rule, new MeetingCommand.AddItem(Item(ItemKind.Action, "From the docket")) { Source = "docket" });

    private static readonly FakeMeeting Held = InSession.Do(Chair, new MeetingCommand.Adjourn());

    [Fact]
    public void The_standard_items_go_around_the_business_that_is_there_and_a_second_press_adds_nothing()
    {
        var command = RecurringItems.Standard([As("last", Held)], By.Start).Command;
        var filled = Next.Do(Clerk, command);

        Assert.Equal(["Welcome and introductions", "Public comment", JuneMinutes, "From the docket", "Staff update", "Next meeting"],
            Titles(filled));
        Assert.Equal(new MeetingId("last"), filled.Plan().Items[2].Text.Recommends!.Approves);
        filled.When(command, Chair).ThenNothing();
    }

    [Fact]
    public void Items_that_are_there_already_stay_and_the_missing_ones_go_beside_them()
    {
        var begun = Next.Do(Clerk, new MeetingCommand.AddItem(Item(ItemKind.PublicComment, "Oral communications")))
            .Do(Clerk, new MeetingCommand.MoveItem(2, 1))
            .Do(Clerk, new MeetingCommand.AddItem(Item(ItemKind.Informational, "NEXT MEETING")));

        Assert.Equal(["Welcome and introductions", "Oral communications", JuneMinutes, "From the docket", "Staff update", "NEXT MEETING"],
            Titles(begun.Do(Clerk, RecurringItems.Standard([As("last", Held)], By.Start).Command)));
    }

    [Theory]
    [InlineData("Comment on the agenda|Other comment", "Public comment|Other comment", "Comment on the agenda")]
    [InlineData("Comment on the agenda|Public comment", "Comment on the agenda|Public comment", null)]
    [InlineData("Public comment|Public comment", "Public comment|Public comment", null)]
    public void Two_public_comment_items_stay_two_when_copied_after_the_standard_items(string before, string after, string? named)
    {
        var last = As("last", before.Split('|').Aggregate(Scheduled,
            (meeting, title) => meeting.Do(Clerk, new MeetingCommand.AddItem(Item(ItemKind.PublicComment, title)))));
        var begun = Next.Do(Clerk, RecurringItems.Standard([last], By.Start).Command);
        var copy = RecurringItems.Copy(last, [last], By.Start).Command;

        var copied = begun.Do(Clerk, copy);

        Assert.Equal(after.Split('|'), copied.Plan().Items.Select(item => item.Text)
            .Where(text => text.Kind == ItemKind.PublicComment).Select(text => text.Title));
        Assert.Equal(named is null ? [] : [$"“{named}” is already on this agenda as “Public comment”."],
            RecurringItems.UnderOtherTitles(begun.Plan(), copy.All()));
        copied.When(copy, Clerk).ThenNothing();
    }

    [Fact]
    public void Items_are_added_all_or_none_by_those_who_write_the_agenda_and_only_before_the_meeting()
    {
        var (good, blank) = (Item(ItemKind.Informational, "Parks"), Item(ItemKind.Informational, " "));
        var many = Enumerable.Range(0, MeetingLimits.MaxItems).Select(number => Item(ItemKind.Action, $"Item {number}"));

        Next.When(new MeetingCommand.AddItems([good], [blank]), Clerk).ThenRefused(MeetingRefusals.BadTitle);
        Next.When(new MeetingCommand.AddItems([.. many], []), Clerk).ThenRefused(MeetingRefusals.TooManyItems);
        Next.When(new MeetingCommand.AddItems([good], []), Ana).ThenRefused(MeetingRefusals.NotYourMeeting);
        InSession.When(new MeetingCommand.AddItems([good], []), Clerk).ThenRefused(AgendaRefusals.OneItemAtATime);
        Next.When(new MeetingCommand.AddItems(default, default), Clerk).ThenNothing();
    }

    [Fact]
    public void A_copy_has_what_recurs_or_was_not_reached_without_attachments_and_says_what_it_left_out()
    {
        var earlier = new MeetingFact(Eq, "May", By.Start, false, true, null) { HasMinutes = true };
        var approve = new MotionWords(null, "", "Approve the minutes of May") { Approves = new("may") };
        ItemText[] items =
        [
            new(ItemKind.Informational, "Welcome", null, null, [new("Slides", "https://example.org/slides")]),
            new(ItemKind.Consent, "Minutes of May", null, approve, []),
            Item(ItemKind.Action, "Solid waste", Sb54), Item(ItemKind.Action, "Fees", Ab1), Item(ItemKind.Informational, "Reports"),
        ];
        var written = items.Aggregate(Next.Knowing(new MeetingId("may").Stream, earlier),
            (meeting, item) => meeting.Do(Clerk, new MeetingCommand.AddItem(item)));
        var last = As("last", Opened(written.Do(Clerk, new MeetingCommand.PostAgenda()).Do(Clerk, new MeetingCommand.OpenRoll(Eq)))
            .Do(Chair, new MeetingCommand.CallItem(4)).WithMotion(Moves(Ana, MotionKind.Main, SupportIt)).VotedBy(Choice.Yes).After
            .Do(Chair, new MeetingCommand.Adjourn()));

        var copy = RecurringItems.Copy(last, [last], By.Start);
        var copied = Next.Do(Clerk, copy.Command);

        Assert.Equal(["Welcome", JuneMinutes, "Fees", "From the docket", "Reports"], Titles(copied));
        Assert.Equal((ItemKind.Consent, new MeetingId("last")),
            (copied.Plan().Items[1].Text.Kind, copied.Plan().Items[1].Text.Recommends!.Approves!.Value));
        Assert.Empty(copied.Plan().Items.SelectMany(item => item.Text.Attachments));
        Assert.Equal(["“From the docket” came from the docket, which brings it back if it is unfinished.", "“Solid waste” was decided."],
            copy.LeftOut);
        copied.When(copy.Command, Clerk).ThenNothing();
    }

    [Fact]
    public void A_copy_leaves_out_a_bill_that_a_later_meeting_has_decided()
    {
        var agenda = Scheduled.Do(Clerk, new MeetingCommand.AddItem(Item(ItemKind.Action, "Solid waste", Sb54)));
        var sitting = Opened(agenda.Do(Clerk, new MeetingCommand.PostAgenda()).Do(Clerk, new MeetingCommand.OpenRoll(Eq)));
        var notReached = As("last", sitting.Do(Chair, new MeetingCommand.Adjourn()));
        var decided = As("other", sitting.Do(Chair, new MeetingCommand.CallItem(1)).WithMotion(Moves(Ana, MotionKind.Main, SupportIt))
            .VotedBy(Choice.Yes).After.Do(Chair, new MeetingCommand.Adjourn()));

        var copy = RecurringItems.Copy(notReached, [decided, notReached], By.Start);

        Assert.Equal(["“Solid waste” was decided at “June meeting”."], copy.LeftOut);
        Assert.DoesNotContain(copy.Command.All(), item => item.Bill == Sb54);
        Assert.Contains(RecurringItems.Copy(notReached, [notReached, decided], By.Start).Command.All(), item => item.Bill == Sb54);
    }

    [Fact]
    public void A_meeting_that_is_still_to_come_keeps_its_bills_and_has_no_minutes_to_approve()
    {
        var copy = RecurringItems.Copy(As("last", Posted), [As("last", Posted), As("before", Held)], By.Start);

        Assert.Equal(["Welcome", "Minutes of May", "Work program", "A late matter"], copy.Command.All().Select(item => item.Title));
        Assert.Equal(
        [
            "“Solid waste” is business for that meeting.",
            "“June meeting” has no minutes yet. Press again after that meeting to add their approval.",
        ], copy.LeftOut);
    }

    [Fact]
    public void The_minutes_due_are_the_unapproved_ones_since_the_last_regular_meeting_that_was_held()
    {
        var special = Opened(Nothing.Do(Chair, new MeetingCommand.Schedule(Eq, "Special", true, Starts, Hall))
            .Do(Clerk, new MeetingCommand.OpenRoll(Eq))).Do(Chair, new MeetingCommand.Adjourn());
        var approved = Held.Do(By.Rule, new MeetingCommand.ApproveMinutes(new("july"), 1, Eq, "July", By.Start));

        Assert.Equal(["regular", "special"], Due(As("special", special), As("regular", Held), As("older", Held)));
        Assert.Equal(["special"], Due(As("special", special), As("regular", approved)));
        Assert.Equal(["regular"], Due(As("never-held", Posted), As("regular", Held)));
        Assert.Empty(Due());
        Assert.Equal(new MeetingId("regular"), RecurringItems.LastAgenda([As("empty", Next), As("regular", Held)])!.Meeting);

        static IEnumerable<string> Due(params MeetingView[] earlier) => RecurringItems.Standard(earlier, Starts.AddDays(30)).Command.All()
            .Select(item => item.Recommends?.Approves?.Value).OfType<string>();
    }

    [Fact]
    public void More_items_than_an_agenda_holds_are_refused_before_any_is_read()
    {
        var untitled = Enumerable.Repeat(Item(ItemKind.Informational, ""), MeetingLimits.MaxItems + 1);
        Scheduled.When(new MeetingCommand.AddItems([.. untitled], []), Clerk).ThenRefused(MeetingRefusals.TooManyItems);
    }

    private static MeetingView As(string id, FakeMeeting meeting) => meeting.View() with { Meeting = new(id) };

    private static IEnumerable<string> Titles(FakeMeeting meeting) => meeting.Plan().Items.Select(item => item.Text.Title);
}
