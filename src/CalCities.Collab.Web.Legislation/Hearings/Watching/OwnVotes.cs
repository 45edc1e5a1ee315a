using System.Collections.Concurrent;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Legislators;
using CalCities.Collab.Live.Watching;

namespace CalCities.Collab.Hearings.Watching;

/// <summary>What an official can do about one legislator and one bill: call, thank or write.</summary>
/// <param name="Key">Made from ids and the kind of step, so that a button whose meaning changes is replaced.</param>
/// <param name="About">For screen readers, after the label.</param>
public sealed record OwnStep(string Key, string Label, string About, string Address)
{
    /// <summary>It thanks a legislator who voted the city's way.</summary>
    public bool IsThanks { get; init; }
}

/// <param name="Announcements">For screen readers, in place of the words: a line for each vote, so that only a new one is spoken.</param>
public sealed record OwnVoteLine(string Words, OwnStep? Step, string? Announcements = null)
{
    /// <summary>The first of its words, where they name the legislator. The page can set them apart.</summary>
    public string Subject { get; init; } = "";

    /// <summary>What to ask for in a call, such as "Ask for an aye."</summary>
    public string? Advice { get; init; }

    /// <summary>It is about other bills than the one at the top of the page, and shown on request.</summary>
    public bool IsFolded { get; init; }
}

/// <summary>What a hearing's page says of each city's own legislators. It is worked out once for a city.</summary>
public sealed class OwnVotes(HearingId hearing, HearingView view, HearingBackground background, bool isLive, BillId? featured = null)
{
    /// <summary>A suspense file or a floor has hundreds. Bills with a league position come first.</summary>
    private const int MaxBills = 12;

    private readonly ConcurrentDictionary<(CityId, bool), Part?> parts = [];

    private readonly ILookup<LegislatorId?, (BillHeard Bill, Ballot Ballot)> votes =
        (from bill in view.Bills
         orderby background.LeaguePositions.ContainsKey(bill.Bill) descending
         from vote in ShownRoll.VotesOn(bill, hearing, background)
         select (bill, vote)).ToLookup(one => one.vote.Legislator, one => (one.bill, one.vote.Ballot));

    /// <summary>In California. Without it, only a live hearing has votes to come.</summary>
    public DateOnly? Today { get; init; }

    public static bool MayCall(Profile profile) => profile.Home is { } city && profile.To(city).HasFlag(ActorKinds.CityOfficial);

    /// <summary>"Your Senator Scott Wiener voted no on AB 1, with the league."</summary>
    public static string InWords(Legislator person, Ballot ballot, Verdict verdict, string bill, string whose)
    {
        var side = verdict switch { Verdict.With => $", with {whose}", Verdict.Against => $", against {whose}", _ => "" };
        return $"Your {person.TitledName} {ballot.AsVerb()} on {bill}{side}.";
    }

    /// <summary>Null for someone who has no legislator here.</summary>
    public Part? PartFor(Profile profile) => profile.Home is { } city
        ? parts.GetOrAdd((city, MayCall(profile)), static (key, own) => own.Make(key.Item1, key.Item2), this)
        : null;

    /// <summary>Those of the city's legislators who haven't voted on a bill that is on call, if the city asks for a vote on it.</summary>
    public IEnumerable<Legislator> ToCall(CityId city, BillHeard bill)
    {
        if (!isLive || !IsOnCall(bill))
            return [];
        if (SideOf(city, bill)?.AsksForAye is null)
            return [];
        return background.Legislature.Representing(city).Where(person => votes[person.Id].Contains((bill, Ballot.NotVoting)));
    }

    /// <summary>Those of the city's legislators whose vote is settled, and who can be thanked for it or written to.</summary>
    public IEnumerable<(Legislator Person, Ballot Ballot, Verdict Verdict)> ToWrite(CityId city, BillHeard bill)
    {
        if (OpenRoll.Of(bill) is not null || HearingWords.ResultOf(bill)?.IsSettled() is not true)
            yield break;
        foreach (var person in background.Legislature.Representing(city))
        {
            if (BallotOf(person, bill) is { } ballot && SideOf(city, bill)?.Judge(ballot, hearing.Day) is { } verdict)
                yield return (person, ballot, verdict);
        }
    }

    private Part? Make(CityId city, bool mayCall)
    {
        var own = background.Legislature.Representing(city).ToList();
        var steps = mayCall ? StepsFor(city) : [];
        var open = steps.Count(step => step.Bill.Bill == featured || IsOnCall(step.Bill));
        // Where there is nothing to say of the bill at the top, the first step on another one leads.
        if (open == 0 && !own.Exists(person => CastBy(person).Any(IsOnFeatured)))
            open = 1;
        ImmutableArray<OwnVoteLine> lines =
        [
            .. steps.Select((step, place) => step.Line with { IsFolded = place >= open }),
            .. from person in own
               let record = Record(WithoutStep(person).Where(IsOnFeatured))
               where record is not null || (Sits(person) && !steps.Exists(step => step.Person == person))
               select new OwnVoteLine($"Your {person.TitledName} {record ?? "sits on this committee"}.", null, Announcements(person)),
            .. from person in own
               let record = Record(WithoutStep(person).Where(vote => !IsOnFeatured(vote)))
               where record is not null
               select new OwnVoteLine($"Your {person.TitledName} {record}.", null, Announcements(person)) { IsFolded = true },
        ];
        // On a floor no line takes the place of a call that is over, so an empty part has to.
        if (lines.IsEmpty && !hearing.IsFloor)
            return null;
        return Part.Of<OwnVotesPart>("own-votes", string.Concat(lines), (nameof(OwnVotesPart.Lines), lines));

        IEnumerable<(BillHeard Bill, Ballot Ballot)> WithoutStep(Legislator person) =>
            CastBy(person).Where(vote => !steps.Exists(step => step.Person == person && step.Bill.Bill == vote.Bill.Bill));
    }

