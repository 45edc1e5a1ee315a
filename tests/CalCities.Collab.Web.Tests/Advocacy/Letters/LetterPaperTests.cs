using Bunit;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.CityActions;
using CalCities.Collab.Groups;
using CalCities.Collab.Papers;
using CalCities.Collab.Positions;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Validation;

namespace CalCities.Collab.Letters;

/// <summary>A letter as a page, as PDF and as a Word document.</summary>
[Quick]
public sealed class LetterPaperTests : BunitContext
{
    private const string Text = "The {city} opposes {bill}.\n\n{What would it cost?}\n\nWe ask the {to}:\n\n- keep it **local**\n- wait [a year](https://example.org)\n\n1. now";

    private static readonly Citation Cites = new("AB 831", "Valencia", "Gambling: sweepstakes.", "20250AB83197AMD", "Amended Senate", new(2025, 7, 16));
    private static readonly Addressee Committee = new(AddresseeKind.Committee, "CS82", "Senate Local Government Committee");

    private static readonly Letter Draft = new(1, Committee, new(Position.Oppose, "", ""), false, Text, ImmutableSortedDictionary<string, string>.Empty, null, new LetterStage.Draft(), default);

    private static readonly Letter Finished = Draft with
    {
        Answers = Draft.Answers.Add(LetterText.City, "City of La Cañada Flintridge").Add("What would it cost?", "Two teachers.\nAnd a nurse.").Add(LetterText.Signer, "Mayor"),
        Authority = new(AuthorityKind.Platform, new(2025, 1, 14)),
        Stage = new LetterStage.Finished(Cites, default),
    };

