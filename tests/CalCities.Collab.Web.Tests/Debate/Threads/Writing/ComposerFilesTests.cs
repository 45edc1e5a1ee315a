using System.IO.Pipelines;
using System.Text;
using System.Text.Json;
using Bunit;
using CalCities.Collab.Groups;
using CalCities.Collab.Papers;
using CalCities.Collab.Papers.Binding;
using CalCities.Collab.Security;
using CalCities.Collab.Shell;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads.Writing;
using Dapper;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Threads;

/// <summary>Files in the writing box.</summary>
public sealed class ComposerFilesTests(GrainHost shared) : PagesOnAHub(shared), IClassFixture<GrainHost>
{
    private const string Refusals = ".refusal:not([hidden])";

    private readonly List<Draft> sent = [];
    private MemberId member;
    private BunitJSModuleInterop script = null!;

    /// <summary>The files that the browser's draft has been given.</summary>
    private Attachment[] Attached =>
    [
        .. script.Invocations["attach"]
            .Select(call => JsonSerializer.SerializeToElement(call.Arguments[0]).Deserialize<Attachment>(JsonSerializerOptions.Web)!),
    ];

    [Fact]
    public async Task A_file_stays_with_the_draft_until_it_is_removed_or_posted()
    {
        var box = await Open();
        await Choose(box, new Chosen("costs.pdf", "%PDF-1"u8.ToArray()), new Chosen("wrong", "%PDF-2"u8.ToArray()));
        Assert.True(await box.Save("See", WritingBox.Written with { Files = Attached[..1] }));

        var again = await Open();
        var settings = JsonElement.Parse(again.Find(".composer").GetAttribute("data-settings")!);
        var saved = settings.GetProperty("saved").Deserialize<WrittenPost>(JsonSerializerOptions.Web)!;
        Assert.Null((await again.Post("See this.", saved with { Parts = 1 })).Refusal);
        Assert.Equal("costs.pdf", Assert.Single(Assert.Single(sent).Attachments!.Value).Name);
        Assert.Null(await Hub.Grains.GetGrain<IDraftsAndMarksGrain>(member.Value).Draft("bins"));
    }

    [Fact]
    public async Task A_file_that_is_too_large_is_not_read_and_one_of_another_kind_is_not_taken()
    {
        var box = await Open();
        await Choose(box, new Chosen("video.pdf", null) { Size = 200 << 20 }, new Chosen("page.pdf", "<html>"u8.ToArray()));
        await Shows(box, Refusals,
            "“video.pdf” was not attached. It is 200 MB, and the limit is 20 MB. Choose a smaller file, or link to it.",
            $"“page.pdf” was not attached. {FileFormatRefusals.OtherFormat.Sentence}".Replace(" .", ".", StringComparison.Ordinal));
        Assert.Empty(Attached);
    }

    [Fact]
    public async Task A_PDF_with_text_under_a_box_is_not_attached_and_the_draft_keeps_its_other_files()
    {
        var box = await Open();
        await Choose(box, new Chosen("memo.pdf", SomePdfs.Saying("Rates")), new Chosen("claim.pdf", SomePdfs.Boxed()));

        await Shows(box, Refusals, $"“claim.pdf” was not attached. {PdfRefusals.Covered(1).Sentence}");
        Assert.Null(await Post(box));
        Assert.Equal("memo.pdf", Assert.Single(Assert.Single(sent).Attachments!.Value).Name);
    }

    [Fact]
    public async Task A_file_with_tracked_changes_is_attached_only_if_she_says_so_and_the_post_waits_for_her_answer()
    {
        var box = await Open();
        await Choose(box, new Chosen("draft.docx", SomeOfficeFiles.Redline()), new Chosen("ours.docx", SomeOfficeFiles.Redline("can")));
        Assert.Equal("First say whether to attach “draft.docx”. Then press Post again.", await Post(box));
        Assert.Empty(Attached);

        await box.InvokeAsync(() => box.Find("[aria-label='Attach draft.docx?'] button").ClickAsync());
        await box.InvokeAsync(() => box.Find("[aria-label='Attach ours.docx?'] button + button").ClickAsync());

        Assert.Null(await Post(box));
        Assert.Equal("ours.docx", Assert.Single(Assert.Single(sent).Attachments!.Value).Name);
    }

    [Fact]
    public async Task A_table_is_taken_and_a_photo_is_stored_without_its_place()
    {
        var (box, photo) = (await Open(), SomePhotos.Jpeg());
        await Choose(box, new Chosen("fees.csv", "Fee,Amount\nPermit,120\n"u8.ToArray()), new Chosen("creek.jpg", photo));
        await Post(box);

        Assert.Equal([(FileFormat.Csv, 22L), (FileFormat.Jpeg, Photos.WithoutPlace(FileFormat.Jpeg, photo).Length)],
            Assert.Single(sent).Attachments!.Value.Select(file => (file.Format, file.Length)));
    }

