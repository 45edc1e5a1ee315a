using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>What the body's docket placed on its agenda: it comes once, follows what it rests on, and goes back when the meeting doesn't deal with it.</summary>
public sealed class FromDocketTests
{
    private static readonly Actor TheRule = new Actor.Policy("add-item-when-placed", null);
    private static readonly Attachment Packet = new("Packet", "https://example.org/packet.pdf");
    private static readonly ItemText Draft = new(ItemKind.Action, "SB 54: recommendation of Revenue and Taxation", Sb54, SupportIt, []), Suspended = Draft with { Title = $"{Draft.Title}, suspended", Recommends = null };
    private static readonly MeetingCommand.AddItem Places = new(Draft) { Source = "a" };

    /// <summary>Items 1 and 2 come from the docket, item 3 from the clerk.</summary>
    private static readonly FakeMeeting Planned = Scheduled.Do(TheRule, Places).Do(TheRule, Places with { Source = "b" }).Do(Clerk, new MeetingCommand.AddItem(Draft) { Source = "c" });

    private static readonly FakeMeeting Sitting = Opened(Planned.Do(Clerk, new MeetingCommand.PostAgenda()).Do(Clerk, new MeetingCommand.OpenRoll(Eq)));

    /// <summary>Items 1 and 2 are a consent calendar.</summary>
    private static readonly FakeMeeting Calendar = Opened(new[] { 1, 2 }.Aggregate(Planned, (meeting, item) => meeting.Do(Clerk, new MeetingCommand.ChangeItem(item, Draft with { Kind = ItemKind.Consent })))
        .Do(Clerk, new MeetingCommand.PostAgenda()).Do(Clerk, new MeetingCommand.OpenRoll(Eq)));

    [Fact]
    public void The_same_source_comes_once_and_nobody_writes_one_by_hand()
    {
        Planned.When(Places, TheRule).ThenNothing();

        Assert.Equal(["a", "b", null], Planned.Plan().Items.Select(item => item.Source));
        Assert.Equal("a", Planned.Do(Clerk, new MeetingCommand.ChangeItem(1, Draft with { Attachments = [Packet] })).Plan().Find(1)!.Source);
    }

    [Fact]
    public void It_reads_as_what_it_rests_on_and_keeps_its_papers()
    {
        var papers = Planned.Do(Clerk, new MeetingCommand.ChangeItem(1, Draft with { Kind = ItemKind.Consent, Attachments = [Packet] }));

        var suspended = papers.Do(TheRule, new MeetingCommand.ReviseItem("a", Suspended));
        Assert.Equal((Suspended.Title, null, ItemKind.Consent, Packet), (suspended.Plan().Find(1)!.Text.Title, suspended.Plan().Find(1)!.Text.Recommends, suspended.Plan().Find(1)!.Text.Kind, suspended.Plan().Find(1)!.Text.Attachments.Single()));
        Assert.Equal(SupportIt, suspended.Do(TheRule, Places).Plan().Find(1)!.Text.Recommends);
        suspended.When(new MeetingCommand.ReviseItem("a", Suspended), TheRule).ThenNothing();
        suspended.When(new MeetingCommand.ReviseItem("gone", Suspended), TheRule).ThenNothing();
        Nothing.When(new MeetingCommand.ReviseItem("a", Suspended), TheRule).ThenNothing();

        // It is known which version of the bill was recommended on, until its keepers write another recommendation.
        var bound = Planned.Do(TheRule, Places with { Item = Draft with { Print = "20250SB5498AMD" } });
        Assert.Equal("20250SB5498AMD", bound.Do(Clerk, new MeetingCommand.ChangeItem(1, Draft with { Title = "Plastics" })).Plan().Find(1)!.Text.Print);
        var other = new MeetingCommand.ChangeItem(1, Draft with { Recommends = SupportIt with { Text = "Ask for grants." } });
        var changed = bound.Do(Clerk, other).Plan().Find(1)!.Text;
        Assert.Equal(($"{Draft.Title} (“Support”), changed for this agenda", null), (changed.Title, changed.Print));
        Assert.Null(Planned.Do(Clerk, new MeetingCommand.AddItem(Draft with { Print = "20250SB5498AMD" })).Plan().Items[^1].Text.Print);
        Planned.When(new MeetingCommand.ReviseItem("a", Suspended), Clerk).ThenRefused(MeetingRefusals.OnlyByDocket);
    }

