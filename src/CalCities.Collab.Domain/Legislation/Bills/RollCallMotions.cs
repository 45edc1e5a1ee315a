using System.Text.RegularExpressions;

namespace CalCities.Collab.Bills;

/// <summary>What a roll call decided.</summary>
public enum RollCallKind
{
    /// <summary>The Legislature hasn't published the motion, or it has a form that the hub doesn't know.</summary>
    Unknown = 0,

    /// <summary>An aye advances the bill: do pass, a floor's final reading, consent, concurrence.</summary>
    OnTheBill = 1,

    /// <summary>An amendment, a referral, the suspense file, reconsideration and the like.</summary>
    Procedural = 2,
}

/// <summary>Tells votes on a bill from procedural ones by the words of the motion. Only known forms count as votes on the bill.</summary>
public static partial class RollCallMotions
{
    private const RegexOptions Options = RegexOptions.CultureInvariant | RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture;

    private const string Measure = @"([AS][A-Z]{1,2}|HR)(X\d)? ?\d+";

    /// <summary>A legislator or committee, as floors cut them short: "Boerner Horvath et a", "B. &amp; F.R. (Skinner)".</summary>
    private const string Name = @"[\w.,'’()&-]+( [\w.,'’()&-]+){0,6}";

    public static RollCallKind KindOf(string? motion)
    {
        var words = BillAction.Collapse(motion ?? "");
        if (Procedural().IsMatch(words))
            return RollCallKind.Procedural;
        return InCommittee().IsMatch(words) || OnAssemblyFloor().IsMatch(words) || OnSenateFloor().IsMatch(words)
            ? RollCallKind.OnTheBill
            : RollCallKind.Unknown;
    }

    /// <summary>The motion's words say "granted" even where it failed, so only its result tells.</summary>
    public static bool GrantsReconsideration(RollCall call) => call.Passed == true && Reconsideration().IsMatch(WordsOf(call));

    /// <summary>A Senate committee takes back a passage, mostly to vote again on another motion.</summary>
    public static bool UndoesPassage(RollCall call) => GrantsReconsideration(call) && Says(call, "favorable vote");

    /// <summary>The Senate's motion names the failure of that day. The Assembly's says only "Reconsideration."</summary>
    public static bool NamesFailure(RollCall call) => Says(call, "failed passage");

    public static bool PlacesOnSuspense(RollCall call) => call.Passed == true && Suspense().IsMatch(WordsOf(call));

    /// <summary>It sends the bill to another committee without a recommendation.</summary>
    public static bool OnlyRefers(RollCall call) => call.Passed == true && Referral().IsMatch(WordsOf(call));

    /// <summary>Null for words that are no motion to pass.</summary>
    public static bool? Amends(string words) =>
        ToPass().Match(BillAction.Collapse(words)) is { Success: true } match ? match.Groups["amended"].Success : null;

    /// <summary>The committees that the motion sends the bill to; empty for none.</summary>
    public static string GoesTo(RollCall call) =>
        string.Join(", then ", NextCommittees().Match(WordsOf(call)).Groups["name"].Captures.Select(name => name.Value.Trim()));

    public static string WordsOf(RollCall call) => BillAction.Collapse(call.Motion ?? call.Display ?? "");

    private static bool Says(RollCall call, string part) => WordsOf(call).Contains(part, StringComparison.OrdinalIgnoreCase);

    [GeneratedRegex(@"\b(placed on|referred to) [\w.& ]{0,20}suspense file", Options, Timeout.Infinite)]
    private static partial Regex Suspense();

    [GeneratedRegex(@"(\A|that the measure )be re-?referred to", Options, Timeout.Infinite)]
    private static partial Regex Referral();

    [GeneratedRegex(@"\b(do pass|be adopted)(?<amended>,? as amended)?", Options, Timeout.Infinite)]
    private static partial Regex ToPass();

    [GeneratedRegex(@"refer(red)? to (the )?committees? on (\[(?<name>[^\]]+)\](,? and |, )?|(?<name>\w+)(\.?\z| pursuant))+",
        Options, Timeout.Infinite)]
    private static partial Regex NextCommittees();

    [GeneratedRegex(@"\A(?!.*\b(table|amend by|amendments? set)\b).*\breconsider", Options, Timeout.Infinite)]
    private static partial Regex Reconsideration();

    [GeneratedRegex(
        @"\b(motions?|reconsider\w*|suspense|amend by|amendments? set|table|appeal|rescind\w*|inactive|withdraw\w*|postpone\w*|waive\w*"
        + @"|suspend\w*|recommit\w*|taken up|be returned|rules? \d+)\b|\A(be )?re-?refer", Options, Timeout.Infinite)]
    private static partial Regex Procedural();

    [GeneratedRegex(
        @"\A(do pass|be adopted)\b|\A(with recommendation: )?that (the )?(senate|assembly) amendments be concurred in\b",
        Options, Timeout.Infinite)]
    private static partial Regex InCommittee();

    [GeneratedRegex(
        $@"\A{Measure}( {Name})? ((assembly|senate) (second|third) reading|third reading urgency|concurrence in senate amendments"
        + $@"|concurrence - urgency added|consent calendar (first|second) day)( by {Name})?"
        + @"( regular session| \w+ extraordinary session)?\z",
        Options, Timeout.Infinite)]
    private static partial Regex OnAssemblyFloor();

    /// <summary>
    /// A bill that is taken up early has its final vote under "2nd Reading". Some motions name only the part of the file. An amendment
    /// must not pass for a part of the author's name.
    /// </summary>
    [GeneratedRegex(
        @"\A(?!.*\bamend)((((assembly|senate) )?(2nd|3rd) reading|consent calendar( 2nd)?|special consent( #\d+)?|w/o ref\. to file|worf)"
        + $@"( {Measure}( {Name})?( by {Name})?)?( urgency clause| \(urgency clause\))?"
        + $@"|unfinished business {Measure}( {Name})?( urgency clause)? concurrence)\z",
        Options, Timeout.Infinite)]
    private static partial Regex OnSenateFloor();
}
