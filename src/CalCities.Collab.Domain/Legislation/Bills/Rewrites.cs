using System.Collections.Frozen;
using CalCities.Collab.Search;

namespace CalCities.Collab.Bills;

/// <summary>What a print is about, short enough to stand in the log. Both lists are joined by semicolons.</summary>
/// <param name="Sections">The sections of the codes that it changes: "Penal Code 337o".</param>
/// <param name="Keywords">The stems of its commonest words, without those that every bill has.</param>
public sealed record PrintOutline(string Sections, string Keywords)
{
    /// <summary>It bounds an event's size. A bill that maintains the codes changes some hundred.</summary>
    public const int MaxSections = 2_000;

    /// <summary>Early releases kept no more than these.</summary>
    private const int FormerMaxSections = 40;

    private const int MaxKeywords = 20, MinKeywordLength = 3;

    /// <summary>Characters. The start of a long bill says enough, and an import reads thousands.</summary>
    private const int MaxRead = 20_000;

    private static readonly FrozenSet<string> Common = Analyzer.Words("""
        act add added after against all also amend amended among and any apply appropriate are article authorize based because been before
        being bill but california can certain chapter code commencing constitution costs date days defined described determine division
        does each effect establish except existing following for from government has have include including into its january law legislature
        local made make mandated may means measure more not one only other paragraph part person prohibit program provide provision public
        purpose pursuant read reimbursement relating repeal require requirement section shall specified state statute subdivision subject
        subparagraph such than that the their there thereof these they things this those through time title under upon use was when where
        which who will with within would year
        """).Select(word => word.Stem).ToFrozenSet(StringComparer.Ordinal);

    public static PrintOutline Of(BillText text)
    {
        var room = MaxRead;
        var keywords = text.Digest.Concat(text.Sections.SelectMany(section => section.Paragraphs))
            .TakeWhile(paragraph => (room -= paragraph.Length) + paragraph.Length > 0)
            .SelectMany(paragraph => Analyzer.Words(paragraph[..Math.Min(paragraph.Length, MaxRead)]))
            .Where(word => word is { IsSpelled: true, Plain.Length: >= MinKeywordLength })
            .CountBy(word => word.Stem, StringComparer.Ordinal).Where(count => !Common.Contains(count.Key))
            .OrderByDescending(count => count.Value).ThenBy(count => count.Key, StringComparer.Ordinal).Select(count => count.Key);
        return new(string.Join(';', AllSections(text).Take(MaxSections)), string.Join(';', keywords.Take(MaxKeywords)));
    }

    /// <summary>Every section of the codes that a text changes, each once.</summary>
    public static IEnumerable<string> AllSections(BillText text)
    {
        var sections = from section in CodeSections.Of(text)
                       let number = Analyzer.Words(section.Part).LastOrDefault(word => char.IsAsciiDigit(word.Plain[0]))
                       where section.Code.Length > 0 && number is not null
                       select $"{section.Code} {number.Plain}";
        return sections.Distinct(StringComparer.Ordinal);
    }

    /// <summary>False if the list may be cut short, so that only the text has all its sections.</summary>
    public bool HasAllSections() => Split(Sections).Length is not (FormerMaxSections or MaxSections);

    /// <summary>Whether an early release may have cut the list short, so that reading the text again would give more.</summary>
    public bool MayBeOutdated() => Split(Sections).Length == FormerMaxSections;

    public static string[] Split(string? list) => (list ?? "").Split(';', StringSplitOptions.RemoveEmptyEntries);
}

/// <summary>Tells a gut-and-amend from an ordinary amendment.</summary>
public static class Rewrites
{
    private static readonly FrozenSet<string> Fillers =
        "a an and at by for in of on or the to with".Split(' ').ToFrozenSet(StringComparer.Ordinal);

    /// <summary>
    /// Whether any of the later prints is another bill than the first. A print that staff have ruled on counts as they said, and those
    /// after an ordinary one are compared with it.
    /// </summary>
    public static bool Since(BillPrint first, IEnumerable<BillPrint> later)
    {
        foreach (var print in later.OrderByDescending(print => print.Order))
        {
            if (print.IsRuledRewrite ?? AreDifferentBills(first, print))
                return true;
            if (print.IsRuledRewrite is false)
                first = print;
        }

        return false;
    }

