using CalCities.Collab.Live;
using CalCities.Collab.Threads.Posts;

namespace CalCities.Collab.Threads.Layouts;

/// <summary>Everything that one render of a discussion needs. The layouts and their parts read nothing else.</summary>
public sealed class ShownDiscussion
{
    internal ShownDiscussion(DiscussionModel model, Debater debater, IDiscussionActions actions)
    {
        Model = model;
        Debater = debater;
        Actions = actions;
    }

    internal DiscussionModel Model { get; }

    /// <summary>The reader, and her way to send a command to the thread.</summary>
    internal Debater Debater { get; }

    internal IDiscussionActions Actions { get; }

    /// <summary>The state of the page's subscription to the thread.</summary>
    internal LiveState State { get; init; }

    internal WhoIsHere Here { get; init; } = WhoIsHere.OnlyTheReader;

    /// <summary>The rows that Blazor draws itself: rows with a form or a live part, and every row of a prerendered page.</summary>
    internal IEnumerable<SharedPost> BlazorRows { get; init; } = [];

    /// <summary>The id of the channel that sends all other rows to the browser as shared HTML. Null without a circuit.</summary>
    internal string? RowChannel { get; init; }

    /// <summary>Null except on a meeting's page.</summary>
    internal InMeeting? Meeting { get; init; }

    /// <summary>Why the reader can't take part now, if she is recused in a meeting that is under way.</summary>
    internal Refusal? Recusal { get; init; }

    /// <summary>True if taking part would reveal her private membership of the group to everyone with an account.</summary>
    internal bool MustConfirmRevealingMembership { get; init; }

    internal ThreadView View => Model.View;
    internal ThreadHead Head => Model.View.Head!;
    internal ThreadId Thread => Model.View.Id;
    internal MemberId Me => Model.Viewer.Member;

    internal bool HasPostsOfOthers => View.Posts.Exists(post => post.Author != Me);
}

/// <summary>What the parts of a discussion ask of its <see cref="Discussion"/>.</summary>
internal interface IDiscussionActions
{
    /// <summary>Changes the model, and renders the whole discussion.</summary>
    void Change(Action change);

    /// <summary>Sends a draft as a new post, or as the new text of the <paramref name="edited"/> post.</summary>
    Task<Outcome> SendDraft(Draft draft, PostId? edited);

    /// <summary>Tells others that she is writing.</summary>
    void SignalWriting();

    /// <summary>Marks posts as read. Each post is identified by its version in the thread's stream.</summary>
    Task MarkRead(Versions seen);

    Task MarkUnread();
}

/// <summary>The people who have the discussion open.</summary>
/// <param name="WhoIsTyping">A sentence that says who is typing, or "".</param>
/// <param name="Faces">The names of the few people who get an avatar with their initials.</param>
internal sealed record WhoIsHere(int Count, string Names, string WhoIsTyping, ImmutableArray<string> Faces)
{
    public static WhoIsHere OnlyTheReader { get; } = new(Count: 1, Names: "", WhoIsTyping: "", Faces: []);
}
