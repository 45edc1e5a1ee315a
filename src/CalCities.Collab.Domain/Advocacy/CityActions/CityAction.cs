using CalCities.Collab.Alerts;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Legislators;
using CalCities.Collab.Letters;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.CityActions;

public enum CityActionKind
{
    Letter = 0,
    Call = 1,
    Meeting = 2,
}

/// <summary>One thing that a city did on a bill. Alerts, letters, counts and the league's year all read these.</summary>
/// <param name="Words">The position that it spoke for.</param>
public sealed record CityAction(CityId City, BillId Bill, CityActionKind Kind, DateOnly On, MotionWords Words)
{
    /// <summary>Whose decision it was about, as in <see cref="CityRequest.Body"/>. Null where its alert named nobody.</summary>
    public string? Body { get; init; }

    /// <summary>Who got a letter, as in a sentence. Null where that isn't known.</summary>
    public string? To { get; init; }

    /// <summary>Its number among the city's letters on the bill. Null for one that was not written in the hub.</summary>
    public int? Letter { get; init; }

    /// <summary>It spoke for the city's own position, not the league's.</summary>
    public bool IsOwn { get; init; }

    /// <summary>Nobody recorded which position it was for, so it counts for none. Words are then only those of its alert.</summary>
    public bool IsUnclear { get; init; }

    /// <summary>Set where it says something else than the response that it comes from: the time of that response.</summary>
    public DateTimeOffset? Corrects { get; init; }

    /// <summary>The official who made a call.</summary>
    public MemberId? Caller { get; init; }

    /// <summary>Whom they called or met. Empty means the city's own legislators.</summary>
    public ImmutableArray<LegislatorId> Legislators { get; init; } = [];

    /// <summary>The letters that a city has marked as sent.</summary>
    public static IEnumerable<CityAction> Of(CityLetters letters) =>
        from letter in letters.Letters
        let sent = letter.Stage as LetterStage.Sent
        where sent is not null && letters.Id.City != CityLettersId.League
        select new CityAction(letters.Id.City, letters.Id.Bill, CityActionKind.Letter, sent.On, letter.Words)
        {
            Body = letter.To.Body(),
            To = letter.To.InSentence(),
            Letter = letter.Id,
            IsOwn = letter.IsOwn,
        };

    /// <summary>The calls that a city's officials made from hearings' pages.</summary>
    public static IEnumerable<CityAction> OfCalls(CityLetters letters) =>
        from call in letters.Calls
        select new CityAction(letters.Id.City, letters.Id.Bill, CityActionKind.Call, call.On, call.Words)
        {
            Body = call.Hearing.Committee,
            IsOwn = call.IsOwn,
            Caller = call.Member,
            Legislators = [call.Legislator],
        };

    /// <summary>What one member has told an alert that they did.</summary>
    public static IEnumerable<ReportedAction> Of(Alert alert, MemberId member)
    {
        var calls = alert.Reports.Where(report => report.Member == member && report.City is not null).ToList();
        foreach (var call in calls)
        {
            var action = New(CityActionKind.Call, call.City!.Value, call.At, call.Own) with { Legislators = [call.Legislator] };
            // Her response keeps the time of a later call that she took back, so her last call stands for it.
            var response = call == calls[^1] ? alert.Answers.GetValueOrDefault(member.Value) : null;
            var at = response is { Done: AlertAnswer.Called, Own: null } ? response.At : call.At;
            yield return new(action, call.FirstAt, at);
        }

        if (alert.Answers.GetValueOrDefault(member.Value) is not { City: { } city } answer)
            yield break;
        ImmutableArray<LegislatorId> targets = [.. alert.TargetsOf(member).Select(target => target.Legislator)];
        var answered = answer.Done switch
        {
            AlertAnswer.LetterSent => New(CityActionKind.Letter, city, answer.At, answer.Own) with { To = alert.Letter?.To },
            AlertAnswer.Met => New(CityActionKind.Meeting, city, answer.At, answer.Own) with { Legislators = targets },
            AlertAnswer.Called when calls.Count == 0 =>
                New(CityActionKind.Call, city, answer.At, answer.Own) with { Legislators = targets },
            _ => null,
        };
        if (answered is not null)
            yield return new(answered, answer.At, answer.At);

        CityAction New(CityActionKind kind, CityId of, DateTimeOffset at, MotionWords? own) =>
            new(of, alert.Request.Bill, kind, California.Day(at), own ?? alert.Words)
            {
                Body = alert.Request.Body,
                IsOwn = own is not null,
                Caller = kind == CityActionKind.Call ? member : null,
            };
    }

