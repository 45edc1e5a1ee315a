using CalCities.Collab.Threads.Passages;

namespace CalCities.Collab.Bills;

/// <summary>In these texts "|" parts paragraphs, "§" parts sections, and brackets stand around the passage.</summary>
[Quick]
public sealed class PassageTrackerTests
{
    private const string Fee = "The applicant shall pay a fee that covers the cost of the review.";
    private const string Notice = "Notice shall be mailed to each residence within one mile of the site.";
    private const string Hearing = "The agency shall hold a hearing within 180 days.";
    private const string Duty = "shall inspect every public footbridge once a year and pay for the inspection.";

    [Theory]
    [InlineData($"[{Hearing}]|{Fee}", $"{Notice}|[{Hearing}]", PassageFate.Stayed)]
    [InlineData($"[{Notice}]|{Fee}|{Hearing}", $"{Fee}|{Hearing}§Other words.|[{Notice}]", PassageFate.Stayed)]
    [InlineData($"[{Fee}|{Hearing}]", $"{Notice}|[{Fee}|{Hearing}]", PassageFate.Stayed)]
    [InlineData("The agency shall [hold a hearing] soon.", "The agency shall not [hold a hearing] soon.", PassageFate.ChangedAround)]
    [InlineData($"(a) [{Notice}]", $"(b) [{Notice}]", PassageFate.ChangedAround)]
    [InlineData($"[{Notice}] {Fee} {Hearing}", $"{Fee} {Hearing}|[{Notice}]", PassageFate.ChangedAround)]
    [InlineData($"[{Hearing}]", "[The agency shall hold a hearing within 90 days.]", PassageFate.Changed)]
    [InlineData("Hold a hearing within [180] days.", "Hold a hearing within [90] days.", PassageFate.Changed)]
    [InlineData("The agency shall [hold a hearing] soon.", "The agency shall [hold a public hearing] soon.", PassageFate.Changed)]
    [InlineData($"[{Fee}|{Hearing}]", $"[{Fee}|{Notice}|{Hearing}]", PassageFate.Changed)]
    [InlineData($"[{Fee}|{Notice}]|{Hearing}", $"[{Fee}]|{Hearing}", PassageFate.Changed)]
    [InlineData($"{Fee}|[{Notice}]|{Hearing}", $"{Fee}|{Hearing}", PassageFate.Removed)]
    [InlineData("The agency shall hold a [public] hearing.", "The agency shall hold a hearing.", PassageFate.Removed)]
    [InlineData($"{Fee}|It binds [the site.]", $"{Fee}|{Notice}", PassageFate.Removed)]
    [InlineData($"[{Notice}]", "A sweepstakes that simulates gambling is unlawful.", PassageFate.Removed)]
    [InlineData($"(a) {Fee}|(b) A city [{Duty}]|(c) A county {Duty}", $"(a) {Fee}|(b) A county {Duty}", PassageFate.Removed)]
    [InlineData($"(a) {Fee}|(b) A city {Duty}|(c) [A county] {Duty}", $"(a) {Fee}|(b) [A county] {Duty}",
        PassageFate.ChangedAround)]
    [InlineData($"{Fee}|(b) A city [{Duty}]|(c) A county {Duty}", $"{Fee}|(b) A rural county {Duty}", PassageFate.Removed)]
    [InlineData($"{Fee}|(b) A city {Duty}|(c) A county [{Duty}]", $"{Fee}|(b) A rural county [{Duty}]", PassageFate.ChangedAround)]
    [InlineData($"{Fee}|(b) A city [{Duty}]|{Hearing}|{Notice}|(e) A county {Duty}", $"(a) A county {Duty}|{Fee}|{Hearing}|{Notice}",
        PassageFate.Removed)]
    [InlineData($"(a) A city [{Duty}]|{Fee}|{Notice}|(d) A county {Duty}", $"(a) A county {Duty}|{Fee}|{Notice}|(d) A city [{Duty}]",
        PassageFate.ChangedAround)]
    [InlineData($"(a) A city [{Duty}]|{Fee}|{Notice}|(d) A county {Duty}", $"(a) A county {Duty}|{Fee}|{Notice}", PassageFate.Removed)]
    [InlineData($"(a) Cities.|(b) [{Fee}]|(c) Counties.|(d) {Fee}", $"(a) Counties.|(b) {Fee}", PassageFate.Removed)]
    public void A_passage_is_followed_into_another_text(string before, string now, PassageFate fate)
    {
        var change = new PassageTracker(Text(before), Text(now)).Follow(Bracketed(before)!.Value);
        Assert.Equal((fate, Bracketed(now)), (change.Fate, change.Now));
        Assert.Equal(fate == PassageFate.Stayed, change.Redline.IsEmpty);
    }

