using CalCities.Collab.Dockets;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>Motions that a chair sent from a thread, on the agenda and in the room.</summary>
public sealed class DebatedMotionTests
{
    private static readonly MotionWords Oppose = new(Position.Oppose, "", ""), Watch = new(Position.Watch, "", "");
    private static readonly DebatedMotion First = new(new ThreadId("t1"), 1, 1, "SB 54: proposed motion", SupportIt);
    private static readonly DebatedMotion Second = First with { Proposal = 2, Title = "SB 54: another motion", Words = Oppose };
    private static readonly ItemText OnConsent = Item(ItemKind.Consent, "Solid waste", Sb54) with { Recommends = Watch };
    private static readonly FakeMeeting Written = Scheduled.Do(Staff, new MeetingCommand.AddItem(OnConsent));
    private static readonly FakeMeeting Both = Place(Place(Written, First), Second);
    private static readonly FakeMeeting Up = Sitting(Both).Do(Chair, new MeetingCommand.CallItem(1));

    [Fact]
    public void Motions_join_the_item_on_their_bill_and_take_it_off_the_consent_calendar()
    {
        Assert.Equal("Action Solid waste (Watch): Support, Oppose", Agenda(Both));
        Both.When(Placing(First), By.Rule).ThenNothing();
        Assert.Equal("Action Solid waste (Watch): Watch, Oppose", Agenda(Place(Both, First with { Version = 2, Words = Watch })));
        Assert.Equal("Action Solid waste (Watch): ", Agenda(TakeOff(TakeOff(Both, First), Second)));
    }

    [Fact]
    public void Without_an_item_on_its_bill_a_motion_gets_one_that_goes_with_it()
    {
        var own = Place(Place(Scheduled, First), Second);

        Assert.Equal("Action SB 54: proposed motion (): Support, Oppose", Agenda(own));
        Assert.Equal("Action SB 54: another motion (): Oppose", Agenda(TakeOff(own, First)));
        Assert.Equal("", Agenda(TakeOff(TakeOff(own, First), Second)));
    }

    [Fact]
    public void An_item_that_someone_edited_stays_when_its_motion_goes()
    {
        var edited = Place(Scheduled, First).Do(Clerk, new MeetingCommand.ChangeItem(1, OnConsent with { Kind = ItemKind.Action }));

        Assert.Equal("Action Solid waste (Watch): Support", Agenda(edited));
        Assert.Equal("Action Solid waste (Watch): ", Agenda(TakeOff(edited, First)));
    }

    [Fact]
    public void A_posted_item_keeps_its_title_its_notice_and_its_posted_copy()
    {
        var placing = new MeetingCommand.AddItem(First.AsItem(null)) { Source = First.Source() };
        var posted = Scheduled.Do(By.Rule, placing).Do(Clerk, new MeetingCommand.PostAgenda());
        var later = First with { Version = 2, Title = "Something else", Words = Oppose };
        var revised = posted.Do(By.Rule, placing with { Item = later.AsItem(null) });

        Assert.Equal("Action SB 54: proposed motion (): Oppose", Agenda(revised));
        Assert.All([revised, TakeOff(revised, First)], meeting =>
        {
            Assert.Equal([1], meeting.Plan().Posted);
            Assert.Equal([First], meeting.Plan().Published.Single().Text.Motions());
        });
    }

    [Fact]
    public void An_item_takes_a_limited_number_of_motions()
    {
        var motions = Enumerable.Range(1, MeetingLimits.MaxProposedMotions + 1).Select(number => First with { Proposal = number });

        Assert.Equal([MeetingLimits.MaxProposedMotions, 1],
            motions.Aggregate(Written, Place).Plan().Items.Select(item => item.Text.Motions().Length));
    }

    [Fact]
    public void Nobody_puts_the_bill_back_on_consent_or_writes_a_proposed_motion_by_hand()
    {
        Both.When(new MeetingCommand.ChangeItem(1, OnConsent), Clerk).ThenRefused(MeetingRefusals.HasProposedMotion);
        Both.When(new MeetingCommand.ChangeItem(1, Item(ItemKind.Action, "Dues")), Clerk).ThenRefused(MeetingRefusals.HasProposedMotion);
        Both.When(new MeetingCommand.AddItem(OnConsent), Clerk).ThenRefused(MeetingRefusals.BillHasProposedMotion);
        Assert.Equal("Action SB 54: proposed motion (): ", Agenda(Scheduled.Do(Clerk, new MeetingCommand.AddItem(First.AsItem(Sb54)))));
    }

