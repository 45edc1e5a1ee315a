using System.Text.Json.Serialization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;

namespace CalCities.Collab.PolicyAreas;

/// <summary>Staff's review of one session's bills. Its key is the session's years: "20272028".</summary>
public readonly record struct BillReviewId(string Value)
    : IAggregateId<BillReviewCommand, BillReviewEvent>, IViewedId<BillReviewVisibility, BillReview, BillReviewEvent>
{
    public const string StreamType = "bill-review";

    public StreamId Stream => new(StreamType, Value);

    public override string ToString() => Value;
}

/// <summary>What staff made of a bill for one area.</summary>
public enum Verdict
{
    Open = 0,
    /// <summary>It belongs to the area.</summary>
    Tracked = 1,
    SetAside = 2,
}

/// <summary>A verdict on a bill, and the last gut-and-amend that the reviewer knew of: a version's id, or empty.</summary>
public sealed record BillMark(BillId Bill, Verdict Verdict, string Rewrite);

/// <summary>A new mark, and the verdict that the reviewer saw.</summary>
public sealed record MarkChange(BillMark To, Verdict Shown);

/// <summary>Everything that can be asked of a review. A command names up to <see cref="BillReviewDecider.MaxBills"/> bills.</summary>
public closed record BillReviewCommand : ICommand
{
    ImmutableArray<StreamId> ICommand.Needs => this switch
    {
        Mark { Changes.IsDefault: false } c =>
            [c.Area.Stream, .. c.Changes.Select(change => change?.To).OfType<BillMark>().Select(mark => mark.Bill.Stream)],
        Assign { Bills.IsDefault: false } c => [.. c.Bills.Select(bill => bill.Stream), .. c.Lead is { } lead ? new[] { lead.Stream } : []],
        Note c => [c.Bill.Stream],
        Import { Change.To: { } mark, Areas.IsDefault: false } c =>
            [mark.Bill.Stream, .. c.Areas.Select(area => area.Stream), .. c.Lead is { } lead ? new[] { lead.Stream } : []],
        _ => [],
    };

    [Kind("reviews.mark")]
    public sealed record Mark(GroupId Area, ImmutableArray<MarkChange> Changes) : BillReviewCommand;

    /// <summary>Names the bills' lead lobbyist. With none, that of their area leads.</summary>
    [Kind("reviews.assign")]
    public sealed record Assign(ImmutableArray<BillId> Bills, MemberId? Lead) : BillReviewCommand
    {
        /// <summary>The id of each bill's own lead, or empty for none, as the sender saw it. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }

    /// <summary>Replaces staff's private note on a bill. Shown is the text that its writer started from.</summary>
    [Kind("reviews.note")]
    public sealed record Note(BillId Bill, string Text, string Shown) : BillReviewCommand;

    /// <summary>One bill's areas and lead from an import or its undoing; by the hub's rule alone. What has changed since stays.</summary>
    [Kind("reviews.import")]
    public sealed record Import(MarkChange Change, ImmutableArray<GroupId> Areas, MemberId? ShownLead, MemberId? Lead) : BillReviewCommand;

    /// <summary>Someone has left office, and no longer leads any bill. By the hub's rule alone.</summary>
    [Kind("reviews.end-leads")]
    public sealed record EndLeads(MemberId Member) : BillReviewCommand;

    /// <summary>Their leaving was a mistake. They get back the bills that nobody was given since. By the hub's rule alone.</summary>
    [Kind("reviews.restore-leads")]
    public sealed record RestoreLeads(MemberId Member) : BillReviewCommand;
}

/// <summary>Everything that can have happened in a review. Kinds are added, never changed: the log keeps them forever.</summary>
public closed record BillReviewEvent
{
    [Kind("reviews.marked.v1")]
    public sealed record Marked(GroupId Area, BillMark Mark) : BillReviewEvent;

    [Kind("reviews.noted.v1")]
    public sealed record Noted(BillId Bill, string Text) : BillReviewEvent;

    [Kind("reviews.assigned.v1")]
    public sealed record Assigned(BillId Bill, MemberId? Lead) : BillReviewEvent
    {
        /// <summary>It came from an import or its undoing, so the lead isn't told.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsImported { get; init; }

        /// <summary>The lead whose leaving office left the bill without one.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public MemberId? Departed { get; init; }
    }
}

/// <summary>A session's marks by area and bill, and the lead lobbyists that bills were assigned to.</summary>
public sealed record BillReview(
    ImmutableDictionary<GroupId, ImmutableDictionary<BillId, BillMark>> Marks, ImmutableDictionary<BillId, MemberId> Leads)
    : IView<BillReview, BillReviewEvent>
{
    /// <summary>Staff's private notes.</summary>
    public ImmutableDictionary<BillId, string> Notes { get; init; } = [];

    /// <summary>The leads who left office, until their bills are assigned again.</summary>
    public ImmutableDictionary<BillId, MemberId> Departed { get; init; } = [];

    public static BillReview Empty { get; } = new([], []);

    public static BillReview Blank(StreamId stream) => Empty;

    public static BillReview Fold(BillReview view, Recorded<BillReviewEvent> recorded) => recorded.Event switch
    {
        BillReviewEvent.Marked e => view with { Marks = view.Marks.SetItem(e.Area, view.In(e.Area).SetItem(e.Mark.Bill, e.Mark)) },
        BillReviewEvent.Assigned e => view with
        {
            Leads = e.Lead is { } lead ? view.Leads.SetItem(e.Bill, lead) : view.Leads.Remove(e.Bill),
            Departed = e.Departed is { } departed ? view.Departed.SetItem(e.Bill, departed) : view.Departed.Remove(e.Bill),
        },
        BillReviewEvent.Noted e => view with { Notes = view.Notes.SetItem(e.Bill, e.Text) },
    };

    public BillMark MarkOf(GroupId area, BillId bill) => In(area).GetValueOrDefault(bill) ?? new(bill, Verdict.Open, "");

    public MemberId? AssignedTo(BillId bill) => Leads.TryGetValue(bill, out var lead) ? lead : null;

    public string NoteOn(BillId bill) => Notes.GetValueOrDefault(bill, "");

    public IEnumerable<GroupId> AreasOf(BillId bill) => Marks.Keys.Where(area => MarkOf(area, bill).Verdict == Verdict.Tracked);

    private ImmutableDictionary<BillId, BillMark> In(GroupId area) => Marks.GetValueOrDefault(area) ?? [];
}

/// <summary>What staff set aside, and their notes, are for staff alone.</summary>
public sealed class BillReviewVisibility : IVisibility<BillReview, BillReviewEvent>
{
    public static BillReview? For(Viewer viewer, BillReview view) => PolicyAreaRights.MayReview(viewer.Profile) ? view : null;

    public static Recorded<BillReviewEvent>? For(Viewer viewer, BillReview view, Recorded<BillReviewEvent> recorded) =>
        For(viewer, view) is null ? null : recorded;
}
