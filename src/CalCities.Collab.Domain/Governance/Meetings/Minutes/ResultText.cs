using System.Collections.Immutable;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>Why a vote came out as it did, in the words of its meeting's <see cref="MinutesForm"/>.</summary>
public static class ResultText
{
    public static ImmutableArray<string> Why(Session session, Derivation why) =>
        session.MinutesForm < MinutesForm.Third ? FormerDerivationWords.Of(why) : why.Sentences;

    /// <summary>Of a vote that was closed and then voided: the count, and no word of an outcome.</summary>
    public static ImmutableArray<string> OfVoided(Session session, Derivation why, bool isCorrected) =>
        session.MinutesForm < MinutesForm.Third
            ? FormerDerivationWords.Of(why)
            : DerivationWords.OfVoided(why, isCorrected && session.MinutesForm >= MinutesForm.Fourth);
}
