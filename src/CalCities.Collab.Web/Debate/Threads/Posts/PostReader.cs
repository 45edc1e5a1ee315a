using System.Collections.Immutable;
using System.Runtime.InteropServices;
using CalCities.Collab.Members;

namespace CalCities.Collab.Threads;

/// <summary>Who reads the posts, what they may do, and what they have opened.</summary>
public sealed record PostReader(MemberId Me, RowRights Rights, PostId? FirstUnread, ImmutableDictionary<PostId, OpenedRow> Opened)
{
    /// <summary>What happened after each post; null while nothing has.</summary>
    public ILookup<PostId, ThreadLine>? Lines { get; init; }

    /// <summary>The post below which a form is open.</summary>
    public PostId? WithForm { get; init; }

    /// <summary>The post below which a refusal stands.</summary>
    public PostId? WithRefusal { get; init; }

    public bool MayWrite => Rights.HasFlag(RowRights.Write);

    public bool MayMarkAnswerFor(MemberId asker) => MayWrite && (Rights.HasFlag(RowRights.MarkAnswers) || asker == Me);

    public RowLook LookOf(SharedPost shared) => new(Rights, Opened.GetValueOrDefault(shared.Post.Id))
    {
        IsMine = shared.Post.Author == Me,
        Agrees = shared.Agrees(Me),
        IsFirstUnread = shared.Post.Id == FirstUnread,
        MayMarkAsAnswer = shared.Around.OpenQuestion is { } asked && MayMarkAnswerFor(asked.Author),
        MayUnmark = shared.Around.AnswerOf.Count > 0 && shared.Around.AnswerOf.Any(question => MayMarkAnswerFor(question.Author)),
        MayReopen = shared.Around.Answer is not null && MayMarkAnswerFor(shared.Post.Author),
    };

    /// <summary>Whether only this page can draw a row: it has a form, a live part, or lines that others may not see.</summary>
    public bool NeedsCircuit(SharedPost shared) =>
        shared.HasLivePart || (!shared.Post.Attachments.IsEmpty && shared.Post.Author == Me)
        || HasSomethingBelow(shared.Post.Id) || Lines?.Contains(shared.Post.Id) == true;

    public bool HasSomethingBelow(PostId post) => post == WithForm || post == WithRefusal;
}

/// <summary>What a reader may do with anyone's post.</summary>
[Flags]
public enum RowRights
{
    None = 0,
    Write = 1,
    Chair = 2,
    Hide = 4,
    Withhold = 8,
    Propose = 16,
    MarkAnswers = 32,
}

/// <summary>All that is personal in a row. It names nobody, so a post has a handful of looks however many read it.</summary>
[StructLayout(LayoutKind.Auto)]
public readonly record struct RowLook(RowRights Rights, OpenedRow Opened)
{
    public bool IsMine { get; init; }
    public bool Agrees { get; init; }
    public bool IsFirstUnread { get; init; }
    public bool MayMarkAsAnswer { get; init; }
    public bool MayUnmark { get; init; }
    public bool MayReopen { get; init; }
}

/// <summary>What a viewer has opened in a row; withdrawing is asked twice, and they are sure after the first time.</summary>
public readonly record struct OpenedRow(bool More, bool History, bool Everyone, bool Sure)
{
    /// <summary>Whether an earlier post is a question for which the viewer may mark the answer, as of when More was pressed.</summary>
    public bool FollowsQuestion { get; init; }
}