    [Fact]
    public void Places_count_the_title_the_digest_and_each_lead_but_no_section_number() => Assert.Equal(
        [(0, "An act."), (8, "Digest."), (16, "Section 1 is added:"), (36, "Words."), (43, "More.")],
        new BillParagraphs(new("An act.", "", ["Digest."], [new("1.", "Section 1 is added:", ["Words."]), new("2.", "", ["More."])]))
            .All.Select(paragraph => (paragraph.Start, paragraph.Text)));

    [Theory]
    [InlineData(8, 6, "… unlawful …")]
    [InlineData(0, 6, "It is …")]
    [InlineData(15, 3_000, "… here.")]
    [InlineData(2, 1, null)]
    [InlineData(20, 5, null)]
    [InlineData(-1, 5, null)]
    public void A_quote_is_whole_words_of_the_text(int start, int length, string? expected)
    {
        var text = Text("It is unlawful here.");
        Assert.Equal(expected, text.WholeWords(start, length) is { } stretch ? text.Quote(stretch) : null);
    }

    /// <summary>A letter for each later version, the oldest first: same, changed (a, b), removed, or without a text.</summary>
    [Theory]
    [InlineData("", null, 0, true, 0)]
    [InlineData("?", null, 0, true, 1)]
    [InlineData("ss", PassageFate.Stayed, 2, true, 0)]
    [InlineData("saa", PassageFate.Changed, 2, true, 0)]
    [InlineData("abb", PassageFate.Changed, 2, true, 0)]
    [InlineData("ars", PassageFate.Stayed, 3, true, 0)]
    [InlineData("arr?", PassageFate.Removed, 2, true, 4)]
    [InlineData("s?r", PassageFate.Removed, 3, false, 0)]
    [InlineData("r?r", PassageFate.Removed, 1, true, 0)]
    public async Task A_passage_says_since_when_it_reads_as_it_does(string later, PassageFate? fate, int since, bool isExact, int awaited)
    {
        var texts = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["s"] = Hearing,
            ["a"] = Hearing.Replace("180", "90", StringComparison.Ordinal),
            ["r"] = Fee,
            ["b"] = Hearing.Replace("180", "60", StringComparison.Ordinal),
        };
        ImmutableArray<BillPrint> prints = [.. $"s{later}".Select(Print).Reverse()];
        var status = await PassageStatus.Of(new(new("202520260SB1"), "v0", "s", 0, Hearing.Length), prints, hash =>
            Task.FromResult<PassageChange?>(new PassageTracker(Text(Hearing), Text(texts[hash])).Follow(new(0, Hearing.Length))));
        Assert.Equal(
            (fate, since, isExact, awaited),
            (status.Change?.Fate, 99 - (status.Since?.Order ?? 99), status.IsDateExact, 99 - (status.Awaited?.Order ?? 99)));

        static BillPrint Print(char text, int at) =>
            new($"v{at}", 99 - at, new(2025, 3, 1 + at), "Amended Senate", "", default) { Text = text == '?' ? "" : $"{text}" };
    }

    private static BillParagraphs Text(string marked) => new(new("", "", [],
        [.. string.Concat(marked.Split('[', ']')).Split('§').Select(one => new BillSection("", "", [.. one.Split('|')]))]));

    private static Stretch? Bracketed(string marked) => marked.IndexOf('[', StringComparison.Ordinal) is >= 0 and var start
        ? new(start, marked.IndexOf(']', StringComparison.Ordinal) - 1)
        : null;
}
