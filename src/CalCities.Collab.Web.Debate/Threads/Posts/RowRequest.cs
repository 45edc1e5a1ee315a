using CalCities.Collab.Live.Presses;

namespace CalCities.Collab.Threads.Posts;

/// <summary>What a button in a post's row asks of its own page. It waits in the queue of presses, but is no command.</summary>
internal sealed record RowRequest(PostId Post, RowAction Action)
{
    private const string Kind = "row";

    /// <summary>Writes the value of a button's data-press.</summary>
    public static string For(PostId post, RowAction action) => Press.For(Kind, new RowRequest(post, action));

    /// <summary>Null for any other press.</summary>
    public static RowRequest? In(Press press) => press.ReadRequest<RowRequest>(Kind);
}

internal enum RowAction
{
    ShowHistory,
    CloseHistory,
    ShowWhoAgrees,
    CloseWhoAgrees,
    ShowReplies,
    CloseReplies,
    Edit,
    Hide,
    ChooseQuestion,
    Propose,
}
