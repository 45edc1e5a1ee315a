using System.Net;
using AngleSharp.Dom;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Front;
using CalCities.Collab.Library;
using Microsoft.Extensions.DependencyInjection;
using SkiaSharp;
using UglyToad.PdfPig;

namespace CalCities.Collab.Briefings;

public sealed partial class BriefingPagesTests
{
    private string Form => $"/admin/briefings?id={id}";

    [Fact]
    public async Task Staff_enter_an_event_about_an_earlier_law_and_its_rulemaking_and_the_public_reads_all_of_it()
    {
        var rule = new BillNumber("20252026", 0, "RULE", 1);
        await league.ByStaff(rule.Id, new BillCommand.Enter(rule, "Packaging rules", new("CalRecycle", "", null, "")));
        await league.ByStaff(new DocumentId("events"),
            new DocumentCommand.AddEdition(new(1, Shelf.EventPolicies, "Policies", new(2024, 2, 23)), "# Conduct\nBe courteous."));
        await Announce(id);

        await league.Staff.Press(await league.Staff.Read(Form), "Save and announce",
            ("description", "First.\n\nSecond <b>one</b>."), ("bill", "SB 54 (Allen, 2022)"), ("rulemaking", rule.Id), ("places", 1000),
            ("moderator", "Mayor, Davis"), ("speakers", "City Attorney, Chico"), ("partners", "StopWaste"),
            ("registration", "Member Services, events@league.example"), ("contact", "Advocate, (916) 555-0100"));
        var page = await league.Anyone.Read(Page);

        Assert.Equal(["Free", "1,000 places left of 1,000"], page.Says(".price, #places"));
        Assert.Equal(["First.", "Second <b>one</b>."], page.Says("[aria-labelledby=about] p"));
        Assert.Equal(["Mayor", "City Attorney"], page.Says("[aria-label=Moderator] b, [aria-label=Presenter] b"));
        Assert.Equal(["SB 54 (2021–22)", "Rulemaking: Packaging rules"], page.Says("[aria-labelledby=subjects] b"));
        Assert.Equal(
            ["https://leginfo.legislature.ca.gov/faces/billNavClient.xhtml?bill_id=202120220SB54", $"/bills/{rule.Id}"],
            LinksIn(page, "subjects"));
        Assert.Equal(["mailto:events@league.example", "tel:+19165550100"], LinksIn(page, "contacts"));
        Assert.Equal(["Conduct", "Be courteous.", "StopWaste"], page.Says("#policies ~ details > *, #partners ~ p"));
        var ofRule = await league.Host.Services.GetRequiredService<BriefingQueries>().On(rule.Id);
        Assert.Equal([id], ofRule.Rows.Select(row => row.Id));

        await league.Staff.Press(await league.Staff.Read(Form), "Save and announce", ("price", "$40"), ("rulemaking", ""));
        Assert.Equal(["$40", "SB 54 (2021–22)"], (await league.Anyone.Read(Page)).Says(".price, [aria-labelledby=subjects] b"));
    }

    [Theory]
    [InlineData("SB 54 (2021)", "202120220SB54")]
    [InlineData("abx1 26 (Blumenfield, 2011–12)", "201120121AB26")]
    [InlineData("AB 2022", null)]
    [InlineData("SB 54 (2026)", null)]
    [InlineData("AB 939 (1989)", null)]
    [InlineData("54 (2022)", null)]
    [InlineData("SB 0 (2022)", null)]
    public async Task A_law_that_the_hub_lacks_is_taken_only_with_the_year_of_an_earlier_session(string typed, string? found)
    {
        var bills = league.Host.Services.GetRequiredService<BillQueries>();

        Assert.Equal(found, (await BillCitation.Find(typed, bills, new(2026, 12, 1), TestContext.Current.CancellationToken))?.Value);
    }

    [Fact]
    public async Task A_cover_outlasts_a_refused_form_and_is_public_only_while_it_is_the_cover()
    {
        await Announce(id);
        using var bitmap = new SKBitmap(30, 10);
        using var png = bitmap.Encode(SKEncodedImageFormat.Png, 100);

        var refused = await league.Staff.Press(
            await league.Staff.Read(Form), "Save and announce", ("picture", png.ToArray()), ("places", 0));
        Assert.Equal([$"places: {BriefingRefusals.BadPlaces.Sentence}"], refused.Errors());
        await league.Staff.Press(refused, "Save and announce", ("places", 5));
        var cover = (await league.Anyone.Read(Page)).QuerySelector(".cover img")!.GetAttribute("src")!;
        Assert.Equal(HttpStatusCode.OK, await league.Anyone.StatusOf(cover));

        await league.Staff.Press(await league.Staff.Read(Form), "Save and announce", ("remove-cover", "on"));
        Assert.Equal(HttpStatusCode.NotFound, await league.Anyone.StatusOf(cover));
    }

    [Fact]
    public async Task A_briefing_is_listed_as_live_until_it_is_ended_even_if_it_is_edited_afterward()
    {
        await Begin();
        Assert.Equal(["Live"], await Chips());

        await league.ByStaff(id, new BriefingCommand.End());
        await league.Staff.Press(await league.Staff.Read(Form), "Save and announce", ("summary", "Corrected."));
        Assert.Empty(await Chips());

        async Task<string[]> Chips() => (await league.Anyone.Read("/briefings")).Says($"li:has(a[href='{Page}']) .chip");
    }

    [Fact]
    public async Task Staff_find_a_canceled_registration_and_restore_it()
    {
        await Announce(id);
        using var guest = await Register("clerk");
        await guest.Press(await guest.Read(Page), "I can’t come");

        await league.Staff.Press(await league.Staff.Read($"/admin{Page}?q=canceled"), "Restore their registration");

        Assert.Equal(["You have a place"], (await guest.Read(Page)).Says("#own"));
    }

