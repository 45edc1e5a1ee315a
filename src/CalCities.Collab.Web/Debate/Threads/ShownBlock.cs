using System.Collections.Immutable;
using CalCities.Collab.Members;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Threads;

/// <summary>All that a block shows to one viewer: equal ones look the same.</summary>
/// <param name="Shown">The part of it that lies in the page's window.</param>
public sealed record ShownBlock(SharedBlock Shared, Range Shown, PostReader Reader)
{
    /// <summary>What stands below a post while it is open there: its editor, the reason for hiding it, a refusal; null for most.</summary>
    public Func<PostView, RenderFragment?>? Below { get; init; }
}

/// <summary>Who reads the posts, what they may do, and what they have opened.</summary>
public sealed record PostReader(
    MemberId Me, bool MayWrite, bool MayChair, bool MayHide, PostId? FirstUnread, ImmutableDictionary<PostId, OpenedRow> Opened)
{
    /// <summary>Marks the answer to anyone's question, not only to their own.</summary>
    public bool MayMarkAnswers { get; init; }

    public bool MayPropose { get; init; }

    /// <summary>Asks to withhold anyone's post, not only their own.</summary>
    public bool MayWithhold { get; init; }

    /// <summary>What happened after each post; null while nothing has.</summary>
    public ILookup<PostId, ThreadLine>? Lines { get; init; }

    public bool MayMarkAnswerFor(MemberId asker) => MayWrite && (MayMarkAnswers || asker == Me);
}

/// <summary>What a viewer has opened in a row; withdrawing is asked twice, and they are sure after the first time.</summary>
public readonly record struct OpenedRow(bool More, bool History, bool Everyone, bool Sure)
{
    /// <summary>Whether an earlier post is a question for which the viewer may mark the answer, as of when More was pressed.</summary>
    public bool FollowsQuestion { get; init; }
}
