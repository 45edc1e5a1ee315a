using System.Collections.Immutable;
using System.Diagnostics;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Meetings;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Positions;

/// <summary>
/// The rules of a position (docs/domain/league.md): staff advise, committees recommend, the Board decides; all is dated, bound to the print that people could know of, and
/// nothing is overwritten.
/// </summary>
public sealed class PositionDecider : IDecider<PositionView, PositionCommand, PositionEvent>
{
    /// <summary>An analysis as packets have it: three pages.</summary>
    public const int MaxAnalysisLength = 10_000;

    public const int MaxWordsLength = 1_000;
    public const int MaxReasonLength = 600;

    /// <summary>What leaves room for the position and its button on a phone's first screen.</summary>
    public const int MaxSummaryLength = 240;

    /// <summary>Of a measure without a text: a session, and the one before it.</summary>
    public const int MaxYears = 4;

    public static PositionView Initial => PositionView.Nothing;

    public static int FoldVersion => 14;

    public static Decision<PositionEvent> Decide(PositionView state, PositionCommand command, Circumstances given) =>
        command switch
        {
            _ when RightFor(command).Against(RelationsOf(given.Actor, command)) is { } refusal => refusal,
            _ when BillOf(given) is null => PositionRefusals.NoSuchMeasure,
            PositionCommand.Resolve c => Resolve(state, c, BillOf(given)!),
            PositionCommand.Conclude c => Conclude(state, c, BillOf(given)!),
            PositionCommand.Resume => state.Conclusion is null ? Decision<PositionEvent>.Accept() : new PositionEvent.Resumed(),
            PositionCommand.CheckFreshness => Staleness.Check(state, BillOf(given)!),
            PositionCommand.Import c => ImportRules.Import(state, c, given, BillOf(given)!),
            PositionCommand.UndoImport c => ImportRules.Undo(state, c, BillOf(given)!),
            PositionCommand.PassOn c => Inheritance.PassOn(state, c, BillOf(given)!),
            PositionCommand.Inherit c => Inheritance.Inherit(state, c, BillOf(given)!),
            not PositionCommand.TakeBackEntry when BillOf(given)!.AgainstOldNumber() is { } renumbered => renumbered,
            PositionCommand.TakeUnderPolicy c when NeedsBoard(new(given.To.Key), state, c.Words?.Position) => PositionRefusals.NeedsBoard,
            _ when given.Actor is Actor.Person by => Decide(state, command, by, given, BillOf(given)!),
            _ => PositionRefusals.OnlyStaff,
        };

