using System.Globalization;
using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Briefings.Scheduling;

/// <summary>The form that plans a briefing. Speakers, partners and questions are one to a line; credits are keyed by their kind.</summary>
/// <param name="Rename">What became of each partner or question that registrations use and that was changed.</param>
/// <param name="Cover">The hash of the cover so far. <paramref name="Picture"/> is a new one.</param>
internal sealed record BriefingInput(
    string Title, string Summary, TimeOnly Time, int Minutes, string Bill, string Speakers, string Contact,
    int Places, TimeOnly ClosesAt, bool Guests, string Partners, string Questions, string Registration,
    Dictionary<string, string> Grants, Dictionary<string, int> MinutesNeeded, Dictionary<string, int> PollsNeeded,
    Dictionary<string, string> Rename, long Revision = 0, DateOnly Day = default, string Video = "", string Captions = "",
    DateOnly? Closes = null, DateOnly? GuestsFrom = null, DateOnly? NeedsBy = null, string Description = "", string Price = "",
    string Moderator = "", string Rulemaking = "", string Cover = "", bool RemoveCover = false, IFormFile? Picture = null)
{
    private const int DaysForNeeds = 7;

    public Admission Admission => new(
        Places, California.At(Closes ?? Day.AddDays(-1), ClosesAt), Guests, GuestsFrom, NeedsBy ?? Day.AddDays(-DaysForNeeds),
        [.. Lines(Partners).Select(PartnerIn)], Lines(Questions), Registration);

    /// <summary>A new briefing like this one, without its dates and links. With null, the usual values.</summary>
    public static BriefingInput CopyOf(BriefingPlan? plan)
    {
        var admission = plan?.Admission;
        var partners = admission?.Partners.Select(one => one.Held > 0 ? $"{one.Name}: {one.Held}" : one.Name);
        return new(
            plan?.Title ?? "", plan?.Summary ?? "", TimeOf(plan?.Starts) ?? new(10, 0), plan?.Minutes ?? 90, CitationOf(plan?.Bill),
            Text(plan?.Speakers), plan?.Contact ?? "", admission?.Places ?? 1000, TimeOf(admission?.Closes) ?? new(12, 0),
            admission?.TakesGuests ?? true, Text(partners), Text(admission?.Questions), admission?.Contact ?? "",
            ByKind((_, credit) => credit?.Amount ?? ""), ByKind((_, credit) => credit?.Minutes ?? 75),
            ByKind((kind, credit) => credit?.Polls ?? (kind == CreditKind.Cpe ? 3 : 0)), [],
            Description: plan?.Description ?? "", Price: plan?.Price ?? "", Moderator: plan?.Moderator ?? "",
            Rulemaking: plan?.Rulemaking?.Value ?? "", Cover: plan?.Cover ?? "");

        Dictionary<string, T> ByKind<T>(Func<CreditKind, Credit?, T> value) => Enum.GetValues<CreditKind>().ToDictionary(
            kind => kind.ToString(), kind => value(kind, plan?.Credits.FirstOrDefault(one => one.Kind == kind)), StringComparer.Ordinal);
    }

    public static BriefingInput Of(BriefingPlan plan, long revision)
    {
        var day = California.Day(plan.Starts);
        return CopyOf(plan) with
        {
            Revision = revision,
            Day = day,
            Video = plan.Video,
            Captions = plan.Captions,
            Closes = UnlessUsual(California.Day(plan.Admission.Closes), daysBefore: 1),
            GuestsFrom = plan.Admission.GuestsFrom,
            NeedsBy = UnlessUsual(plan.Admission.NeedsBy, DaysForNeeds),
        };

        // Left empty, a date moves along when the briefing does.
        DateOnly? UnlessUsual(DateOnly date, int daysBefore) => date == day.AddDays(-daysBefore) ? null : date;
    }

    public static string CitationOf(BillId? bill) => bill?.Number is { } number ? BillCitation.Of(number) : "";

    public bool HasNumbersOf(CreditKind kind) => MinutesNeeded.ContainsKey(kind.ToString()) && PollsNeeded.ContainsKey(kind.ToString());

    public BriefingPlan PlanFor(BillId? bill)
    {
        var credits = from kind in Enum.GetValues<CreditKind>()
                      let key = kind.ToString()
                      where !string.IsNullOrWhiteSpace(Grants.GetValueOrDefault(key))
                      select new Credit(kind, Grants[key], MinutesNeeded.GetValueOrDefault(key), PollsNeeded.GetValueOrDefault(key));
        var starts = California.At(Day, Time);
        return new(Title, Summary, bill, starts, Minutes, Lines(Speakers), Video, Captions, Admission, [.. credits], Contact)
        {
            Description = Description,
            Price = Price,
            Moderator = Moderator,
            Rulemaking = Rulemaking == "" ? null : new BillId(Rulemaking),
            Cover = Cover == "" ? null : Cover,
        };
    }

    private static TimeOnly? TimeOf(DateTimeOffset? at) => at is { } known ? California.TimeOf(known) : null;

    private static string Text(IEnumerable<string>? lines) => string.Join('\n', lines ?? []);

    private static ImmutableArray<string> Lines(string text) =>
        [.. text.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)];

    private static Partner PartnerIn(string line) =>
        line.LastIndexOf(':') is > 0 and var at && int.TryParse(line.AsSpan(at + 1), CultureInfo.InvariantCulture, out var held)
            ? new(line[..at], held)
            : new(line, 0);
}
