using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;
using CalCities.Collab.Legislators;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Letters;

/// <summary>
/// A city's letters on a measure, the first first, and its own position where that is not the league's; what deciding rests on and what pages show.
/// Number ("AB 831") is empty before anything was written.
/// </summary>
public sealed record CityLetters(CityLettersId Id, string Number, OwnPosition? Own, ImmutableArray<Letter> Letters) : IView<CityLetters, LetterEvent>
{
    private static readonly ImmutableSortedDictionary<string, string> NoAnswers = ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    public static CityLetters Nothing { get; } = new(default, "", null, []);

    /// <summary>The calls that its officials made from hearings' pages, oldest first.</summary>
    public ImmutableArray<HearingCall> Calls { get; init; } = [];

    public HearingCall? FindCall(MemberId member, HearingId hearing, LegislatorId legislator) =>
        Calls.FirstOrDefault(call => (call.Member, call.Hearing, call.Legislator) == (member, hearing, legislator));

    public Letter? Find(int letter) => Letters.FirstOrDefault(known => known.Id == letter);

    /// <summary>What the city's letters speak for now: its own position, otherwise the league's in force; null where there is none.</summary>
    public PositionFact? Held(PositionFact? league) => Own is not { } own ? league
        // A city may not urge a vote either, whatever its own position is.
        : new(Number, own.Words, null, own.Print)
        { OnBallot = league?.OnBallot ?? (BillNumber.IsBallotMeasure(Number) ? Number : ""), At = own.At };

    /// <summary>The letter to them for the position that holds now, while it hasn't been sent; there is one, however often it is begun. League: as in <see cref="Validate"/>.</summary>
    public Letter? UnsentTo(Addressee to, BillFact bill, PositionFact? league) => To(to, bill, league).LastOrDefault(letter => letter.Stage is not LetterStage.Sent);

    /// <summary>The same, by <see cref="Addressee.Body"/>.</summary>
    public Letter? UnsentTo(string body, BillFact bill, PositionFact? league) =>
        Letters.LastOrDefault(letter => letter.To.Body() == body) is { } known ? UnsentTo(known.To, bill, league) : null;

    /// <summary>Whether they have the city's letter for the position that holds now.</summary>
    public bool HasSentTo(Addressee to, BillFact bill, PositionFact? league) => To(to, bill, league).Any(letter => letter.Stage is LetterStage.Sent);

    /// <summary>
    /// What stands against finishing this letter, whatever is filled in: it speaks for a position that must be the one that holds, on the text as it stands.
    /// League: the league's position in force, null where there is none.
    /// </summary>
    public Refusal? Validate(Letter letter, BillFact bill, PositionFact? league) =>
        letter.IsOwn != Own is not null ? LetterRefusals.PositionChanged
        : ValidateAny(bill, league) is { } refusal ? refusal
        : !Held(league)!.AsksAs(letter.Words) ? LetterRefusals.PositionChanged
        : letter.IsReplacedOn(bill.Prints) ? LetterRefusals.OfFormerSubject
        : Held(league)!.IsFreshOn(bill.Prints) ? null
        : letter.IsOwn ? LetterRefusals.OwnStale
        : league!.IsReplacedOn(bill.Prints) ? LetterRefusals.Replaced : LetterRefusals.Stale;

    /// <summary>What stands against any letter now, to whomever.</summary>
    public Refusal? ValidateAny(BillFact bill, PositionFact? league) => Held(league) switch
    {
        _ when bill.HasEnded => bill.ValidateNotRenumbered() ?? LetterRefusals.HasEnded,
        null => LetterRefusals.NothingInForce,
        { OnBallot.Length: > 0 } => LetterRefusals.OnBallot,
        { IsDeclined: true } => LetterRefusals.Declined,
        { Words.Position: var position } => PositionFact.Asks(position) ? null : LetterRefusals.NothingToAsk,
    };