    private static Decision<PositionEvent> Decide(PositionView state, PositionCommand command, Actor.Person by, Circumstances given, BillFact bill)
    {
        var latest = FreshnessOf.KnownAt(given.Time, bill.Prints);
        switch (command)
        {
            case PositionCommand.Recommend c:
                var analysis = PlainText.Lines(c.Analysis);
                return c.Words?.AsPosition(MaxWordsLength, mayPend: true) is not { } advice ? PositionRefusals.BadWords
                    : analysis.Length > MaxAnalysisLength ? PositionRefusals.AnalysisTooLong
                    : new PositionEvent.Recommended(bill.Number, advice, analysis, latest, Line(by));
            case PositionCommand.TakeUnderPolicy c:
                var policy = PlainText.Line(c.Policy);
                return c.Words?.AsPosition(MaxWordsLength) is not { } words ? PositionRefusals.BadWords
                    : PlainText.IsBlank(policy) || policy.Length > MaxWordsLength ? PositionRefusals.PolicyMissing
                    : state.InForce is { Kind: WordKind.OfABody } || state.Suspended is not null ? PositionRefusals.BodyDecided
                    : c.IsFirst && state.InForce is not null ? PositionRefusals.HasPosition
                    : new PositionEvent.TakenUnderPolicy(bill.Number, words, policy, latest, Line(by));
            case PositionCommand.EnterDecision c:
                return EnterDecision(state, c, by, given, bill);
            case PositionCommand.TakeBackEntry c:
                var mistake = PlainText.Line(c.Reason);
                return state.Words.FirstOrDefault(word => word.Said == c.Said && word.IsStaffs() && word.Origin is null) is not { } entry
                    ? PositionRefusals.NotEntered
                    : entry.Standing == ResolutionStanding.TakenBack ? Decision<PositionEvent>.Accept()
                    : IsBad(mistake) ? PositionRefusals.TakeBackReason
                    : new PositionEvent.EntryTakenBack(bill.Number, c.Said, entry.By?.Name ?? "Staff", mistake, Line(by))
                    { AsksAgain = state.AskedBefore(entry), StandsAgain = state.Before(entry) };
            case PositionCommand.Confirm c:
                var (reason, direction) = (PlainText.Line(c.Reason), PlainText.Line(c.Direction));
                return state.InForce is null ? PositionRefusals.NothingInForce
                    : state.IsDeclined ? PositionRefusals.Declined
                    : state.FreshnessOn(bill.Prints) switch
                    {
                        Freshness.Fresh => Decision<PositionEvent>.Accept(),
                        Freshness.Replaced => PositionRefusals.CantConfirmReplaced,
                        _ when IsBad(reason) || IsBad(direction) => PositionRefusals.BadReason,
                        _ when c.Shown is { } shown && FreshnessOf.Print(shown, bill.Prints) != Freshness.Fresh => PositionRefusals.AmendedAgain,
                        _ => new PositionEvent.Confirmed(latest, reason, direction, Line(by)),
                    };
            case PositionCommand.AskReaffirmation c:
                return NotOf(state, c.Group) is { } refusal ? refusal
                    : state.FreshnessOn(bill.Prints) == Freshness.Fresh ? PositionRefusals.NotStale
                    : new PositionEvent.ReaffirmationAsked(bill.Number, c.Group, state.InForce!.Words, Byline.Of(by.Standing, c.Group));
            case PositionCommand.Reopen c:
                var why = PlainText.Line(c.Reason);
                return NotOf(state, c.Group) is { } notOf ? notOf
                    : IsBad(why) ? PositionRefusals.BadReason
                    : new PositionEvent.Reopened(bill.Number, c.Group, why, Byline.Of(by.Standing, c.Group));
            case PositionCommand.SetTier c:
                return c.Tier is { } tier && !Enum.IsDefined(tier) ? PositionRefusals.BadWords
                    : c.Tier == state.Tier ? Decision<PositionEvent>.Accept()
                    : new PositionEvent.TierSet(c.Tier, Line(by));
            case PositionCommand.Summarize c:
                var summary = PlainText.Line(c.Text);
                if (summary.Length > MaxSummaryLength)
                    return PositionRefusals.SummaryTooLong;
                return new PositionEvent.Summarized(bill.Number, summary, latest, Line(by));

            case PositionCommand.PutOnBallot c:
                var measure = PlainText.Line(c.Measure);
                return measure.Length > MaxReasonLength ? PositionRefusals.BadMeasure
                    : measure == state.OnBallot ? Decision<PositionEvent>.Accept()
                    : new PositionEvent.PutOnBallot(bill.Number, measure, Line(by));
            default:
                throw new UnreachableException($"No rule for {command.GetType().Name}.");
        }
    }

    /// <summary>Whether staff can't take this position alone. They can watch any measure.</summary>
    public static bool NeedsBoard(BillId bill, PositionView view, Position? position) =>
        position != Position.Watch && (bill.Number?.Rules.NeedsBoard == true || view.OnBallot != "");

    /// <summary>The same entered twice is one.</summary>
    private static Decision<PositionEvent> EnterDecision(PositionView state, PositionCommand.EnterDecision c, Actor.Person by, Circumstances given, BillFact bill)
    {
        var source = PlainText.Line(c.Source);
        var votes = state.Words.Where(word => word is { IsEntered: false, By.Power: GroupPower.Decides } && word.By.Group == c.Group
            && California.Day(word.At) == c.Day && (word.Words.Position, word.Words.Condition) == (c.Words?.Position, c.Words?.Condition));
        if (votes.Any(word => word.Standing == ResolutionStanding.Rejected))
            return PositionRefusals.FailedThatDay;
        return given.Fact<GroupFact>(c.Group.Stream) is not { Power: GroupPower.Recommends or GroupPower.Decides } body ? PositionRefusals.NoSuchBody
            : c.Words?.AsPosition(MaxWordsLength) is not { } words ? PositionRefusals.BadWords
            : c.Day > California.Day(given.Time) || c.Day < (bill.Prints.IsEmpty ? California.Day(given.Time).AddYears(-MaxYears) : bill.Prints[^1].Date) ? PositionRefusals.BadDay
            : c.Print is null || (bill.Prints.IsEmpty ? c.Print.Length > 0 : !bill.Prints.Any(print => print.Id == c.Print && print.Date <= c.Day)) ? PositionRefusals.BadPrint
            : IsBad(source) ? PositionRefusals.SourceMissing
            : state.Words.Any(word => word is { IsEntered: true, Standing: ResolutionStanding.Adopted } && word.By!.Group == c.Group && word.At == PositionWord.On(c.Day) && word.Words == words && word.Print == c.Print) ? Decision<PositionEvent>.Accept()
            : new PositionEvent.DecisionEntered(bill.Number, new(c.Group, body.Name, body.Power), words, c.Day, c.Print, source, c.ForBoard && body.Power == GroupPower.Recommends, Line(by)) { Answers = state.IsAnsweredBy(c.Group, PositionWord.On(c.Day)) };
    }

