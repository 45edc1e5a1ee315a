using CalCities.Collab.Live;
using CalCities.Collab.Threads;
using CalCities.Collab.Threads.Proposals;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Api.V1;

/// <summary>What a thread has come to, for programs: its summary, proposed motions and straw polls.</summary>
internal static class DebatesApi
{
    public static void MapDebates(this RouteGroupBuilder v1)
    {
        v1.MapGet("/threads/{id}/summary", Summary).ProducesVersioned<DebateAnswer>().WithTags("Threads")
            .WithSummary("A thread's summary").WithDescription("With the stances, common ground and open questions; with an ETag.");
        v1.MapGet("/threads/{id}/motions", Motions).ProducesVersioned<PageAnswer<ProposedMotionAnswer>>().WithTags("Threads")
            .WithSummary("A thread's proposed motions").WithDescription("Those that you may read, all on one page; with an ETag.");
        v1.MapGet("/threads/{id}/polls", Polls).ProducesVersioned<PageAnswer<StrawPollAnswer>>().WithTags("Threads")
            .WithSummary("A thread's straw polls")
            .WithDescription("All on one page; with an ETag. Only polls of dates while the group has turned soundings off.");
    }

    private static Task<IResult> Summary(HttpContext http, LiveTopics topics, string id) =>
        Versioned.Answer(http, topics, new ThreadId(id), (view, version) =>
        {
            var (ground, questions) = (CommonGround.Of(view), OpenQuestions.Of(view));
            return TypedResults.Ok(new DebateAnswer(
                view.Id.Value, version, view.Summary is { } summary ? Shown(summary, view) : null, view.SummaryRevision,
                new(view.Count(Stance.For), view.Count(Stance.IfAmended), view.Count(Stance.Against)),
                [.. ground.Points.Select(point => Shown(point.Post, point.Shares))],
                [.. ground.OfSides.Select(point => Shown(point.Post, [point.Share]))],
                [.. questions.Open.Select(post => new OpenQuestionAnswer(post.Id.Value, post.Number, post.Agreements.Length))],
                questions.Answered, view.Closing is { Outcome: { Length: > 0 } outcome } ? outcome : null));
        });

    private static Task<IResult> Motions(HttpContext http, LiveTopics topics, string id) =>
        List(http, topics, id, (view, soundingsAreOff) => view.Proposals.Select(proposal => Shown(proposal, view, soundingsAreOff)));

    private static Task<IResult> Polls(HttpContext http, LiveTopics topics, string id) =>
        List(http, topics, id, (view, soundingsAreOff) => Drafting.PollsOf(view, soundingsAreOff).Select(Shown));

    /// <summary>What is listed depends on the group's setting too, and so does the ETag.</summary>
    private static async Task<IResult> List<T>(HttpContext http, LiveTopics topics, string id, Func<ThreadView, bool, IEnumerable<T>> items)
    {
        var (viewer, threadId) = (AskingProgram.ViewerOf(http), new ThreadId(id));
        var (thread, _, _) = await topics.Read(threadId, viewer, http.RequestAborted);
        if (thread?.Head is not { } head)
            return Versioned.NotFound;
        var (group, version, _) = await topics.Read(head.Group, viewer, http.RequestAborted);
        return await Versioned.Answer(http, topics, threadId,
            (view, _) => TypedResults.Ok(new PageAnswer<T>([.. items(view, group is { SoundingsAreOff: true })], null)), beside: version);
    }

    private static ThreadSummaryAnswer Shown(Summary summary, ThreadView view) => new(
        summary.Text.Length == 0 ? null : summary.Text, summary.IsWithheld, summary.By.DisplayName, summary.At,
        [.. summary.Cites.Select(post => post.Value)], view.Posts.Count - summary.Covers);

    private static AgreedPointAnswer Shown(PostView post, IEnumerable<SideShare> shares) => new(
        post.Id.Value, post.Number, [.. shares.Select(share => new SideShareAnswer(share.Stance.ToString(), share.Agree, share.People))]);

    private static ProposedMotionAnswer Shown(Proposal proposal, ThreadView view, bool soundingsAreOff) => new(
        proposal.Number, proposal.Proposer.Value, proposal.By.DisplayName, proposal.From?.Value, StateOf(proposal, view), proposal.Version,
        [.. proposal.Wordings.Select((one, place) => new WordingAnswer(place + 1, Shown(one.Words), one.At, one.SuggestedBy?.DisplayName))],
        [.. proposal.Suggestions.Where(one => one.State != SuggestionState.Withdrawn).Select(one => Shown(one, proposal))],
        soundingsAreOff ? null : SoundingCounts.Of(proposal),
        view.Submissions.FirstOrDefault(one => one.Proposal == proposal.Number) is { } sent
            ? new(sent.Version, sent.Title, sent.By.DisplayName, sent.At)
            : null);

    private static string StateOf(Proposal proposal, ThreadView view)
    {
        if (proposal.WithdrawnBy is not null)
            return "Withdrawn";
        return view.IsShown(proposal) ? "Standing" : "Hidden";
    }

    private static SuggestionAnswer Shown(Suggestion one, Proposal proposal) => new(
        one.Number, one.Author.Value, one.By.DisplayName, one.Version, Shown(one.Words), one.Reason, one.State.ToString(),
        one.State != SuggestionState.Accepted && proposal.With(one) is not null);

    private static ProposedWordsAnswer Shown(MotionWords words) =>
        new(words.Position?.ToString(), words.Condition, words.Policy is null ? words.Text : words.InWords());

    private static StrawPollAnswer Shown(StrawPoll one) => new(
        one.Poll.Number, one.Asker.Value, one.By.DisplayName, one.Poll.Words, one.Poll.Kind.ToString(), one.Poll.IsOpen is true,
        one.Answers.Count, [.. one.Poll.Choices.Zip(one.Poll.Counts, (choice, count) => new PollChoiceAnswer(choice, count))]);
}