    [Fact]
    public async Task A_member_uploads_thirty_files_in_a_row_and_no_more()
    {
        var desk = Hub.Grains.GetGrain<IDraftsAndMarksGrain>(member.Value);
        Assert.Equal(30, (await Task.WhenAll(Enumerable.Range(0, 31).Select(_ => desk.CountUpload()))).Count(isTaken => isTaken));

        var box = await Open();
        await Choose(box, Pdf(1));

        await Shows(box, Refusals,
            "“1.pdf” was not attached. You have attached too many files in a short time. Wait ten minutes, then attach it again.");
        Assert.Empty(Attached);
    }

    [Fact]
    public async Task An_empty_file_and_one_that_breaks_off_are_named_and_the_next_is_attached()
    {
        var box = await Open();

        await Choose(box, new Chosen("empty.pdf", []), Pdf(1) with { Size = 100 }, Pdf(2));

        await Shows(box, Refusals,
            $"“empty.pdf” was not attached. {FileFormatRefusals.Empty.Sentence}",
            "“1.pdf” was not attached. The upload failed. Check your connection, then attach it again.");
        Assert.Equal("2.pdf", Assert.Single(Attached).Name);
    }

    [Fact]
    public async Task A_post_takes_five_files_and_waits_for_one_that_is_on_its_way()
    {
        var (box, line, tooMany) = (await Open(), new Pipe(), AttachmentRefusals.TooManyAttachments.Sentence);
        await Choose(box, Pdf(1), Pdf(2), Pdf(3), Pdf(4), Pdf(5), Pdf(6));
        await Shows(box, Refusals, $"Nothing was attached. {tooMany}");

        await Choose(box, Pdf(1), Pdf(2), Pdf(3), Pdf(4));
        var slow = Choose(box, Pdf(5) with { Line = line });
        Assert.Equal("A file is still being attached. When it is listed, press Post again.", await Post(box));
        await line.Writer.WriteAsync(Pdf(5).Content, Xunit.TestContext.Current.CancellationToken);
        await slow;

        Assert.Null(await Post(box));
        Assert.Equal(["1.pdf", "2.pdf", "3.pdf", "4.pdf", "5.pdf"], Assert.Single(sent).Attachments!.Value.Select(file => file.Name));
    }

    [Fact, OwnHub]
    public async Task Nothing_is_posted_with_a_file_that_cannot_be_looked_up_or_has_expired()
    {
        var box = await Open();
        await Choose(box, Pdf(1));
        var file = Hub.Services.GetRequiredService<IConfiguration>().GetConnectionString("Hub");
        await using var database = new SqliteConnection($"{file};Pooling=False");

        await database.ExecuteAsync("alter table files rename column hash to unreadable");
        Assert.Equal(WebRefusals.NotReached.Sentence, await Post(box));
        await database.ExecuteAsync("alter table files rename column unreadable to hash; delete from files");
        Assert.Equal("“1.pdf” was attached too long ago and has expired. Remove it and attach it again.", await Post(box));
        Assert.Empty(sent);

        await Choose(box, Pdf(1));
        Assert.Null(await Post(box));
    }

    protected override async Task Begin()
    {
        JSInterop.Mode = JSRuntimeMode.Loose;
        script = JSInterop.SetupModule("./composer.js").SetupModule("connect", _ => true);
        script.Mode = JSRuntimeMode.Loose;
        member = await Hub.Join(Own["mayor"], "Mayor", "Davis", Duty.None);
    }

    private static Task Choose(IRenderedComponent<Composer> box, params IBrowserFile[] files) =>
        box.InvokeAsync(() => box.FindComponent<InputFile>().Instance.OnChange.InvokeAsync(new(files)));

    private static Chosen Pdf(int number) => new($"{number}.pdf", Encoding.ASCII.GetBytes($"%PDF-{number}"));

    /// <summary>Returns why nothing was posted, or null.</summary>
    private async Task<string?> Post(IRenderedComponent<Composer> box) =>
        (await box.Post("See this.", WritingBox.Written with { Files = Attached })).Refusal;

    private async Task<IRenderedComponent<Composer>> Open()
    {
        var box = Render<Composer>(with => with
            .Add(one => one.Thread, new ThreadId("bins")).Add(one => one.Group, new GroupId("eq"))
            .Add(one => one.Readers, Readers.GroupOnly).Add(one => one.Me, member).Add(one => one.Typing, () => { })
            .Add(one => one.Send, Record));
        await box.WaitForAssertionAsync(() => Assert.False(box.Find("textarea").HasAttribute("disabled")), Patience);
        return box;
    }

    private Task<Outcome> Record(Draft draft, PostId? edited)
    {
        sent.Add(draft);
        return Task.FromResult<Outcome>(new Outcome.Recorded(1, 1));
    }

    /// <summary>A file as a browser offers it. One without content must not be opened.</summary>
    private sealed record Chosen(string Name, byte[]? Content) : IBrowserFile
    {
        public long Size { get; init; } = Content?.Length ?? 0;
        public DateTimeOffset LastModified => default;
        public string ContentType => "application/pdf";

        /// <summary>A slow connection: only what the test writes to it arrives.</summary>
        public Pipe? Line { get; init; }

        public Stream OpenReadStream(long maxAllowedSize = 512000, CancellationToken cancellationToken = default) =>
            Line?.Reader.AsStream() ?? new MemoryStream(Content ?? throw new InvalidOperationException("It was read."));
    }
}
