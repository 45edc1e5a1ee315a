using System.Globalization;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Threads;

/// <summary>
/// What a discussion's button asks for in its data-press attribute, such as "agree post-p1 0": an action, the id of its post, motion or
/// poll on the page, and what the reader saw there. It comes from the browser, so the decider checks it like any command.
/// </summary>
internal sealed record ThreadPress(string Action, string Anchor, string[] Seen)
{
    public static ThreadPress? Parse(string? text) =>
        text?.Split(' ') is [var action, var anchor, .. var seen] ? new(action, anchor, seen) : null;

    public PostView? PostIn(ThreadView view) => Anchor.Split('-', 2) is ["post", var id] ? view.Find(new PostId(id)) : null;

    /// <summary>Null if the action or its post is unknown. A press can arrive twice, so none of them toggles.</summary>
    public ThreadCommand[]? Commands(ThreadView view, PostReader reader) => (Action, PostIn(view), Seen) switch
    {
        ("agree", { } post, [var revision]) => [new ThreadCommand.Agree(post.Id) { Revision = Number(revision) }],
        ("unagree", { } post, _) => [new ThreadCommand.TakeBackAgreement(post.Id)],
        ("withdraw", { } post, _) => [new ThreadCommand.Withdraw(post.Id)],
        ("pin", { } post, _) => [new ThreadCommand.Pin(post.Id)],
        ("unpin", { } post, _) => [new ThreadCommand.Unpin(post.Id)],
        ("unhide", { } post, _) => [new ThreadCommand.Unhide(post.Id)],
        ("reopen-question", { } post, _) => [new ThreadCommand.MarkAnswer(post.Id, null)],
        ("answer", { } post, _) when PostSurroundings.OpenQuestionOf(view, post) is { } question =>
            [new ThreadCommand.MarkAnswer(question.Id, post.Id)],
        ("answer", not null, _) => [],
        ("unanswer", { } post, _) =>
            [.. reader.QuestionsIn(view).Where(one => one.Answer == post.Id).Select(one => new ThreadCommand.MarkAnswer(one.Id, null))],
        ("set-stance", null, [var side]) when Enum.TryParse<Stance>(side, out var stance) => [new ThreadCommand.SetStance(stance)],
        ("clear-stance", null, _) => [new ThreadCommand.SetStance(Stance.None)],
        ("set-support", null, [var version, var answer]) when Enum.TryParse<Support>(answer, out var support) =>
            [new ThreadCommand.Sound(AnchorNumber, Number(version), support)],
        ("clear-support", null, [var version, _]) => [new ThreadCommand.Sound(AnchorNumber, Number(version), null)],
        ("pick" or "unpick", null, [var choice]) => [AnswerPoll(view, reader, Number(choice))],
        _ => null,
    };

    private int AnchorNumber => Number(Anchor.Split('-')[^1]);

    /// <summary>The decider refuses -1.</summary>
    private static int Number(string text) => int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : -1;

    /// <summary>It changes one pick of those recorded by now, so presses that waited in the queue don't undo each other.</summary>
    private ThreadCommand.AnswerPoll AnswerPoll(ThreadView view, PostReader reader, int choice)
    {
        var poll = view.Polls.FirstOrDefault(one => one.Poll.Number == AnchorNumber);
        var others = poll?.PicksOf(reader.Me).Remove(choice) ?? [];
        if (Action == "unpick")
            return new(AnchorNumber, others);
        return new(AnchorNumber, poll?.Poll.Kind == PollKind.OneChoice ? [choice] : others.Add(choice));
    }
}
