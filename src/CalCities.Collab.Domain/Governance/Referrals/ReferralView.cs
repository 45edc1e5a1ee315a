using CalCities.Collab.Groups;

namespace CalCities.Collab.Referrals;

/// <summary>
/// What deciding rests on and what pages show: only what stands now. Number is the bill's, and empty before anything was recorded.
/// OutcomesTold: the numbers of the decisions that groups have notices of.
/// </summary>
public sealed record ReferralView(
    string Number, ImmutableArray<ReferredTo> Committees, ImmutableArray<ViewRequest> Requests, ImmutableArray<SentView> Views,
    ImmutableArray<MemberComment> Comments, ImmutableArray<long> OutcomesTold) : IView<ReferralView, ReferralEvent>
{
    public static ReferralView Nothing { get; } = new("", [], [], [], [], []);

    public bool IsEmpty => Committees.IsEmpty && Requests.IsEmpty && Views.IsEmpty && Comments.IsEmpty;

    /// <summary>The requests that no view answers yet.</summary>
    public IEnumerable<ViewRequest> Awaited => Requests.Where(request => ViewOf(request.Group) is null);

    public ReferredTo? ReferralTo(GroupId committee) => Committees.FirstOrDefault(referred => referred.Committee == committee);

    public ViewRequest? RequestOf(GroupId group) => Requests.FirstOrDefault(request => request.Group == group);

    public SentView? ViewOf(GroupId group) => Views.FirstOrDefault(sent => sent.Group == group);

    public MemberComment? CommentOf(GroupId committee, MemberId author) =>
        Comments.FirstOrDefault(comment => comment.Committee == committee && comment.Author == author);

    /// <summary>The views as plain text, for a page that quotes them.</summary>
    public ImmutableArray<ViewInWords> ViewsInWords() =>
        [.. Views.Select(sent => new ViewInWords(sent.Name, ViewWords.Of(sent.Stance), ViewWords.SourceOf(sent), ViewWords.TextOf(sent)))];

    public static ReferralView Blank(StreamId stream) => Nothing;

    public static ReferralView Fold(ReferralView view, Recorded<ReferralEvent> recorded) => recorded.Event switch
    {
        ReferralEvent.Referred e => view with
        {
            Number = e.Number,
            Committees = view.Committees.Add(new(e.Committee, e.Name, recorded.Time)),
        },
        ReferralEvent.ReferralTakenBack e => view with { Committees = view.Committees.RemoveAll(one => one.Committee == e.Committee) },
        ReferralEvent.Asked e => view with
        {
            Number = e.Number,
            Requests = Put(view.Requests, view.RequestOf(e.Group), new(e.Group, e.Name, e.Due)),
        },
        ReferralEvent.RequestTakenBack e => view with { Requests = view.Requests.RemoveAll(request => request.Group == e.Group) },
        ReferralEvent.ViewSent e => view.With(e, recorded),
        ReferralEvent.ViewWithdrawn e => view with { Views = view.Views.RemoveAll(sent => sent.Group == e.Group) },
        ReferralEvent.MotionChecked e => view.Change(e.Group, sent => sent with { MotionStands = e.Stands }),
        ReferralEvent.Answered e => view.Change(e.Group, sent => WithAnswer(sent, e, recorded)),
        ReferralEvent.Commented e => view.With(e, recorded),
        ReferralEvent.CommentWithdrawn e => view with { Comments = view.Comments.Remove(view.CommentOf(e.Committee, e.Author)!) },
        ReferralEvent.CommentHidden e => view.Hide(view.CommentOf(e.Committee, e.Author)!, e.Reason),
        ReferralEvent.CommentUnhidden e => view.Hide(view.CommentOf(e.Committee, e.Author)!, reason: null),
        ReferralEvent.OutcomeTold e => view with { OutcomesTold = view.OutcomesTold.Add(e.Decision.Said) },
        ReferralEvent.OutcomeRetracted e => view with { OutcomesTold = view.OutcomesTold.Remove(e.Said) },
    };

    private ReferralView With(ReferralEvent.ViewSent e, Recorded<ReferralEvent> recorded)
    {
        var earlier = ViewOf(e.Group);
        var sent = new SentView(recorded.Version, e.Group, e.Name, e.Stance, e.Reasons, e.Print, e.Motion,
            MotionStands: e.Motion is not null, e.ForBoard, recorded.Time, e.By, earlier?.Answers ?? []);
        return this with { Number = e.Number, Views = Put(Views, earlier, sent) };
    }

    private ReferralView With(ReferralEvent.Commented e, Recorded<ReferralEvent> recorded)
    {
        var earlier = CommentOf(e.Committee, e.Author);
        var comment = new MemberComment(
            recorded.Version, e.Committee, e.Author, e.Text, recorded.Time, e.By, IsCorrected: earlier is not null, HiddenFor: null);
        return this with { Comments = Put(Comments, earlier, comment) };
    }

    private static SentView WithAnswer(SentView sent, ReferralEvent.Answered e, Recorded<ReferralEvent> recorded)
    {
        var earlier = sent.AnswerOf(e.Committee);
        if (e.Text.Length == 0)
            return sent with { Answers = sent.Answers.Remove(earlier!) };
        var answer = new ChairsAnswer(recorded.Version, e.Committee, e.Name, e.Text, recorded.Time, e.By, IsCorrected: earlier is not null);
        return sent with { Answers = Put(sent.Answers, earlier, answer) };
    }

    private ReferralView Change(GroupId group, Func<SentView, SentView> change) =>
        this with { Views = [.. Views.Select(sent => sent.Group == group ? change(sent) : sent)] };

    private ReferralView Hide(MemberComment comment, string? reason) =>
        this with { Comments = Comments.Replace(comment, comment with { HiddenFor = reason }) };

    /// <summary>What is corrected keeps its place in the list.</summary>
    private static ImmutableArray<T> Put<T>(ImmutableArray<T> all, T? earlier, T next) where T : class =>
        earlier is null ? all.Add(next) : all.Replace(earlier, next);
}

public sealed record ReferredTo(GroupId Committee, string Name, DateTimeOffset At);

public sealed record ViewRequest(GroupId Group, string Name, DateOnly Due);

/// <summary>A group's view. Its number, like an answer's and a comment's, is the version of the event that holds its text.</summary>
public sealed record SentView(
    long Number, GroupId Group, string Name, ViewStance Stance, string Reasons, string Print, CitedMotion? Motion, bool MotionStands,
    bool ForBoard, DateTimeOffset At, Byline By, ImmutableArray<ChairsAnswer> Answers)
{
    /// <summary>The motion that adopted it, for as long as that vote stands.</summary>
    public CitedMotion? AdoptedBy => MotionStands ? Motion : null;

    public ChairsAnswer? AnswerOf(GroupId committee) => Answers.FirstOrDefault(answer => answer.Committee == committee);
}

/// <summary>Name: the committee's. An answer with a lower number than the view was written to an earlier one.</summary>
public sealed record ChairsAnswer(long Number, GroupId Committee, string Name, string Text, DateTimeOffset At, Byline By, bool IsCorrected);

/// <summary>HiddenFor: why the chair or staff hid it; null while it shows.</summary>
public sealed record MemberComment(
    long Number, GroupId Committee, MemberId Author, string Text, DateTimeOffset At, Byline By, bool IsCorrected, string? HiddenFor);
