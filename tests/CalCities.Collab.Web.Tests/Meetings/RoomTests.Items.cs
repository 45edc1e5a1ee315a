using Bunit;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.Panels;
using CalCities.Collab.Meetings.Floor.RollTaking;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Preparing.Agenda;
using CalCities.Collab.Meetings.Preparing.Scheduling;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Meetings.Record.Minutes;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>An item from its calling on, as chair, clerk and member have it before them.</summary>
public sealed partial class RoomTests
{
    private static FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent> Called => Do(Session(TallyPolicy.Live, [Chair, Ana, Ben]), Chair, new MeetingCommand.CallItem(1));

    [Fact]
    public void The_chair_is_told_of_an_interest_that_is_named_late_and_which_ballots_it_marks()
    {
        var late = Do(Do(VoteOpen(TallyPolicy.Live), Ana, new MeetingCommand.Cast(1, Ana.Member, Choice.No, 1)), Ana, new MeetingCommand.Recuse(Ana.Member, 1, "Owns a landfill"));
        var told = string.Join(' ', Render<MeetingNews>(p => p.Add(c => c.Room, RoomOf(late, Chair))).FindAll(".refusal p").Select(Words));
        Assert.Matches("^Mayor, Arcata disclosed an interest late: Owns a landfill They voted on this item in vote 1[.]", told);
        Assert.Contains("in an open vote they don’t count on this item.", told, StringComparison.Ordinal);   // on the rest of a calendar they do
        var closed = Do(Do(Do(late, Chair, new MeetingCommand.Cast(1, Chair.Member, Choice.Yes, 1)), Ben, new MeetingCommand.Cast(1, Ben.Member, Choice.Yes, 1)), Chair, new MeetingCommand.CloseVote(1));
        Assert.Contains(Render<ResultCards>(p => p.Add(c => c.Room, RoomOf(closed, Ben))).FindAll("td"), cell => Words(cell) == "No, recused since");
    }

    [Fact]
    public async Task While_a_member_is_recused_their_alternate_is_offered_the_seat_and_votes_in_it_and_the_roll_says_who_did()
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        var open = VoteOpen(TallyPolicy.Live, Deputy);
        Assert.Empty(Render<MyPlace>(p => p.Add(c => c.Room, RoomOf(open, Deputy))).FindAll("section"));
        var recused = Do(Do(open, Ana, new MeetingCommand.Cast(1, Ana.Member, Choice.No, 1)), Ana, new MeetingCommand.Recuse(Ana.Member, 1, "Owns a landfill"));
        await Button(Render<MyPlace>(p => p.Add(c => c.Room, RoomOf(recused, Deputy))), "I am in the room").ClickAsync(new());
        Assert.Equal([new MeetingCommand.CheckIn(Ana.Member, Deputy.Member, false)], sent.Select(one => one.Command));
        Assert.Equal(sent[0].Command, ActionOf(RoomOf(recused, Clerk), ChangeMember, "Mayor, Arcata", "Seat the alternate").Command);

