using Bunit;
using CalCities.Collab.Groups;
using CalCities.Collab.Live.Presses;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.RollTaking;
using CalCities.Collab.Meetings.Record;

namespace CalCities.Collab.Meetings;

/// <summary>The roll call on the stage, and corrections. The cursor and the keys are tested in a browser.</summary>
public sealed partial class RoomTests
{
    [Fact]
    public void The_grid_has_every_seat_in_the_bodys_order()
    {
        var open = VoteOpen(TallyPolicy.Live);
        var order = new Dictionary<string, int>(StringComparer.Ordinal) { ["chair"] = 0, ["ben"] = 1, ["ana"] = 2 };
        var calledOnce = Do(open, Clerk, new MeetingCommand.CallAgain(1, Chair.Member));
        var later = Do(Do(calledOnce, Ana, Votes(Ana, Choice.Yes)), Ben, new MeetingCommand.StepOut(Ben.Member));

        var grid = Grid(RoomOf(later, Clerk) with { Order = order });

        Assert.Equal(["Davis second call", "Biggs stepped out", "Arcata Yes, phone"], RowsOf(grid));
        Assert.Empty(Grid(RoomOf(open, Ana)).FindAll("button"));
    }

    [Fact]
    public void An_entry_that_meets_a_vote_by_phone_is_shown_on_its_row_and_outlasts_the_vote_until_it_is_undone()
    {
        var voted = Do(VoteOpen(TallyPolicy.Live), Ana, Votes(Ana, Choice.No));
        var entry = new MeetingCommand.EnterBallot(1, Ana.Member, Choice.Yes, 1, Replaces: false);

        entries.Note(Pressing.Answered(entry, "a", EntryRefusals.VotedOnDevice));

        Assert.Equal("Arcata No, Yes not recorded", RowsOf(Grid(RoomOf(voted, Clerk)))[0]);
        var afterVote = RoomOf(Do(voted, Chair, new MeetingCommand.VoidVote(1, "Again")), Clerk);
        entries.ForgetRefusalsOnNewRollCall(afterVote);
        Assert.Equal($"Not recorded in vote 1: Yes for Mayor, Arcata. {EntryRefusals.VotedOnDevice.Sentence}",
            Words(Grid(afterVote).Find(".missed p")));

        var undo = new MeetingCommand.TakeOutBallot(1, Ana.Member, Choice.Yes);
        entries.Note(Pressing.Answered(undo, "b", PressRefusals.NothingToUndo, undoes: "a"));
        Assert.Empty(Grid(afterVote).FindAll(".missed"));
    }

    [Fact]
    public void Whoever_calls_the_roll_is_told_that_her_own_vote_can_only_be_changed()
    {
        var entered = Do(VoteOpen(TallyPolicy.Live), Chair, new MeetingCommand.EnterBallot(1, Chair.Member, Choice.No, 1, Replaces: false));

        entered.When(new MeetingCommand.TakeOutBallot(1, Chair.Member, Choice.No), Chair).ThenRefused(EntryRefusals.OwnVoteStays);
    }

    [Fact]
    public void Where_the_tally_is_hidden_the_grid_shows_only_whom_to_call_and_what_was_entered_in_it()
    {
        var open = VoteOpen(TallyPolicy.AfterClose);
        MeetingCommand[] answers = [Votes(Ana, Choice.Yes), Votes(Ana, Choice.No)];
        var seen = answers.Select(cast => Do(open, Ana, cast)).Append(Do(open, Clerk, answers[0]))
            .Append(Do(open, Chair, new MeetingCommand.MarkSilent(1, Ana.Member, Silence.Unreachable)));
        Assert.Single(seen.Select(meeting => Plain(Grid(RoomOf(meeting, Clerk)).Markup)).Distinct(StringComparer.Ordinal));

        var entry = new MeetingCommand.EnterBallot(1, Ben.Member, Choice.No, 1, Replaces: false);
        entries.Note(Pressing.Answered(entry, "a"));
        var grid = Grid(RoomOf(Do(Do(open, Clerk, entry), Ana, answers[0]), Clerk));

        Assert.Equal(["Arcata accounted for", "Biggs No, your entry", "Davis"], RowsOf(grid));
    }

    [Fact]
    public void Everyone_sees_a_stored_correction_of_a_ballot()
    {
        var others = Do(Do(VoteOpen(TallyPolicy.Live), Chair, Votes(Chair, Choice.Yes)), Ben, Votes(Ben, Choice.No));
        var closed = Do(Do(others, Clerk, Votes(Ana, Choice.Yes)), Chair, new MeetingCommand.CloseVote(1));
        var right = RoomOf(Do(Do(others, Clerk, Votes(Ana, Choice.No)), Chair, new MeetingCommand.CloseVote(1)), Ben).View.Session!;
        var voided = new MeetingEvent.VoteVoided(1, "Miscounted", StoredCorrections.Clerk);
        var room = RoomOf(closed.GivenBy(Clerk, voided, StoredCorrections.ToNo(Ana.Member, right.Results[0])), Ben);
        Assert.Equal(
            [
                "Vote 1 now counts 1 yes, 2 no, 0 abstaining, and is void.",
                "The vote of Mayor, Arcata was entered as Yes, and Committee Clerk corrected it to No: Misheard",
            ],
            Render<CorrectedBallots>(p => p.Add(c => c.View, room.View)).FindAll("p").Select(Words));
        Assert.Contains("No, entered by the clerk, corrected from Yes", Render<ResultCards>(p => p.Add(c => c.Room, room)).Markup,
            StringComparison.Ordinal);
        Assert.Contains("\"Mayor, Arcata\",No,yes,", System.Text.Encoding.UTF8.GetString(VotesFile.Of(room.View)),
            StringComparison.Ordinal);
    }

    private static string[] RowsOf(IRenderedComponent<CallingRoll> grid) =>
    [
        .. from row in grid.FindAll("[data-seat]")
           select string.Join(' ', row.QuerySelectorAll("b, [hidden]").Select(Words)).Trim(),
    ];

    private IRenderedComponent<CallingRoll> Grid(Room room)
    {
        JSInterop.Mode = JSRuntimeMode.Loose;
        return Render<CallingRoll>(p => p.Add(c => c.Room, room));
    }
}
