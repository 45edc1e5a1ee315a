using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using static CalCities.Collab.Meetings.ActionMinutesTests;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>The clerk's changes to the action minutes.</summary>
public sealed class ParagraphTests
{
    private static readonly FakeMeeting Voted = Debated.Do(Cal, new MeetingCommand.AskToSpeak(Cal.Member, Side.For))
        .Do(Chair, new MeetingCommand.Recognise(1, 60)).VotedBy(Choice.Yes).After;

    private static readonly FakeMeeting Over = Voted.Do(Chair, new MeetingCommand.Adjourn());
    private static readonly MeetingCommand.ApproveMinutes Approval = new(new("july"), 2, Eq, "July", Starts);

    [Fact]
    public void A_paragraph_stands_where_the_clerk_put_it_and_stays_there_as_the_meeting_goes_on()
    {
        var meeting = Debated.Do(Clerk, Adds(Debated, "4. SB 54", "Staff explained the bill."));
        meeting = meeting.Do(Clerk, Adds(meeting, "Staff explained", "Members asked about costs.")).VotedBy(Choice.Yes).After;

        Assert.Equal(["# 4. SB 54: Solid waste", "Staff explained the bill.", "Members asked about costs."], Read(meeting)[^5..^2]);
        Assert.Null(meeting.RefusalOf(Clerk, Edits(meeting, "Staff explained", "Staff explained SB 54.")));
    }

    [Fact]
    public void An_edit_a_removal_and_its_undoing_are_each_kept_with_the_words_before()
    {
        const string Label = "Members who spoke:", Cut = $"{Label} Colusa.";
        var was = Find(Over, Label);
        var edited = Over.Do(Clerk, Edits(Over, Label, Cut) with { Reason = "House style" });
        var removed = edited.Do(Clerk, new MeetingCommand.RemoveParagraph(was.Key.Line, was.Key.Part, 1, ""));
        var back = removed.Do(Clerk, new MeetingCommand.EditParagraph(was.Key.Line, was.Key.Part, 2, was.Text, ""));

        Assert.Equal([new(Label, IsBold: true), new(" Colusa.")], Find(edited, Label).Runs);
        Assert.Equal(Read(Over).Where(text => text != was.Text), Read(removed));
        Assert.Equal(Read(Over), Read(back));
        Assert.Equal([(was.Text, Cut, "House style"), (Cut, "", ""), ("", was.Text, "")],
            Find(back, Label).Changes.Select(change => (change.Before, change.After, change.Reason)));
    }

    [Fact]
    public void Nobody_edits_or_removes_a_result_or_a_heading()
    {
        foreach (var (line, part) in Blocks(Over.View()).Where(block => block.Kind != MinutesBlockKind.Paragraph).Select(one => one.Key))
        {
            Over.When(new MeetingCommand.EditParagraph(line, part, 0, "Failed", ""), Clerk).ThenRefused(MinutesRefusals.NotEditable);
            Over.When(new MeetingCommand.RemoveParagraph(line, part, 0, ""), Clerk).ThenRefused(MinutesRefusals.NotEditable);
        }
    }

    [Fact]
    public void Only_the_clerk_writes_and_only_over_what_she_has_seen()
    {
        var (add, edit) = (Adds(Over, "Motion.", "A note."), Edits(Over, "Members who spoke:", "Nobody spoke."));
        foreach (var person in Everyone.Remove(Clerk))
        {
            Over.When(add, person).ThenRefused(MeetingRefusals.OnlyTheClerkCorrects);
            Over.When(edit, person).ThenRefused(MeetingRefusals.OnlyTheClerkCorrects);
        }

        Posted.When(add, Clerk).ThenRefused(MeetingRefusals.NoMinutesYet);
        Voted.When(edit, Clerk).ThenRefused(MinutesRefusals.StillBeingWritten);
        Over.Do(Clerk, edit).When(edit, Clerk).ThenRefused(MinutesRefusals.ParagraphChanged);
        Over.When(add with { Line = 0 }, Clerk).ThenRefused(MinutesRefusals.NoSuchPlace);
        Over.When(edit with { Words = " " }, Clerk).ThenRefused(MinutesRefusals.BadParagraph);
        Over.When(edit with { Reason = new('r', MeetingLimits.MaxReasonLength + 1) }, Clerk).ThenRefused(MeetingRefusals.BadReason);
        Over.When(add with { Words = new('w', MinutesBlock.MaxLength + 1) }, Clerk).ThenRefused(MinutesRefusals.BadParagraph);
        Assert.Null(Over.RefusalOf(Clerk, add with { Words = new('w', MinutesBlock.MaxLength) }));
    }