        var sits = Do(recused, Deputy, new MeetingCommand.CheckIn(Ana.Member, Deputy.Member, false));
        Assert.Equal("Your vote isn’t recorded yet.",
            Words(Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(sits, Deputy))).Find(".receipt")));
        var place = Render<MyPlace>(p => p.Add(c => c.Room, RoomOf(sits, Ana)));
        Assert.Equal("You are recused from this item, and Deputy, Arcata has your seat for it. When the item has ended, check in again.", Words(place.Find("p")));
        Assert.Empty(place.FindAll("button"));

        var voted = Do(sits, Deputy, new MeetingCommand.Cast(1, Ana.Member, Choice.Yes, 1));
        Assert.Contains(Render<RollCard>(p => p.Add(c => c.Room, RoomOf(voted, Ben))).FindAll("tr"), row => string.Join(' ', row.Children.Select(Words)) == "Deputy, Arcata (alternate) in the room, not connected Yes");
        var closed = Do(Do(Do(Do(voted, Chair, new MeetingCommand.Cast(1, Chair.Member, Choice.Yes, 1)), Ben, new MeetingCommand.Cast(1, Ben.Member, Choice.Yes, 1)), Chair, new MeetingCommand.CloseVote(1)), Chair, new MeetingCommand.FinishItem());
        var back = Do(closed, Ana, new MeetingCommand.CheckIn(Ana.Member, Ana.Member, false));
        Assert.Empty(Render<ResultCards>(p => p.Add(c => c.Room, RoomOf(back, Ana))).FindAll(".own"));
        Assert.StartsWith("Your vote: Yes. Receipt ", Words(Render<ResultCards>(p => p.Add(c => c.Room, RoomOf(back, Deputy))).Find(".own")), StringComparison.Ordinal);
        Assert.Contains(Render<ResultCards>(p => p.Add(c => c.Room, RoomOf(back, Ben))).FindAll("tbody tr"), row => string.Join(' ', row.Children.Select(Words)).StartsWith("Deputy, Arcata Yes ", StringComparison.Ordinal));
    }

    [Fact]
    public void Two_interests_of_one_member_in_the_calendar_stand_beside_each_other_and_nothing_of_ballots_while_the_vote_is_hidden()
    {
        var up = Do(Do(Calendar(TallyPolicy.AfterClose), Chair, new MeetingCommand.CallItem(2)), Chair, new MeetingCommand.OpenStage(Stage.Report));
        var card = Render<MeetingNews>(p => p.Add(c => c.Room, RoomOf(up, Chair)));
        var one = Do(up, Ben, new MeetingCommand.Recuse(Ben.Member, 2, "Lives there"));
        card.Render(p => p.Add(c => c.Room, RoomOf(one, Chair)));
        var late = Do(Do(one, Ana, new MeetingCommand.Recuse(Ana.Member, 2, "Owns a landfill")), Ana, new MeetingCommand.Recuse(Ana.Member, 3, "Owns a bus"));
        card.Render(p => p.Add(c => c.Room, RoomOf(late, Chair)));
        card.Render(p => p.Add(c => c.Room, RoomOf(Do(late, Ben, new MeetingCommand.Recuse(Ben.Member, 3, "Drives it")), Chair)));
        Assert.Equal(4, card.FindAll(".refusal").Count);
        Assert.Contains("They have not voted on this item.", card.Markup, StringComparison.Ordinal);

        var voting = Do(Do(Do(late, Ana, new MeetingCommand.MakeMotion(Ana.Member, MotionKind.Main, new(null, "", "Adopt it"))), Ben, new MeetingCommand.SecondMotion(1, Ben.Member)), Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        card.Render(p => p.Add(c => c.Room, RoomOf(Do(voting, Ana, new MeetingCommand.Cast(1, Ana.Member, Choice.No, 1)), Chair)));
        Assert.Equal(3, card.FindAll(".refusal").Count);
        Assert.DoesNotMatch("allot|vote", string.Concat(card.FindAll(".refusal").Select(Words)));
    }

    /// <summary>Beside its action item the agenda has a consent calendar of two, 2 and 3, posted in time.</summary>
    private static FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent> Calendar(TallyPolicy tally) =>
        Do(Enumerable.Range(2, 2).Aggregate(Session(tally, [Chair, Ana, Ben]), (meeting, item) => Do(meeting, Clerk, new MeetingCommand.AddItem(new ItemText(ItemKind.Consent, $"Routine {item}", null, null, [])))), Clerk, new MeetingCommand.PostAgenda());

    [Fact]
    public void An_item_that_was_pulled_from_the_calendar_says_no_more_who_was_recorded_apart_on_it()
    {
        var recorded = Do(Calendar(TallyPolicy.Live), Ana, new MeetingCommand.Except(2, Ana.Member, Choice.No));
        string Agenda(FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent> meeting) => Render<AgendaCard>(p => p.Add(c => c.Room, RoomOf(meeting, Ben))).Markup;
        Assert.Contains("Mayor, Arcata: recorded No on this item", Agenda(recorded), StringComparison.Ordinal);
        Assert.DoesNotContain("recorded No", Agenda(Do(recorded, Ben, new MeetingCommand.PullItem(2, Ben.Member))), StringComparison.Ordinal);
    }

    [Fact]
    public void A_line_of_the_minutes_names_its_day_where_that_is_not_the_meeting_s()
    {
        var (plan, line) = (View(Called).Plan!, View(Called).Record[0]);
        Assert.Equal(("Mar 11, 2025, 10:00 a.m.", "10:00 a.m."), (MinutesText.TimeOf(line, plan), MinutesText.TimeOf(line with { At = plan.Starts }, plan)));
    }

    [Fact]
    public async Task Who_was_checked_in_by_mistake_is_taken_off_the_roll_and_was_not_in_the_room_by_the_minutes()
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        // The deputy was thought to sit where Ana had stepped out.
        var taken = Do(Do(Session(TallyPolicy.Live, [Chair, Ana, Ben], alternateOfAna: Deputy), Ana, new MeetingCommand.StepOut(Ana.Member)), Clerk, new MeetingCommand.CheckIn(Ana.Member, Deputy.Member, false));
        await Take(RoomOf(taken, Clerk), ChangeMember, "Deputy, Arcata", "Checked in by mistake");
        Assert.Equal([new MeetingCommand.Leave(Ana.Member) { WasMistaken = true }], sent.Select(one => one.Command));

        string[] Attended(MeetingCommand command) => [.. MinutesText.Of(View(Do(taken, Clerk, command)), SeatNames.None).Parts.OfType<Papers.PaperPart.Paragraph>().Select(part => part.Runs[0].Text).Where(text => text.StartsWith("In the room", StringComparison.Ordinal) || text.StartsWith("Absent", StringComparison.Ordinal))];
        Assert.Equal(["In the room (3): Mayor, Arcata; Mayor, Biggs; Mayor, Davis"], Attended(sent[0].Command));
        Assert.Equal(["In the room (3): Deputy, Arcata; Mayor, Arcata; Mayor, Davis", "Absent (1): ben"], Attended(new MeetingCommand.Leave(Ben.Member) { WasMistaken = true }));
    }

    [Fact]
    public void An_alternate_is_not_offered_the_seat_in_which_another_one_sits()
    {
        var taken = Do(Session(TallyPolicy.Live, [Chair, Ana, Ben], alternateOfAna: Deputy), Clerk, new MeetingCommand.Leave(Ana.Member));
        Assert.Single(Render<MyPlace>(p => p.Add(c => c.Room, RoomOf(taken, Deputy))).FindAll("section"));
        var other = taken.GivenBy(Clerk, new MeetingEvent.CheckedIn(Ana.Member, new("second"), Byline.Of(Deputy.Profile, Eq), false));
        Assert.Empty(Render<MyPlace>(p => p.Add(c => c.Room, RoomOf(other, Deputy))).FindAll("section"));
    }

    [Fact]
    public void The_agenda_tells_what_was_posted_too_late_from_what_was_not_posted_and_the_posting_that_counts()
    {
        var late = Do(Called, Clerk, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Water", null, null, []))).At(By.Start.AddDays(7).AddHours(-1));
        string Second(FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent> meeting) => Words(Render<AgendaCard>(p => p.Add(c => c.Room, RoomOf(meeting, Ben))).FindAll("li .muted.line")[1]);
        Assert.Equal("Action, not on the posted agenda", Second(late));

        var revised = Do(late, Clerk, new MeetingCommand.PostAgenda());
        Assert.Equal("Action, posted too late", Second(revised));
        Assert.Equal(
            "Agenda posted Mar 11, 2025, 10:00 a.m., 167 hours before the posted start (72 needed), revised Mar 11, 2025, 10:00 a.m., "
            + "but the meeting began early, on Mar 11, 2025, 10:00 a.m.",
            Words(Render<MeetingState>(p => p.Add(c => c.View, View(revised))).FindAll(".small")[^1]));
    }

    [Fact]
    public async Task Two_who_change_a_meeting_at_once_do_not_undo_each_other_s_changes()
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        var (starts, hall) = (By.Start.AddDays(7), new Place("1400 K Street", "", "", "", true));
        var planned = new FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>(new MeetingId("june").Stream)
            .Given(new MeetingEvent.Scheduled(Eq, "Environmental Quality", "June meeting", false, starts, hall, 72, Byline.Of(Clerk.Profile, Eq)));
        var form = Render<EditPlace>(p => p.Add(c => c.Room, RoomOf(planned, Clerk)));
        await form.Find("#meeting-video").ChangeAsync(new() { Value = "https://example.org/new" });

        form.Render(p => p.Add(c => c.Room, RoomOf(Do(planned, Clerk, new MeetingCommand.Rearrange("June meeting", starts.AddDays(1), hall)), Clerk)));
        await form.Find("form").SubmitAsync();

        var both = new MeetingCommand.Rearrange("June meeting", starts.AddDays(1), hall with { Video = "https://example.org/new" });
        var seen = MeetingCommand.Rearrange.Outline("June meeting", starts.AddDays(1), hall);
        Assert.Equal([both with { Replaces = seen }], sent.Select(one => one.Command));
        // Under way, the place alone is set right.
        Assert.Equal(["meeting-address", "meeting-room", "meeting-video", "meeting-telephone"], Render<EditPlace>(p => p.Add(c => c.Room, RoomOf(Called, Clerk))).FindAll(".field input").Select(field => field.Id));
    }

    [Fact]
    public void Whose_motion_or_speech_the_clerk_entered_is_marked_so_on_the_floor_and_on_the_list()
    {
        var entered = Do(Do(Called, Clerk, new MeetingCommand.MakeMotion(Ana.Member, MotionKind.Main, new(null, "", "to write")) { SecondedBy = Ben.Member }), Clerk, new MeetingCommand.AskToSpeak(Ana.Member, Side.For));
        Assert.Equal("Basic motion by Mayor, Arcata (entered by the clerk) · seconded by Mayor, Biggs (entered by the clerk)",
            Words(Render<FloorCard>(p => p.Add(c => c.Room, RoomOf(entered, Ben))).Find(".motion .small")));
        Assert.Equal("Next to speak · For Mayor, Arcata (entered by the clerk)",
            Words(Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(entered, Ben))).Find(".notes-row li")));
    }

    [Fact]
    public async Task The_chair_is_offered_the_next_item_and_calls_it_with_one_press()
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        var card = Bar(Opened);
        await Button(card, "Next: 1. Solid waste").ClickAsync(new());
        Assert.Equal([new MeetingCommand.CallItem(1)], sent.Select(one => one.Command));
    }
}
