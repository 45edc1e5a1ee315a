using CalCities.Collab.Conferences;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Preparing.Agenda;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Simulation;

namespace CalCities.Collab.Meetings;

/// <summary>The Board's agenda says when a committee's recommendation came from paper, and while a member disputes it.</summary>
public sealed class ResultNotesTests
{
    private const string FromPaper = "The vote in Environmental Quality was entered afterward from paper.";

    private readonly Simulation.League league = new();

    [Fact]
    public async Task A_recommendation_from_paper_is_marked_and_a_dispute_is_shown_with_what_came_of_it()
    {
        league.Play(new Step(Deed.EnterFromPaper, 0, 0, 0));
        var held = league.Meetings.Single(meeting => meeting.State is Meeting.Adjourned).Meeting;
        var biggs = new Actor.Person(new("biggs"), new("Mayor", "Biggs", Duty.None, [new(Simulation.League.Eq, Role.Member)]));
        Assert.Equal([FromPaper], await Notes());

        Assert.Null(league.Hub.Send(held.Stream, new MeetingCommand.DisputeEntry("vote-1", MemberSays.DidNotVote, null), biggs));
        Assert.Equal([FromPaper, "A member disputes an entry that the vote in Environmental Quality rests on. No officer has answered."],
            await Notes());

        var declined = new MeetingCommand.DropCorrection(league.View(held).Disputes[0].Number) { Reason = "The sheet says so" };
        Assert.Null(league.Hub.Send(held.Stream, declined, By.Person("second-clerk", Duty.Clerk)));
        Assert.EndsWith("The entry stands.", (await Notes()).Last(), StringComparison.Ordinal);
    }

    private async Task<IEnumerable<string>> Notes()
    {
        var entry = league.Docket(GroupId.Board).Entries.Single();
        var notes = new ResultNotes(
            id => Task.FromResult<MeetingView?>(league.View(id)), _ => Task.FromResult<Conference?>(league.Conference));
        return await notes.Of(entry.Source, entry.Item);
    }
}