    private IEnumerable<Letter> To(Addressee to, BillFact bill, PositionFact? league) => Letters.Where(letter =>
        letter.To.IsSameAs(to) && letter.IsOwn == Own is not null && Held(league)?.AsksAs(letter.Words) == true
        && !letter.IsReplacedOn(bill.Prints));

    public static CityLetters Blank(StreamId stream) => Nothing with { Id = new(stream.Key) };

    public static CityLetters Fold(CityLetters view, Recorded<LetterEvent> recorded)
    {
        return (recorded.Event switch
        {
            LetterEvent.StoodApart e => StoodApart(view with { Number = e.Number, Own = new(e.Words, e.Authority, e.Print, recorded.Time) }),
            LetterEvent.Rejoined => view with { Own = null },
            LetterEvent.CallRecorded e => view with
            {
                Calls = view.Calls.Add(
                    new(recorded.Actor.Member!.Value, e.Hearing, e.Legislator, e.Words, e.IsOwn, California.Day(recorded.Time))),
            },
            LetterEvent.CallTakenBack e => view with
            {
                Calls = view.Calls.Remove(view.FindCall(recorded.Actor.Member!.Value, e.Hearing, e.Legislator)!),
            },
            LetterEvent.Begun e => view with { Number = e.Number, Letters = view.Letters.Add(Begun(e)) },
            LetterEvent.Filled e => Change(e.Letter, letter => letter with { Answers = letter.Answers.SetItem(e.Field, e.Text) }),
            LetterEvent.Authorised e => Change(e.Letter, letter => letter with { Authority = e.Authority }),
            LetterEvent.Finished e => Change(e.Letter, letter => letter with { Stage = new LetterStage.Finished(e.Cites, recorded.Time) }),
            LetterEvent.Reopened e => Change(e.Letter, letter => letter with { Stage = new LetterStage.Draft() }),
            LetterEvent.Sent e => Change(e.Letter, letter => letter with { Stage = new LetterStage.Sent((LetterStage.Finished)letter.Stage, e.On, e.By) }),
            LetterEvent.Unsent e => Change(e.Letter, letter => letter with { Stage = ((LetterStage.Sent)letter.Stage).Before }),
        }) with
        { Id = new(recorded.Stream.Key) };

        CityLetters Change(int id, Func<Letter, Letter> change) => view with { Letters = [.. view.Letters.Select(letter => letter.Id == id ? change(letter) : letter)] };

        // Recorded again for the same position, by another authority perhaps: what is being written for it speaks by that one.
        static CityLetters StoodApart(CityLetters now) => now with
        {
            Letters = [.. now.Letters.Select(letter => letter is { IsOwn: true, Stage: LetterStage.Draft } && now.Held(null)!.AsksAs(letter.Words) ? letter with { Authority = now.Own!.Authority } : letter)],
        };

        // Who signs goes on from the last letter; the answers, and by which authority, from the one that the event names. What was sent stays as it was sent.
        Letter Begun(LetterEvent.Begun e)
        {
            var last = view.Letters.LastOrDefault();
            var before = e.Like is { } like ? view.Find(like) : last;
            var authority = e.IsOwn ? view.Own?.Authority : e.Like is null ? view.Letters.LastOrDefault(letter => !letter.IsOwn)?.Authority : before?.Authority;
            var answers = (before?.Answers ?? NoAnswers).SetItem(LetterText.City, e.City).SetItem(LetterText.Signer, last?.Answer(LetterText.Signer) ?? "");
            // An address and a salutation were for that letter's recipient.
            if (before?.To != e.To)
                answers = answers.RemoveRange([LetterHeading.AddressField, LetterHeading.SalutationField]);
            return new(e.Letter, e.To, e.Words, e.IsOwn, e.Text, answers, authority, new LetterStage.Draft(), recorded.Time)
            {
                IsOfLeague = new CityLettersId(recorded.Stream.Key).City == CityLettersId.League,
            };
        }
    }
}