    /// <summary>A motion that never decided anything leaves no word; a repeat of what stands records nothing.</summary>
    private static Decision<PositionEvent> Resolve(PositionView state, PositionCommand.Resolve c, BillFact bill)
    {
        var known = state.Words.FirstOrDefault(word => word.By?.IsSameAs(c.By) == true);
        var resolved = new PositionEvent.Resolved(bill.Number, c.By, c.Words, c.Standing, FreshnessOf.KnownAt(c.At, bill.Prints), c.At);
        if (known is null && c.Standing == ResolutionStanding.TakenBack)
            return Decision<PositionEvent>.Accept();
        if (known is not null && (known.Standing, known.Words) == (c.Standing, c.Words) && (c.IsRedated || known.By == c.By))
            return c.IsRedated && known.At != c.At ? Redate(state, resolved) : Decision<PositionEvent>.Accept();
        return resolved with
        {
            IsFromPaper = c.IsFromPaper,
            StandsAgain = c.Standing is ResolutionStanding.Rejected or ResolutionStanding.TakenBack ? state.Before(known) : null,
            IsOutdated = c.Standing == ResolutionStanding.Adopted && state.OfCommittees.Any(IsLater),
        };

        bool IsLater(PositionWord word) => word is { IsEntered: false, Standing: ResolutionStanding.Adopted }
            && word.By!.Group == c.By.Group && !word.By.IsSameAs(c.By) && word.At > c.At;
    }

    /// <summary>Another date can change which recommendation is a committee's last, or the print that it is about.</summary>
    private static PositionEvent.Resolved Redate(PositionView state, PositionEvent.Resolved e)
    {
        var (was, now) = (state.ForBoard(e.By.Group), state.Redated(e).ForBoard(e.By.Group));
        return e with { IsRedated = true, StandsAgain = now == was ? null : now };
    }

    /// <summary>
    /// An end is told once, however often the Legislature writes its history anew; a veto may be overridden, and a vetoed bill then dies on its file without being told again.
    /// Of a bill whose subject was replaced since its position was taken, or whose position was not reaffirmed, the league asked nothing.
    /// </summary>
    private static Decision<PositionEvent> Conclude(PositionView state, PositionCommand.Conclude c, BillFact bill) =>
        state.Conclusion?.End == c.End || (state.Conclusion?.End, c.End) is (Ending.Vetoed, Ending.Died) ? Decision<PositionEvent>.Accept()
            : new PositionEvent.Concluded(bill.Number, c.End, c.Words, state.InForce is { } word && !state.IsDeclined && state.FreshnessOn(bill.Prints) != Freshness.Replaced ? new Asked(word.Words, word.By?.Name) : null);

    public static PositionView Fold(PositionView state, Recorded<PositionEvent> recorded) => PositionView.Fold(state, recorded);

    public static Fact? Tell(PositionView state) => DecisionsFact.Of(state, PositionOf(state));

    private static PositionFact? PositionOf(PositionView state)
    {
        if (state.InForce is { } word)
        {
            return new PositionFact(state.Number, word.Words, word.By?.Group, state.Bound!)
            {
                OnBallot = state.BeforeVoters,
                IsDeclined = state.IsDeclined,
                At = state.BoundAt,
            };
        }

        if (state.BeforeVoters.Length == 0)
            return null;
        return new PositionFact(state.Number, new(null, "", ""), null, "") { OnBallot = state.BeforeVoters };
    }