    /// <summary>The bill at the top of the page comes first, then those on call, then the file's order.</summary>
    private List<(BillHeard Bill, Legislator Person, OwnVoteLine Line)> StepsFor(CityId city)
    {
        var bills = view.Bills.Where(bill => SideOf(city, bill) is not null).OrderBy(bill => (bill.Bill != featured, !IsOnCall(bill)));
        return [.. bills.SelectMany(bill => StepsOn(city, bill), (bill, step) => (bill, step.Person, step.Line)).Take(MaxBills)];
    }

    private IEnumerable<(Legislator Person, OwnVoteLine Line)> StepsOn(CityId city, BillHeard bill)
    {
        foreach (var person in ToCall(city, bill))
        {
            var words = $"{bill.Number} is on call, and your {person.TitledName} hasn’t voted yet.";
            yield return (person, new(words, CallTo(person, bill)));
        }

        foreach (var person in ToCallAhead(city, bill))
        {
            var vote = SideOf(city, bill)!.AsksForAye is true ? "an aye" : "a no";
            var subject = $"Your {person.TitledName}";
            var verb = HasVotes(bill) ? "hasn’t voted" : "votes";
            var line = new OwnVoteLine($"{subject} {verb} on {bill.Number}.", CallTo(person, bill), Announcements(person));
            yield return (person, line with { Subject = subject, Advice = $"Ask for {vote}." });
        }

        foreach (var (person, ballot, verdict) in ToWrite(city, bill))
        {
            var label = verdict == Verdict.With ? "Thank" : "Write";
            var step = StepOf(person, bill, $"{verdict}", label, $"/hearings/{hearing}/note/{bill.Bill}#to-{person.Id}");
            var words = InWords(person, ballot, verdict, bill.Number, SideOf(city, bill)!.Whose);
            yield return (person, new(words, step with { IsThanks = verdict == Verdict.With }, Announcements(person)));
        }
    }

    /// <summary>Before the roll, and while it is called by name: those who have yet to vote, if the city asks for a vote.</summary>
    public IEnumerable<Legislator> ToCallAhead(CityId city, BillHeard bill)
    {
        var isToCome = (isLive || hearing.Day >= Today) && bill.Status == HearingStatus.Set && !bill.IsFinished();
        if (!isToCome || IsOnCall(bill) || SideOf(city, bill)?.AsksForAye is null)
            return [];
        var hasVotes = HasVotes(bill);
        return from person in background.Legislature.Representing(city)
               where hearing.IsFloor ? person.Latest.District.Chamber == District.ChamberOf(hearing.Committee) : Sits(person)
               where !hasVotes || BallotOf(person, bill) == Ballot.NotVoting
               select person;
    }

    private OwnStep CallTo(Legislator person, BillHeard bill) =>
        StepOf(person, bill, "call", "Call the office", $"/hearings/{hearing}/call/{bill.Bill}");

    private static OwnStep StepOf(Legislator person, BillHeard bill, string kind, string label, string address) =>
        new($"{kind}-{bill.Bill}-{person.Id}", label, $"{person.TitledName}, about {bill.Number}", address);

    private static bool HasVotes(BillHeard bill) => OpenRoll.Of(bill) is { } roll && roll.Ayes + roll.Noes > 0;

    private static bool IsOnCall(BillHeard bill) => OpenRoll.Of(bill) is { IsOnCall: true };

    private CitySide? SideOf(CityId city, BillHeard bill) => background.SideOf(city, bill.Bill);

    /// <summary>Null where the votes aren't known by name, or the legislator isn't in the roll.</summary>
    private Ballot? BallotOf(Legislator person, BillHeard bill) =>
        votes[person.Id].Where(vote => vote.Bill.Bill == bill.Bill).Select(vote => (Ballot?)vote.Ballot).FirstOrDefault();

    private static string VerbOf(BillHeard bill, Ballot ballot) =>
        (OpenRoll.Of(bill)?.IsConfirmed ?? bill.Outcome!.IsSettled()) ? ballot.AsVerb() : $"reportedly {ballot.AsVerb()}";

    private bool Sits(Legislator person) => background.Members?.All.Any(member => member.Legislator == person.Id) is true;

    private IEnumerable<(BillHeard Bill, Ballot Ballot)> CastBy(Legislator person) =>
        votes[person.Id].Where(vote => vote.Ballot != Ballot.NotVoting || OpenRoll.Of(vote.Bill) is null);

    private string Announcements(Legislator person) => string.Join('\n',
        from vote in CastBy(person).OrderBy(vote => (OpenRoll.Of(vote.Bill) is not null, vote.Bill.LastReport?.Number)).TakeLast(MaxBills)
        select $"Your {person.TitledName} {VerbOf(vote.Bill, vote.Ballot)} on {vote.Bill.Number}.");

    private bool IsOnFeatured((BillHeard Bill, Ballot Ballot) vote) => vote.Bill.Bill == featured;

    private static string? Record(IEnumerable<(BillHeard Bill, Ballot Ballot)> own)
    {
        var cast = own.ToList();
        if (cast.Count == 0)
            return null;
        var byBallot = cast.Take(MaxBills)
            .GroupBy(vote => VerbOf(vote.Bill, vote.Ballot), vote => vote.Bill.Number, StringComparer.Ordinal);
        var rest = cast.Count > MaxBills ? ". The other votes are under each bill" : "";
        return string.Join("; ", byBallot.Select(bills => $"{bills.Key} on {string.Join(", ", bills)}")) + rest;
    }
}
