using CalCities.Collab.Cities;

namespace CalCities.Collab.Letters;

/// <summary>Who may do what with letters: staff write the league's samples, a city's officials write for their city, and what was sent is open to members.</summary>
public sealed class LetterRights : IRights
{
    public static readonly Right WriteSample = new("any", ActorKinds.Staff, LetterRefusals.OnlyStaff, "letters.write-sample") { Never = ActorKinds.Admin | ActorKinds.Follower };

    public static readonly Right SeeSample = new("any", Relations.Everyone | ActorKinds.ApiToken, KernelRefusals.NoStanding, "see sample-letter");

    public static readonly Right Write = new("one's own city's", ActorKinds.CityOfficial, LetterRefusals.OnlyItsOfficials,
        "letters.stand-apart", "letters.rejoin", "letters.begin", "letters.fill", "letters.authorise", "letters.finish", "letters.reopen",
        "letters.mark-sent", "letters.mark-unsent", "letters.record-call", "letters.take-back-call");

    public static readonly Right SeeDraft = new("not sent", ActorKinds.CityOfficial | ActorKinds.ApiToken, LetterRefusals.OnlyItsOfficials, "see letters");

    public static readonly Right SeeSent = new("sent", Relations.Everyone | ActorKinds.ApiToken, KernelRefusals.NoStanding, "see letters");

    private static readonly Right WriteForLeague = new("the league's own", ActorKinds.Staff, LetterRefusals.OnlyLeagueStaff,
        "letters.begin", "letters.fill", "letters.finish", "letters.reopen", "letters.mark-sent", "letters.mark-unsent", "see letters");

    /// <summary>Whoever may write the letters.</summary>
    private static readonly Right SetStationery = new("one's own city's, or for staff the league's",
        ActorKinds.CityOfficial | ActorKinds.Staff, LetterRefusals.NotYourLetterhead,
        "stationery.set-picture", "stationery.set-address", "see stationery");

    public static ImmutableArray<Right> Rows { get; } = [WriteSample, SeeSample, Write, SeeDraft, SeeSent, WriteForLeague, SetStationery];

    public static bool MayWriteSamples(Profile profile) => WriteSample.Allows(Relations.Of(profile));

    /// <summary>Whether someone writes for this city, or for the league, and so reads its drafts.</summary>
    public static bool MayWriteFor(Profile profile, CityId city) =>
        city == CityLettersId.League ? WriteForLeague.Allows(Relations.Of(profile)) : Write.Allows(profile.To(city));

    /// <summary>The city, or the league, whose letters someone writes; null if they write none.</summary>
    public static CityId? SenderOf(Profile profile) =>
        new[] { CityLettersId.League, profile.Home }.FirstOrDefault(sender => sender is { } one && MayWriteFor(profile, one));
}
