using CalCities.Collab.Live;
using CalCities.Collab.Live.Presses;
using CalCities.Collab.Sessions;
using CalCities.Collab.Threads.Posts;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Threads;

/// <summary>The commands of a discussion's buttons. A press can arrive twice, so none of them toggles.</summary>
internal sealed class ThreadPresses(ICommandDispatcher dispatcher, LiveTopics topics, IGrainFactory grains) : IPressHandler
{
    public static PostView? PostOf(Press press, ThreadView view) =>
        press.Subject.Split('-', 2) is ["post", var id] ? view.Find(new PostId(id)) : null;

    public bool Handles(StreamId topic) => topic == new ThreadId(topic.Key).Stream;

    public async Task<Outcome> Execute(Caller caller, StreamId topic, Press press, CancellationToken cancel)
    {
        var thread = new ThreadId(topic.Key);
        var viewer = await Presence.ProfileOf(grains, caller.Member) is { } profile ? new Viewer(caller.Member, profile) : null;
        if (viewer is null || (await topics.Read(thread, viewer, cancel)).View is not { } view)
            return new Outcome.Refused(ThreadRefusals.NoSuchThread);

        Outcome outcome = new Outcome.Refused(PressReceiver.OutOfDate);
        foreach (var command in Commands(press, view, viewer))
        {
            // One press can reopen several questions.
            var id = new CommandId($"{press.Id}{(command as ThreadCommand.MarkAnswer)?.Question}");
            outcome = await dispatcher.Execute(caller, thread, id, command with { Knew = press.Knew }, cancel);
            if (outcome is not Outcome.Recorded)
                break;
        }

        return outcome;
    }

    /// <summary>None if the action or its post is unknown.</summary>
    private static ThreadCommand[] Commands(Press press, ThreadView view, Viewer viewer) =>
        (press.Action, PostOf(press, view), press.Values) switch
        {
            ("agree", { } post, [var revision]) => [new ThreadCommand.Agree(post.Id) { Revision = Press.Number(revision) }],
            ("unagree", { } post, _) => [new ThreadCommand.TakeBackAgreement(post.Id)],
            ("withdraw", { } post, _) => [new ThreadCommand.Withdraw(post.Id)],
            ("pin", { } post, _) => [new ThreadCommand.Pin(post.Id)],
            ("unpin", { } post, _) => [new ThreadCommand.Unpin(post.Id)],
            ("unhide", { } post, _) => [new ThreadCommand.Unhide(post.Id)],
            ("reopen-question", { } post, _) => [new ThreadCommand.MarkAnswer(post.Id, null)],
            ("answer", { } post, _) when PostSurroundings.OpenQuestionOf(view, post) is { } question =>
                [new ThreadCommand.MarkAnswer(question.Id, post.Id)],
            ("unanswer", { } post, _) => [.. AnsweredBy(post, view, viewer).Select(one => new ThreadCommand.MarkAnswer(one.Id, null))],
            ("set-stance", null, [var side]) when Enum.TryParse<Stance>(side, out var stance) => [new ThreadCommand.SetStance(stance)],
            ("clear-stance", null, _) => [new ThreadCommand.SetStance(Stance.None)],
            ("set-support", null, [var version, var answer]) when Enum.TryParse<ProposalAnswer>(answer, out var support) =>
                [new ThreadCommand.Sound(press.SubjectNumber, Press.Number(version), support)],
            ("clear-support", null, [var version, _]) => [new ThreadCommand.Sound(press.SubjectNumber, Press.Number(version), null)],
            ("pick" or "unpick", null, [var choice]) => [AnswerPoll(press, view, viewer.Member, Press.Number(choice))],
            _ => [],
        };

    private static IEnumerable<PostView> AnsweredBy(PostView post, ThreadView view, Viewer viewer)
    {
        var reader = new PostReader(viewer.Member, RowRights.None, FirstUnread: null, Opened: []);
        return reader.WithRights(viewer.Profile, view, showsMotions: false).QuestionsIn(view).Where(one => one.Answer == post.Id);
    }

    /// <summary>It changes one pick of those recorded by now, so presses that waited in the queue don't undo each other.</summary>
    private static ThreadCommand.AnswerPoll AnswerPoll(Press press, ThreadView view, MemberId member, int choice)
    {
        var poll = view.Polls.FirstOrDefault(one => one.Poll.Number == press.SubjectNumber);
        var others = poll?.PicksOf(member).Remove(choice) ?? [];
        if (press.Action == "unpick")
            return new(press.SubjectNumber, others);
        return new(press.SubjectNumber, poll?.Poll.Kind == PollKind.OneChoice ? [choice] : others.Add(choice));
    }
}
