using Bunit;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.Actions;
using CalCities.Collab.Meetings.Floor.Chairing;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>The stage's model: what a tap on a name means, the notes, and when the page is drawn.</summary>
public sealed partial class RoomTests
{
    private static FakeMeeting AsksForMotion =>
        Do(Do(Called, Chair, new OpenStage(Stage.PublicComment)), Chair, new OpenStage(Stage.Motion));

    [Fact]
    public void A_tap_means_what_the_moment_needs_and_no_name_changes_its_place()
    {
        var roll = RollOpen;
        var names = new Dictionary<string, string>(StringComparer.Ordinal) { ["ben"] = "Mayor, Biggs" };
        MakeMotion asPresented = new(Ben.Member, MotionKind.Main, new(null, "", "Approve ‘Solid waste’ as presented"));
        (FakeMeeting Meeting, string Label, MeetingCommand? Sent)[] cases =
        [
            (Do(roll, Ben, new Leave(Ben.Member)), "Check in Mayor, Biggs", new CheckIn(Ben.Member, Ben.Member, false)),
            (roll, "Change Mayor, Biggs", null),
            (Called, "Recognize Mayor, Biggs", new RecognizeMember(Ben.Member)),
            (AsksForMotion, "Mayor, Biggs moves", asPresented),
            (Do(AsksForMotion, Ana, new AskToSpeak(Ana.Member, Side.For)), "Mayor, Biggs moves", asPresented),
            (Do(AsksForMotion, Ana, ToWrite), "Mayor, Biggs seconds", new SecondMotion(1, Ben.Member)),
            (Debated(TallyPolicy.Live), "Recognize Mayor, Biggs", new RecognizeMember(Ben.Member)),
            (Do(AsksForMotion, Ben, new StepOut(Ben.Member)), "Change Mayor, Biggs", null),
            (Do(Called, Chair, new Recess()), "Change Mayor, Biggs", null),
        ];

        Assert.All(cases, one =>
        {
            var tile = NameTaps.Tiles(RoomOf(one.Meeting, Chair) with { Names = names }).ElementAt(1);
            Assert.Equal((one.Label, one.Sent), (tile.Label, tile.Command is null ? null : tile.Command with { On = null }));
        });
    }

    [Fact]
    public async Task A_tap_never_guesses_a_position_on_a_bill_that_recommends_none()
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        var room = RoomOf(BillCalled(), Chair);
        actions.ChooseTap(TapMeans.Move);

        await Tap(room, "Mayor, Biggs moves");
        Assert.Empty(sent);
        var form = Render<ActionDialog>(p => p.Add(c => c.Room, room).Add(c => c.Open, actions.Open!));
        await Button(form, "Oppose").ClickAsync(new());

