using System.Text;
using CalCities.Collab.Front;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Papers;
using CalCities.Collab.Papers.Binding;
using CalCities.Collab.Shell;
using Microsoft.Extensions.DependencyInjection;
using UglyToad.PdfPig;

namespace CalCities.Collab.Meetings;

// What becomes of the files themselves.
public sealed partial class PacketTests
{
    [Fact]
    public async Task A_file_is_replaced_in_its_place_or_moved_and_the_posted_agenda_says_so()
    {
        foreach (var name in new[] { "A", "B", "C" })
            await AttachUnchecked(name, FileFormat.Pdf, SomePdfs.Saying($"Exhibit {name}"));
        await Act(chair, June, new MeetingCommand.PostAgenda());

        var refused = await chairs.Press(await chairs.Read(PacketPage), "Replace: A.pdf", ("file", "<html>"u8.ToArray()));
        Assert.Equal([$"file: “file” was not uploaded. {FileFormatRefusals.OtherFormat.Sentence}"], refused.Errors());
        Assert.Single(refused.QuerySelectorAll("main details[open] [aria-invalid=true]"));
        var replaced = await chairs.Press(refused, "Replace: A.pdf", ("file", SomePdfs.Saying("A corrected")));
        Assert.Equal(["file.pdf", "B.pdf", "C.pdf", "A.pdf"], replaced.Says(".file a"));   // The last is still public.
        await chairs.Press(await chairs.Press(replaced, "Move: B.pdf", ("before", "")), "Post the changed agenda");

        Assert.Matches("A corrected.*Exhibit C.*Exhibit B", string.Concat(Pages(await Bytes(anyone, $"{PacketPage}.pdf?for=public"))));
        Assert.Equal(["File added", "File removed", "Files reordered"], (await anyone.Read($"/agendas/{June}")).Says(".changes tbody th"));
    }

    [Fact]
    public async Task Files_of_an_earlier_release_show_neither_what_a_box_covers_nor_where_a_photo_was_taken()
    {
        var linked = SomePdfs.Of(pdf =>
        {
            pdf.Write("<</Title (Fiscal impact) /Dest [4 0 R /Fit]>>");
            return ["/Annots [<</Subtype /Link /Rect [0 0 9 9] /Dest [4 0 R /Fit]>> <</Subtype /Text /Rect [0 0 9 9]>>]", ""];
        }, catalog: "/Outlines <</First 2 0 R>>");
        await AttachUnchecked("Claim", FileFormat.Pdf, SomePdfs.Boxed());
        await AttachUnchecked("Circle", FileFormat.Pdf, SomePdfs.Circular());
        await AttachUnchecked("Study", FileFormat.Pdf, linked);
        await AttachUnchecked("Creek", FileFormat.Jpeg, SomePhotos.Jpeg());
        await Act(chair, June, new MeetingCommand.PostAgenda());

        var packet = await Bytes(anyone, $"{PacketPage}.pdf?for=public");

        var text = string.Concat(Pages(packet));
        Assert.Matches(@"Claim\.pdf \(PDF, 1 KB\) is not in this packet.*2 pages\. Its comments", text);
        Assert.DoesNotMatch("12345678|a box", text);
        Assert.Equal(["Contents 1", "Agenda 2", "2. The air 4", "Study.pdf 5", "Fiscal impact 6"], Bookmarks(packet),
            StringComparer.Ordinal);
        using var document = PdfDocument.Open(packet);
        var link = Assert.IsType<UglyToad.PdfPig.Actions.GoToAction>(Assert.Single(document.GetPage(5).GetAnnotations()).Action);
        Assert.Equal(6, link.Destination.PageNumber);
        Assert.EndsWith(PdfRefusals.Covered(1).Sentence, (await chairs.Read(PacketPage)).Says(".left-out")[0], StringComparison.Ordinal);
        Assert.Empty((await members.Read(PacketPage)).Says(".left-out"));
        Assert.Equal(System.Net.HttpStatusCode.Conflict, await anyone.StatusOf(AddressOf(SomePdfs.Boxed())));
        Assert.Equal(SomePdfs.Boxed(), await Bytes(chairs, AddressOf(SomePdfs.Boxed())));
        Assert.DoesNotMatch(SomePhotos.Place, Encoding.Latin1.GetString(await Bytes(anyone, AddressOf(SomePhotos.Jpeg()))));
    }

    [Fact]
    public async Task Several_files_upload_at_once_a_bad_one_is_named_and_the_clerk_is_told_of_scans_and_missing_tags()
    {
        var tagged = PaperPdf.Of(new Paper("Report", []), PaperFonts.Shipped);

        var page = await Send(Report, "Public", item: 2, ("file", "<html>"u8.ToArray()), ("file", SomePdfs.Scanned()), ("file", tagged));

        Assert.EndsWith($"{FileFormatRefusals.OtherFormat.Sentence} The other files were uploaded.", Assert.Single(page.Errors()),
            StringComparison.Ordinal);
        Assert.Equal(3, page.Says(".file a").Length);
        Assert.Equal(["Not tagged", "Scan"], page.Says("main p.small > .chip"));
        await Act(chair, June, new MeetingCommand.PostAgenda());
        var original = (await anyone.Read($"/agendas/{June}/packet")).QuerySelectorAll(".record a")[0].GetAttribute("href")!;
        Assert.Equal(Report, await Bytes(anyone, original));
    }

    [Fact]
    public async Task A_member_replaces_no_file_and_the_chair_neither_replaces_a_missing_one_nor_uploads_too_many()
    {
        await members.AssertRefused(MeetingRefusals.NotYourMeeting, PacketPage, "ReplaceInput", ("item", "2"));
        await chairs.AssertRefused(FileRefusals.NoSuchFile, PacketPage, "ReplaceInput", ("item", "2"), ("hash", "none"));

        var page = await Send(Report, "Public", item: 2, [.. Enumerable.Repeat(("file", (object)Memo), ItemFile.MaxPerItem)]);

        Assert.EndsWith(FileRefusals.TooManyOnItem.Sentence, Assert.Single(page.Errors()), StringComparison.Ordinal);
        Assert.Empty(page.Says(".file a"));
    }

    [Fact]
    public async Task A_photo_is_stored_without_its_place()
    {
        await Upload(SomePhotos.Png(), "Members");

        var cleaned = Photos.WithoutPlace(FileFormat.Png, SomePhotos.Png());
        Assert.Equal(cleaned, await Bytes(members, AddressOf(cleaned)));
    }

    /// <summary>A public file on item 2, stored exactly as it is.</summary>
    private async Task AttachUnchecked(string name, FileFormat format, byte[] content, bool isPublic = true)
    {
        var kind = new FileKind($"item-file/{June}/{FileNames.ExtensionsOf(format)[0][1..]}");
        var hash = await Host.Services.GetRequiredService<FileStore>().Save(kind, content, Cancel);
        await Act(chair, June, new MeetingCommand.AttachFile(2, new(June, hash, name, format, content.Length, false, isPublic)));
    }
}
