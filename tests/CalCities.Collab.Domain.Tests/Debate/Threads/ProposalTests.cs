using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Voting;
using static CalCities.Collab.Threads.DebatePast;
using static CalCities.Collab.Threads.ThreadCommand;
using static CalCities.Collab.Threads.ThreadPast;

namespace CalCities.Collab.Threads;

public sealed class ProposalTests
{
    private static readonly MotionWords Sooner = IfAmended("the state names the map and the hearing is held within 90 days");
    private static readonly MotionWords Measured = IfAmended("the state names the measure and the hearing is held within 180 days");

    [Theory]
    [InlineData("eq-member-02", true, true)]
    [InlineData("alternate", true, true)]
    [InlineData("staff", true, false)]
    [InlineData("staff-with-a-seat", true, false)]
    [InlineData("clerk", true, false)]
    [InlineData("partner", false, false)]
    public void Members_and_staff_propose_and_suggest_and_only_members_are_sounded(string who, bool proposes, bool isSounded)
    {
        var mayNot = proposes ? null : ProposalRefusals.OnlyMembersOrStaff;
        Assert.Equal(mayNot, Proposed.When(new Propose(null, Sooner), Person(who)).Decision.Refusal);
        Assert.Equal(mayNot, Proposed.When(new SuggestChange(1, 1, Sooner, ""), Person(who)).Decision.Refusal);
        Assert.Equal(isSounded ? null : ProposalRefusals.OnlyMembersAnswer,
            Proposed.When(new Sound(1, 1, ProposalAnswer.Can), Person(who)).Decision.Refusal);
    }

    [Fact]
    public void A_post_becomes_wording_that_is_cleaned_and_approves_no_minutes()
    {
        var typed = new MotionWords(Position.SupportIfAmended, " a  deadline\nis set ", "") { Approves = new MeetingId("earlier") };
        Debated.When(new Propose(First, typed), Neighbour)
            .ThenRecorded(new ThreadEvent.Proposed(1, Line(Neighbour), First, IfAmended("a deadline is set")));
    }

    [Theory]
    [InlineData(Position.SupportIfAmended, " ", "")]
    [InlineData(Position.PendingReview, "", "")]
    [InlineData((Position)77, "", "")]
    [InlineData(null, "", " ")]
    [InlineData(null, "a condition", "Write to the author")]
    public void Wording_that_a_meeting_could_not_take_is_refused(Position? position, string condition, string text) =>
        Debated.When(new Propose(null, new(position, condition, text)), Author).ThenRefused(ProposalRefusals.BadWording);

    [Fact]
    public void Wording_may_be_as_long_as_a_motion_and_no_longer()
    {
        var longest = new string('w', Proposal.MaxLength);
        Debated.After(Author, new Propose(null, IfAmended(longest)));
        Debated.When(new Propose(null, IfAmended(longest + "w")), Author).ThenRefused(ProposalRefusals.BadWording);
    }

    [Fact]
    public void A_division_proposes_words_but_no_position_and_an_exchange_nothing()
    {
        var division = Debated.KnowingNow(Eq.Stream, Committee with { Power = GroupPower.Discusses });
        division.When(new Propose(null, Original), Author).ThenRefused(ProposalRefusals.NoPositionHere);
        division.After(Author, new Propose(null, new(null, "", "Tell the committee that we oppose SB 54")));
        Debated.KnowingNow(Eq.Stream, Committee with { Power = GroupPower.Shares })
            .When(new Propose(null, new(null, "", "Meet monthly")), Author).ThenRefused(ProposalRefusals.NoMotionsHere);
    }

    [Fact]
    public void The_same_wording_is_proposed_once_and_never_from_a_removed_post_or_in_a_closed_thread()
    {
        Proposed.When(new Propose(null, Original), Neighbour).ThenRefused(ProposalRefusals.AlreadyProposed);
        Hidden.When(new Propose(First, Original), Neighbour).ThenRefused(ThreadRefusals.PostHidden);
        Withdrawn.When(new Propose(First, Original), Neighbour).ThenRefused(ThreadRefusals.PostWithdrawn);
        Closed.When(new Propose(First, Original), Neighbour).ThenRefused(ThreadRefusals.NotOpen);
    }

