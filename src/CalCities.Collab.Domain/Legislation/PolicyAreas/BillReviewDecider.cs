using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;

namespace CalCities.Collab.PolicyAreas;

/// <summary>The rules of a review: a press changes all its bills or none, and never overwrites a verdict that it didn't show.</summary>
public sealed class BillReviewDecider : IDecider<BillReview, BillReviewCommand, BillReviewEvent>
{
    /// <summary>The dispatcher reads a fact for each bill, and one for the area or the lead.</summary>
    public const int MaxBills = ICommand.MaxNeeds - 1;

    /// <summary>Half a page. All notes of a session are read together.</summary>
    public const int MaxNoteLength = 2_000;

    public static BillReview Initial => BillReview.Empty;

    public static Decision<BillReviewEvent> Decide(BillReview state, BillReviewCommand command, DecisionContext context) => command switch
    {
        BillReviewCommand.Import c => Import(state, c, context),
        BillReviewCommand.EndLeads c => EndLeads(state, c.Member, context),
        BillReviewCommand.RestoreLeads c => RestoreLeads(state, c.Member, context),
        _ when PolicyAreaRights.Review.Validate(Relations.Of(context.Actor)) is { } refusal => refusal,
        BillReviewCommand.Mark c => Mark(state, c, context),
        BillReviewCommand.Assign c => Assign(state, c, context),
        BillReviewCommand.Note c => Note(state, c, context),
    };

    public static BillReview Fold(BillReview state, Recorded<BillReviewEvent> recorded) => BillReview.Fold(state, recorded);

    private static Decision<BillReviewEvent> Mark(BillReview state, BillReviewCommand.Mark c, DecisionContext context)
    {
        if (PolicyAreaRights.NameOf(c.Area, context) is null)
            return PolicyAreaRefusals.NoSuchArea;
        if (c.Changes.IsDefault || !c.Changes.All(change => IsWellFormed(change?.To, context)))
            return PolicyAreaRefusals.NotOfSession;
        var changes = c.Changes.DistinctBy(change => change.To.Bill).Where(change => Now(change) != change.To).ToList();
        if (changes.Exists(change => Now(change).Verdict != change.Shown))
            return PolicyAreaRefusals.ReviewedMeanwhile;
        return Decision<BillReviewEvent>.Accept([.. changes.Select(change => new BillReviewEvent.Marked(c.Area, change.To))]);

        BillMark Now(MarkChange change) => state.MarkOf(c.Area, change.To.Bill);
    }

    private static Decision<BillReviewEvent> Assign(BillReview state, BillReviewCommand.Assign c, DecisionContext context)
    {
        if (c.Bills.IsDefault || c.Bills.Any(bill => FactOf(bill, context) is null))
            return PolicyAreaRefusals.NotOfSession;
        if (c.Lead is { } lead && !PolicyAreaRights.MayLead(lead, context))
            return PolicyAreaRefusals.LeadIsNotStaff;
        if (c.Bills.Any(bill => Edits.WouldOverwrite(c.Replaces, state.AssignedTo(bill)?.Value ?? "", c.Lead?.Value ?? "")))
            return PolicyAreaRefusals.AssignedMeanwhile;
        return Decision<BillReviewEvent>.Accept(
            [.. from bill in c.Bills.Distinct() where state.AssignedTo(bill) != c.Lead select new BillReviewEvent.Assigned(bill, c.Lead)]);
    }

    private static Decision<BillReviewEvent> Note(BillReview state, BillReviewCommand.Note c, DecisionContext context)
    {
        var text = PlainText.Lines(c.Text).Trim();
        if (FactOf(c.Bill, context) is null)
            return PolicyAreaRefusals.NotOfSession;
        if (text.Length > MaxNoteLength)
            return PolicyAreaRefusals.StaffNoteTooLong;
        if (text == state.NoteOn(c.Bill))
            return Decision<BillReviewEvent>.Accept();
        if (c.Shown != state.NoteOn(c.Bill))
            return PolicyAreaRefusals.NotedMeanwhile;
        return new BillReviewEvent.Noted(c.Bill, text);
    }

    private static Decision<BillReviewEvent> Import(BillReview state, BillReviewCommand.Import c, DecisionContext context)
    {
        if (PolicyAreaRights.Import.Validate(Relations.Of(context.Actor)) is { } refusal)
            return refusal;
        if (c.Areas.IsDefault || c.Change is not var (mark, shown) || !IsWellFormed(mark, context))
            return PolicyAreaRefusals.NotOfSession;
        if (mark.Verdict == Verdict.Tracked && c.Areas.Any(area => PolicyAreaRights.NameOf(area, context) is null))
            return PolicyAreaRefusals.NoSuchArea;
        List<BillReviewEvent> events =
        [
            .. from area in c.Areas.Distinct()
               where state.MarkOf(area, mark.Bill).Verdict == shown
               select new BillReviewEvent.Marked(area, mark),
        ];
        // The lead from before an import may have left by the time that it is undone.
        var lead = c.Lead is { } named && PolicyAreaRights.MayLead(named, context) ? c.Lead : null;
        if (state.AssignedTo(mark.Bill) == c.ShownLead && lead != c.ShownLead)
            events.Add(new BillReviewEvent.Assigned(mark.Bill, lead) { IsImported = true });
        return Decision<BillReviewEvent>.Accept([.. events]);
    }

    private static Decision<BillReviewEvent> EndLeads(BillReview state, MemberId member, DecisionContext context)
    {
        if (PolicyAreaRights.FollowDeparture.Validate(Relations.Of(context.Actor)) is { } refusal)
            return refusal;
        var events = BillsOf(member, state.Leads).Select(bill => new BillReviewEvent.Assigned(bill, null) { Departed = member });
        return Decision<BillReviewEvent>.Accept([.. events]);
    }

    private static Decision<BillReviewEvent> RestoreLeads(BillReview state, MemberId member, DecisionContext context)
    {
        if (PolicyAreaRights.FollowDeparture.Validate(Relations.Of(context.Actor)) is { } refusal)
            return refusal;
        var events = BillsOf(member, state.Departed).Select(bill => new BillReviewEvent.Assigned(bill, member));
        return Decision<BillReviewEvent>.Accept([.. events]);
    }

    private static IEnumerable<BillId> BillsOf(MemberId member, ImmutableDictionary<BillId, MemberId> leads) =>
        leads.Where(lead => lead.Value == member).Select(lead => lead.Key).OrderBy(bill => bill.Value, StringComparer.Ordinal);

    private static bool IsWellFormed(BillMark? mark, DecisionContext context) =>
        mark is not null && Enum.IsDefined(mark.Verdict) && FactOf(mark.Bill, context) is { } bill
        && (mark.Rewrite is "" || bill.Prints.Any(print => print.Id == mark.Rewrite));

    private static BillFact? FactOf(BillId bill, DecisionContext context) =>
        bill.Number?.Years == context.To.Key ? context.GetFact<BillFact>(bill.Stream) : null;
}