    /// <summary>The id of the last print that made another bill of the one before; empty for none. Prints stand latest first.</summary>
    public static string Last(IReadOnlyList<BillPrint> prints) =>
        prints.Zip(prints.Skip(1)).FirstOrDefault(pair => Since(pair.Second, [pair.First])).First?.Id ?? "";

    /// <summary>Staff's ruling on a version in words; empty if there is none.</summary>
    public static string RulingOn(BillView bill, string version) =>
        bill.Rulings.GetValueOrDefault(version) is { } ruled ? InWords(ruled.IsRewrite, ruled.Reason) : "";

    /// <summary>Staff overrule the hub. The version is told again, so that its news, positions and alerts follow.</summary>
    internal static Decision<BillEvent> Rule(BillView bill, BillCommand.RuleOnRewrite command, DecisionContext context)
    {
        if (context.Actor is not Actor.Person by || !BillRights.RuleOnRewrite.Allows(Relations.Of(context.Actor)))
            return BillRefusals.OnlyStaffRule;
        if (bill.Versions.SkipLast(1).FirstOrDefault(version => version.Id == command.Version) is not { } version)
            return BillRefusals.NotAnAmendment;
        var reason = PlainText.Line(command.Reason);
        if (!PlainText.Fits(reason, BillDecider.MaxActionLength))
            return BillRefusals.RulingReason;
        if (bill.Rulings.GetValueOrDefault(version.Id) is { } earlier && (earlier.IsRewrite, earlier.Reason) == (command.IsRewrite, reason))
            return Decision<BillEvent>.Accept();
        if (Edits.WouldOverwrite(command.Replaces, RulingOn(bill, version.Id), InWords(command.IsRewrite, reason)))
            return Edits.SavedMeanwhile;
        var ruled = new BillEvent.RewriteRuled(version.Id, command.IsRewrite, reason, Byline.Of(by.Profile, Groups.GroupId.Board));
        return Decision<BillEvent>.Accept([ruled, .. Retold(version, command.IsRewrite)]);
    }

    /// <summary>Tells a version again, as a gut-and-amend or as none after all.</summary>
    internal static BillEvent[] Retold(BillVersion version, bool isRewrite)
    {
        var rewrite = new BillEvent.Printed(version) { IsReplacement = true };
        return isRewrite ? [rewrite] : [new BillEvent.NewsRetracted(rewrite.News), new BillEvent.Printed(version)];
    }

    private static string InWords(bool isRewrite, string reason) =>
        $"{(isRewrite ? "A gut-and-amend" : "An ordinary amendment")}: {reason}";

    /// <summary>Subject, code sections and text each have a vote where both prints show them. It takes a majority.</summary>
    private static bool AreDifferentBills(BillPrint before, BillPrint now)
    {
        bool?[] changed =
        [
            HasOtherSubject(before, now),
            SharesAtMost(PrintOutline.Split(before.Outline?.Sections), PrintOutline.Split(now.Outline?.Sections), quarters: 0),
            SharesAtMost(PrintOutline.Split(before.Outline?.Keywords), PrintOutline.Split(now.Outline?.Keywords), quarters: 1),
        ];
        return changed.Count(vote => vote is true) > changed.Count(vote => vote is false);
    }

    private static bool? HasOtherSubject(BillPrint before, BillPrint now)
    {
        var subject = SharesAtMost(Stems(before.Subject), Stems(now.Subject), quarters: 2);
        var topic = SharesAtMost(Stems(BillText.TopicOf(before.Relating)), Stems(BillText.TopicOf(now.Relating)), quarters: 0);
        return topic is true ? true : subject ?? topic;
    }

    /// <summary>Measured on the shorter list, so that a bill may grow or shrink. Null if one is empty.</summary>
    private static bool? SharesAtMost(string[] one, string[] other, int quarters) => one.Length == 0 || other.Length == 0
        ? null
        : 4 * one.Intersect(other, StringComparer.Ordinal).Count() <= quarters * Math.Min(one.Length, other.Length);

    private static string[] Stems(string text) =>
        [.. Analyzer.Words(text).Where(word => !Fillers.Contains(word.Plain)).Select(word => word.Stem).Distinct(StringComparer.Ordinal)];
}
