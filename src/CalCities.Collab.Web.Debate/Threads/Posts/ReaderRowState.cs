using System.Runtime.InteropServices;

namespace CalCities.Collab.Threads.Posts;

/// <summary>Who reads the posts, what they may do, and what they have opened.</summary>
public sealed record ReaderRowState(MemberId Me, RowRights Rights, PostId? FirstUnread, ImmutableDictionary<PostId, OpenedRow> Opened)
{
    private static readonly Memo<ImmutableList<PostView>, PostView[]> Questions = new();

    /// <summary>What happened after each post; null while nothing has.</summary>
    public ILookup<PostId, PostInsert>? Inserts { get; init; }

    /// <summary>The form that is open below a post.</summary>
    public (PostId Post, RowForm Kind)? Form { get; init; }

    /// <summary>Why presses were refused, by the id on the page of their post, motion or poll.</summary>
    public ImmutableDictionary<string, Refusal> Refusals { get; init; } = [];

    /// <summary>The number of the first question whose answer the reader may mark.</summary>
    private int? FirstQuestion { get; init; }

    public bool MayWrite => Rights.HasFlag(RowRights.Write);

    public bool MayMarkAnswerFor(MemberId asker) => MayWrite && (Rights.HasFlag(RowRights.MarkAnswers) || asker == Me);

    /// <summary>The questions whose answer the reader may mark.</summary>
    public IEnumerable<PostView> QuestionsIn(ThreadView view) => Questions
        .Get(view.Posts, static posts => [.. posts.Where(post => post is { Stance: Stance.Question, State: PostState.Standing })])
        .Where(question => MayMarkAnswerFor(question.Author));

    public ReaderRowState With(PostId post, OpenedRow row) => this with { Opened = Opened.SetItem(post, row) };

    /// <summary>The rights only choose which buttons a row has. The decider checks each command.</summary>
    public ReaderRowState WithRights(Profile profile, ThreadView view, bool showsMotions)
    {
        var group = view.Head!.Group;
        var rights = If(ThreadRights.MayWrite(profile, group), RowRights.Write)
            | If(ThreadRights.MayChair(profile, group), RowRights.Chair)
            | If(ThreadRights.MayHide(profile, group), RowRights.Hide)
            | If(ThreadRights.MarkAnswer.Allows(profile.To(group)), RowRights.MarkAnswers)
            | If(ThreadRights.RequestWithholding.Allows(profile.To(group)), RowRights.Withhold)
            | If(showsMotions && view.Closing is null && ThreadRights.Propose.Allows(profile.To(group)), RowRights.Propose);
        var reader = this with { Rights = rights };
        return reader with { FirstQuestion = reader.QuestionsIn(view).FirstOrDefault()?.Number };

        static RowRights If(bool isAllowed, RowRights right) => isAllowed ? right : RowRights.None;
    }

    public RowLook LookOf(SharedPost shared) => new(Rights, Opened.GetValueOrDefault(shared.Post.Id))
    {
        IsMine = shared.Post.Author == Me,
        Agrees = shared.Agrees(Me),
        AgreedBeforeEdit = shared.AgreedBeforeEdit(Me),
        IsFirstUnread = shared.Post.Id == FirstUnread,
        MayMarkAsAnswer = shared.Around.OpenQuestion is { } asked && MayMarkAnswerFor(asked.Author),
        FollowsQuestion = shared.Post.Number > FirstQuestion,
        MayUnmark = shared.Around.AnswerOf.Count > 0 && shared.Around.AnswerOf.Any(question => MayMarkAnswerFor(question.Author)),
        MayReopen = shared.Around.Answer is not null && MayMarkAnswerFor(shared.Post.Author),
    };

    /// <summary>Whether only this page can draw a row: it has a form, a live part, or lines that others may not see.</summary>
    public bool HasOwnParts(SharedPost shared) =>
        shared.HasLivePart || (!shared.Post.Attachments.IsEmpty && shared.Post.Author == Me)
        || HasSomethingBelow(shared) || Inserts?.Contains(shared.Post.Id) == true;

    public bool HasSomethingBelow(SharedPost shared) =>
        shared.Post.Id == Form?.Post || (!Refusals.IsEmpty && Refusals.ContainsKey(shared.Anchor));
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
    public bool AgreedBeforeEdit { get; init; }
    public bool IsFirstUnread { get; init; }
    public bool MayMarkAsAnswer { get; init; }
    public bool FollowsQuestion { get; init; }
    public bool MayUnmark { get; init; }
    public bool MayReopen { get; init; }
}

/// <summary>What a reader has opened in a row: its earlier texts, the names of those who agree, and its replies.</summary>
public readonly record struct OpenedRow(bool History, bool AllWhoAgree, bool Replies = false);

public enum RowForm
{
    Edit,
    Hide,
    ChooseQuestion,
}
