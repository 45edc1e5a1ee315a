using CalCities.Collab.BillNumbers;
using CalCities.Collab.Rosters.Planning;

namespace CalCities.Collab.BillLists;

/// <summary>Finds the bills that a file or a text mentions, and asks where it would have to guess. Pure.</summary>
internal sealed class MentionedBills
{
    private const string SessionKey = "session", EachBill = "each";

    private readonly RosterFindings findings;
    private readonly List<(BillMention, BillOutline)> found = [];
    private readonly List<string> unknown = [];

    public MentionedBills(ImmutableArray<BillMention> mentions, IEnumerable<BillOutline> known, RosterFindings findings)
    {
        this.findings = findings;
        var byNumber = known.Select(bill => (Bill: bill, bill.Id.Number)).ToLookup(one => one.Number?.Number);
        var all = mentions.Select(mention => (Mention: mention, Meant: PreferFederal(mention, MeantBy(mention))))
            .Where(one => IsTracked(one.Mention, one.Meant)).ToList();
        var session = SessionQuestion(all);
        foreach (var (mention, meant) in all)
        {
            if (InSession(mention, meant, session) is not { } left || Choose(mention, left) is not { } bill)
                continue;
            // Where the hub has the number in several sessions, the person has already chosen one.
            if ((meant.Length > 1 || IsOfItsSession(mention, bill)) && IsMeant(mention, bill))
                found.Add((mention, bill));
        }

        BillOutline[] MeantBy(BillMention mention) =>
        [
            .. byNumber[mention.Number].Where(one => mention.CanMean(one.Number!))
                .OrderByDescending(one => one.Number!.Years, StringComparer.Ordinal)
                .ThenBy(one => one.Number!.Measure != mention.LikelyMeasure).ThenBy(one => one.Number, BillNumber.Order)
                .Select(one => one.Bill),
        ];
    }

    public IReadOnlyList<(BillMention Mention, BillOutline Bill)> Found => found;
    public IReadOnlyList<string> Unknown => unknown;

    /// <summary>Mentions that wait for an answer.</summary>
    public int Open { get; private set; }

    public int LeftOut { get; private set; }
    public int Federal { get; private set; }

    private static string SessionOf(BillOutline bill) => bill.Id.Number!.SessionName();

    /// <summary>Null unless several numbers exist in more than one session. A single one is asked about with its subjects.</summary>
    private static RosterQuestion? SessionQuestion(List<(BillMention Mention, BillOutline[] Meant)> all)
    {
        var unsure = all.Where(one => one.Meant.DistinctBy(SessionOf, StringComparer.Ordinal).Skip(1).Any())
            .DistinctBy(one => one.Mention.Written, StringComparer.Ordinal).ToList();
        if (unsure.Count < 2)
            return null;
        var sessions = unsure.SelectMany(one => one.Meant).Select(bill => new RosterOption(bill.Id.Number!.Years, SessionOf(bill)));
        return new(SessionKey, "Bill numbers start over in each session. Which session are these bills from?",
            [.. sessions.Distinct().OrderByDescending(one => one.Value, StringComparer.Ordinal), new(EachBill, "Ask for each bill")]);
    }

    /// <summary>Those of the session that was chosen for all; null while that is open, or if the mention is left out.</summary>
    private BillOutline[]? InSession(BillMention mention, BillOutline[] meant, RosterQuestion? session)
    {
        if (session is null || mention.Year is not null || meant.Length == 0)
            return meant;
        if (Ask(session, mention) is not { } years)
            return null;
        if (Array.FindAll(meant, bill => years == EachBill || bill.Id.Number!.Years == years) is { Length: > 0 } ofSession)
            return ofSession;
        var elsewhere = new RosterQuestion($"not in {years}", "The hub has these numbers only in another session. Take them from there?",
            [new(RosterFindings.Out, "No, leave them out"), new("yes", "Yes")]);
        return Ask(elsewhere, mention) is null ? null : meant;
    }

    /// <summary>"H.R. 10" with its periods is the bill in Congress, if the hub has that.</summary>
    private static BillOutline[] PreferFederal(BillMention mention, BillOutline[] meant) =>
        Array.FindAll(meant, bill => bill.Id.Number is { Rules.IsFederal: true } number && number.Measure == mention.Spelled?.Measure)
            is { Length: > 0 } federal ? federal : meant;

