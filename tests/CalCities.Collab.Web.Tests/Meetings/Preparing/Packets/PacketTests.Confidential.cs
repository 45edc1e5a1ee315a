using System.Net;
using CalCities.Collab.Bills;
using CalCities.Collab.Front;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Papers;
using CalCities.Collab.Shell;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Meetings;

// Files that say more than they should.
public sealed partial class PacketTests
{
    [Fact]
    public async Task A_redline_is_uploaded_only_once_the_chair_says_that_readers_should_get_that_very_file()
    {
        byte[] redline = SomeOfficeFiles.Redline(), other = SomeOfficeFiles.Redline("need not");

        var asked = await Send(redline, "Public", item: 2);
        Assert.Contains("It has tracked changes", Assert.Single(asked.Errors()), StringComparison.Ordinal);
        Assert.Empty(asked.Says(".file a"));
        Assert.Single((await chairs.Press(asked, "Upload", ("file", other), ("keeps", HashOf(redline)))).Errors());
        Assert.Empty((await chairs.Press(asked, "Upload", ("file", redline), ("keeps", HashOf(redline)))).Errors());

        await Act(chair, June, new MeetingCommand.PostAgenda());
        Assert.Equal(redline, await Bytes(anyone, AddressOf(redline)));
    }

    [Fact]
    public async Task A_new_version_is_asked_about_and_so_is_making_a_members_redline_public()
    {
        var redline = SomeOfficeFiles.Redline();
        await Upload(Memo, "Members");

        var asked = await chairs.Press(await chairs.Read(PacketPage), "Replace: file.pdf", ("file", redline));
        Assert.Equal(["Readers should get “file” with its tracked changes"], asked.Says("details[open] label:has([name=keeps])"));
        var page = await chairs.Press(asked, "Replace: file.pdf", ("file", redline), ("keeps", HashOf(redline)));
        page = await chairs.Press(page, "Make public: file.docx");
        Assert.Equal(["keeps: It has tracked changes. Replace it with a clean copy, or check this box."], page.Errors());
        await chairs.Press(page, "Make public: file.docx", ("keeps", "on"));

        await Act(chair, June, new MeetingCommand.PostAgenda());
        Assert.Equal(redline, await Bytes(anyone, AddressOf(redline)));
    }

