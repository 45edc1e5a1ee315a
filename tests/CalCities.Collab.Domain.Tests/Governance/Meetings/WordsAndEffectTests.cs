using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

/// <summary>A motion says what it does, and a result says who decided what.</summary>
public sealed class WordsAndEffectTests
{
    private static readonly MotionWords IfAmended = new(Position.SupportIfAmended, "the state pays", "");

    [Fact]
    public void The_motion_on_the_consent_calendar_says_that_it_adopts_all_of_it_in_its_own_words()
    {
        var moved = InSession.Do(Chair, new MeetingCommand.CallItem(2))
            .WithMotion(Moves(Ana, MotionKind.Main, new(null, "", "Approve these as presented"))).Now().Top!;

        Assert.Equal(("Adopt the consent calendar", 2), (moved.Words.InWords(), moved.Covers.Length));
    }

    [Theory]
    [InlineData("", false, "Approve the minutes of May 1")]
    [InlineData("Approve the minutes of May 1 today", false, "Approve the minutes of May 1 today")]
    [InlineData("Approve the minutes of May 1", true, "Approve the minutes of May 1, as corrected")]
    [InlineData("Approve the minutes of May 1, as corrected, with thanks", false, "Approve the minutes of May 1, with thanks")]
    [InlineData("Approve the minutes of May 15", false, "Approve the minutes of May 1. Approve the minutes of May 15")]
    public void A_motion_that_approves_minutes_begins_by_saying_so(string typed, bool asCorrected, string reads)
    {
        var approve = new MotionWords(null, "", "Approve the minutes of May 1.") { Approves = new("may") };
        var item = Item(ItemKind.Action, "Minutes") with { Recommends = approve };

        Assert.Equal(reads, OperativeWords.Of(item, approve with { Text = typed, AsCorrected = asCorrected }).Text);
    }

    [Fact]
    public void Amending_to_Oppose_does_not_keep_the_old_condition()
    {
        var (pending, oppose) = (OnSb54.WithMotion(Moves(Ana, MotionKind.Main, IfAmended)), IfAmended with { Position = Position.Oppose });

        pending.When(Moves(Cal, MotionKind.Amend, oppose), Cal).ThenRefused(OperativeWords.ConditionLeftOver);
        pending.When(new MeetingCommand.AmendFriendly(1, oppose), Clerk).ThenRefused(OperativeWords.ConditionLeftOver);
        Assert.Null(pending.RefusalOf(Cal, Moves(Cal, MotionKind.Amend, IfAmended with { Position = Position.OpposeUnlessAmended })));
    }

    [Theory]
    [InlineData(Position.Oppose, "the state pays", "")]
    [InlineData(Position.Oppose, "until 2030", "until 2030")]
    [InlineData(Position.OpposeUnlessAmended, "the state pays", "the state pays")]
    [InlineData(Position.SupportIfAmended, "", "the state pays")]
    public void In_a_form_a_condition_goes_and_comes_back_with_its_position(Position chosen, string typed, string shown) =>
        Assert.Equal(shown, IfAmended.ConditionFor(chosen, typed));

    [Theory]
    [InlineData(MotionKind.Main, Position.Oppose, Choice.Yes, "recommended “Oppose” on SB 54, Solid waste")]
    [InlineData(MotionKind.Main, Position.Oppose, Choice.No, "voted down “Oppose” on SB 54, Solid waste")]
    [InlineData(MotionKind.Main, null, Choice.Yes, "adopted “Ask for a briefing” on SB 54, Solid waste")]
    [InlineData(MotionKind.Table, null, Choice.Yes, "adopted a motion to table on SB 54, Solid waste")]
    public void A_result_says_who_decided_what(MotionKind kind, Position? position, Choice choice, string announced)
    {
        var voted = OnSb54.WithMotion(Moves(Ana, kind, new(position, "", "Ask for a briefing"))).VotedBy(choice).After;

        Assert.Equal($"Environmental Quality {announced}", Announcement.Of(voted.Plan(), voted.Now(), voted.Now().Results[0]));
    }

    [Fact]
    public void A_reconsidered_motion_is_pending_again_and_a_new_one_is_its_substitute()
    {
        var reconsidered = Debated.VotedBy(Choice.Yes).After.WithMotion(Moves(Ana, MotionKind.Reconsider)).VotedBy(Choice.Yes).After;
        var anew = reconsidered.WithMotion(Moves(Ana, MotionKind.Main, IfAmended));

        Assert.Equal([(MotionKind.Main, SupportIt), (MotionKind.Substitute, IfAmended)],
            anew.Now().Business.Motions.Select(motion => (motion.Kind, motion.Words)));
        Assert.False(reconsidered.Now().Top!.IsAmended);
    }

    [Fact]
    public void A_reconsidered_position_that_is_amended_into_plain_words_is_taken_back()
    {
        var reconsidered = Debated.VotedBy(Choice.Yes).After.WithMotion(Moves(Ana, MotionKind.Reconsider)).VotedBy(Choice.Yes).After;

        var adopted = reconsidered.WithMotion(Moves(Ana, MotionKind.Amend)).VotedBy(Choice.Yes).After.VotedBy(Choice.Yes);

        var told = Assert.Single(adopted.Decision.Events.OfType<MeetingEvent.Resolved>().SelectMany(resolved => resolved.On));
        Assert.Equal((SupportIt, ResolutionStatus.TakenBack), (told.Words, told.Standing));
    }

    [Fact]
    public void In_an_older_log_nothing_is_pending_after_a_reconsideration()
    {
        var log = Debated.VotedBy(Choice.Yes).After.WithMotion(Moves(Ana, MotionKind.Reconsider)).VotedBy(Choice.Yes).After.Log;

        var older = log.Select(recorded =>
            recorded.Event is MeetingEvent.VoteClosed e ? recorded with { Event = e with { ReturnsMotion = false } } : recorded);

        Assert.Null(((Meeting.Sitting)older.Aggregate(MeetingDecider.Initial, MeetingDecider.Fold)).Session.Top);
    }
}
