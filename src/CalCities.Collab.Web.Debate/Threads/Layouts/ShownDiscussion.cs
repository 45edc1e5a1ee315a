using CalCities.Collab.Live;
using CalCities.Collab.Threads.Posts;

namespace CalCities.Collab.Threads.Layouts;

/// <summary>Everything that one render of a discussion needs. The layouts and their parts draw from this alone.</summary>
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

    internal LiveState State { get; init; }
    internal WhoIsHere Here { get; init; } = WhoIsHere.OnlyTheReader;

    /// <summary>The rows that don't go out as shared HTML: those with a form or a live part, and all of a prerendered page's.</summary>
    internal IEnumerable<SharedPost> RowsInMarkup { get; init; } = [];

    /// <summary>The id of the channel that carries the shared rows. Null without a circuit.</summary>
    internal string? RowChannel { get; init; }

    /// <summary>Null except on a meeting's page.</summary>
    internal InMeeting? Meeting { get; init; }

    /// <summary>Why the reader can't take part now, if she is recused in a meeting that is under way.</summary>
    internal Refusal? Recusal { get; init; }

    /// <summary>True if taking part would show her hidden seat to everyone with an account.</summary>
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

    /// <summary>Sends a draft as a new post, or as the new text of the post that is given.</summary>
    Task<Outcome> SendDraft(Draft draft, PostId? edited);

    /// <summary>Tells others that she is writing.</summary>
    void SignalWriting();

    Task MarkRead(Versions seen);

    Task MarkUnread();
}

/// <summary>The people who have the discussion open.</summary>
/// <param name="Writing">A sentence about those who are typing, or "".</param>
/// <param name="Faces">The names of the few who are shown by their initials.</param>
internal sealed record WhoIsHere(int Count, string Names, string Writing, ImmutableArray<string> Faces)
{
    public static WhoIsHere OnlyTheReader { get; } = new(1, "", "", []);
}