    [Fact]
    public async Task The_room_sends_a_polls_counts_only_to_those_who_answered_and_each_their_own_progress()
    {
        await Begin();
        using HttpClient answering = await Register("clerk"), silent = await Register("counsel");
        await league.ByStaff(id, new BriefingCommand.AddPoll("Ready?", ["Yes", "No"]));
        await league.ByStaff(id, new BriefingCommand.SetPoll(1, IsOpen: true));
        using var limit = new CancellationTokenSource(Effort.Patience);
        using var heard = new StreamReader(await answering.GetStreamAsync($"{Page}/events", limit.Token));
        using var overheard = new StreamReader(await silent.GetStreamAsync($"{Page}/events", limit.Token));

        var room = await answering.Press(await answering.Read($"{Page}/live"), "Yes");
        Assert.Contains("1 answer", await ReadUntil(heard, "1 of 3 polls"), StringComparison.Ordinal);
        await league.ByStaff(id, new BriefingCommand.SetPoll(1, IsOpen: false));

        Assert.DoesNotMatch("1 answer|1 of 3 polls", await ReadUntil(overheard, "Closed"));
        Assert.Equal(["Yes 1", "No 0"], room.Says("#poll-1 button"));
        Assert.Equal(["Yes", "No"], (await silent.Read($"{Page}/live")).Says("#poll-1 button"));

        async Task<string> ReadUntil(StreamReader events, string words)
        {
            var all = "";
            while (!all.Contains(words, StringComparison.Ordinal))
                all += await events.ReadLineAsync(limit.Token) ?? throw new EndOfStreamException(all);
            return all;
        }
    }

    [Fact]
    public async Task Anyone_can_check_a_certificate_which_keeps_its_number_when_it_is_corrected_or_withdrawn()
    {
        await Begin();
        await league.ByStaff(id, new BriefingCommand.End());
        await league.Staff.Press(await league.Staff.Read($"/admin{Page}"), "Add the attendee",
            ("name", "County Clark"), ("organization", "Yolo County"), ("email", $"clerk@{id}.example"), ("minutes", 60), ("polls", 3));
        using var guest = await league.Host.Browser(null);
        await guest.Press(await guest.Read(Page), "Email me my link", ("email", $"clerk@{id}.example"));
        await guest.Read(LinkIn(await MailTo("clerk", "Your link")));
        var number = (await guest.Read($"{Page}/certificate")).Says("#number").Single();

        await league.Staff.Press(await league.Staff.Read($"/admin{Page}"), "Correct the name", ("name", "County Clerk"));

        Assert.Matches("^[2-9B-Z]{4}-[2-9B-Z]{4}-[2-9B-Z]{4}$", number);
        Assert.Equal(["County Clerk", number], (await guest.Read($"{Page}/certificate")).Says(".holder, #number"));
        var answer = await league.Anyone.Read($"/certificates?number={number.ToLowerInvariant().Replace('-', ' ')}");
        Assert.Equal(
            ["This certificate is valid", "County Clerk, Yolo County", "CPE credit: 1 credit"],
            answer.Says("#result, .told > :first-child dd, .told > :last-child dd"));
        Assert.Single((await league.Anyone.Read("/certificates?number=2222-2222-2222")).Errors());

        var theirs = $"{Page}/certificate?of={AttendeeId.OfGuest(id, $"clerk@{id}.example")}";
        using var member = await league.Official("coroner");
        Assert.Equal([number], (await league.Staff.Read(theirs)).Says("#number"));
        Assert.Equal(HttpStatusCode.NotFound, await member.StatusOf(theirs));
        Assert.Equal(HttpStatusCode.NotFound, await league.Anyone.StatusOf(theirs));

        await league.Staff.Press(await league.Staff.Read($"/admin{Page}"), "Save attendance", ("minutes", 0));
        Assert.Equal(["This certificate was withdrawn"], (await league.Anyone.Read($"/certificates?number={number}")).Says("#result, dd"));
    }

    [Fact]
    public async Task A_certificate_with_the_longest_name_is_one_page_with_its_number()
    {
        await Begin();
        await league.ByStaff(id, new BriefingCommand.End());
        var longest = Particulars.Of(string.Join(' ', Enumerable.Repeat("Wide Words", 18)), new('W', Planning.MaxLine));
        await league.ByStaff(id, new BriefingCommand.CorrectMinutes(new(SmallLeague.StaffMember.Value), 60) { Particulars = longest });

        using var pdf = PdfDocument.Open(
            await league.Staff.GetByteArrayAsync($"{Page}/certificate.pdf", TestContext.Current.CancellationToken));

        var sheet = Assert.Single(pdf.GetPages());
        Assert.Contains((await league.Staff.Read($"{Page}/certificate")).Says("#number").Single(), sheet.Text, StringComparison.Ordinal);
        Assert.All(sheet.Letters, letter => Assert.True(letter.Location is { X: > 50 and < 742, Y: > 50 and < 562 }, letter.Value));
    }

    private static IEnumerable<string?> LinksIn(IDocument page, string section) =>
        page.QuerySelectorAll($"[aria-labelledby={section}] a").Select(link => link.GetAttribute("href"));

    /// <summary>A briefing that began within the last two minutes, and offers CPE.</summary>
    private Task Begin()
    {
        var starts = DateTimeOffset.FromUnixTimeSeconds((TestClock.Now.ToUnixTimeSeconds() / 60 * 60) - 60);
        var plan = SomeBriefings.At(starts, places: 5) with { Credits = [new(CreditKind.Cpe, "1 credit", 50, 3)] };
        return league.ByStaff(id, new BriefingCommand.Announce(plan, 0));
    }
}
