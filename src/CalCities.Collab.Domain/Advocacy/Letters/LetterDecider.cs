using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Legislators;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Letters;

/// <summary>
/// The rules of a city's letters (docs/domain/letters.md): each speaks for a position that holds on the text as it stands, by the city's own authority, and is a draft until
/// nothing is missing. Drafts are never thrown away.
/// </summary>
public sealed class LetterDecider : IDecider<CityLetters, LetterCommand, LetterEvent>
{
    /// <summary>Every committee, floor and the Governor, several times.</summary>
    public const int MaxLetters = 50;

    /// <summary>The longest name of a committee has 70 characters.</summary>
    private const int MaxNameLength = 120;

    private const int MaxConditionLength = 1_000;

    public static CityLetters Initial => CityLetters.Nothing;

    public static Decision<LetterEvent> Decide(CityLetters state, LetterCommand command, DecisionContext context)
    {
        var id = new CityLettersId(context.To.Key);
        var isOfLeague = id.City == CityLettersId.League;
        if (context.Actor is not Actor.Person person || !LetterRights.MayWriteFor(person.Profile, id.City))
            return isOfLeague ? LetterRefusals.OnlyLeagueStaff : LetterRefusals.OnlyItsOfficials;
        if (isOfLeague && command is LetterCommand.StandApart or LetterCommand.Rejoin or LetterCommand.Authorise)
            return LetterRefusals.LeagueHasOnePosition;
        if (isOfLeague && command is LetterCommand.RecordCall or LetterCommand.TakeBackCall)
            return LetterRefusals.OnlyItsOfficials;
        var by = Byline.Of(person.Profile, GroupId.Board);
        var bill = context.GetFact<BillFact>(id.Bill.Stream);
        var league = context.GetFact<PositionFact>(PositionId.Of(id.Bill).Stream);
        return command switch
        {
            LetterCommand.StandApart or LetterCommand.Begin or LetterCommand.Finish when bill is null => LetterRefusals.NoSuchMeasure,
            LetterCommand.RecordCall when bill is null => LetterRefusals.NoSuchMeasure,
            LetterCommand.RecordCall c => HearingCalls.Record(state, c, person, bill!, context),
            LetterCommand.TakeBackCall c => HearingCalls.TakeBack(state, c, person),
            LetterCommand.StandApart c => StandApart(state, c, context, bill!, league, by),
            LetterCommand.Rejoin => state.Own is null ? Decision<LetterEvent>.Accept() : new LetterEvent.Rejoined(by),
            LetterCommand.Begin c => Begin(state, c, bill!, league, context, by),

            LetterCommand.Fill c => Draft(state, c.Letter, letter => Fill(letter, c)),
            LetterCommand.Authorise c => Draft(state, c.Letter, letter => !IsGiven(c.By, context) ? LetterRefusals.BadAuthority
                : c.By == letter.Authority ? Decision<LetterEvent>.Accept() : new LetterEvent.Authorised(c.Letter, c.By)),
            LetterCommand.Finish c => state.Find(c.Letter) is { Stage: LetterStage.Finished } ? Decision<LetterEvent>.Accept() : Draft(state, c.Letter, letter =>
                state.Validate(letter, bill!, league) is { } refusal ? refusal
                : letter.Missing.ToArray() is { Length: > 0 } missing ? LetterRefusals.Unfilled(missing)
                : new LetterEvent.Finished(c.Letter, Cited(bill!, letter, StationeryOf(id.City, context), LegislatureFact.In(context)),
                    by)),

            LetterCommand.Reopen c => state.Find(c.Letter)?.Stage switch
            {
                null => LetterRefusals.NoSuchLetter,
                LetterStage.Draft => Decision<LetterEvent>.Accept(),
                LetterStage.Finished => new LetterEvent.Reopened(c.Letter, by),
                _ => LetterRefusals.NotADraft,
            },
            LetterCommand.MarkSent c => state.Find(c.Letter) switch
            {
                null => LetterRefusals.NoSuchLetter,
                { Stage: LetterStage.Finished finished, To: var to } => c.On >= California.Day(finished.At) && IsPast(c.On, context) ? new LetterEvent.Sent(c.Letter, to, c.On, by) : LetterRefusals.BadDay,
                { Stage: LetterStage.Sent } => Decision<LetterEvent>.Accept(),
                _ => LetterRefusals.NotFinished,
            },
            LetterCommand.MarkUnsent c => state.Find(c.Letter) is { Stage: LetterStage.Sent } ? new LetterEvent.Unsent(c.Letter, by) : LetterRefusals.NotSent,
        };
    }

    public static CityLetters Fold(CityLetters state, Recorded<LetterEvent> recorded) => CityLetters.Fold(state, recorded);

    public static Fact? GetFact(CityLetters state) => state.Own is { } own ? new OwnPositionFact(own) : null;

    /// <summary>All that a letter keeps of its surroundings when it is finished now.</summary>
    public static Citation Cited(BillFact bill, Letter letter, Stationery stationery, Legislature legislature) => Cited(bill) with
    {
        Copies = letter.To.Kind == AddresseeKind.Named ? null : CopiesFor(stationery.Owner, legislature),
        Heading = LetterHeading.Of(letter, stationery, legislature, bill.Recipient),
    };

    /// <summary>The measure as a letter names it that is finished now.</summary>
    public static Citation Cited(BillFact bill)
    {
        var print = bill.Prints.FirstOrDefault();
        return new(bill.Number, bill.Authors, bill.Subject, print?.Id ?? "", print?.Action ?? "", print?.Date) { Name = bill.OutsideName };
    }