    [Fact]
    public void What_is_suspended_is_offered_to_no_vote_and_a_consent_calendar_decides_nothing_on_it()
    {
        var up = Sitting.Do(Chair, new MeetingCommand.CallItem(1));
        Assert.Contains(ReadyWords.Of(up.Plan(), up.Now()), ready => ready.Words == SupportIt && ready.Name == "Move the recommendation: Support");
        var suspended = up.Do(TheRule, new MeetingCommand.ReviseItem("a", Suspended));
        Assert.DoesNotContain(ReadyWords.Of(suspended.Plan(), suspended.Now()), ready => ready.Name.StartsWith("Move the", StringComparison.Ordinal));

        var rest = Calendar.Do(TheRule, new MeetingCommand.ReviseItem("a", Suspended)).Do(Chair, new MeetingCommand.CallItem(2));
        var adopted = Carried(rest.Do(Ana, Moves(Ana, MotionKind.Main)));
        Assert.Equal([2], adopted.Log.Select(recorded => recorded.Event).OfType<MeetingEvent.Resolved>().SelectMany(told => told.On).Select(on => on.Item));
        adopted.When(new MeetingCommand.ReviseItem("b", Suspended), TheRule).ThenNothing();   // that is decided
    }

    [Fact]
    public void What_the_meeting_did_not_deal_with_goes_back_when_it_ends()
    {
        Assert.Equal(["a", "b"], LeftBy(Sitting.Do(Chair, new MeetingCommand.Adjourn())));
        Assert.Equal(["a", "b"], LeftBy(Planned.Do(Clerk, new MeetingCommand.Cancel("No quorum expected."))));

        var called = Sitting.Do(Chair, new MeetingCommand.CallItem(1));
        var received = called.Do(Chair, new MeetingCommand.FinishItem { Ending = ItemEnding.Received });
        Assert.Equal(["b"], LeftBy(received.Do(Chair, new MeetingCommand.Adjourn())));
        var voted = Carried(called.Do(Ana, Moves(Ana, MotionKind.Main, SupportIt)));
        Assert.Equal(["b"], LeftBy(Carried(voted.Do(Ben, Moves(Ben, MotionKind.Adjourn)))));
        Assert.Null(Posted.Do(Clerk, new MeetingCommand.Cancel("No quorum expected.")).Log.Select(recorded => recorded.Event).OfType<MeetingEvent.Cancelled>().Single().Unfinished);
    }

    [Fact]
    public void What_else_was_drafted_on_a_bill_is_settled_when_the_Board_decides_on_it()
    {
        var board = Opened(Around(EqGroup with { Power = Groups.GroupPower.Decides }).Do(Chair, new MeetingCommand.Schedule(Eq, "June meeting", false, Starts, Hall))
            .Do(TheRule, Places).Do(TheRule, Places with { Source = "b" }).Do(Clerk, new MeetingCommand.PostAgenda()).Do(Clerk, new MeetingCommand.OpenRoll(Eq)));
        var decided = Carried(board.Do(Chair, new MeetingCommand.CallItem(1)).Do(Ana, Moves(Ana, MotionKind.Main, SupportIt)));

        Assert.Equal(["a", "b"], LeftBy(board.Do(Chair, new MeetingCommand.Adjourn())));
        Assert.Null(decided.Do(Chair, new MeetingCommand.FinishItem()).Do(Chair, new MeetingCommand.Adjourn()).Log.Select(recorded => recorded.Event).OfType<MeetingEvent.Adjourned>().Single().Unfinished);
    }