    /// <summary>Each letter and each call once, however often it was reported, and the latest first.</summary>
    public static ImmutableArray<CityAction> WithoutRepeats(IEnumerable<CityAction> actions)
    {
        List<CityAction> kept = [];
        foreach (var ofCity in actions.GroupBy(action => (action.City, action.Bill)))
        {
            var byKind = ofCity.ToLookup(action => action.Kind);
            kept.AddRange(DistinctLetters(byKind[CityActionKind.Letter]));
            kept.AddRange(DistinctCalls(byKind[CityActionKind.Call]));
            kept.AddRange(byKind[CityActionKind.Meeting]);
        }

        return [.. kept.OrderByDescending(action => action.On)];
    }

    /// <summary>Whether it asks what the league asks now, of the bill as it is now. Where the league has no position, any does.</summary>
    public bool Holds(PositionFact? league, ImmutableArray<BillPrint> prints) =>
        !IsUnclear && (league?.Words.Position is null || league.AsksAs(Words)) && IsOnPresentSubject(prints);

    /// <summary>Whether it spoke for a position of the city's own that is not the league's now, on the bill as it is now.</summary>
    public bool Disagrees(PositionFact? league, ImmutableArray<BillPrint> prints) =>
        IsOwn && IsOnPresentSubject(prints) && !Holds(league, prints);

    /// <summary>Whether it is the letter that a request asks for. Each official answers any other request herself.</summary>
    public bool Answers(CityRequest request, ImmutableArray<BillPrint> prints)
    {
        if (Kind != CityActionKind.Letter || request.Kind != RequestKind.Letter || Bill != request.Bill)
            return false;
        if (!SaysTheSame(Words, request.Words) || !IsOnPresentSubject(prints))
            return false;
        return Body is null ? On >= California.Day(request.Since) : Body == request.Body;
    }

    /// <summary>Several officials may tell an alert of one letter, or one may tell it and also mark the letter as sent.</summary>
    private static List<CityAction> DistinctLetters(IEnumerable<CityAction> letters)
    {
        List<CityAction> kept = [];
        foreach (var letter in letters.OrderBy(one => (one.Letter is null, one.Body is null, one.On)))
        {
            if (letter.Letter is not null || !kept.Exists(letter.MayBe))
                kept.Add(letter);
        }

        return kept;
    }

    /// <summary>An official may report one call at the hearing and again to each alert. Her latest report stands.</summary>
    private static List<CityAction> DistinctCalls(IEnumerable<CityAction> calls)
    {
        List<CityAction> kept = [];
        foreach (var call in calls.OrderBy(one => one.Body is null).ThenByDescending(one => one.On))
        {
            if (!kept.Exists(call.IsSameCallAs))
                kept.Add(call);
        }

        return kept;
    }

    private static bool SaysTheSame(MotionWords one, MotionWords other) =>
        (PositionFact.Shared(one).Position, one.Condition) == (PositionFact.Shared(other).Position, other.Condition);

    private bool IsOnPresentSubject(ImmutableArray<BillPrint> prints) => !PositionFact.IsReplacedSince(California.EndOf(On), prints);

    /// <summary>An answer that names no recipient is taken for an action of the same two weeks.</summary>
    private bool MayBe(CityAction other) =>
        SaysTheSame(Words, other.Words) && (Body is null ? Math.Abs(On.DayNumber - other.On.DayNumber) <= 14 : Body == other.Body);

    private bool IsSameCallAs(CityAction other) =>
        Caller == other.Caller && IsUnclear == other.IsUnclear && Legislators.SequenceEqual(other.Legislators) && MayBe(other);
}
