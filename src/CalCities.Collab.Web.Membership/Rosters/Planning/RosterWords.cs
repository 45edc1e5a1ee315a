namespace CalCities.Collab.Rosters.Planning;

/// <summary>The words that a roster's cells hold. Of each duty and role the first is the one that an export writes.</summary>
public static class RosterWords
{
    /// <summary>Takes away what is there; an empty cell leaves it.</summary>
    public const string None = "none";

    public static readonly ImmutableArray<Term<Duty>> Duties =
    [
        new(Duty.None, None), new(Duty.Staff, "staff", "league staff"), new(Duty.Clerk, "clerk", "league clerk", "league’s clerk"),
        new(Duty.Admin, "admin"), new(Duty.Follower, "follower"), new(Duty.CityClerk, "city clerk"),
    ];

    public static readonly ImmutableArray<Term<Role>> Roles =
    [
        new(Role.Member, "member", "committee member", "voting member", "director"),
        new(Role.Chair, "chair", "chairman", "chairwoman", "chairperson", "co-chair", "president"),
        new(Role.ViceChair, "vice chair", "vice chairman", "vice chairwoman", "vice chairperson", "vice president"),
        new(Role.Alternate, "alternate", "alt"), new(Role.SeatedAlternate, "seated alternate", "alternate, seated"),
        new(Role.Partner, "partner", "league partner"), new(Role.Clerk, "clerk"), new(Role.Guest, "guest", "guest speaker"),
        new(Role.Delegate, "delegate", "voting delegate"),
    ];

    public static readonly string AllRoles = string.Join(", ", Roles.Select(role => role.Word).Order(StringComparer.Ordinal));

    private static readonly Matcher<Term<Duty>> DutyMatcher = MatcherOf(Duties);
    private static readonly Matcher<Term<Role>> RoleMatcher = MatcherOf(Roles);

    public static string Of(Duty duty) => duty == Duty.None ? "" : Duties.Single(term => term.Meaning == duty).Word;

    public static string Of(Role role) => Roles.Single(term => term.Meaning == role).Word;

    public static Duty? DutyOf(string cell) => DutyMatcher.Sure(cell)?.Meaning;

    public static Role? RoleOf(string cell) => RoleMatcher.Sure(cell)?.Meaning;

    public static string NoDuty(string cell) =>
        $"There is no duty “{cell}”.{DidYouMean(DutyMatcher.Near(cell).FirstOrDefault()?.Word)} Write none for an official of a city.";

    public static string NoRole(string cell) =>
        $"There is no role “{cell}”.{DidYouMean(RoleMatcher.Near(cell).FirstOrDefault()?.Word)} Roles are {AllRoles}.";

    public static string DidYouMean(string? word) => word is null ? "" : $" Did you mean {word}?";

    public static bool IsNone(string? cell) => None.Equals(cell, StringComparison.OrdinalIgnoreCase);

    public static bool IsVacant(string cell) => TypedName.Key(cell) is "vacant" or "vacancy" or "vacantseat" or "open" or "tbd" or "tba";

    public static bool IsSalutation(string cell) =>
        TypedName.Key(cell) is "mr" or "mrs" or "ms" or "miss" or "mx" or "dr" or "hon" or "honorable" or "rev" or "prof";

    /// <summary>What people write into a cell to say that it is empty.</summary>
    public static bool IsNothing(string cell) => cell is "-" or "--" or "–" or "—" or "n/a" or "N/A" or "NULL";

    /// <summary>What a spreadsheet shows where a formula failed.</summary>
    public static bool IsError(string cell) => cell is "#N/A" or "#REF!" or "#VALUE!" or "#NAME?" or "#DIV/0!" or "#NUM!" or "#NULL!";

    private static Matcher<Term<T>> MatcherOf<T>(ImmutableArray<Term<T>> terms) =>
        new(TypedName.Words, terms.SelectMany(term => term.Others.Prepend(term.Word).Select(word => (word, term))));

    public sealed record Term<T>(T Meaning, string Word, params string[] Others);
}