    [Fact]
    public async Task A_PDF_with_a_comment_is_asked_about_for_members_and_again_for_the_public()
    {
        var noted = SomePdfs.Of(_ => ["/Annots [<</Subtype /Text /Contents (Settle) /Rect [0 0 9 9]>>]"]);

        var asked = await Send(noted, "Members", item: 2);
        var page = await chairs.Press(asked, "Upload", ("file", noted), ("keeps", HashOf(noted)));
        page = await chairs.Press(page, "Make public: file.pdf");

        Assert.All([asked, page], one =>
            Assert.Contains("It has comments or attached files", Assert.Single(one.Errors()), StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_earlier_release_s_PDF_with_a_comment_is_asked_about_before_it_is_public()
    {
        var noted = SomePdfs.Of(_ => ["/Annots [<</Subtype /Text /Contents (Hold out) /Rect [0 0 9 9]>>]"]);
        await AttachUnchecked("Memo", FileFormat.Pdf, noted, isPublic: false);

        var asked = await chairs.Press(await chairs.Read(PacketPage), "Make public: Memo.pdf");
        Assert.Contains("It has comments or attached files", Assert.Single(asked.Errors()), StringComparison.Ordinal);
        await chairs.Press(asked, "Make public: Memo.pdf", ("keeps", "on"));
        await Act(chair, June, new MeetingCommand.PostAgenda());

        Assert.Equal(noted, await Bytes(anyone, AddressOf(noted)));
    }

    [Fact]
    public async Task The_public_gets_the_comments_in_an_earlier_release_s_posted_PDF_only_after_the_chair_has_looked()
    {
        var noted = SomePdfs.Of(_ => ["/Annots [<</Subtype /Text /Contents (Our limit) /Rect [0 0 9 9]>>]"]);
        await AttachUnchecked("Offer", FileFormat.Pdf, noted);
        await AttachUnchecked("Report", FileFormat.Pdf, Report);
        await Act(chair, June, new MeetingCommand.PostAgenda());

        Assert.Equal(HttpStatusCode.Conflict, await anyone.StatusOf(AddressOf(noted)));
        Assert.Equal(Report, await Bytes(anyone, AddressOf(Report)));
        Assert.Contains("The public can’t download a posted file", await TextOf(chairs, "/inbox"), StringComparison.Ordinal);
        await chairs.Press(await chairs.Read(PacketPage), "Give it to the public as it is: Offer.pdf");

        Assert.Equal(noted, await Bytes(anyone, AddressOf(noted)));
    }

    [Fact]
    public async Task The_public_gets_an_earlier_release_s_speaker_notes_only_after_the_chair_has_looked()
    {
        const string Waiting = "The public can’t download a posted file";
        var deck = SomeOfficeFiles.Of(FileFormat.PowerPoint, ("ppt/notes.xml", "<notes><sp><r><t>Not the price</t></r></sp></notes>"));
        await AttachUnchecked("Deck", FileFormat.PowerPoint, deck);
        await Act(chair, June, new MeetingCommand.PostAgenda());

        Assert.Equal(HttpStatusCode.Conflict, await anyone.StatusOf(AddressOf(deck)));
        Assert.Equal(deck, await Bytes(members, AddressOf(deck)));
        Assert.Contains(Waiting, await TextOf(chairs, "/inbox"), StringComparison.Ordinal);
        Assert.DoesNotContain(Waiting, await TextOf(members, "/inbox"), StringComparison.Ordinal);
        var page = await chairs.Press(await chairs.Read(PacketPage), "Give it to the public as it is: Deck.pptx");

        Assert.Empty(page.Says(".held"));
        Assert.Equal(deck, await Bytes(anyone, AddressOf(deck)));
    }

    [Fact]
    public async Task A_staff_report_with_a_table_is_only_linked_in_the_packet()
    {
        var row = $"<w:tr><w:tc><w:p/></w:tc><w:tc>{SomeWordFiles.Paragraph("$40,000")}</w:tc></w:tr>";
        await Upload(SomeWordFiles.Word($"<w:tbl>{row}</w:tbl>"), "Members", item: 2, ("is-report", "on"));

        var packet = ReadPdf.Words(await Bytes(members, $"{PacketPage}.pdf"));

        Assert.Contains("This Word file has a table, so it is not printed here.", packet, StringComparison.Ordinal);
        Assert.DoesNotContain("40,000", packet, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_erased_file_leaves_the_store_the_agendas_and_the_packets_of_every_meeting_that_has_it()
    {
        var (july, publicPacket) = (new MeetingId($"{slug}-july"), $"{PacketPage}.pdf?for=public");
        using var staff = await Host.Browser(await Host.Join($"{slug}-staff", "Legislative Advocate", null, Duty.Staff));
        await AttachUnchecked("Settlement", FileFormat.Pdf, Memo);
        await Act(chair, June, new MeetingCommand.PostAgenda());
        await Schedule(chair, july, Group, days: 30);
        await Act(chair, June, new MeetingCommand.TableItem(2, july));
        Assert.Contains("Private memo", ReadPdf.Words(await Bytes(anyone, publicPacket)), StringComparison.Ordinal);
        var address = (await chairs.Read($"/files?meeting={June}")).QuerySelector("main .list a")!.GetAttribute("href")!;
        Assert.Equal(HttpStatusCode.NotFound, await members.StatusOf(address));

        await chairs.Press(await chairs.Read(address), "Send the request", ("reason", "Privileged"));
        Assert.Equal(HttpStatusCode.NotFound, await members.StatusOf(AddressOf(Memo, july)));
        Assert.DoesNotContain("Private memo", ReadPdf.Words(await Bytes(anyone, publicPacket)), StringComparison.Ordinal);
        Assert.Contains("A file waits to be erased", await TextOf(staff, "/inbox"), StringComparison.Ordinal);
        await staff.Press(await staff.Read(address), "Confirm and erase for good");
        await CaughtUp();

        Assert.Null(await Host.Services.GetRequiredService<FileStore>().Open(new($"item-file/{June}/pdf"), HashOf(Memo), Cancel));
        foreach (var page in new[] { $"/agendas/{June}", $"/meetings/{july}/packet", $"/files?meeting={july}", address })
            Assert.DoesNotContain("Settlement", await TextOf(chairs, page), StringComparison.Ordinal);
        Assert.Contains("was withdrawn from the public", await TextOf(anyone, $"/agendas/{June}"), StringComparison.Ordinal);
        Assert.DoesNotContain("Settlement", ReadPdf.Words(await Bytes(anyone, publicPacket)), StringComparison.Ordinal);
        var again = await Send(Memo, "Members", item: 1);
        Assert.Contains("This very file was erased", Assert.Single(again.Errors()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_file_is_back_when_its_request_is_canceled_and_one_that_was_removed_can_still_be_erased()
    {
        using var staff = await Host.Browser(await Host.Join($"{slug}-staff", "Legislative Advocate", null, Duty.Staff));
        await AttachUnchecked("Settlement", FileFormat.Pdf, Memo);
        var address = new UploadKey($"item-file/{June}/pdf", HashOf(Memo)).Address();

        var waiting = await chairs.Press(await chairs.Read(address), "Send the request", ("reason", "Privileged"));
        await chairs.Press(waiting, "Cancel the request");
        Assert.Equal(Memo, await Bytes(members, AddressOf(Memo)));

        await Act(chair, June, new MeetingCommand.PostAgenda());
        await Act(chair, June, new MeetingCommand.RemoveItem(2));
        Assert.Equal(["Settlement.pdf"], (await chairs.Read($"/files?meeting={June}")).Says("main .list b"));
        await chairs.Press(await chairs.Read(address), "Send the request", ("reason", "Privileged"));
        await staff.Press(await staff.Read(address), "Confirm and erase for good");
        await Act(chair, June, new MeetingCommand.RestoreItem(2));

        Assert.Empty((await chairs.Read(PacketPage)).Says(".file a"));
        Assert.Equal(["An erased file"], (await chairs.Read($"/files?meeting={June}")).Says("main .list b"));
    }

    private static async Task<string> TextOf(HttpClient reader, string address) => (await reader.Read(address)).Body!.TextContent;
}