    /// <summary>What the Governor is asked by who has this position: to sign (true), to veto (false), or nothing that they could do.</summary>
    public static bool? AsksToSign(Position position) => PositionFact.AsksForAye(position);

    private static string? CopiesFor(CityId city, Legislature legislature) =>
        string.Join("; ", legislature.Representing(city).Select(person => person.TitledName)) is { Length: > 0 } names ? names : null;

    private static Stationery StationeryOf(CityId city, DecisionContext context) =>
        (context.GetFact<StationeryFact>(StationeryId.Of(city).Stream)?.Stationery ?? Stationery.None) with { Owner = city };

    private static Decision<LetterEvent> StandApart(CityLetters state, LetterCommand.StandApart c, DecisionContext context, BillFact bill, PositionFact? league, Byline by) =>
        c.Words?.AsPosition(MaxConditionLength) is not { } words ? LetterRefusals.BadWords
        : league is { IsDeclined: false } && league.AsksAs(words) && state.Own?.Words != words ? LetterRefusals.SamePosition
        : !IsGiven(c.By, context) ? LetterRefusals.BadAuthority
        : bill.Prints.FirstOrDefault()?.Id is var print && state.Own is { } own && (own.Words, own.Authority, own.Print) == (words, c.By, print ?? "") ? Decision<LetterEvent>.Accept()
        : Edits.WouldOverwrite(c.Replaces, OwnPosition.Wording(state.Own), OwnPosition.Wording(words, c.By)) ? Edits.SavedMeanwhile
        : new LetterEvent.StoodApart(bill.Number, words, c.By, print ?? "", by);

    private static Decision<LetterEvent> Begin(
        CityLetters state, LetterCommand.Begin c, BillFact bill, PositionFact? league, DecisionContext context, Byline by)
    {
        if (state.ValidateAny(bill, league) is { } refusal)
            return refusal;
        var (held, isOwn) = (state.Held(league)!, state.Own is not null);
        var id = new CityLettersId(context.To.Key);
        var sample = context.GetFact<SampleFact>(SampleLetterId.Of(id.Bill).Stream);
        // The sample is in a city's voice, and only the league can be the sponsor of its bill.
        var (words, text) = id.City == CityLettersId.League ? (held.Words, LetterText.BlankOfLeague)
            : isOwn ? (held.Words, LetterText.Blank)
            : (PositionFact.Shared(held.Words), sample?.IsFor(held, bill.Prints) == true ? sample.Text : LetterText.Blank);
        return Cleaned(c.To) is not { } to ? LetterRefusals.BadAddressee
            : to.Kind == AddresseeKind.Governor && AsksToSign(held.Words.Position!.Value) is null ? LetterRefusals.NothingToAskTheGovernor
            : state.UnsentTo(to, bill, league) is not null ? Decision<LetterEvent>.Accept()
            : state.Letters.Length >= MaxLetters ? LetterRefusals.TooMany
            : new LetterEvent.Begun(state.Letters.Length + 1, bill.Number, to, words, isOwn, text, Short(c.City), by)
            {
                // What the city has said goes on for the same position on the same subject.
                Like = state.Letters.LastOrDefault(letter => held.AsksAs(letter.Words) && !letter.IsReplacedOn(bill.Prints))?.Id ?? 0,
            };
    }

    private static Decision<LetterEvent> Fill(Letter letter, LetterCommand.Fill c)
    {
        var isLong = c.Field switch
        {
            LetterText.City or LetterText.Signer or LetterHeading.SalutationField => false,
            LetterHeading.AddressField => true,
            _ => LetterText.FieldsOf(letter.Text).FirstOrDefault(field => field.Name == c.Field)?.IsLong,
        };
        if (isLong is null)
            return LetterRefusals.NoSuchField;
        var text = Kept(c.Text);
        if (c.Field is LetterHeading.AddressField or LetterHeading.SalutationField && !LetterHeading.Fits(LetterHeading.Tidy(text)))
            return LetterRefusals.AddressTooLong;
        return text.Length > LetterText.MaxAnswerLength ? LetterRefusals.AnswerTooLong
            : text == letter.Answer(c.Field) ? Decision<LetterEvent>.Accept()
            : c.Was is { } was && Kept(was) != letter.Answer(c.Field) ? LetterRefusals.AnswerChanged
            : new LetterEvent.Filled(letter.Id, c.Field, text);

        string Kept(string typed) => isLong == true ? PlainText.Lines(typed) : PlainText.Line(typed);
    }

    private static Decision<LetterEvent> Draft(CityLetters state, int id, Func<Letter, Decision<LetterEvent>> decide) =>
        state.Find(id) is not { } letter ? LetterRefusals.NoSuchLetter : letter.Stage is LetterStage.Draft ? decide(letter) : LetterRefusals.NotADraft;

    private static Addressee? Cleaned(Addressee? to) =>
        to is not null && Enum.IsDefined(to.Kind) && (to with { Code = Short(to.Code), Name = Short(to.Name) }) is { Name.Length: > 0 } clean ? clean : null;

    private static string Short(string? text) => PlainText.Line(text) is var line && line.Length > MaxNameLength ? "" : line;

    private static bool IsGiven(Authority? authority, DecisionContext context) => authority is not null && Enum.IsDefined(authority.Kind) && IsPast(authority.On, context);

    private static bool IsPast(DateOnly day, DecisionContext context) => day.Year > 1900 && day <= California.Day(context.Time);
}
