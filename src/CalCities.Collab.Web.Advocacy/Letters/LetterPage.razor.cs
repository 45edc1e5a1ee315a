using System.Globalization;
using CalCities.Collab.Alerts;
using CalCities.Collab.BillLists;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;
using CalCities.Collab.Legislators;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Presses;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.Papers;
using CalCities.Collab.Positions;
using CalCities.Collab.Security;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Letters;

/// <summary>One letter of a city: its own officials fill it in, finish it and say that it was sent; others read it then.</summary>
public sealed partial class LetterPage : LiveComponent
{
    private const string Portal = "https://calegislation.lc.ca.gov/Advocates/";

    // Two fields of the form make one authority. Braces stand in no question's name.
    private const string ByField = "{authority}", DayField = "{authority-day}";

    private readonly Sending sending = new(), saving = new();
    private readonly SemaphoreSlim turn = new(1, 1);

    /// <summary>By field: what is typed and the hub doesn't have, and what this page has saved last.</summary>
    private readonly Dictionary<string, string> typed = new(StringComparer.Ordinal), saved = new(StringComparer.Ordinal);

    /// <summary>Fields that a colleague has changed while one wrote there.</summary>
    private readonly HashSet<string> contested = new(StringComparer.Ordinal);
    private KeptFields? fields;
    private Watch<CityLetters>? letters;
    private Watch<AlertView>? alerts;
    private Watch<BillView>? bill;
    private Watch<LegislatureView>? legislature;
    private Watch<PositionView>? position;
    private Watch<Stationery>? stationery;
    private IndexWatch<HearingList>? hearings;
    private IndexWatch<LetterRules>? rules;
    private Watch<LegislativeCalendar>? calendar;
    private (Letter? Of, IReadOnlyDictionary<string, string> Values) known = (null, ImmutableDictionary<string, string>.Empty);
    private DateOnly? day;

    /// <summary>The legislative platform that the city's last letter cited, if it cited one.</summary>
    private Authority? platform;
    private bool looked;

    [Parameter, EditorRequired] public required string Bill { get; set; }
    [Parameter, EditorRequired] public required string City { get; set; }
    [Parameter, EditorRequired] public required string Number { get; set; }

    [Inject] private HearingQueries Hearings { get; set; } = null!;
    [Inject] private BillListQueries Lists { get; set; } = null!;
    [Inject] private LetterQueries Letters { get; set; } = null!;
    [Inject] private LiveTopics Views { get; set; } = null!;

    private CityLettersId Id => CityLettersId.Of(new(City), new(Bill));
    private CityLetters? View => letters?.View;
    private Letter? Letter => int.TryParse(Number, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? View?.Find(number) : null;
    private string Here => LetterWords.Address(Id, Letter!.Id);
    private bool MayWrite => letters?.Viewer is { } viewer && LetterRights.MayWriteFor(viewer.Profile, Id.City);
    private BillFact Measure => (BillFact)BillDecider.GetFact(bill!.View!)!;
    private Refusal? Against => position is { View: null, State: not LiveState.Live } ? null : View!.Validate(Letter!, Measure, PositionDecider.GetFact(position?.View ?? PositionView.Nothing) as PositionFact);

    /// <summary>The letter with what is being typed in it.</summary>
    private Letter Now => typed.Count == 0 || Letter!.Stage is not LetterStage.Draft ? Letter!
        : Letter with { Answers = Letter.Answers.SetItems(typed.Where(answer => !IsOfAuthority(answer.Key))), Authority = typed.Keys.Any(IsOfAuthority) ? Typed() : Letter.Authority };

    private string[] Missing => [.. Now.Missing];
    private Legislature Legislature => (legislature?.View ?? LegislatureView.Empty).Lookup();
    private Citation Cites => LetterFiles.CitesOf(Now, Measure, stationery?.View ?? Stationery.None, Legislature);
    private Paper Paper => LetterFiles.PaperOf(Now, Cites, Against, Clock.GetUtcNow());

    /// <summary>Whether the bill has left whom the letter is to.</summary>
    private bool IsPassedBy => !Measure.HasEnded && hearings?.Result is { } known
        && !LetterWay.All(bill!.View!, Clock.GetUtcNow(), known).Concat(LetterWay.AskedFor(alerts?.View)).Any(Letter!.To.IsSameAs);

    /// <summary>What the hub has, by field: one object a letter as it stands.</summary>
    private IReadOnlyDictionary<string, string> Values
    {
        get
        {
            if (!ReferenceEquals(known.Of, Letter))
            {
                var authority = Letter!.Authority;
                known = (Letter, Letter.Answers.SetItem(ByField, authority?.Kind.ToString() ?? "")
                    .SetItem(DayField, authority?.On.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture) ?? ""));
            }

            return known.Values;
        }
    }