    [Fact]
    public void A_letter_names_the_version_the_position_the_authority_and_who_signs_in_every_form()
    {
        var paper = LetterPaper.Of(Finished, Cites, new(2025, 7, 20));

        string[] expected =
        [
            "City of La Cañada Flintridge", "July 20, 2025", "To the chair and members of the Senate Local Government Committee", "AB 831 (Valencia): Gambling: sweepstakes, as amended in the Senate on July 16, 2025",
            "Position: Oppose", "The City of La Cañada Flintridge opposes AB 831.", "Two teachers.", "And a nurse.", "We ask the Senate Local Government Committee:", "keep it local", "wait a year (https://example.org)", "now",
            "This position follows the legislative platform that our council adopted on January 14, 2025.", "Respectfully,", "Mayor",
        ];
        var page = Render<PaperText>(p => p.Add(c => c.Paper, paper));
        var (pdf, word) = (ReadPdf.Words(PaperPdf.Of(paper, PaperFonts.Shipped)), WordsOf(PaperWord.Of(paper)));
        foreach (var words in expected)
        {
            Assert.Contains(words, pdf, StringComparison.Ordinal);
            Assert.Contains(words, word, StringComparison.Ordinal);
            Assert.Contains(words, $"{paper.Title} {string.Join(' ', page.FindAll("p, li").Select(part => part.TextContent.Trim()))}", StringComparison.Ordinal);
        }

        Assert.Equal(["ul", "ol"], page.FindAll("ul, ol").Select(list => list.LocalName));
        Assert.DoesNotContain("[", word, StringComparison.Ordinal);
        Assert.DoesNotContain("Draft", word, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("# of homes affected: 40")]
    [InlineData("Two things.\n  # 1 is the cost.")]
    [InlineData("> the whole parks budget")]
    [InlineData("- 5% of our revenue")]
    public void An_answer_keeps_the_sign_that_it_begins_with(string answer)
    {
        var letter = Finished with { Answers = Finished.Answers.SetItem("What would it cost?", answer) };

        var page = Render<PaperText>(p => p.Add(c => c.Paper, LetterPaper.Of(letter, Cites, new(2025, 7, 20))));

        Assert.Contains(answer.Split('\n')[^1].Trim(), page.FindAll("p").Select(part => part.TextContent.Trim()), StringComparer.Ordinal);
    }

    [Fact]
    public void A_draft_says_so_and_shows_in_brackets_what_is_still_empty()
    {
        var words = WordsOf(PaperWord.Of(LetterPaper.Of(Draft, Cites, new(2025, 7, 20))));

        foreach (var empty in new[] { "Draft, not to be sent", "[Your city’s name]", "[What would it cost?]", "[Your city’s authority, with its date]", "[Who signs]" })
            Assert.Contains(empty, words, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Position.Support, "Request for signature")]
    [InlineData(Position.Oppose, "Request for veto")]
    public void The_Governor_is_asked_to_sign_or_to_veto(Position position, string asks)
    {
        var words = WordsOf(PaperWord.Of(LetterPaper.Of(Finished with { To = LetterWay.Governor, Words = new(position, "", "") }, Cites, new(2025, 9, 20))));

        Assert.Contains("To the Governor of California", words, StringComparison.Ordinal);
        Assert.Contains(asks, words, StringComparison.Ordinal);
    }

    [Fact]
    public void Numbered_reasons_with_paragraphs_between_them_go_on_counting()
    {
        var paper = LetterPaper.Of(Finished with { Text = "1. It costs.\n\nTwo teachers a year.\n\n2. It takes.\n3. It waits." }, Cites, new(2025, 7, 20));

        Assert.Equal([null, "2"], Render<PaperText>(p => p.Add(c => c.Paper, paper)).FindAll("ol").Select(list => list.GetAttribute("start")));
        foreach (var words in new[] { ReadPdf.Words(PaperPdf.Of(paper, PaperFonts.Shipped)), WordsOf(PaperWord.Of(paper)) })
            Assert.Equal(["1.", "2.", "3."], words.Split(' ').Select(word => word[..Math.Min(2, word.Length)]).Where(word => word is ['1' or '2' or '3', '.']));
    }

    public static TheoryData<string> Hostile => [.. HostilePosts.All.Select(post => post.Name)];

    /// <summary>Written into a field by a city's official, and read by every member once the letter is sent.</summary>
    [Theory, MemberData(nameof(Hostile))]
    public void What_is_hostile_in_a_letter_stays_text(string name)
    {
        var paper = Answered(HostilePosts.All.Single(post => post.Name == name).Body);

        var page = Render<PaperText>(p => p.Add(c => c.Paper, paper));
        Assert.DoesNotContain(page.FindAll("*"), element => element.LocalName is not ("p" or "h3" or "ul" or "ol" or "li" or "b" or "del") || element.Attributes.Length > 0);
        using var word = WordprocessingDocument.Open(new MemoryStream(PaperWord.Of(paper)), isEditable: false);
        Assert.Equal([], new OpenXmlValidator().Validate(word, Xunit.TestContext.Current.CancellationToken).Select(error => $"{error.Path?.XPath}: {error.Description}"));
    }

    [Fact]
    public void Every_hostile_letter_is_printed_to_its_end()
    {
        // Embedding and reading the font is most of a file's work, so the gate prints many letters into one.
        foreach (var letters in HostilePosts.All.Select(post => Answered(post.Body)).Chunk(Effort.Of(gate: 25, full: 1)))
        {
            var printed = PaperPdf.Of(letters[0] with { Parts = [.. letters.SelectMany(letter => letter.Parts)] }, PaperFonts.Shipped);
            Assert.Equal(letters.Length, ReadPdf.Words(printed).AsSpan().Count("Respectfully,"));
        }
    }

    [Fact]
    public void The_map_has_a_tile_for_each_of_the_58_counties_and_every_city_is_counted_on_one()
    {
        Assert.Equal((58, 58, 58), (CountyTiles.All.Length, CountyTiles.All.Select(tile => tile.County).Distinct().Count(), CountyTiles.All.Select(tile => (tile.Row, tile.Column)).Distinct().Count()));
        Assert.Empty(CityList.All.Select(city => city.County).Except(CountyTiles.All.Select(tile => tile.County), StringComparer.Ordinal));
    }

    [Fact]
    public void Cities_are_counted_once_however_many_letters_they_sent_and_members_alone()
    {
        CityRow[] cities = [City("davis", "Yolo", "sacramento-valley"), City("woodland", "Yolo", "sacramento-valley"), City("ojai", "Ventura", "channel-counties"), City("torrance", "Los Angeles", "los-angeles-county") with { IsMember = false }];

        var counts = LetterCounts.Of(new CityActionList([Sent("davis"), Sent("davis"), Sent("torrance")]).Wrote(null, []), cities);

        Assert.Equal((1, 3), (counts.All.Sent, counts.All.Members));
        Assert.Equal([new("channel-counties", 0, 1), new("sacramento-valley", 1, 2)], counts.ByDivision);
        Assert.Equal([new("Ventura", 0, 1), new("Yolo", 1, 2)], counts.ByCounty);
        Assert.Equal((0, 1, 99, 100), (new LetterCount("", 0, 200).Share, new LetterCount("", 1, 200).Share, new LetterCount("", 199, 200).Share, new LetterCount("", 200, 200).Share));
    }

    [Fact]
    public void Only_letters_for_the_position_in_force_on_what_the_bill_is_about_now_are_counted()
    {
        var sent = Sent("davis");
        BillPrint before = new("a", 99, new(2025, 2, 19), "Introduced", "Gaming.", Day(1)), gutted = new("b", 98, new(2025, 7, 21), "Amended", "Street trees.", Day(21));

        Assert.True(sent.Holds(League(Position.Oppose), [before]));
        Assert.True(sent.Holds(null, [before]));
        Assert.False(sent.Holds(League(Position.Support), [before]));
        Assert.False(sent.Holds(League(Position.Oppose), [gutted, before]));
        Assert.True((sent with { On = new(2025, 7, 22) }).Holds(League(Position.Oppose), [gutted, before]));

        // Another condition asks for something else; what the league sponsors a city supports.
        var conditional = sent with { Words = new(Position.SupportIfAmended, "fees stay", "") };
        Assert.True(conditional.Holds(League(Position.SupportIfAmended, "fees stay"), [before]));
        Assert.False(conditional.Holds(League(Position.SupportIfAmended, "local control stays"), [before]));
        Assert.True((sent with { Words = new(Position.Support, "", "") }).Holds(League(Position.Sponsor), [before]));

        static PositionFact League(Position position, string condition = "") => new("AB 831", new(position, condition, ""), null, "a");
        static DateTimeOffset Day(int day) => new(2025, 7, day, 20, 0, 0, TimeSpan.Zero);
    }

    private static Paper Answered(string body)
    {
        // As the decider lets it in: without what can't be seen, and no longer than a field.
        var answer = string.Concat(body.Where(c => c == '\n' || !char.IsControl(c)).Take(LetterText.MaxAnswerLength)).TrimEnd('\uD83D');
        var answers = Finished.Answers.SetItem("What would it cost?", answer).SetItem(LetterText.City, answer.Split('\n')[0]);
        return LetterPaper.Of(Finished with { Answers = answers }, Cites, new(2025, 7, 20));
    }

    private static CityRow City(string slug, string county, string division) => new(new(slug), slug, county, new(division), true, 5);

    private static CityAction Sent(string city) =>
        new(new(city), new("202520260AB831"), CityActionKind.Letter, new(2025, 7, 20), new(Position.Oppose, "", ""));

    private static string WordsOf(byte[] word)
    {
        using var document = WordprocessingDocument.Open(new MemoryStream(word), isEditable: false);
        return string.Join(' ', document.MainDocumentPart!.Document!.Body!.Elements().Select(part => part.InnerText));
    }
}
