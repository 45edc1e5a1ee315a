using System.Diagnostics;
using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Bills;

/// <summary>The rules of a measure that staff enter. It has a bill's events, so lists, threads and agendas treat it as one.</summary>
public sealed partial class BillDecider
{
    public const int MaxSubjectLength = 300;
    public const int MaxActionLength = 600;

    /// <summary>What the heading of a letter has room for.</summary>
    public const int MaxRecipientLines = 6, MaxRecipientLineLength = 120;

    private static Decision<BillEvent> ByHand(BillView state, BillCommand command, DecisionContext context)
    {
        if (context.Actor is not Actor.Person person || !BillRights.Enter.Allows(Relations.Of(context.Actor)))
            return BillRefusals.OnlyStaff;
        var by = Byline.Of(person.Profile, Groups.GroupId.Board);
        return command switch
        {
            BillCommand.Enter c => Enter(state, c, by, context),
            _ when state.Facts is null => BillRefusals.NotByHand,
            BillCommand.Renumber c => Renumbering.Renumber(state, c, by, context),
            _ when state.Successor is { } successor => BillRefusals.Renumbered(successor),
            BillCommand.Describe c => Describe(state, c, by),
            BillCommand.AddVersion c => AddVersion(state, c, by, context),
            BillCommand.Note c => Note(state, c, by, context),
            BillCommand.Observe or BillCommand.EndSession or BillCommand.CheckDeadlines
                or BillCommand.RuleOnRewrite or BillCommand.TakeOver =>
                throw new UnreachableException($"{command.GetType().Name} is decided earlier."),
        };
    }

    private static Decision<BillEvent> Enter(BillView state, BillCommand.Enter c, Byline by, DecisionContext context)
    {
        if (new BillId(context.To.Key).Number is not { Kind: not null } number || c.Number != number)
            return BillRefusals.NotByHand;
        if (state.Number is not null)
            return BillRefusals.EnteredAlready;
        if (c.Facts is null)
            return BillRefusals.BadMeasure;
        var (subject, facts) = (PlainText.Line(c.Subject), Cleaned(c.Facts, known: null));
        if (Validate(subject, facts, number.Rules) is { } refusal)
            return refusal;
        return Decision<BillEvent>.Accept(
            new BillEvent.Introduced(number), new BillEvent.Titled(subject), new BillEvent.Described(facts, by),
            new BillEvent.HistoryTold([Step(California.Day(context.Time), "Entered by league staff.")]),
            new BillEvent.Placed(PlaceOf(facts, Measures.UnderWay)));
    }

    private static Decision<BillEvent> Describe(BillView state, BillCommand.Describe c, Byline by)
    {
        if (c.Facts is null)
            return BillRefusals.BadMeasure;
        var (subject, facts) = (PlainText.Line(c.Subject), Cleaned(c.Facts, state.Facts));
        if (Validate(subject, facts, state.Number!.Rules) is { } refusal)
            return refusal;
        if (c.Shown is { Facts: not null } shown && (shown.Subject, Cleaned(shown.Facts, state.Facts)) != (state.Subject, state.Facts))
            return BillRefusals.CorrectedMeanwhile;
        List<BillEvent> changes = [];
        if (subject != state.Subject)
            changes.Add(new BillEvent.Titled(subject));
        if (facts != state.Facts)
            changes.Add(new BillEvent.Described(facts, by));
        if (PlaceOf(facts, state.Place!.Status!) is var place && place != state.Place)
            changes.Add(new BillEvent.Placed(place));
        return Decision<BillEvent>.Accept([.. changes]);
    }

