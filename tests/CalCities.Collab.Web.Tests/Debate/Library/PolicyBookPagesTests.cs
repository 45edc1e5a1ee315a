using System.Text;
using AngleSharp.Dom;
using CalCities.Collab.Front;
using CalCities.Collab.Papers;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;
using static CalCities.Collab.Bills.SomeWordFiles;

namespace CalCities.Collab.Library;

public sealed class PolicyBookPagesTests(SmallLeague league) : IClassFixture<SmallLeague>
{
    private const string Roads = "The state should fund local roads.", Parks = "Every neighborhood deserves a park.";

    private HttpClient Staff => league.Staff;

    [Fact]
    public async Task A_Word_file_a_PDF_and_a_text_file_give_the_same_book()
    {
        string[] lines = ["Works", "Streets", $"- {Roads}", $"- {Parks}", "3 League of California Cities"];
        var drawn = $"BT /F 12 Tf 14 TL 72 700 Td {string.Concat(lines.Select(line => $"({line}) Tj T* "))}ET";
        var headings = Paragraph("Works", "<w:pStyle w:val='H1'/>") + $"<w:p>{Run("Streets", "<w:b/>")}</w:p>";
        byte[][] files =
        [
            Word(headings + Point(4, 0, Roads) + Point(4, 0, Parks), Paragraph("A page header")),
            SomePdfs.Of(pdf => [$"/Contents {SomePdfs.StreamOf(pdf, drawn)}"]),
            [.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes(string.Join("\r\n", lines))],
        ];
        foreach (var (at, file) in files.Index())
        {
            var book = await Staff.Press(await Preview($"Book {at}", ("file", file)), "Publish this edition");

            Assert.EndsWith($"/library/book-{at}", book.Url, StringComparison.Ordinal);
            Assert.Equal(["Works", "Streets", Roads, "Policy 1", Parks, "Policy 2"], book.Says(".prose :is(h2, h3, p, .muted)"));
        }
    }

    [Fact]
    public async Task A_file_that_would_be_misread_is_refused_with_what_to_do()
    {
        (byte[] File, string Why)[] cases =
        [
            (SomePdfs.Scanned(), DocumentFile.Scan),
            (Word($"<w:p>{Run(Roads, "<w:strike/>")}</w:p>"), DocumentFile.Redlined),
            (Word($"<w:p><w:ins w:id='1' w:author='Staff'>{Run(Roads)}</w:ins></w:p>"), DocumentFile.Redlined),
            (@"{\rtf1 Roads.}"u8.ToArray(), DocumentFile.OtherFormat),
            (Encoding.UTF8.GetBytes(new string('a', DocumentDecider.MaxLength + 1)), DocumentRefusals.TooLong.Sentence),
        ];
        foreach (var (file, why) in cases)
            Assert.Equal([$"file: {why}"], (await Preview("Refused", ("file", file))).Errors());
    }

    [Fact]
    public async Task Lines_that_are_left_out_are_listed_even_if_the_first_preview_was_refused()
    {
        const string Footer = "3 League of California Cities";
        var refused = await Preview(new string('a', DocumentDecider.MaxTitleLength + 1), ("text", $"Works\n- {Roads}\n{Footer}"));
        Assert.Single(refused.Errors());

        var preview = await Staff.Press(refused, "Preview", ("title", "Second try"));

        Assert.Contains(Footer, preview.Says("details li"), StringComparer.Ordinal);
    }

    [Fact]
    public async Task A_vote_during_an_import_is_shown_and_is_replaced_only_when_staff_confirm_it()
    {
        await Staff.Press(await Preview("Raced", ("text", Roads)), "Publish this edition");
        var form = await Staff.Press(await Staff.Read("/admin/library?id=raced"), "Preview", ("adopted", "2024-05-11"));
        await Vote("raced", 1, "Fund bridges.");

        form = await Staff.Press(form, "Publish this edition");
        Assert.Contains("This text differs from what was voted", form.Says("h2"), StringComparer.Ordinal);
        form = await Staff.Press(form, "Publish this edition");
        Assert.Equal([$"overrides: {DocumentRefusals.OverridesVotes.Sentence}"], form.Errors());
        await Staff.Press(form, "Publish this edition", ("overrides", "on"));

        Assert.Equal([Roads], (await league.Anyone.Read("/library/raced/policy/1")).Says(".prose"));
    }

    [Fact]
    public async Task Staff_apply_a_held_vote_and_earlier_addresses_keep_their_wording()
    {
        await Staff.Press(await Preview("Held", ("text", Roads)), "Publish this edition");
        await Vote("held", 1, "Fund bridges.");
        await Vote("held", 2, "Fund tunnels.");
        Assert.NotNull((await Staff.Read("/")).QuerySelector("main a[href='/admin/library/changes']"));

        await Staff.Press(await Staff.Read("/admin/library/changes"), "Apply this change");

        Assert.Equal(["Fund tunnels."], (await league.Anyone.Read("/library/held/policy/1")).Says(".prose"));
        Assert.Equal(["This is an earlier wording. Read the current one.", "Fund bridges."],
            (await league.Anyone.Read("/library/held/2/1.1")).Says("main .notice, .prose"));
    }

    private async Task<IDocument> Preview(string title, (string, object) source) => await Staff.Press(
        await Staff.Read("/admin/library?kind=StandingPolicies"), "Preview", ("title", title), ("adopted", "2024-05-10"), source);

    private async Task Vote(string book, int motion, string text)
    {
        var moved = new PolicyChange(new(book), PolicyAction.Amend, 1, "", "", Roads);
        var vote = new DocumentCommand.RecordVote(new(new("board"), motion, 0, "Board", "5–0", TestClock.Now, moved, text, null), true);
        var grain = league.Host.Services.GetRequiredService<IGrainFactory>().GetGrain<IDocumentGrain>(book);
        Assert.IsType<Outcome.Recorded>(await grain.Execute(new($"vote-{motion}"), vote, By.Rule, []));
        await league.CaughtUp();
    }
}