    protected override async Task Follow()
    {
        day ??= California.Day(Clock.GetUtcNow());
        if (BillNumber.Of(new(Bill)) is not null && Id.Stream.IsWellFormed())
        {
            letters = await Watch(Id);
            position = await Watch(PositionId.Of(Id.Bill));
            hearings = await WatchIndex(HearingQueries.TopicOf(Id.Bill), "rows", cancel => Hearings.Of(Id.Bill, cancel), static (_, all) => all);
            rules = await WatchIndex(HearingQueries.TopicOfLetterRules, "all", Hearings.LetterRules, static (_, all) => all);
            legislature = await Watch(LegislatureId.California);
            calendar = await Watch(CalendarId.Legislature);
            alerts = await Watch(AlertId.Of(Id.Bill));
            if (StationeryId.Of(Id.City).Stream.IsWellFormed())
                stationery = await Watch(StationeryId.Of(Id.City));
            bill = await Watch(Id.Bill);
            if (!looked && MayWrite && Letter is { Stage: LetterStage.Draft, Authority: null, IsOfLeague: false })
                platform = await LastPlatform();
        }

        looked = true;
    }

    private async Task<Authority?> LastPlatform()
    {
        if ((await Letters.SentBy(Id.City, Gone)).Rows is not [var last, ..])
            return null;
        var sent = await Views.Read(CityLettersId.Of(last.City, last.Bill), letters!.Viewer!, Gone);
        return sent.View?.Find(last.Letter)?.Authority is { Kind: AuthorityKind.Platform } authority ? authority : null;
    }

    private async Task UsePlatform(Authority authority)
    {
        await LastTyped();
        if (!await Send(new LetterCommand.Authorise(Letter!.Id, authority), "The letter cites your platform."))
            return;
        foreach (var field in new[] { ByField, DayField })
        {
            typed.Remove(field);
            await fields!.Drop(field);
        }
    }

    /// <summary>Whether the draft only waits for the league's word on a new text.</summary>
    private static bool IsWaiting(Refusal why) => why == LetterRefusals.Stale || why == LetterRefusals.Replaced;

    /// <summary>Whether the letter cites a text that the bill no longer has.</summary>
    private bool IsOutdated(LetterStage.Finished finished) => Measure.Prints.TakeWhile(print => print.Id != finished.Cites.Print).Any(print => print.IsNewText);

    private static bool IsOfAuthority(string field) => field is ByField or DayField;

    private void Type(string field, string text)
    {
        // It may be told after it was kept, and be taken back to what the hub has.
        if (saved.GetValueOrDefault(field) == text || Values.GetValueOrDefault(field, "") == text)
            typed.Remove(field);
        else
            typed[field] = text;
        StateHasChanged();
    }