    [Fact]
    public void Proposals_versions_and_suggestions_have_their_limits()
    {
        var numbers = Enumerable.Range(2, Proposal.MaxInThread - 1);
        Proposed.GivenBy(Author, numbers.Select(number => new ThreadEvent.Proposed(number, Line(Author), null, Original)))
            .When(new Propose(null, Sooner), Author).ThenRefused(ProposalRefusals.TooManyProposals);
        Proposed.GivenBy(Author, Enumerable.Repeat(new ThreadEvent.Reworded(1, Line(Author), Original), Proposal.MaxVersions - 1))
            .When(new Reword(1, Proposal.MaxVersions, Sooner), Author).ThenRefused(ProposalRefusals.TooManyVersions);
        var suggested = Enumerable.Range(1, Proposal.MaxSuggestions)
            .Select(number => new ThreadEvent.ChangeSuggested(1, number, 1, Line(Chair), Sooner, ""));
        Proposed.GivenBy(Chair, suggested).When(new SuggestChange(1, 1, Measured, ""), Chair)
            .ThenRefused(ProposalRefusals.TooManySuggestions);
        Proposed.When(new SuggestChange(1, 1, Sooner, new string('r', ThreadDecider.MaxReasonLength + 1)), Chair)
            .ThenRefused(ProposalRefusals.ReasonTooLong);
    }

    [Fact]
    public void Only_the_proposer_changes_the_wording_and_others_suggest()
    {
        var suggested = Proposed.When(new SuggestChange(1, 1, Sooner, " Half a year\nis long. "), Neighbour)
            .ThenRecorded(new ThreadEvent.ChangeSuggested(1, 1, 1, Line(Neighbour), Sooner, "Half a year is long."));
        Assert.All<ThreadCommand>([new Reword(1, 1, Sooner), new AcceptChange(1, 1, 1), new DeclineChange(1, 1)],
            command => suggested.When(command, Chair).ThenRefused(ProposalRefusals.OnlyTheProposer));
        suggested.When(new SuggestChange(1, 1, Measured, ""), Author).ThenRefused(ProposalRefusals.OwnProposal);
        suggested.When(new SuggestChange(1, 1, Original, ""), Chair).ThenRefused(ProposalRefusals.NothingChanged);

        var accepted = suggested.When(new AcceptChange(1, 1, 1), Author)
            .ThenRecorded(new ThreadEvent.ChangeAccepted(1, 1, Line(Author), Sooner));
        Assert.Equal([(Original, null), (Sooner, Line(Neighbour))],
            accepted.View().Proposals[0].Wordings.Select(one => (one.Words, one.SuggestedBy)));
        Assert.All<ThreadCommand>([new AcceptChange(1, 2, 1), new DeclineChange(1, 1)],
            command => accepted.When(command, Author).ThenRefused(ProposalRefusals.AlreadyAccepted));
        accepted.When(new WithdrawChange(1, 1), Neighbour).ThenRefused(ProposalRefusals.AlreadyAccepted);
    }

    [Fact]
    public void A_declined_suggestion_can_still_be_accepted_and_a_withdrawn_one_leaves_the_page()
    {
        var suggested = Proposed.After(Neighbour, new SuggestChange(1, 1, Sooner, "Why wait?"));
        Assert.Equal(Sooner,
            suggested.After(Author, new DeclineChange(1, 1)).After(Author, new AcceptChange(1, 1, 1)).View().Proposals[0].Words);

        suggested.When(new WithdrawChange(1, 1), Author).ThenRefused(ProposalRefusals.OnlyAuthorChairOrStaff);
        var withdrawn = suggested.After(Staff, new WithdrawChange(1, 1));
        withdrawn.When(new AcceptChange(1, 1, 1), Author).ThenRefused(ProposalRefusals.SuggestionGone);
        Assert.Equal((new MotionWords(null, "", ""), ""),
            withdrawn.View().Proposals[0].Suggestions.Select(one => (one.Words, one.Reason)).Single());
        Assert.Null(ThreadVisibility.For(Viewer(Author), withdrawn.View(), withdrawn.Log[^2]));
    }

    [Fact]
    public void Whatever_was_meant_for_earlier_wording_is_refused()
    {
        var reworded = Proposed.After(Chair, new SuggestChange(1, 1, Measured, "")).After(Author, new Reword(1, 1, Sooner));
        reworded.When(new SuggestChange(1, 1, Measured, ""), Neighbour).ThenRefused(ProposalRefusals.WordingChanged);
        reworded.When(new Sound(1, 1, ProposalAnswer.Can), Neighbour).ThenRefused(ProposalRefusals.WordingChanged);
        reworded.When(new Reword(1, 1, Measured), Author).ThenRefused(ProposalRefusals.WordingChanged);
        reworded.When(new AcceptChange(1, 1, 1), Author).ThenRefused(ProposalRefusals.WordingChanged);
        reworded.When(new ThreadCommand.SendToAgenda(1, 1, "SB 54", "", []), Chair).ThenRefused(ProposalRefusals.WordingChanged);
    }