    private static Decision<BillEvent> AddVersion(BillView state, BillCommand.AddVersion c, Byline by, DecisionContext context)
    {
        if (c.File is not { Hash.Length: 64 } || !c.File.Hash.All(char.IsAsciiHexDigitLower))
            return BillRefusals.BadVersion;
        var (name, file) = (PlainText.Line(c.Name), c.File with { Name = PlainText.Line(c.File.Name) });
        if (!PlainText.Fits(name, MaxSubjectLength) || !PlainText.Fits(file.Name, MaxSubjectLength) || !HasCome(c.On, context))
            return BillRefusals.BadVersion;
        var latest = state.Versions.FirstOrDefault();
        if (latest is not null && state.Files.GetValueOrDefault(latest.Id) == file)
            return Decision<BillEvent>.Accept();
        if (c.On < latest?.Date)
            return BillRefusals.EarlierVersion;
        // Counted down as the Legislature does; a later text is an amendment, which makes positions stale.
        var order = (latest?.Order ?? 100) - 1;
        if (order < 1)
            return BillRefusals.TooMuch;
        // Without a subject: staff may correct it between two versions, which replaces nothing.
        var version = new BillVersion(
            $"{state.Number!.Id}-{order}", order, c.On, order == 99 ? name : $"Amended: {name}", null, null, null, null, null, null, null);
        return Decision<BillEvent>.Accept(new BillEvent.Printed(version), new BillEvent.Filed(version.Id, file, by));
    }

    private static Decision<BillEvent> Note(BillView state, BillCommand.Note c, Byline by, DecisionContext context)
    {
        var (text, place) = (PlainText.Line(c.Text), state.Place!);
        if (!PlainText.Fits(text, MaxActionLength) || !HasCome(c.On, context) || (c.End is { } end && !Enum.IsDefined(end)))
            return BillRefusals.BadNote;
        if (state.History.Length >= BillObservation.MaxActions)
            return BillRefusals.TooMuch;
        var staged = Describe(state, new(state.Subject, state.Facts! with { Stage = c.Stage }), by);
        if (staged.Refusal is { } refusal)
            return refusal;
        var ending = c.End switch { MeasureEnd.Adopted => "Adopted", MeasureEnd.NotAdopted => "Not adopted", _ => null };
        var status = c.End is null ? place.Status : ending ?? Measures.UnderWay;
        // What ended it by mistake stays in its history, and ends nothing any more.
        var before = c.End == MeasureEnd.TakenBack ? state.History.Select(action => action with { Status = null }) : state.History;
        var history = before.Append(Step(c.On, text) with { Status = ending }).OrderBy(action => action.Date);
        var events = staged.Events.Add(new BillEvent.HistoryTold([.. history]));
        if (status != place.Status)
            events = events.Add(new BillEvent.Placed(place with { Status = status }));
        return Decision<BillEvent>.Accept(events);
    }

    private static BillAction Step(DateOnly day, string text) => new(day, null, text, null, null, null, null, null);

    private static BillPlace PlaceOf(MeasureFacts facts, string status) =>
        new(null, null, null, status, facts.Docket.Length > 0 ? $"{facts.From}, {facts.Docket}" : facts.From, null, null);

    private static MeasureFacts Cleaned(MeasureFacts typed, MeasureFacts? known)
    {
        var lines = PlainText.Lines(typed.Recipient ?? known?.Recipient).Split('\n').Select(PlainText.Line);
        var recipient = string.Join('\n', lines.Where(line => !PlainText.IsBlank(line)));
        return new(PlainText.Line(typed.From), PlainText.Line(typed.Docket), typed.CommentsDue, PlainText.Line(typed.Address))
        {
            Stage = typed.Stage == MeasureStage.NotStated ? null : typed.Stage ?? known?.Stage,
            Recipient = recipient == "" ? null : recipient,
        };
    }

    private static Refusal? Validate(string subject, MeasureFacts facts, MeasureRules rules)
    {
        var isLink = Uri.TryCreate(facts.Address, UriKind.Absolute, out var address) && address.Scheme is "https" or "http";
        if (!PlainText.Fits(subject, MaxSubjectLength) || !PlainText.Fits(facts.From, MaxSubjectLength)
            || facts.Docket.Length > MaxSubjectLength || facts.Address.Length > MaxActionLength || (facts.Address != "" && !isLink))
            return BillRefusals.BadMeasure;
        if (facts.Stage is { } stage && !rules.Stages.Contains(stage))
            return BillRefusals.BadStage;
        var lines = facts.Recipient?.Split('\n') ?? [];
        if (lines.Length > MaxRecipientLines || lines.Any(line => line.Length > MaxRecipientLineLength))
            return BillRefusals.BadRecipient;
        return null;
    }

    private static bool HasCome(DateOnly day, DecisionContext context) => day.Year > 1900 && day <= California.Day(context.Time);
}
