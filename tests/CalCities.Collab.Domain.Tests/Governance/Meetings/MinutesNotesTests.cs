using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using static CalCities.Collab.Meetings.MeetingCommand;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

public sealed class MinutesNotesTests
{
    private static readonly FakeMeeting Noted = InSession
        .Do(Chair, new TakeNotes(MinutesNotes.Opening, "", "The vice chair led the pledge."))
        .Do(Chair, new CallItem(1)).Do(Clerk, new TakeNotes(1, "", "Guests"))
        .Do(Chair, new TakeNotes(1, "Guests", "Guests were welcomed.\r\n\r\nOjai reported on its library."));

    [Fact]
    public void Each_line_of_the_latest_notes_is_a_paragraph_in_its_section_and_nothing_else_changes()
    {
        var plain = InSession.Do(Chair, new CallItem(1)).Do(Chair, new CallItem(4)).Do(Chair, new Adjourn());
        var noted = Noted.Do(Chair, new CallItem(4)).Do(Chair, new Adjourn())
            .Do(Clerk, new TakeNotes(MinutesNotes.Closing, "", "In memory of a former mayor."));
        var text = ActionMinutesTests.Read(noted);

        var added = text.Index().Where(line => !ActionMinutesTests.Read(plain).Contains(line.Item, StringComparer.Ordinal))
            .Select(line => $"{text[..line.Index].Last(before => before.StartsWith('#'))}: {line.Item}");

        Assert.Equal(
        [
            "# Call to order and attendance: The vice chair led the pledge.", "# 1. Welcome: Guests were welcomed.",
            "# 1. Welcome: Ojai reported on its library.", "# Adjournment: In memory of a former mayor.",
        ], added);
        Assert.Equal(ActionMinutesTests.Read(plain).Length + 4, text.Length);
        Assert.All(ActionMinutes.Of(noted.View(), new Dictionary<MemberId, Byline>()), block => Assert.Empty(block.Changes));
    }

    [Theory]
    [InlineData("", "Public comment. No one spoke.")]
    [InlineData("A guest spoke.", "Public comment. No one was on the speakers’ list.")]
    public void The_minutes_do_not_say_that_no_one_spoke_above_notes_that_may_tell_otherwise(string notes, string expected)
    {
        var heard = InSession.Do(Chair, new CallItem(4)).Do(Chair, new OpenStage(Stage.PublicComment))
            .Do(Chair, new TakeNotes(4, "", "A draft")).Do(Chair, new TakeNotes(4, "A draft", notes));

        Assert.Contains(expected, ActionMinutesTests.Read(heard.Do(Chair, new Adjourn())), StringComparer.Ordinal);
    }

    [Fact]
    public void Notes_neither_block_an_undo_nor_go_with_it()
    {
        var undone = Noted.Do(Chair, new Undo(Noted.View().LastStep!.Line));

        Assert.Null(undone.Now().Item);
        Assert.Equal(["# Notes on item 1 (Welcome)", "Guests were welcomed.", "Ojai reported on its library."],
            ActionMinutesTests.Read(undone).SkipWhile(line => !line.StartsWith("# Notes", StringComparison.Ordinal)).Take(3));
    }

    [Fact]
    public void The_clerk_edits_a_note_afterward_like_any_paragraph()
    {
        var over = Noted.Do(Chair, new Adjourn());
        var line = over.Log.Last(step => step.Event is MeetingEvent.NotesTaken).Version;

        Assert.Contains("Ojai opened a library.",
            ActionMinutesTests.Read(over.Do(Clerk, new EditParagraph(line, 1, 0, "Ojai opened a library.", ""))), StringComparer.Ordinal);
    }

    [Fact]
    public void Notes_are_refused_where_they_would_replace_unseen_ones_or_come_too_late()
    {
        var over = Noted.Do(Chair, new Adjourn());
        TakeNotes more = new(4, "", "More");

        Noted.When(new TakeNotes(1, "Guests", "Others"), Clerk).ThenRefused(MinutesNotes.Changed);
        Noted.When(more with { Text = new('a', MinutesNotes.MaxLength + 1) }, Clerk).ThenRefused(MinutesNotes.TooLong);
        Noted.When(more with { Text = string.Concat(Enumerable.Repeat("a\n", MinutesNotes.MaxParagraphs + 1)) }, Clerk)
            .ThenRefused(MinutesNotes.TooLong);
        Noted.When(more with { Item = 99 }, Clerk).ThenRefused(MeetingRefusals.NoSuchItem);
        Noted.When(more, Ana).ThenRefused(MeetingRefusals.OnlyChairOrClerk);
        Posted.When(more, Clerk).ThenRefused(MeetingRefusals.NoMinutesYet);
        over.At(over.Log[^1].Time.AddMinutes(61)).When(more, Clerk).ThenRefused(MinutesNotes.TooLate);
    }

    [Fact]
    public void The_minutes_name_whom_an_alternate_sat_for()
    {
        var seated = InSession.Do(Ana, new Leave(Ana.Member)).Do(Alternate, new CheckIn(Ana.Member, Alternate.Member, false));

        Assert.Contains("City Manager, Arcata (alternate for Mayor, Arcata)",
            string.Concat(ActionMinutesTests.Read(seated)), StringComparison.Ordinal);
    }

    [Fact]
    public void A_speaker_who_goes_loses_the_floor()
    {
        var speaking = OnSb54.Do(Chair, new RecognizeMember(Ana.Member));

        Assert.Null(speaking.Do(Ana, new StepOut(Ana.Member)).Now().Speakers.Speech);
        Assert.Null(speaking.Do(Clerk, new Leave(Ana.Member)).Now().Speakers.Speech);
        Assert.NotNull(speaking.Do(Ben, new Leave(Ben.Member)).Now().Speakers.Speech);
    }

    [Fact]
    public void A_tap_on_the_wrong_name_is_undone_and_leaves_no_speaker_in_the_minutes()
    {
        var speaking = OnSb54.Do(Chair, new RecognizeMember(Ana.Member));

        var undone = speaking.Do(Chair, new Undo(speaking.View().LastStep!.Line));

        Assert.DoesNotContain("Members who spoke", string.Concat(ActionMinutesTests.Read(undone)), StringComparison.Ordinal);
        Assert.Empty(undone.Now().Speakers.Waiting);
    }
}
