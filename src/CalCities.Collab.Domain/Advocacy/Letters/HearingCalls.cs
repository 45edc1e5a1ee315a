using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;
using CalCities.Collab.Legislators;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Letters;

/// <summary>A call that an official made to her legislator about a hearing, without an action alert. It counts as her city's.</summary>
public sealed record HearingCall(MemberId Member, HearingId Hearing, LegislatorId Legislator, MotionWords Words, bool IsOwn, DateOnly On);

/// <summary>The rules of those calls. They are stored with the city's letters, since both speak for the city's position.</summary>
public static class HearingCalls
{
    /// <summary>Enough for every official of a city to call at each of a bill's hearings.</summary>
    public const int MaxCalls = 200;

    private static readonly Decision<LetterEvent> Unchanged = Decision<LetterEvent>.Accept();

    internal static Decision<LetterEvent> Record(
        CityLetters state, LetterCommand.RecordCall call, Actor.Person caller, BillFact bill, DecisionContext context)
    {
        var id = new CityLettersId(context.To.Key);
        var league = context.GetFact<PositionFact>(PositionId.Of(id.Bill).Stream);
        if (!call.Hearing.IsWellFormed)
            return LetterRefusals.NoSuchHearing;
        if (state.FindCall(caller.Member, call.Hearing, call.Legislator) is not null)
            return Unchanged;
        if (!LegislatureFact.In(context).Representing(id.City).Any(legislator => legislator.Id == call.Legislator))
            return LetterRefusals.NotYourLegislator;
        if (state.ValidateAny(bill, league) is { } refusal)
            return refusal;
        if (state.Calls.Length >= MaxCalls)
            return LetterRefusals.TooManyCalls;

        var by = Byline.Of(caller.Profile, Groups.GroupId.Board);
        return new LetterEvent.CallRecorded(call.Hearing, call.Legislator, state.Held(league)!.Words, IsOwn: state.Own is not null, by);
    }

    internal static Decision<LetterEvent> TakeBack(CityLetters state, LetterCommand.TakeBackCall call, Actor.Person caller) =>
        state.FindCall(caller.Member, call.Hearing, call.Legislator) is null
            ? Unchanged
            : new LetterEvent.CallTakenBack(call.Hearing, call.Legislator);
}