    /// <summary>The bill of this stream, as the command asked for it.</summary>
    private static BillFact? BillOf(Circumstances given) => given.Fact<BillFact>(new BillId(given.To.Key).Stream);

    private static Refusal? NotOf(PositionView state, GroupId group) =>
        state.InForce is null ? PositionRefusals.NothingInForce
        : state.Body != group ? PositionRefusals.OfAnotherBody
        : null;

    private static bool IsBad(string text) => PlainText.IsBlank(text) || text.Length > MaxReasonLength;

    private static Byline Line(Actor.Person by) => Byline.Of(by.Standing, GroupId.Board);

    private static Right RightFor(PositionCommand command) => command switch
    {
        PositionCommand.Resolve or PositionCommand.PassOn or PositionCommand.Inherit => PositionRights.Resolve,
        PositionCommand.Conclude or PositionCommand.Resume or PositionCommand.CheckFreshness => PositionRights.Conclude,
        PositionCommand.AskReaffirmation or PositionCommand.Reopen => PositionRights.Reopen,
        PositionCommand.EnterDecision or PositionCommand.TakeBackEntry => PositionRights.Enter,
        PositionCommand.Import or PositionCommand.UndoImport => PositionImportRights.Deliver,
        _ => PositionRights.Advise,
    };

    private static ActorKinds RelationsOf(Actor actor, PositionCommand command) => (actor, command) switch
    {
        (Actor.Person person, PositionCommand.AskReaffirmation c) => person.Standing.To(c.Group),
        (Actor.Person person, PositionCommand.Reopen c) => person.Standing.To(c.Group),
        _ => Relations.Of(actor),
    };
}

/// <summary>What other slices may know: the position in force, whose decision it is (null: staff's under existing policy), and the print that it was taken or confirmed on. On the ballot there may be none.</summary>
[GenerateSerializer, Immutable, Alias("positions.fact")]
public sealed record PositionFact(string Number, MotionWords Words, GroupId? Group, string Print) : DecisionsFact
{
    /// <summary>The ballot measure that it has become, for which the league asks nobody for letters or calls (Gov. Code 54964); empty otherwise.</summary>
    [Id(4)]
    public string OnBallot { get; init; } = "";

    /// <summary>The body was asked whether it still stands and voted No: until it decides anew, nobody is asked to act for it.</summary>
    [Id(5)]
    public bool IsDeclined { get; init; }

    /// <summary>When it was taken or confirmed on its print, whose words may have been corrected since.</summary>
    [Id(6)]
    public DateTimeOffset? At { get; init; }

    /// <summary>Whether someone who has this position asks the Legislature for anything: with the others go neither letters nor alerts.</summary>
    public static bool Asks(Position? position) => position is not (null or Position.Neutral or Position.Watch or Position.NoPosition or Position.PendingReview);

    /// <summary>True if the position asks for an aye and false for a no. Null for those that ask for neither, such as Watch.</summary>
    public static bool? AsksForAye(Position position) => position switch
    {
        Position.Support or Position.Sponsor => true,
        Position.Oppose or Position.OpposeUnlessAmended => false,
        _ => null,
    };

    /// <summary>A position as a city says it that shares it: it supports what the league sponsors.</summary>
    public static MotionWords Shared(MotionWords words) => words.Position is Position.Sponsor ? words with { Position = Position.Support } : words;

    /// <summary>Whether words ask for the same, condition and all. What a body directs its staff to do is not asked of the Legislature.</summary>
    public bool AsksAs(MotionWords? words) => words is not null && (Shared(words).Position, words.Condition) == (Shared(Words).Position, Words.Condition);

    /// <summary>Whether it holds on the text as it stands: letters and alerts go out only then.</summary>
    public bool IsFreshOn(ImmutableArray<BillPrint> prints) => FreshnessOf.Print(Print, prints, At) == Freshness.Fresh;

    /// <summary>Whether another subject took the place of the one that it was taken on.</summary>
    public bool IsReplacedOn(ImmutableArray<BillPrint> prints) => FreshnessOf.Print(Print, prints) == Freshness.Replaced;

    /// <summary>Whether another subject took the place of the one that the bill had at a time: what was written then is about another thing.</summary>
    public static bool IsReplacedSince(DateTimeOffset at, ImmutableArray<BillPrint> prints) => FreshnessOf.Print(FreshnessOf.KnownAt(at, prints), prints) == Freshness.Replaced;
}