    /// <summary>One after the other: what was typed last stands at the end. Was: what stood in the field when it was begun.</summary>
    private async Task<KeptFields.KeptField> Keep(string field, string text, string? was)
    {
        typed[field] = text;
        await turn.WaitAsync(Gone);
        try
        {
            if (Letter is not { Stage: LetterStage.Draft } letter)
                return new(false, null);
            if (IsOfAuthority(field) && (contested.Contains(ByField) || WasChangedMeanwhile(field, text, was)))
            {
                contested.Add(ByField);
                StateHasChanged();
                return new(false, null);
            }

            KeyValuePair<string, string>[] sent = IsOfAuthority(field) ? [.. typed.Where(one => IsOfAuthority(one.Key))] : [new(field, text)];
            // What this page has saved is no colleague's, though the browser may not have heard of it.
            LetterCommand? command = !IsOfAuthority(field) ? new LetterCommand.Fill(letter.Id, field, text) { Was = saved.GetValueOrDefault(field)?.Trim() == letter.Answer(field) ? letter.Answer(field) : was }
                : Typed() is { } authority ? new LetterCommand.Authorise(letter.Id, authority) : null;
            var isSaved = command is not null && await saving.Send(command, (id, asked) => Execute(Id, id, asked), "");
            // Without an answer the browser keeps the text and says that it is not saved yet.
            var refusal = command is null || saving.Refused == WebRefusals.NotReached ? null : saving.Refused;
            if (refusal == LetterRefusals.AnswerChanged)
                contested.Add(field);
            foreach (var (kept, now) in isSaved ? sent : [])
            {
                saved[kept] = now;
                contested.Remove(kept);
                if (typed.GetValueOrDefault(kept) == now)
                    typed.Remove(kept);
            }

            StateHasChanged();
            return new(isSaved, refusal == LetterRefusals.AnswerChanged ? null : refusal?.Sentence);
        }
        finally
        {
            turn.Release();
        }
    }

    /// <summary>Whether a colleague has saved something else in the field since its writer began.</summary>
    private bool WasChangedMeanwhile(string field, string text, string? was)
    {
        var now = Values[field];
        return was is not null && now != was && now != text && now != saved.GetValueOrDefault(field);
    }

    private string SavedIn(string field) => field == ByField ? LetterPaper.AuthorityOf(Letter!) : Letter!.Answer(field);

    private Task<KeptFields.KeptField> KeepMine(string field)
    {
        if (field == ByField)
            contested.Remove(field);
        var theirs = Values.GetValueOrDefault(field, "");
        return Keep(field, typed.GetValueOrDefault(field, theirs), theirs);
    }

    private async Task TakeTheirs(string field)
    {
        await LastTyped();
        contested.Remove(field);
        string[] parts = field == ByField ? [ByField, DayField] : [field];
        foreach (var part in parts)
        {
            typed.Remove(part);
            await fields!.Drop(part);
        }
    }

    /// <summary>The authority as it stands in the form; null until both its parts do. The day of another kind is not this one's.</summary>
    private Authority? Typed() =>
        typed.GetValueOrDefault(ByField, Values[ByField]) is var by && Enum.TryParse<AuthorityKind>(by, out var kind)
        && DateOnly.TryParseExact(typed.GetValueOrDefault(DayField, by == Values[ByField] ? Values[DayField] : ""), "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var on) ? new(kind, on) : null;

    private async Task Finish()
    {
        await LastTyped();
        if (typed.Count > 0 && typed.Keys.All(IsOfAuthority))
            sending.Refuse("Fill in both “Authority for this position” and “Date of the council’s action”, then finish the letter.");
        else if (typed.Count > 0)
            sending.Refuse($"Not saved yet: {string.Join("; ", typed.Keys.Select(field => IsOfAuthority(field) ? LetterText.ItsAuthority : LetterText.NameOf(field)).Distinct(StringComparer.Ordinal))}. Check it, then finish the letter.");
        else if (Against is null && await OtherPositions.Validate(Id, Letter!, letters!.Viewer, Lists, Views, Gone) is { } refusal)
            sending.Refuse(refusal);
        else
            await Send(new LetterCommand.Finish(Letter!.Id), "The letter is finished.");
    }

    /// <summary>What was typed before a button was pressed goes first.</summary>
    private async Task LastTyped()
    {
        await turn.WaitAsync(Gone);
        turn.Release();
    }

    private Task<bool> Reopen() => Send(new LetterCommand.Reopen(Letter!.Id), "It is a draft again.");

    private async Task MarkSent()
    {
        if (day is { } on)
            await Send(new LetterCommand.MarkSent(Letter!.Id, on), "Marked as sent.");
        else
            sending.Refuse("Enter the day on which it was sent.", "sent-on");
    }

    private Task<bool> MarkUnsent() => Send(new LetterCommand.MarkUnsent(Letter!.Id), "Marked as not sent.");

    private Task<bool> Send(LetterCommand command, string done) => sending.Send(command, (id, sent) => Execute(Id, id, sent), done);
}