/// <summary>A city's own position. Print: the version that it was recorded on.</summary>
public sealed record OwnPosition(MotionWords Words, Authority Authority, string Print, DateTimeOffset At)
{
    /// <summary>Its words, unless they ask what the league asks or were about the bill before a gut-and-amend.</summary>
    public MotionWords? IfDifferent(MotionWords league, ImmutableArray<BillPrint> prints)
    {
        var isTheSame = new PositionFact("", league, null, "").AsksAs(Words);
        return isTheSame || PositionFact.IsReplacedSince(At, prints) ? null : Words;
    }

    /// <summary>All that a city enters, as one text. It is empty without a position.</summary>
    public static string Wording(OwnPosition? own) => own is null ? "" : Wording(own.Words, own.Authority);

    /// <inheritdoc cref="Wording(OwnPosition?)"/>
    public static string Wording(MotionWords words, Authority authority)
    {
        var source = authority.Kind == AuthorityKind.Council ? "council action" : "legislative platform";
        return $"{words.InWords().TrimEnd('.')}, by our {source} of {California.Date(authority.On)}";
    }
}

/// <summary>What an alert learns of the city of whoever answers it.</summary>
public sealed record OwnPositionFact(OwnPosition Own) : Fact;

/// <summary>One letter. Text: what it began from, and At: when; Answers: what the city has written into it, by field. IsOwn: it speaks for the city's own position.</summary>
public sealed record Letter(
    int Id, Addressee To, MotionWords Words, bool IsOwn, string Text, ImmutableSortedDictionary<string, string> Answers, Authority? Authority, LetterStage Stage, DateTimeOffset At)
{
    /// <summary>The league's own letter, which needs no council's authority.</summary>
    public bool IsOfLeague { get; init; }

    /// <summary>Whether it was begun when the bill was about another thing.</summary>
    public bool IsReplacedOn(ImmutableArray<BillPrint> prints) => PositionFact.IsReplacedSince(At, prints);

    public string Answer(string field) => Answers.GetValueOrDefault(field, "");

    /// <summary>What is still empty, by its label, in the order of the form.</summary>
    public IEnumerable<string> Missing =>
        [
            .. LetterText.FieldsOf(Text).Select(asked => asked.Name).Prepend(LetterText.City).Where(IsEmpty).Select(LetterText.NameOf),
            .. Authority is null && !IsOfLeague ? [LetterText.ItsAuthority] : Array.Empty<string>(),
            .. IsEmpty(LetterText.Signer) ? [LetterText.NameOf(LetterText.Signer)] : Array.Empty<string>(),
        ];

    private bool IsEmpty(string field) => PlainText.IsBlank(Answer(field));
}

/// <summary>How far a letter is.</summary>
public closed record LetterStage
{
    public sealed record Draft : LetterStage;

    /// <summary>Cites: the measure as it was then, which the letter names.</summary>
    public sealed record Finished(Citation Cites, DateTimeOffset At) : LetterStage;

    public sealed record Sent(Finished Before, DateOnly On, Byline By) : LetterStage;
}

/// <summary>Only a city's own officials see its drafts and its own position; what was sent every member may read.</summary>
public sealed class LetterVisibility : IVisibility<CityLetters, LetterEvent>
{
    public static CityLetters? For(Viewer viewer, CityLetters view) =>
        IsOfCity(viewer, view) ? view
        : view.Letters.RemoveAll(letter => letter.Stage is not LetterStage.Sent) is { Length: > 0 } sent
            ? view with { Own = null, Letters = sent, Calls = [] }
        : null;

    public static Recorded<LetterEvent>? For(Viewer viewer, CityLetters view, Recorded<LetterEvent> recorded) =>
        IsOfCity(viewer, view) || (recorded.Event is LetterEvent.Sent e && view.Find(e.Letter) is { Stage: LetterStage.Sent }) ? recorded : null;

    private static bool IsOfCity(Viewer viewer, CityLetters view) => view.Id.City == CityLettersId.League
        ? LetterRights.MayWriteFor(viewer.Profile, view.Id.City)
        : LetterRights.SeeDraft.Allows(viewer.Profile.To(view.Id.City));
}
