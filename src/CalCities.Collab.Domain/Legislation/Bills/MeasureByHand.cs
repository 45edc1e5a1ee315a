using System.Collections.Immutable;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Bills;

/// <summary>What staff know of a measure that they entered: from whom it is ("Air Resources Board"), its docket or the author's own number, until when comments are taken, and its official page; any but the first may be empty.</summary>
[GenerateSerializer, Immutable, Alias("bills.measure-facts")]
public sealed record MeasureFacts(string From, string Docket, DateTimeOffset? CommentsDue, string Address);

/// <summary>A version's text as a file: its name, and the hash under which it is kept.</summary>
[GenerateSerializer, Immutable, Alias("bills.measure-file")]
public sealed record MeasureFile(string Name, string Hash);

/// <summary>The rules of a measure that staff enter. It has the events that a bill has, so lists, threads, positions and agendas know it without being told.</summary>
public sealed partial class BillDecider
{
    public const int MaxSubjectLength = 300;
    public const int MaxActionLength = 600;

    private static Decision<BillEvent> ByHand(BillView state, BillCommand command, Circumstances given)
    {
        if (given.Actor is not Actor.Person by || BillRights.Enter.Against(Relations.Of(given.Actor)) is not null)
            return BillRefusals.OnlyStaff;
        var line = Byline.Of(by.Standing, Groups.GroupId.Board);
        if (command is BillCommand.Enter enter)
            return enter.Number is null || BillNumber.Of(enter.Number.Id) != enter.Number || enter.Number.Kind is null || enter.Number.Id.Value != given.To.Key ? BillRefusals.NotByHand
                : state.Number is not null ? BillRefusals.EnteredAlready
                : Cleaned(enter.Subject, enter.Facts) is not { } clean ? BillRefusals.BadMeasure
                : Decision<BillEvent>.Accept(
                    new BillEvent.Introduced(enter.Number), new BillEvent.Titled(clean.Subject), new BillEvent.Described(clean.Facts, line),
                    new BillEvent.HistoryTold([new(California.Day(given.Time), null, "Entered by league staff.", null, null, null, null, null)]), new BillEvent.Placed(PlaceOf(clean.Facts, Measures.UnderWay)));
        if (state is not { Number.Kind: not null, Facts: { } facts, Place: { } place })
            return BillRefusals.NotByHand;
        switch (command)
        {
            case BillCommand.Describe c:
                if (Cleaned(c.Subject, c.Facts) is not { } clean)
                    return BillRefusals.BadMeasure;
                if (c.Shown is { } shown && (shown.Subject, shown.Facts) != (state.Subject, facts))
                    return BillRefusals.CorrectedMeanwhile;
                var now = PlaceOf(clean.Facts, place.Status!);
                return Decision<BillEvent>.Accept([
                    .. clean.Subject == state.Subject ? (ReadOnlySpan<BillEvent>)[] : [new BillEvent.Titled(clean.Subject)],
                    .. clean.Facts == facts ? (ReadOnlySpan<BillEvent>)[] : [new BillEvent.Described(clean.Facts, line)],
                    .. now == place ? (ReadOnlySpan<BillEvent>)[] : [new BillEvent.Placed(now)]]);

            case BillCommand.AddVersion c:
                var (name, file) = (PlainText.Line(c.Name), c.File is null ? null : c.File with { Name = PlainText.Line(c.File.Name) });
                if (IsBad(name, MaxSubjectLength) || file is null || IsBad(file.Name, MaxSubjectLength) || file.Hash is not { Length: 64 } || !file.Hash.All(char.IsAsciiHexDigitLower) || !IsDay(c.On, given))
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
                var version = new BillVersion($"{state.Number.Id}-{order}", order, c.On, order == 99 ? name : $"Amended: {name}", null, null, null, null, null, null, null);
                return Decision<BillEvent>.Accept(new BillEvent.Printed(version), new BillEvent.Filed(version.Id, file, line));

            case BillCommand.Note c:
                var text = PlainText.Line(c.Text);
                if (IsBad(text, MaxActionLength) || !IsDay(c.On, given) || (c.End is { } end && !Enum.IsDefined(end)))
                    return BillRefusals.BadNote;
                if (state.History.Length >= BillObservation.MaxActions)
                    return BillRefusals.TooMuch;
                var status = c.End switch { null => place.Status!, MeasureEnd.Adopted => "Adopted", MeasureEnd.NotAdopted => "Not adopted", _ => Measures.UnderWay };
                // What ended it by mistake stays in its history, and ends nothing any more.
                var before = c.End == MeasureEnd.TakenBack ? state.History.Select(action => action with { Status = null }) : state.History;
                var told = new BillEvent.HistoryTold([.. before.Append(new BillAction(c.On, null, text, null, null, null, null, c.End is null or MeasureEnd.TakenBack ? null : status)).OrderBy(action => action.Date)]);
                return status == place.Status ? told : Decision<BillEvent>.Accept(told, new BillEvent.Placed(place with { Status = status }));

            default:
                throw new System.Diagnostics.UnreachableException($"No rule for {command.GetType().Name}.");
        }
    }

    private static BillPlace PlaceOf(MeasureFacts facts, string status) => new(null, null, null, status, facts.Docket.Length > 0 ? $"{facts.From}, {facts.Docket}" : facts.From, null, null);

    private static (string Subject, MeasureFacts Facts)? Cleaned(string? subject, MeasureFacts? facts)
    {
        if (facts is null)
            return null;
        var clean = facts with { From = PlainText.Line(facts.From), Docket = PlainText.Line(facts.Docket), Address = PlainText.Line(facts.Address) };
        return IsBad(PlainText.Line(subject), MaxSubjectLength) || IsBad(clean.From, MaxSubjectLength) || clean.Docket.Length > MaxSubjectLength || clean.Address.Length > MaxActionLength
            || (clean.Address.Length > 0 && !(Uri.TryCreate(clean.Address, UriKind.Absolute, out var address) && address.Scheme is "https" or "http")) ? null : (PlainText.Line(subject), clean);
    }

    private static bool IsBad(string text, int most) => PlainText.IsBlank(text) || text.Length > most;

    /// <summary>Nothing is entered that has not happened yet.</summary>
    private static bool IsDay(DateOnly day, Circumstances given) => day.Year > 1900 && day <= California.Day(given.Time);
}

/// <summary>How a measure that staff entered can end.</summary>
[GenerateSerializer, Alias("bills.measure-end")]
public enum MeasureEnd
{
    Adopted = 0,
    NotAdopted = 1,
    /// <summary>It goes on: that it had ended was a mistake.</summary>
    TakenBack = 2,
}
