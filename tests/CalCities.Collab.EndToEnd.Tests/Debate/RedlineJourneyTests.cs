using System.IO.Compression;
using System.Text;
using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>A member attaches a Word file that still has comments.</summary>
[Collection(nameof(FirstLane))]
public sealed class RedlineJourneyTests(SmallDemo hub, Chromium chromium)
{
    [Fact]
    public async Task She_is_asked_in_the_writing_box_and_readers_get_the_file_once_she_says_so()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "Our wording");
        await using var author = await chromium.VisitThread(hub.Address, "eq-member-01", thread);
        await author.WritingBox().FillAsync("Here are our notes on the bill.");

        await author.Page.GetByLabel("Attach files").SetInputFilesAsync(
            new FilePayload { Name = "Notes.docx", MimeType = "application/octet-stream", Buffer = WordFileWithComments() });
        await Assertions.Expect(author.Page.GetByText("“Notes.docx” is not attached yet.")).ToBeVisibleAsync();
        await author.Page.GetByRole(AriaRole.Button, new() { Name = "Attach it with its comments" }).ClickAsync();
        await Assertions.Expect(author.Page.GetByLabel("Files to post")).ToContainTextAsync("Notes.docx");
        await Assertions.Expect(author.Page.GetByText("is not attached yet")).ToHaveCountAsync(0);
        await Assertions.Expect(author.Page.GetByLabel("Attach files")).ToBeFocusedAsync();
        await author.PostButton().ClickAsync();

        await Assertions.Expect(author.Page.GetByLabel("Attached files")).ToContainTextAsync("Notes.docx");
    }

    private static byte[] WordFileWithComments()
    {
        const string MainPart = "application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml";
        using var file = new MemoryStream();
        using (var zip = new ZipArchive(file, ZipArchiveMode.Create, leaveOpen: true))
        {
            Add(zip, "[Content_Types].xml", $"<Types><Override ContentType='{MainPart}'/></Types>");
            Add(zip, "word/comments.xml", "<comments><comment/></comments>");
        }

        return file.ToArray();
    }

    private static void Add(ZipArchive zip, string name, string xml)
    {
        using var part = zip.CreateEntry(name).Open();
        part.Write(Encoding.UTF8.GetBytes(xml));
    }
}