    [Fact]
    public void What_the_body_put_off_goes_back_unless_it_was_sent_to_a_later_meeting()
    {
        var tabled = Carried(Sitting.Do(Chair, new MeetingCommand.CallItem(1)).Do(Ben, Moves(Ben, MotionKind.Table)));
        Assert.Equal(["a", "b"], LeftBy(tabled.Do(Chair, new MeetingCommand.Adjourn())));

        var july = new MeetingId("july");
        var sent = tabled.Knowing(july.Stream, new MeetingFact(Eq, "July meeting", Starts.AddDays(30), false, false, null)).Do(Clerk, new MeetingCommand.TableItem(1, july));
        Assert.Equal(["b"], LeftBy(sent.Do(Chair, new MeetingCommand.Adjourn())));

        // The vote that put it off is void, and the item is withdrawn.
        var finished = tabled.Do(Chair, new MeetingCommand.VoidVote(1, "Miscounted")).Do(Ben, new MeetingCommand.WithdrawMotion(1))
            .Do(Chair, new MeetingCommand.FinishItem { Ending = ItemEnding.Withdrawn });
        Assert.False(finished.Now().IsPutOff(1));
        Assert.Equal(["b"], LeftBy(finished.Do(Chair, new MeetingCommand.Adjourn())));
    }

    [Fact]
    public void An_item_whose_quorum_recusals_took_goes_back_unless_it_was_decided_before()
    {
        var called = Sitting.Do(Chair, new MeetingCommand.CallItem(1)).Do(Ana, Moves(Ana, MotionKind.Main, SupportIt));
        static FakeMeeting Ended(FakeMeeting meeting) => new[] { Ana, Ben }.Aggregate(meeting, (now, person) => now.Do(person, new MeetingCommand.Recuse(person.Member, 1, "Owns a landfill")))
            .Do(Chair, new MeetingCommand.FinishItem()).Do(Chair, new MeetingCommand.Adjourn());

        Assert.Equal(["a", "b"], LeftBy(Ended(called)));
        Assert.Equal(["b"], LeftBy(Ended(Carried(called))));
    }

    [Fact]
    public void An_item_that_its_calendar_left_undecided_for_want_of_a_quorum_goes_back_however_often_it_was_called()
    {
        var recused = new[] { Ana, Ben }.Aggregate(Calendar, (now, person) => now.Do(person, new MeetingCommand.Recuse(person.Member, 1, "Owns a landfill")));
        var adopted = Carried(recused.Do(Chair, new MeetingCommand.CallItem(1)).Do(Ana, Moves(Ana, MotionKind.Main))).Do(Chair, new MeetingCommand.FinishItem());
        var again = adopted.Do(Chair, new MeetingCommand.CallItem(1));

        Assert.All([adopted, again.Do(Chair, new MeetingCommand.FinishItem())], meeting => Assert.Equal(["a"], LeftBy(meeting.Do(Chair, new MeetingCommand.Adjourn()))));
        // A motion to recess meanwhile decides nothing on it.
        Assert.Equal(["a"], LeftBy(Carried(again.Do(Ben, Moves(Ben, MotionKind.Recess))).Do(Chair, new MeetingCommand.Resume()).Do(Chair, new MeetingCommand.FinishItem()).Do(Chair, new MeetingCommand.Adjourn())));
    }

    [Fact]
    public void A_calendar_that_is_moved_decides_nothing_that_was_recommended_since_and_that_goes_back()
    {
        var moved = Calendar.Do(TheRule, new MeetingCommand.ReviseItem("a", Suspended))
            .Do(Chair, new MeetingCommand.CallItem(2)).Do(Ana, Moves(Ana, MotionKind.Main));
        var adopted = Carried(moved, TheRule, Places);

        Assert.Equal([2], adopted.Log.Select(recorded => recorded.Event).OfType<MeetingEvent.Resolved>().SelectMany(told => told.On).Select(on => on.Item));
        Assert.Equal(["a"], LeftBy(adopted.Do(Chair, new MeetingCommand.FinishItem()).Do(Chair, new MeetingCommand.Adjourn())));
    }

