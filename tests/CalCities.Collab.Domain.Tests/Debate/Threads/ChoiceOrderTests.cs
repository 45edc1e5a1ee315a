using CalCities.Collab.Voting;
using static CalCities.Collab.Threads.DebatePast;
using static CalCities.Collab.Threads.ThreadPast;

namespace CalCities.Collab.Threads;

using Stories = PressStories<ThreadDecider, DiscussionThread, ThreadCommand, ThreadEvent>;

/// <summary>Her last stance, agreement or answer stands, in whatever order her presses arrive.</summary>
public sealed class ChoiceOrderTests
{
    private static readonly Stance[] Sides = [Stance.None, Stance.For, Stance.Against];

    [Fact]
    public void A_stance() => Check(Sides.Length,
        choice => new ThreadCommand.SetStance(Sides[choice]),
        happened => happened is ThreadEvent.StanceSet e ? Array.IndexOf(Sides, e.Stance) : null);

    [Fact]
    public void An_agreement() => Check(2,
        choice => choice == 0 ? new ThreadCommand.TakeBackAgreement(First) : new ThreadCommand.Agree(First),
        happened => happened switch { ThreadEvent.AgreementTakenBack => 0, ThreadEvent.Agreed => 1, _ => null });

    [Fact]
    public void An_answer_to_a_motion() => Check(3,
        choice => new ThreadCommand.Sound(1, 1, choice == 0 ? null : (ProposalAnswer)choice),
        happened => happened is ThreadEvent.Sounded e ? (int?)e.Answer ?? 0 : null);

    [Fact]
    public void An_answer_to_a_poll() => Check(3,
        choice => new ThreadCommand.AnswerPoll(1, choice == 0 ? [] : [choice]),
        happened => happened is ThreadEvent.PollAnswered e ? e.Picks.FirstOrDefault() : null);

    [Fact]
    public void Other_members_are_not_told_of_a_press_that_changed_nothing()
    {
        var thread = Debated.When(new ThreadCommand.TakeBackAgreement(First) { KnownAtPress = new(0, []) }, Staff)
            .ThenRecorded(new ThreadEvent.ChoiceRepeated("post-first"));

        var view = thread.Log.Aggregate(ThreadView.Blank(thread.Stream), ThreadView.Fold);
        Assert.Null(ThreadVisibility.For(Chair.Looking(), view, thread.Log[^1]));
    }

    [Fact]
    public void An_edit_does_not_replace_a_text_that_its_writer_has_not_seen()
    {
        var edited = Debated.When(new ThreadCommand.Edit(First, "Second words.", []) { Revision = 0 }, Author).After;

        edited.When(new ThreadCommand.Edit(First, "Third words.", []) { Revision = 0 }, Author).ThenRefused(Edits.SavedMeanwhile);
    }

    /// <summary>Choice 0 is to have none.</summary>
    private static void Check(int choices, Func<int, ThreadCommand> commandOf, Func<ThreadEvent, int?> choiceOf)
    {
        var asked = Debated.When(new ThreadCommand.Propose(null, new(null, "", "Write to the author")), Author).After
            .When(new ThreadCommand.OpenPoll("Which?", PollKind.OneChoice, ["Glass", "Paper", "Cans"]), Author).After;
        var phone = new Stories.Device(
            "phone", ViceChair, (_, version) => version, (choice, knew) => commandOf(choice) with { KnownAtPress = knew });
        var stories = new Stories(asked, [phone, phone with { Name = "laptop" }])
        {
            Choices = choices,
            Standing = log => log.Skip(asked.Log.Length).Select(recorded => choiceOf(recorded.Event)).OfType<int>().LastOrDefault(),
        };

        stories.Check();
    }
}