    [Theory]
    [InlineData("a b c d e", "A b c d e", "a b c d E", "A b c d E")]
    [InlineData("a b c d e", "a b c d e f", "z a b c d e", "z a b c d e f")]
    [InlineData("a b c d e", "a c d e", "a b c d", "a c d")]
    [InlineData("a b c d e", "a B c d e", "a X c d e", null)]
    [InlineData("a b c d e", "a B c d e", "a b C d e", null)]
    [InlineData("a b c d e", "A b c d E", "a b C d e", null)]
    [InlineData("a b c", "a b c d", "a b c e", null)]
    [InlineData("a b c", "a b c d", "a b c d", null)]
    public void A_suggestion_outlasts_a_change_of_other_words(string first, string second, string suggested, string? merged)
    {
        var decided = Debated.After(Author, new Propose(null, IfAmended(first)))
            .After(Chair, new SuggestChange(1, 1, IfAmended(suggested), ""))
            .After(Author, new Reword(1, 1, IfAmended(second))).When(new AcceptChange(1, 2, 1), Author);
        if (merged is null)
            decided.ThenRefused(ProposalRefusals.SuggestionOutdated);
        else
            decided.ThenRecorded(new ThreadEvent.ChangeAccepted(1, 1, Line(Author), IfAmended(merged)));
    }

    [Fact]
    public void A_suggestion_does_not_outlast_a_change_of_the_position() =>
        Proposed.After(Chair, new SuggestChange(1, 1, Sooner, ""))
            .After(Author, new Reword(1, 1, Original with { Position = Position.OpposeUnlessAmended }))
            .When(new AcceptChange(1, 2, 1), Author).ThenRefused(ProposalRefusals.SuggestionOutdated);

    [Fact]
    public void Each_member_has_one_answer_which_counts_only_for_the_version_they_read()
    {
        var sounded =
            Proposed.After(Neighbour, new Sound(1, 1, ProposalAnswer.Cannot)).After(Neighbour, new Sound(1, 1, ProposalAnswer.Can))
            .After(Chair, new Sound(1, 1, ProposalAnswer.Can)).After(ViceChair, new Sound(1, 1, ProposalAnswer.OnlyWithChange));
        Assert.Equal([2, 1, 0], Counts(sounded.View()));
        sounded.When(new Sound(1, 1, ProposalAnswer.Can), Chair).ThenNothing();
        sounded.When(new Sound(1, 1, (ProposalAnswer)9), Chair).ThenRefused(ProposalRefusals.BadAnswer);
        Assert.Equal([1, 1, 0], Counts(sounded.After(Chair, new Sound(1, 1, null)).View()));

        var reworded = sounded.After(Author, new Reword(1, 1, Sooner));
        Assert.Equal([0, 0, 0], Counts(reworded.View()));
        Assert.Equal([1, 0, 0], Counts(reworded.After(Chair, new Sound(1, 2, ProposalAnswer.Can)).View()));

        static IEnumerable<int> Counts(ThreadView view) =>
            Enum.GetValues<ProposalAnswer>().Select(answer => view.Proposals[0].Answered(answer).Count());
    }

    [Fact]
    public void With_soundings_off_nobody_answers_but_wording_goes_on()
    {
        var off =
            Proposed.After(Chair, new Sound(1, 1, ProposalAnswer.Can)).KnowingNow(Eq.Stream, Committee with { SoundingsAreOff = true });
        off.When(new Sound(1, 1, ProposalAnswer.Can), Neighbour).ThenRefused(ProposalRefusals.SoundingsOff);
        off.After(Chair, new Sound(1, 1, null)).After(Neighbour, new SuggestChange(1, 1, Sooner, ""));
    }

