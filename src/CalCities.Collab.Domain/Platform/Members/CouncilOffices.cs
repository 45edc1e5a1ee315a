using CalCities.Collab.Cities;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Members;

/// <summary>Tells from a title whether an official sits on their city's council, where the open-meeting guard counts them.</summary>
public static class CouncilOffices
{
    /// <summary>Where one part of a title ends: "Mayor/Council Member", "Council Member, District 3".</summary>
    private static readonly string[] Separators = ["/", ",", ";", "(", ")", "&", "–", " - ", " and "];

    /// <summary>Someone who is elected and not yet sworn in counts too (Gov. Code 54952.1).</summary>
    public static bool Includes(string office, CityId city)
    {
        if (WordsOf(office).Any(IsOfSomeoneElse))
            return false;
        var cityWords = WordsOf(city.Value);
        bool Matters(string word) => !IsFiller(word) && !cityWords.Contains(word, StringComparer.Ordinal);
        var parts = office.Split(Separators, StringSplitOptions.RemoveEmptyEntries)
            .Select(part => string.Concat(WordsOf(part).Where(Matters))).Where(part => part.Length > 0).ToList();
        return parts is ["council"] or ["member", "council"] || parts.Exists(part => IsSeat(part, city));
    }

    /// <summary>True only where a title plainly has no seat on a council or commission: "City Manager", "Former Mayor".</summary>
    public static bool RulesOutSeat(string office)
    {
        var words = WordsOf(office);
        if (words is ["former" or "retired", ..])
            return !Separators.Any(separator => office.Contains(separator, StringComparison.OrdinalIgnoreCase));
        return words.Any(IsOfStaff) && !words.Any(MayNameSeat);
    }

    private static bool IsOfStaff(string word) =>
        word is "manager" or "administrator" or "clerk" or "attorney" or "director" or "chief" or "treasurer" or "engineer" or "analyst"
            or "planner" or "assistant" or "staff";

    private static bool MayNameSeat(string word) => word is "mayor" or "supervisor" or "member" or "chair"
        || word.StartsWith("council", StringComparison.Ordinal) || word.StartsWith("commission", StringComparison.Ordinal);

    private static bool IsSeat(string title, CityId city) => title switch
    {
        "mayor" or "deputymayor" => !HasSeparateMayor(city),
        "supervisor" => city.Value == "san-francisco",
        "vicemayor" or "mayorprotem" or "mayorprotempore" or "mayorprotemp" or "councilmember" or "councilman" or "councilwoman"
            or "councilperson" or "councilor" or "councillor" or "membercouncil" or "councilpresident" or "councilvicepresident"
            or "councilpresidentprotem" or "councilpresidentprotempore" => true,
        _ => false,
    };

    /// <summary>The mayor holds none of the council's seats there, and a deputy mayor is staff.</summary>
    private static bool HasSeparateMayor(CityId city) =>
        city.Value is "los-angeles" or "san-diego" or "san-francisco" or "fresno" or "oakland" or "long-beach";

    private static bool IsOfSomeoneElse(string word) =>
        word is "former" or "past" or "retired" or "emeritus" or "candidate" or "youth" or "to" or "assistant" or "aide" or "staff"
            or "secretary" or "office" or "advisor";

    private static bool IsFiller(string word) => word.Length == 1 || word.Any(char.IsAsciiDigit)
        || word is "city" or "town" or "of" or "the" or "for" or "hon" or "honorable" or "acting" or "interim" or "elect" or "district"
            or "dist" or "ward" or "seat" or "at" or "large";

    private static string[] WordsOf(string text) => SearchText.Of(text).Split(' ', StringSplitOptions.RemoveEmptyEntries);
}