    [Fact]
    public void The_room_offers_each_motion_first_and_then_the_others_as_substitutes()
    {
        Assert.Equal(
            ["Move the proposed motion: Support", "Move the proposed motion: Oppose", "Move the staff recommendation: Watch"],
            ReadyWords.Of(Up.Plan(), Up.Now()).Take(3).Select(ready => ready.Name), StringComparer.Ordinal);
        var moved = Up.WithMotion(Moves(Ana, MotionKind.Main, SupportIt));
        Assert.Equal(["Move the proposed motion as a substitute: Oppose"],
            ReadyWords.Substitutes(moved.Plan(), moved.Now()).Select(ready => ready.Name), StringComparer.Ordinal);
        Assert.Equal("Move the proposed motion: Oppose", ReadyWords.Of(OnSb54.Plan(), OnSb54.Now(), Oppose).First().Name);
    }

    [Fact]
    public void Each_motion_of_an_unfinished_item_goes_back_to_the_docket_by_itself()
    {
        var left = Last<MeetingEvent.Adjourned>(Sitting(Both).Do(Chair, new MeetingCommand.Adjourn())).Unfinished!.Value;

        Assert.Equal([(First.Source(), Kinds.Write(First.AsItem(Sb54))), (Second.Source(), Kinds.Write(Second.AsItem(Sb54)))],
            left.Where(item => item.Text.Proposed is not null).Select(item => (item.Source!, Kinds.Write(item.Text))));
        var decided = Adopted().Do(Chair, new MeetingCommand.FinishItem()).Do(Chair, new MeetingCommand.Adjourn());
        Assert.DoesNotContain(Last<MeetingEvent.Adjourned>(decided).Unfinished ?? [], item => item.Text.Bill == Sb54);
    }

    [Fact]
    public void The_docket_follows_the_motions_of_a_tabled_item()
    {
        var july = new MeetingId("july");
        var tabled = Both.Knowing(july.Stream, new MeetingFact(Eq, "July", Starts.AddDays(30), false, false, null))
            .Do(Clerk, new MeetingCommand.TableItem(1, july));

        Assert.Equal([("carried:june:1", july), (First.Source(), july), (Second.Source(), july)],
            KeepAgendasWhenMeetingsMove.When(tabled.Log[^1]).Select(sent => (DocketCommand.MoveItem)sent.Command)
                .Select(move => (move.Source, move.To)));
    }

    [Fact]
    public void A_decided_item_keeps_the_motions_it_had()
    {
        Adopted().When(Placing(First with { Version = 2, Words = Watch }), By.Rule).ThenNothing();
        Adopted().When(new MeetingCommand.ReviseItem(First.Source(), Item(ItemKind.Action, First.Title, Sb54)), By.Rule).ThenNothing();
    }

    [Fact]
    public void A_result_shows_only_while_its_vote_stands()
    {
        var reconsidered = Adopted().WithMotion(Moves(Ana, MotionKind.Reconsider)).VotedBy(Choice.Yes).After;

        Assert.Equal("Adopted Support 5-0", Results(Adopted()));
        Assert.Equal("", Results(Adopted().Do(Chair, new MeetingCommand.VoidVote(1, "Miscounted"))));
        Assert.Equal("Reconsidered Support 5-0", Results(reconsidered));
        var pending = reconsidered.Now().Top is null ? reconsidered.WithMotion(Moves(Ana, MotionKind.Main, SupportIt)) : reconsidered;
        Assert.Equal("Failed Support 0-5", Results(pending.VotedBy(Choice.No).After));
    }

    private static FakeMeeting Adopted() => Up.WithMotion(Moves(Ana, MotionKind.Main, SupportIt)).VotedBy(Choice.Yes).After;

    private static FakeMeeting Sitting(FakeMeeting meeting) =>
        Opened(meeting.Do(Clerk, new MeetingCommand.PostAgenda()).Do(Clerk, new MeetingCommand.OpenRoll(Eq)));

    private static MeetingCommand.AddItem Placing(DebatedMotion motion) => new(motion.AsItem(Sb54)) { Source = motion.Source() };

    private static FakeMeeting Place(FakeMeeting meeting, DebatedMotion motion) => meeting.Do(By.Rule, Placing(motion));

    private static FakeMeeting TakeOff(FakeMeeting meeting, DebatedMotion motion) =>
        meeting.Do(By.Rule, new MeetingCommand.ReviseItem(motion.Source(), Item(ItemKind.Action, motion.Title, Sb54)));

    private static T Last<T>(FakeMeeting meeting) => meeting.Log.Select(recorded => recorded.Event).OfType<T>().Last();

    private static string Agenda(FakeMeeting meeting) => string.Join("; ",
        from item in meeting.Plan().Items
        let motions = string.Join(", ", item.Text.Motions().Select(motion => motion.Words.InWords()))
        select $"{item.Text.Kind} {item.Text.Title} ({item.Text.Recommends?.InWords()}): {motions}");

    private static string Results(FakeMeeting meeting) => string.Join("; ",
        from result in ItemResults.Of(meeting.Now(), meeting.Plan().Find(1)!)
        select FormattableString.Invariant($"{result.Kind} {result.Words.InWords()} {result.Why.Count.Yes}-{result.Why.Count.No}"));
}