    [Fact]
    public void A_withdrawn_proposal_is_restored_by_the_side_that_withdrew_it()
    {
        Proposed.When(new WithdrawProposal(1), Neighbour).ThenRefused(ProposalRefusals.OnlyAuthorChairOrStaff);
        var (own, removed) = (Proposed.After(Author, new WithdrawProposal(1)), Proposed.After(Chair, new WithdrawProposal(1)));
        own.When(new Sound(1, 1, ProposalAnswer.Can), Neighbour).ThenRefused(ProposalRefusals.ProposalGone);
        own.When(new RestoreProposal(1), Chair).ThenRefused(ProposalRefusals.WithdrawnByOther);
        removed.When(new RestoreProposal(1), Author).ThenRefused(ProposalRefusals.WithdrawnByOther);
        Assert.Empty(removed.SeenBy(Neighbour).Proposals);
        Assert.Single(own.After(Author, new RestoreProposal(1)).SeenBy(Neighbour).Proposals);
        Assert.Single(removed.After(Staff, new RestoreProposal(1)).SeenBy(Neighbour).Proposals);
    }

    [Fact]
    public void A_proposal_is_hidden_with_the_post_that_it_was_made_from()
    {
        var hidden = Proposed.After(Chair, new Hide(First, "Names a resident"));
        Assert.Equal([0, 1, 1, 1], new[] { Neighbour, Author, Staff, Clerk }.Select(person => hidden.SeenBy(person).Proposals.Length));
        hidden.When(new ThreadCommand.SendToAgenda(1, 1, "SB 54", "", []), Chair).ThenRefused(ProposalRefusals.ProposalGone);
        Assert.Single(hidden.After(Chair, new Unhide(First)).SeenBy(Neighbour).Proposals);
    }

    [Fact]
    public void Nobody_works_on_wording_with_a_member_of_their_own_council()
    {
        Assert.All<ThreadCommand>([new Propose(First, Sooner), new SuggestChange(1, 1, Sooner, ""), new Sound(1, 1, ProposalAnswer.Can)],
            command => Proposed.WithFellow(Author).When(command, Neighbour).ThenRefused(ThreadRefusals.AddressesOwnCouncil));
        var suggested = Proposed.After(Neighbour, new SuggestChange(1, 1, Sooner, "")).WithFellow(Neighbour);
        Assert.All<ThreadCommand>([new AcceptChange(1, 1, 1), new DeclineChange(1, 1)],
            command => suggested.When(command, Author).ThenRefused(ThreadRefusals.AddressesOwnCouncil));
    }

    [Fact]
    public void The_open_meeting_guard_counts_every_act_that_speaks_to_the_matter()
    {
        var about = new ThreadFact(Eq, Sb54, "Who pays for the bins?", Readers.GroupOnly);
        var counted = from command in Sample.OfEvery<ThreadCommand>(First)
                      where ((ICommand)command).ConversationTopicIn(Nothing.Stream, about) is not null
                      select command.GetType().Name;
        Assert.Equal(
            [
                "AcceptChange", "Agree", "AnswerPoll", "AskGroup", "DeclineChange", "Edit", "NameCondition", "Open", "OpenPoll", "Pick",
                "Post", "Propose", "RestoreProposal", "Reword", "SetStance", "Sound", "SuggestChange", "Summarize",
            ], counted.Order(StringComparer.Ordinal));
        Assert.Null(((ICommand)new Sound(1, 1, null)).ConversationTopicIn(Nothing.Stream, about));
        Assert.Null(((ICommand)new Pick(1, 0, IsPicked: false)).ConversationTopicIn(Nothing.Stream, about));
    }

    [Fact]
    public void Texts_that_others_shall_read_are_sent_at_the_pace_of_writing() => Assert.Equal(
        ["Edit", "NameCondition", "Open", "OpenPoll", "Post", "Propose", "Reword", "SuggestChange", "Summarize"],
        Sample.OfEvery<ThreadCommand>(First).Where(command => ((ICommand)command).Pace == Pace.Writing)
            .Select(command => command.GetType().Name).Order(StringComparer.Ordinal));

    [Fact]
    public void Rewording_needs_a_known_proposal_and_valid_wording()
    {
        Proposed.When(new Reword(2, 1, Sooner), Author).ThenRefused(ProposalRefusals.ProposalGone);
        Proposed.When(new Reword(1, 1, IfAmended(" ")), Author).ThenRefused(ProposalRefusals.BadWording);
    }

    [Fact]
    public void An_unknown_suggestion_cannot_be_declined() =>
        Proposed.When(new DeclineChange(1, 1), Author).ThenRefused(ProposalRefusals.SuggestionGone);
}
