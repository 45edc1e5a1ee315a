using CalCities.Collab.BillNumbers;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Preparing.Agenda;

namespace CalCities.Collab.Meetings;

public sealed class PutOnAgendaWordsTests
{
    private const string Agenda = "the agenda of Housing, Mar 30, 2026";

    [Theory]
    [InlineData(0, true, 2, 0, $"Added 2 bills to {Agenda}. Next, open the meeting and post the agenda.")]
    [InlineData(1, true, 1, 2,
        $"Added 1 bill to {Agenda}. AB 1, AB 2 were already on it. Next, open the meeting and post the changed agenda.")]
    [InlineData(1, false, 0, 1, $"No bill was added. AB 1 was already on {Agenda}.")]
    public void It_says_what_was_added_what_was_there_and_whether_to_post(int postings, bool isChanged, int added, int there, string said)
    {
        var plan = new MeetingPlan(new("hced"), "Housing", "March meeting", false, new(2026, 3, 30, 18, 0, 0, TimeSpan.Zero),
            new("Hall", "", "", "", true), 72, [], 0, [], [], postings, true, isChanged);
        BillId[] bills = [new("202520260AB1"), new("202520260AB2")];

        Assert.Equal(said, PutOnAgendaWords.Of(plan, added, bills[..there]));
    }

    [Fact]
    public void Undo_names_what_it_kept()
    {
        Assert.Equal("Undone.", PutOnAgendaWords.Undone([], []));
        Assert.Equal(
            "Undone, except for what others have worked on. Still on the agenda, because it was posted, changed or given files: AB 1. "
            + "Still open, because it is in use: the discussion of AB 2.",
            PutOnAgendaWords.Undone([new("202520260AB1")], [new("202520260AB2")]));
    }
}