    private bool IsTracked(BillMention mention, BillOutline[] meant)
    {
        if (mention.IsFederal && meant.Length == 0)
        {
            findings.Note($"{mention.Written} is left out as federal: league staff haven’t entered it.", mention.Line);
            Federal++;
            return false;
        }

        if (mention.IsFederal || mention.Elsewhere == "")
            return true;
        var text = $"Are the bills of “{BillColumns.Start(mention.Elsewhere)}” before California’s Legislature?";
        ImmutableArray<RosterOption> options = [new(RosterFindings.Out, "No, leave them out"), new("yes", "Yes")];
        return Ask(new($"legislature {mention.Elsewhere}", text, options), mention) is not null;
    }

    /// <summary>A number without letters is always asked about: it may be a date or a count.</summary>
    private BillOutline? Choose(BillMention mention, BillOutline[] meant)
    {
        var session = mention.Year is { } year ? $" of {BillNumber.NameOfSession(year)}" : "";
        var hasLetters = mention.Spelled is not { Measure: null };
        if (meant.Length == 0)
        {
            unknown.Add($"Line {mention.Line}: {mention.Written}{session}");
            return null;
        }

        var hasOtherLetters = mention is { IsFederal: false, Spelled.Measure: { } type }
            && meant.Any(one => one.Id.Number!.Measure != type);
        if (meant.Length == 1 && hasLetters && !hasOtherLetters)
            return meant[0];
        var text = (hasLetters, hasOtherLetters) switch
        {
            (false, _) => $"“{mention.Written}” has no prefix, such as AB. Which bill do you mean?",
            (_, true) => $"“{mention.Written}” can be an Assembly resolution (HR) or a bill in Congress (H.R.). Which do you mean?",
            _ => $"{mention.Written} exists in {meant.Length} sessions. Which do you mean?",
        };
        var options = meant.Select(bill => new RosterOption(bill.Id.Value, BillsToAdd.Describe(bill)));
        var answer = Ask(new($"bill {mention.Written}{session}", text, [.. options, new(RosterFindings.Out, "Leave it out")]), mention);
        return Array.Find(meant, bill => bill.Id.Value == answer);
    }

    /// <summary>Asks about a session that can't be read, and an earlier year that isn't plainly part of the citation.</summary>
    private bool IsOfItsSession(BillMention mention, BillOutline bill)
    {
        var doubt = mention switch
        {
            { Year: not null } => null,
            { Session: not "", IsFederal: false } => $"The session “{BillColumns.Start(mention.Session)}” has no year",
            { YearNearby: { } year } when year < bill.Id.Number!.FirstYear() => $"This mentions {year}",
            _ => null,
        };
        if (doubt is null)
            return true;
        var text = $"{doubt}, and bill numbers start over in each session. Do you mean the bills of {SessionOf(bill)}?";
        ImmutableArray<RosterOption> options = [new(RosterFindings.Out, "No, leave them out"), new("yes", "Yes")];
        return Ask(new($"of {bill.Id.Number!.Years} {doubt}", text, options), mention) is not null;
    }

    /// <summary>Numbers start over in each session, so last session's row can carry the number of another bill.</summary>
    private bool IsMeant(BillMention mention, BillOutline bill)
    {
        if (!SeemsAnother(mention, bill))
            return true;
        var said = BillColumns.Start(string.Join(", ", new[] { mention.Author, mention.Title }.Where(part => part != "")));
        var text = $"You have {mention.Written} as “{said}”. The hub has {BillsToAdd.Describe(bill).TrimEnd('.')}. Is it the same bill?";
        ImmutableArray<RosterOption> options = [new(RosterFindings.Out, "No, leave it out"), new("yes", "Yes")];
        return Ask(new($"same {bill.Id} {said}", text, options), mention) is not null;
    }

    /// <summary>The right author settles it, since people word titles their own way.</summary>
    private static bool SeemsAnother(BillMention mention, BillOutline bill)
    {
        if (mention.Author != "" && bill.Authors != "")
            return !ShareAWord(mention.Author, $"{bill.Authors} {bill.Subject}", shortest: 2);
        return mention.Title != "" && bill.Subject != "" && !ShareAWord(mention.Title, bill.Subject, shortest: 4);
    }

    private static bool ShareAWord(string one, string other, int shortest) => SearchText.Of(one).Split(' ')
        .Where(word => word.Length >= shortest && word is not ("and" or "on" or "of" or "the" or "california" or "state" or "local"))
        .Intersect(SearchText.Of(other).Split(' '), StringComparer.Ordinal).Any();

    /// <summary>Null, and counted, if the question is open or its answer leaves the mention out.</summary>
    private string? Ask(RosterQuestion question, BillMention mention)
    {
        var answer = findings.Ask(question, mention.Line);
        Open += answer is null ? 1 : 0;
        LeftOut += answer is RosterFindings.Out ? 1 : 0;
        return answer is RosterFindings.Out ? null : answer;
    }
}
