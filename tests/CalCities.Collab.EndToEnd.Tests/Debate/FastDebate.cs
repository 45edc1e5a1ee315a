using CalCities.Collab.Api;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;

namespace CalCities.Collab;

/// <summary>A new discussion in which three members post, edit, agree and ask through the API. Its posts are p1, p2, …</summary>
internal sealed class FastDebate(ThreadId thread, HubClient[] members) : IAsyncDisposable
{
    private const string Sentence = "Rural haulers can’t wait for a rulemaking, and our rates follow their costs. ";

    private int commands, cards;

    public ThreadId Thread => thread;

    public int Posts { get; private set; }

    public static async Task<FastDebate> Start(Uri host, int posts, ThreadId? thread = null)
    {
        List<HubClient> members = [];
        foreach (var persona in (string[])["eq-member-01", "eq-member-02", "eq-member-03"])
            members.Add(await (await HubSession.SignIn(host, persona)).Connect(TestContext.Current.CancellationToken));
        var debate = new FastDebate(thread ?? await SmallDemo.OpenThread(host, "Who pays for the bins?"), [.. members]);
        while (debate.Posts < posts)
            await debate.Post();
        return debate;
    }

    /// <summary>Returns a selector that matches once the page has it, as the next methods do.</summary>
    public async Task<string> Post(int sentences = 1, Stance stance = Stance.None)
    {
        Posts++;
        await Send(Posts, new ThreadCommand.Post(Id(Posts), null, null, stance, Text(sentences), []));
        return $"#post-p{Posts}";
    }

    public async Task<string> Reply(int to)
    {
        Posts++;
        await Send(Posts, new ThreadCommand.Post(Id(Posts), Id(to), null, Stance.None, Text(1), []));
        return $"#post-p{Posts}";
    }

    public async Task<string> Edit(int post, int sentences)
    {
        var words = $"Edit {commands}.";
        await Send(post, new ThreadCommand.Edit(Id(post), $"{words} {Text(sentences)}", []));
        return $"#post-p{post} .words:has-text('{words}')";
    }

    public async Task<string> Agree(int post)
    {
        await Send(post + 1, new ThreadCommand.Agree(Id(post)));
        return $"#post-p{post} .agreeing:not(:empty)";
    }

    public async Task<string> Ask()
    {
        cards++;
        var words = $"Question {cards}?";
        ThreadCommand command = cards % 2 == 0
            ? new ThreadCommand.Propose(null, new(null, "", words))
            : new ThreadCommand.OpenPoll(words, PollKind.OneChoice, ["The city", "The state"]);
        await Send(cards, command);
        return $".question-card:has-text('{words}')";
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var member in members)
            await member.DisposeAsync();
    }

    private static PostId Id(int number) => new($"p{number}");

    private static string Text(int sentences) => string.Concat(Enumerable.Repeat(Sentence, sentences));

    private async Task Send(int by, ThreadCommand command)
    {
        var cancel = TestContext.Current.CancellationToken;
        var answer = await members[by % members.Length].Execute(thread.Stream, $"c{++commands}", command, cancel);
        Assert.True(answer.Outcome is ExecuteAnswer.Recorded, answer.ToString());
    }
}