    [Fact]
    public void Minutes_take_a_bounded_number_of_changes()
    {
        var added = new MeetingEvent.ParagraphAdded(1, 0, "A note.", Byline.Of(Clerk.Profile, Eq));
        var add = Adds(Over, "Motion.", "One more.");

        Over.GivenBy(Clerk, Enumerable.Repeat(added, MeetingLimits.MaxCorrections - 1)).Do(Clerk, add)
            .When(add, Clerk).ThenRefused(MeetingRefusals.TooManyCorrections);
    }

    [Fact]
    public void Approval_fixes_the_action_minutes_and_drafting_is_no_correction()
    {
        var add = Adds(Over, "Motion.", "A note.");
        var drafted = Over.Do(Clerk, add);
        var approved = drafted.Do(By.Rule, Approval);

        Assert.Equal(Read(drafted), Read(approved));
        Assert.Equal((false, false), (approved.Plan().Minutes.AreTheLog, approved.Plan().Minutes.Approved!.IsAsCorrected));
        approved.When(add, Clerk).ThenRefused(MeetingRefusals.MinutesApproved);
        drafted.Do(By.Rule, Approval with { AsCorrected = true }).Do(Clerk, add).Do(Clerk, new MeetingCommand.FinishCorrections())
            .When(add, Clerk).ThenRefused(MeetingRefusals.MinutesApproved);
    }

    [Fact]
    public void Minutes_that_were_approved_as_a_log_stay_one_until_that_approval_is_undone()
    {
        var approved = Over.GivenBy(By.Rule, new MeetingEvent.MinutesApproved(new("july"), 2, "July", Starts, 0) { AsCorrected = true });
        var add = Adds(Over, "Motion.", "A note.");

        Assert.True(approved.Plan().Minutes.AreTheLog);
        approved.When(add, Clerk).ThenRefused(MinutesRefusals.ApprovedAsTheLog);
        Assert.Null(approved.Do(By.Rule, new MeetingCommand.UndoApproval(new("july"), 2)).RefusalOf(Clerk, add));
    }

    [Fact]
    public void A_line_that_was_corrected_in_the_log_is_in_the_draft_word_for_word()
    {
        var line = Over.View().Record.Single(known => known.Text.StartsWith("Moved by", StringComparison.Ordinal));
        var corrected = Over.Reworded(line, "Moved by the Mayor of Arcata");

        Assert.Equal(
            [Find(Over, "Motion.").Text, "Correction: Moved by the Mayor of Arcata"],
            Read(corrected).SkipWhile(text => !text.StartsWith("Motion.", StringComparison.Ordinal)).Take(2));
    }

    [Fact]
    public void A_paragraph_whose_place_is_gone_is_kept()
    {
        var undone = InSession.Do(Clerk, Adds(InSession, "Mayor, Davis, called", "The flag was saluted."))
            .Given(new MeetingEvent.CallToOrderUndone(Byline.Of(Chair.Profile, Eq)));

        Assert.Equal("The flag was saluted.", Read(undone)[^1]);
    }

    [Fact]
    public void Staff_are_not_listed_before_the_roll_opens_or_in_minutes_that_were_approved_as_a_log()
    {
        var approved = Over.GivenBy(By.Rule, new MeetingEvent.MinutesApproved(new("july"), 2, "July", Starts, 0) { AsCorrected = true });
        var list = new MeetingCommand.ListStaff("Legislative Advocate");

        Posted.When(list, Clerk).ThenRefused(MeetingRefusals.NoMinutesYet);
        approved.When(list, Clerk).ThenRefused(MinutesRefusals.ApprovedAsTheLog);
    }

    private static MinutesBlock Find(FakeMeeting meeting, string begins) =>
        Blocks(meeting.View()).Single(block => block.Text.StartsWith(begins, StringComparison.Ordinal));

    private static MeetingCommand.AddParagraph Adds(FakeMeeting meeting, string after, string words)
    {
        var (line, part) = Find(meeting, after).Key;
        return new(line, part, words);
    }

    private static MeetingCommand.EditParagraph Edits(FakeMeeting meeting, string begins, string words)
    {
        var block = Find(meeting, begins);
        return new(block.Key.Line, block.Key.Part, block.Changes.Count, words, "");
    }
}
