using System.Diagnostics;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Voting;
using static CalCities.Collab.Positions.PositionDecider;

namespace CalCities.Collab.Positions;

/// <summary>The rules for what staff and chairs do with a bill's position. Their rights are already checked.</summary>
internal sealed class PositionRules(PositionView state, BillFact bill, Actor.Person by, DecisionContext context)
{
    private static Decision<PositionEvent> Unchanged => Decision<PositionEvent>.Accept();

    private string LatestPrint => FreshnessOf.KnownAt(context.Time, bill.Prints);

    private Byline Signed => Byline.Of(by.Profile, GroupId.Board);

    public Decision<PositionEvent> Decide(PositionCommand command)
    {
        if (command is not PositionCommand.TakeBackEntry && bill.ValidateNotRenumbered() is { } renumbered)
            return renumbered;
        return command switch
        {
            PositionCommand.Recommend c => Recommend(c),
            PositionCommand.TakeUnderPolicy c => TakeUnderPolicy(c),
            PositionCommand.EnterDecision c => EnterDecision(c),
            PositionCommand.TakeBackEntry c => TakeBackEntry(c),
            PositionCommand.Confirm c => Confirm(c),
            PositionCommand.AskReaffirmation c => AskReaffirmation(c),
            PositionCommand.Reopen c => Reopen(c),
            PositionCommand.SetTier c => SetTier(c),
            PositionCommand.Summarize c => Summarize(c),
            PositionCommand.PutOnBallot c => PutOnBallot(c),
            PositionCommand.Import or PositionCommand.UndoImport or PositionCommand.Resolve or PositionCommand.Conclude
                or PositionCommand.Resume or PositionCommand.CheckFreshness or PositionCommand.PassOn or PositionCommand.Inherit =>
                throw new UnreachableException($"{command.GetType().Name} is decided earlier."),
        };
    }

    private static bool IsReason(string text) => !PlainText.IsBlank(text) && text.Length <= MaxReasonLength;

    private Decision<PositionEvent> Recommend(PositionCommand.Recommend c)
    {
        var analysis = PlainText.Lines(c.Analysis);
        if (c.Words?.AsPosition(MaxWordsLength, mayPend: true) is not { } advice)
            return PositionRefusals.BadWords;
        if (analysis.Length > MaxAnalysisLength)
            return PositionRefusals.AnalysisTooLong;
        if (Edits.WouldOverwrite(c.Replaces, state.StaffText(), PositionView.TextOf(advice, analysis)))
            return Edits.SavedMeanwhile;
        return new PositionEvent.Recommended(bill.Number, advice, analysis, LatestPrint, Signed);
    }

    private Decision<PositionEvent> TakeUnderPolicy(PositionCommand.TakeUnderPolicy c)
    {
        var policy = PlainText.Line(c.Policy);
        if (NeedsBoard(new(context.To.Key), state, c.Words?.Position))
            return PositionRefusals.NeedsBoard;
        if (c.Words?.AsPosition(MaxWordsLength) is not { } words)
            return PositionRefusals.BadWords;
        if (PlainText.IsBlank(policy) || policy.Length > MaxWordsLength)
            return PositionRefusals.PolicyMissing;
        if (state.InForce is { Kind: PositionEntryKind.OfABody } || state.Suspended is not null)
            return PositionRefusals.BodyDecided;
        if (c.IsFirst && state.InForce is not null)
            return PositionRefusals.HasPosition;
        if (StandsAlready(words, policy))
            return PositionRefusals.SamePosition;
        if (Edits.WouldOverwrite(c.Replaces, state.StaffText(), PositionView.TextOf(words, policy)))
            return Edits.SavedMeanwhile;
        return new PositionEvent.TakenUnderPolicy(bill.Number, words, policy, LatestPrint, Signed);
    }

    /// <summary>On a newer text, or under another policy, the same words are a new decision.</summary>
    private bool StandsAlready(MotionWords words, string policy) => state.InForce is { } taken
        && (taken.Words, taken.Note, state.Bound) == (words, policy, LatestPrint) && state.FreshnessOn(bill.Prints) == Freshness.Fresh;

    private Decision<PositionEvent> EnterDecision(PositionCommand.EnterDecision c)
    {
        var source = PlainText.Line(c.Source);
        if (FailedInTheHub(c))
            return PositionRefusals.FailedThatDay;
        if (context.GetFact<GroupFact>(c.Group.Stream) is not { Power: GroupPower.Recommends or GroupPower.Decides } body)
            return PositionRefusals.NoSuchBody;
        if (c.Words?.AsPosition(MaxWordsLength) is not { } words)
            return PositionRefusals.BadWords;
        if (!CouldBeDecidedOn(c.Day))
            return PositionRefusals.BadDay;
        if (!WasInPrint(c.Print, c.Day))
            return PositionRefusals.BadPrint;
        if (!IsReason(source))
            return PositionRefusals.SourceMissing;
        if (IsEntered(c, words))
            return Unchanged;
        var isForBoard = c.ForBoard && body.Power == GroupPower.Recommends;
        return new PositionEvent.DecisionEntered(
            bill.Number, new(c.Group, body.Name, body.Power), words, c.Day, c.Print, source, isForBoard, Signed)
        {
            Answers = state.IsAnsweredBy(c.Group, PositionEntry.On(c.Day)),
        };
    }