    [Fact]
    public void What_is_being_reconsidered_when_the_meeting_ends_goes_back_too()
    {
        var voted = Carried(Sitting.Do(Chair, new MeetingCommand.CallItem(1)).Do(Ana, Moves(Ana, MotionKind.Main, SupportIt)));
        var again = Carried(voted.Do(Ana, Moves(Ana, MotionKind.Reconsider)));

        Assert.Equal(["a", "b"], LeftBy(Carried(again.Do(Ben, Moves(Ben, MotionKind.Adjourn)))));
    }

    [Fact]
    public void A_later_meeting_takes_it_over_with_its_source()
    {
        var july = new MeetingId("july");
        var tabled = Planned.Knowing(july.Stream, new MeetingFact(Eq, "July meeting", Starts.AddDays(30), false, false, null)).Do(Clerk, new MeetingCommand.TableItem(1, july));

        var told = Assert.IsType<MeetingEvent.ItemTabled>(tabled.Log[^1].Event);
        Assert.Equal((Eq, "a"), (told.Group, told.Item.Source));
        var taken = new FakeMeeting(july.Stream).Knowing(Eq.Stream, EqGroup).Do(Chair, new MeetingCommand.Schedule(Eq, "July meeting", false, Starts.AddDays(30), Hall))
            .Do(TheRule, Assert.Single(TakeOverWhenTabled.When(tabled.Log[^1])).Command);
        Assert.Equal("a", Assert.Single(taken.Plan().Items).Source);
    }

    [Fact]
    public void A_vote_entered_from_paper_says_when_the_body_decided()
    {
        var taken = By.Start;
        var sheet = Seated.Aggregate(Debated.Do(Clerk, new MeetingCommand.OpenVote(1, VoteMethod.RollCall) { TakenOnPaper = taken }), (open, person) => open.Do(Clerk, Votes(person, Choice.Yes)))
            .Do(Clerk, new MeetingCommand.CloseVote(1));

        Assert.Equal(taken, sheet.Log.Select(recorded => recorded.Event).OfType<MeetingEvent.Resolved>().Single().On.Single().TakenOnPaper);
    }

    /// <summary>The last motion is seconded where it needs that, and all say yes; before the vote this happens.</summary>
    private static FakeMeeting Carried(FakeMeeting moved, Actor? by = null, MeetingCommand? before = null)
    {
        var motion = moved.Now().Top!;
        var seconded = moved.When(new MeetingCommand.SecondMotion(motion.Motion, Cal.Member), Cal) is { Decision.Refusal: null } second ? second.After : moved;
        var open = (before is null ? seconded : seconded.Do(by!, before)).Do(Chair, new MeetingCommand.OpenVote(motion.Motion, VoteMethod.RollCall));
        var vote = open.Now().Vote!.Vote;
        return Seated.Aggregate(open, (now, person) => now.Do(person, Votes(person, Choice.Yes, vote, motion.Wording))).Do(Chair, new MeetingCommand.CloseVote(vote));
    }

    /// <summary>Of the docket's two items. The clerk's own is never reached, and waits too.</summary>
    private static IEnumerable<string?> LeftBy(FakeMeeting ended) => ended.Log[^1].Event switch
    {
        MeetingEvent.Adjourned e => e.Unfinished!.Value.Where(item => item.Item != 3).Select(item => item.Source),
        MeetingEvent.Cancelled e => e.Unfinished!.Value.Select(item => item.Source),
        var other => throw new InvalidOperationException($"{other.GetType().Name} is no end."),
    };
}