        Assert.Equal(new MakeMotion(Ben.Member, MotionKind.Main, new(Position.Oppose, "", "")), Assert.Single(sent).Command);
    }

    [Fact]
    public async Task A_motion_that_waits_for_its_mover_is_dropped_with_a_word_when_a_phone_moves_first()
    {
        var room = RoomOf(AsksForMotion, Chair);
        actions.Follow(room);
        await Take(room, "Motion to table");
        Assert.Equal(MotionKind.Table, NameTaps.ShownMotion(room)?.Kind);

        var moved = RoomOf(Do(AsksForMotion, Ana, ToWrite), Chair);
        actions.Follow(moved);

        Assert.Equal(TapMeans.Second, NameTaps.MeaningOf(moved));
        Assert.StartsWith("The floor changed", actions.Said?.Sentence, StringComparison.Ordinal);
        Assert.Empty(sent);
    }

    [Fact]
    public void Under_informal_rules_the_bar_goes_from_the_item_to_its_motion_and_a_voice_vote()
    {
        NextStep Informal(FakeMeeting meeting)
        {
            var (room, session) = (RoomOf(meeting, Chair), View(meeting).Session!);
            var sitting = new Meeting.Sitting(room.Plan, session with { Rules = session.Rules with { IsInformal = true } });
            return ChairScript.For(room with { View = room.View with { State = sitting } })!;
        }

        Assert.True(Informal(Called).AsksForMotion);
        Assert.Equal("Voice vote", Informal(Debated(TallyPolicy.Live)).Next?.Name);
    }

    [Fact]
    public async Task Unsaved_notes_stay_with_their_item_and_never_replace_unseen_ones()
    {
        answer.SetResult(new Outcome.Refused(MinutesNotes.Changed));
        var (first, notes) = (Do(Calendar(TallyPolicy.Live), Chair, new CallItem(1)), new NotesDraft());
        notes.Follow(RoomOf(first, Chair));
        notes.Text = "Mine";

        notes.Follow(RoomOf(Do(Do(first, Clerk, new TakeNotes(1, "", "The clerk’s")), Chair, new CallItem(2)), Chair));
        await notes.Save();
        Assert.Equal((1, "Mine", "The clerk’s"), (notes.Item, notes.Text, notes.Theirs));
        await notes.SaveChanges();
        await notes.Choose(2);
        Assert.Single(sent);

        answer = new();
        answer.SetResult(new Outcome.Recorded(20, 20));
        await notes.Save();
        Assert.Equal([new TakeNotes(1, "", "Mine"), new TakeNotes(1, "The clerk’s", "Mine")], sent.Select(one => one.Command));
        Assert.Equal((2, ""), (notes.Item, notes.Text));
    }

    [Fact]
    public async Task Notes_are_saved_at_a_pause_and_stay_with_their_item_while_the_writer_is_in_the_box()
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        var (first, notes) = (Do(Calendar(TallyPolicy.Live), Chair, new CallItem(1)), new NotesDraft());
        notes.Follow(RoomOf(first, Chair));
        var box = Render<NotesBox>(given => given.Add(one => one.Plan, View(first).Plan!).Add(one => one.Draft, notes));

        await box.InvokeAsync(() => box.Find("textarea").InputAsync("Mine"));
        Assert.Empty(sent);
        clock.Advance(TimeSpan.FromSeconds(10));
        await box.WaitForAssertionAsync(() => Assert.Equal("Mine", box.Find("textarea").GetAttribute("data-saved")), Effort.Patience);
        Assert.Equal([new TakeNotes(1, "", "Mine")], sent.Select(one => one.Command));

        notes.Follow(RoomOf(Do(Do(first, Chair, new TakeNotes(1, "", "Mine")), Chair, new CallItem(2)), Chair));
        Assert.Equal((1, "Mine"), (notes.Item, notes.Text));
        await box.InvokeAsync(() => box.Find("textarea").BlurAsync());
        Assert.Equal((2, ""), (notes.Item, notes.Text));
    }

    [Fact]
    public void A_ballot_makes_a_new_room_but_no_new_floor_and_a_guest_makes_neither()
    {
        var open = VoteOpen(TallyPolicy.Live);
        var (model, view) = (new MeetingModel(new("june"), (_, _) => answer.Task, () => { }), View(open));
        var sources = new MeetingSources(new(Ana.Member, Ana.Profile), LiveState.Live, IsBrowserConnected: true);
        model.Show(view, sources, [], By.Start);
        var floor = model.RoomIgnoringBallots;

        Assert.False(model.Show(view, sources, [new(Guest.Member, PresenceSignal.Here)], By.Start));
        Assert.True(model.Show(View(Do(open, Ben, Votes(Ben, Choice.No))), sources, [], By.Start));
        Assert.Same(floor, model.RoomIgnoringBallots);
        Assert.True(model.Show(View(Do(open, Ben, new StepOut(Ben.Member))), sources, [], By.Start));
        Assert.Same(model.Room, model.RoomIgnoringBallots);
    }

    private Task Tap(Room room, string label) => actions.Tap(room, Assert.Single(NameTaps.Tiles(room), tile => tile.Label == label));
}