    /// <summary>An entry can't overturn the hub's own record of that day's vote.</summary>
    private bool FailedInTheHub(PositionCommand.EnterDecision c) => state.Entries.Any(word =>
        word is { IsEntered: false, By.Power: GroupPower.Decides, Standing: ResolutionStatus.Rejected }
        && (word.By.Group, California.Day(word.At)) == (c.Group, c.Day)
        && (word.Words.Position, word.Words.Condition) == (c.Words?.Position, c.Words?.Condition));

    private bool CouldBeDecidedOn(DateOnly day)
    {
        var today = California.Day(context.Time);
        return day <= today && day >= (bill.Prints is [.., var first] ? first.Date : today.AddYears(-MaxYears));
    }

    /// <summary>A measure without a text takes an empty id.</summary>
    private bool WasInPrint(string? id, DateOnly day) =>
        bill.Prints.IsEmpty ? id is "" : bill.Prints.Any(print => print.Id == id && print.Date <= day);

    private bool IsEntered(PositionCommand.EnterDecision c, MotionWords words) => state.Entries.Any(word =>
        word is { IsEntered: true, Standing: ResolutionStatus.Adopted }
        && (word.By!.Group, word.At, word.Words, word.Print) == (c.Group, PositionEntry.On(c.Day), words, c.Print));

    private Decision<PositionEvent> TakeBackEntry(PositionCommand.TakeBackEntry c)
    {
        var reason = PlainText.Line(c.Reason);
        if (state.Entries.FirstOrDefault(word => word.Said == c.Said && word.IsStaffs() && word.Origin is null) is not { } entry)
            return PositionRefusals.NotEntered;
        if (entry.Standing == ResolutionStatus.TakenBack)
            return Unchanged;
        if (!IsReason(reason))
            return PositionRefusals.TakeBackReason;
        return new PositionEvent.EntryTakenBack(bill.Number, c.Said, entry.By?.Name ?? "Staff", reason, Signed)
        {
            AsksAgain = state.RequestReopenedWithout(entry),
            StandsAgain = state.RecommendationRestoredWithout(entry),
        };
    }

    private Decision<PositionEvent> Confirm(PositionCommand.Confirm c)
    {
        var (reason, direction, freshness) = (PlainText.Line(c.Reason), PlainText.Line(c.Direction), state.FreshnessOn(bill.Prints));
        if (state.InForce is null)
            return PositionRefusals.NothingInForce;
        if (state.IsDeclined)
            return PositionRefusals.Declined;
        if (freshness == Freshness.Fresh)
            return Unchanged;
        if (freshness == Freshness.Replaced)
            return PositionRefusals.CantConfirmReplaced;
        if (!IsReason(reason) || !IsReason(direction))
            return PositionRefusals.BadReason;
        if (c.Shown is { } shown && FreshnessOf.Print(shown, bill.Prints) != Freshness.Fresh)
            return PositionRefusals.AmendedAgain;
        return new PositionEvent.Confirmed(LatestPrint, reason, direction, Signed);
    }

    private Decision<PositionEvent> AskReaffirmation(PositionCommand.AskReaffirmation c)
    {
        if (ValidateAsking(c.Group) is { } refusal)
            return refusal;
        if (state.FreshnessOn(bill.Prints) == Freshness.Fresh)
            return PositionRefusals.NotStale;
        return new PositionEvent.ReaffirmationAsked(bill.Number, c.Group, state.InForce!.Words, Byline.Of(by.Profile, c.Group));
    }

    private Decision<PositionEvent> Reopen(PositionCommand.Reopen c)
    {
        var reason = PlainText.Line(c.Reason);
        if (ValidateAsking(c.Group) is { } refusal)
            return refusal;
        if (!IsReason(reason))
            return PositionRefusals.BadReason;
        return new PositionEvent.Reopened(bill.Number, c.Group, reason, Byline.Of(by.Profile, c.Group));
    }

    /// <summary>Only the body whose position is in force is asked to decide again.</summary>
    private Refusal? ValidateAsking(GroupId group)
    {
        if (state.InForce is null)
            return PositionRefusals.NothingInForce;
        return state.Body == group ? null : PositionRefusals.OfAnotherBody;
    }

    private Decision<PositionEvent> SetTier(PositionCommand.SetTier c)
    {
        if (c.Tier is { } tier && !Enum.IsDefined(tier))
            return PositionRefusals.BadWords;
        return c.Tier == state.Tier ? Unchanged : new PositionEvent.TierSet(c.Tier, Signed);
    }

    private Decision<PositionEvent> Summarize(PositionCommand.Summarize c)
    {
        var summary = PlainText.Line(c.Text);
        if (summary.Length > MaxSummaryLength)
            return PositionRefusals.SummaryTooLong;
        if (Edits.WouldOverwrite(c.Replaces, state.Summary?.Text ?? "", summary))
            return Edits.SavedMeanwhile;
        return new PositionEvent.Summarized(bill.Number, summary, LatestPrint, Signed);
    }

    private Decision<PositionEvent> PutOnBallot(PositionCommand.PutOnBallot c)
    {
        var measure = PlainText.Line(c.Measure);
        if (measure.Length > MaxReasonLength)
            return PositionRefusals.BadMeasure;
        if (Edits.WouldOverwrite(c.Replaces, state.OnBallot, measure))
            return Edits.SavedMeanwhile;
        return measure == state.OnBallot ? Unchanged : new PositionEvent.PutOnBallot(bill.Number, measure, Signed);
    }
}
