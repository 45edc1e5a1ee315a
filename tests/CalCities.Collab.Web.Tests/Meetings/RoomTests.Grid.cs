using Bunit;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.RollTaking;
using CalCities.Collab.Meetings.Record;

namespace CalCities.Collab.Meetings;

/// <summary>The roll call on the stage, and corrections. The cursor and the keys are tested in a browser.</summary>
public sealed partial class RoomTests
{
    [Fact]
    public async Task The_grid_has_every_seat_in_the_bodys_order_and_enters_a_queue_in_its_order_under_the_browsers_ids()
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        var open = VoteOpen(TallyPolicy.Live);
        var order = new Dictionary<string, int>(StringComparer.Ordinal) { ["chair"] = 0, ["ben"] = 1, ["ana"] = 2 };
        var grid = Grid(RoomOf(open, Clerk) with { Order = order });
        RollEntry[] queue =
        [
            new("a", 1, 1, "chair", CalledAnswer.NoAnswer), new("b", 1, 1, "ben", CalledAnswer.No),
            new("c", 1, 1, "ben", CalledAnswer.No) { Removes = true, Undoes = "b" }, new("d", 1, 1, "chair", CalledAnswer.NotVoting),
        ];

        Assert.Equal((4, 4), (await Enter(grid, queue), await Enter(grid, queue)));

        Assert.Equal(
            [
                (new("a"), new MeetingCommand.CallAgain(1, Chair.Member)),
                (new("b"), new MeetingCommand.EnterBallot(1, Ben.Member, Choice.No, 1, Replaces: false)),
                (new("c"), new MeetingCommand.TakeOutBallot(1, Ben.Member, Choice.No)),
                (new("d"), new MeetingCommand.MarkSilent(1, Chair.Member, Silence.NotVoting)),
            ], sent);
        var later = Do(Do(Do(open, Clerk, sent[0].Command), Ana, Votes(Ana, Choice.Yes)), Ben, new MeetingCommand.StepOut(Ben.Member));
        grid.Render(p => p.Add(c => c.Room, RoomOf(later, Clerk) with { Order = order }));
        Assert.Equal(["Davis second call", "Biggs stepped out", "Arcata Yes, phone"], RowsOf(grid));
        Assert.Empty(Grid(RoomOf(open, Ana)).FindAll("button"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_entry_without_an_answer_holds_back_those_after_it_and_is_sent_again(bool isTooFast)
    {
        answer.SetResult(isTooFast ? new Outcome.Refused(KernelRefusals.TooFast) : new Outcome.Unknown());
        var grid = Grid(RoomOf(VoteOpen(TallyPolicy.Live), Clerk));
        RollEntry[] queue = [new("a", 1, 1, "ana", CalledAnswer.Yes), new("b", 1, 1, "ben", CalledAnswer.No)];
        Assert.Equal(0, await Enter(grid, queue));

        answer = new();
        answer.SetResult(new Outcome.Recorded(20, 20));

        Assert.Equal(2, await Enter(grid, queue));
        Assert.Equal([new("a"), new("a"), new CommandId("b")], sent.Select(one => one.Id));
    }

    [Fact]
    public async Task An_entry_that_meets_a_vote_by_phone_is_shown_on_its_row_outlasts_the_vote_and_its_undo_takes_nothing_out()
    {
        answer.SetResult(new Outcome.Refused(EntryRefusals.VotedOnDevice));
        var voted = Do(VoteOpen(TallyPolicy.Live), Ana, Votes(Ana, Choice.No));
        var grid = Grid(RoomOf(voted, Clerk));

        await Enter(grid, new RollEntry("a", 1, 1, "ana", CalledAnswer.Yes));

        Assert.Equal("Arcata No, Yes not recorded", RowsOf(grid)[0]);
        grid.Render(p => p.Add(c => c.Room, RoomOf(Do(voted, Chair, new MeetingCommand.VoidVote(1, "Again")), Clerk)));
        Assert.Equal($"Not recorded in vote 1: Yes for Mayor, Arcata. {EntryRefusals.VotedOnDevice.Sentence}",
            Words(grid.Find(".missed p")));
        await Enter(grid, new RollEntry("b", 1, 1, "ana", CalledAnswer.Yes) { Removes = true, Undoes = "a" });
        Assert.Single(sent);
        Assert.Empty(grid.FindAll(".missed"));
    }

    [Fact]
    public async Task Where_the_tally_is_hidden_the_grid_shows_only_whom_to_call_and_what_was_entered_in_it()
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        var open = VoteOpen(TallyPolicy.AfterClose);
        MeetingCommand[] answers = [Votes(Ana, Choice.Yes), Votes(Ana, Choice.No)];
        var seen = answers.Select(cast => Do(open, Ana, cast)).Append(Do(open, Clerk, answers[0]))
            .Append(Do(open, Chair, new MeetingCommand.MarkSilent(1, Ana.Member, Silence.Unreachable)));
        Assert.Single(seen.Select(meeting => Plain(Grid(RoomOf(meeting, Clerk)).Markup)).Distinct(StringComparer.Ordinal));

        var grid = Grid(RoomOf(open, Clerk));
        await Enter(grid, new RollEntry("a", 1, 1, "ben", CalledAnswer.No));
        grid.Render(p => p.Add(c => c.Room, RoomOf(Do(Do(open, Clerk, sent[0].Command), Ana, answers[0]), Clerk)));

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

    private static Task<int> Enter(IRenderedComponent<CallingRoll> grid, params RollEntry[] entries) =>
        grid.InvokeAsync(() => grid.Instance.Enter(entries));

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
