using System.Text.RegularExpressions;

namespace CalCities.Collab.Hearings;

/// <summary>What the sections of a house's Daily File and the floor's agenda rows mean (docs/domain/extract.md, "The floor").</summary>
internal static partial class FloorFile
{
    /// <summary>Whether the house may vote that day on the bills in this section. Null for an unknown section.</summary>
    public static bool? IsSetForVote(string section) => section switch
    {
        "AF0140" or "SF0270" => true,   // special order
        "AF0240" or "AF0250" or "SF0430" or "SF0450" => true,   // third reading
        "AF0180" or "AF0185" or "SF0390" => true,   // concurrence, which the Senate calls unfinished business
        "AF0190" or "SF0350" => true,   // pending conference reports
        "AF0230" or "SF0380" => true,   // motions to reconsider
        "AF0280" or "AF0290" or "AF0297" or "AF0310" or "SF0490" or "SF0500" => true,   // consent, second day
        "SF0505" or "SF0510" or "SF0511" or "SF0512" or "SF0513" or "SF0514" => true,   // special consent

        "AF0150" or "AF0160" or "SF0250" or "SF0260" => false,   // second reading
        "AF0260" or "AF0270" or "AF0295" or "AF0300" or "SF0470" or "SF0480" => false,   // consent, first day
        "AF0200" or "AF0201" or "AF0202" or "AF0204" or "AF0232" or "AF0234" or "SF0280" or "SF0290" or "SF0300" => false,   // vetoes
        "AF0210" or "AF0220" => false,   // notices
        "AF0320" or "AF0330" or "SF0360" or "SF0365" or "SF0370" => false,   // in conference, or its report is adopted
        "AF0340" or "SF0520" or "SF0525" or "SF0530" or "SF0535" => false,   // inactive file, held at the desk

        _ => null,
    };

    /// <summary>True for a floor session, false for a check-in session or a recess, and null for an unknown description.</summary>
    public static bool? IsSession(string description) => description switch
    {
        "Assembly Floor Session" or "Senate Floor Session" => true,
        "Asm. Check-in Session" or "Sen. Check-in Session" => false,
        _ when Recess().IsMatch(description) => false,
        _ => null,
    };

    [GeneratedRegex(@"\A(?:Assembly|Senate) (?:\w+ )?Recess\z", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Recess();
}
