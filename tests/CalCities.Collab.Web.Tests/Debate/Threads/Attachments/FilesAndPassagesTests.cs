using System.Net;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Papers.Binding;
using CalCities.Collab.Shell;
using CalCities.Collab.Threads.Attachments;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Threads;

/// <summary>Who gets a post's files and sees its passage, at the addresses of the whole program.</summary>
public sealed class FilesAndPassagesTests(WholeHost host) : IClassFixture<WholeHost>
{
    private static readonly byte[] Pdf = "%PDF-1.7 what the closed session cost"u8.ToArray();

    private FileStore Files => host.Services.GetRequiredService<FileStore>();
    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_file_is_a_download_for_the_readers_of_its_post_and_its_hash_opens_it_nowhere_else()
    {
        var (author, reader, outsider) = await Committee("files");
        var (thread, other) = (new ThreadId("files"), new ThreadId("files-elsewhere"));
        await Send(author, thread, new ThreadCommand.Open(new("files"), null, "Costs", Readers.GroupOnly));
        await Send(author, other, new ThreadCommand.Open(new("files"), null, "Other", Readers.AllMembers));
        var file = await Files.SaveAttachment(thread, author, "Costs.html", FileFormat.Pdf, Pdf, Cancel);
        await Send(author, thread, Post("p") with { Attachments = [file] });

        using var browser = await host.Browser(reader);
        using var answer = await browser.Open(AttachmentFiles.AddressOf(thread, new("p"), file));
        var headers = answer.Content.Headers;
        Assert.Equal(
            ("application/pdf", "attachment", "Costs.html.pdf"),
            (headers.ContentType?.MediaType, headers.ContentDisposition?.DispositionType, headers.ContentDisposition?.FileNameStar));
        Assert.Equal(Pdf, await answer.Content.ReadAsByteArrayAsync(Cancel));
        Assert.False(await Gets(outsider, thread, "p"));

        // A program can name any hash, format and length.
        await Send(author, other, Post("elsewhere") with { Attachments = [file] });
        await Send(reader, thread, Post("borrowed") with { Attachments = [file] });
        await Send(author, thread, Post("disguised") with { Attachments = [file with { Format = FileFormat.Word }] });
        await Send(author, thread, Post("shrunk") with { Attachments = [file with { Length = 1 }] });
        Assert.False(await Gets(author, other, "elsewhere"));
        await Assert.AllAsync(["borrowed", "disguised", "shrunk"], async post => Assert.False(await Gets(reader, thread, post)));

        await Send(author, thread, new ThreadCommand.RemoveAttachment(new("p"), file.Hash));
        Assert.Equal((false, true), (await Gets(reader, thread, "p"), await Gets(author, thread, "p")));

        async Task<bool> Gets(MemberId who, ThreadId at, string post)
        {
            using var theirs = await host.Browser(who);
            using var got = await theirs.Open(AttachmentFiles.AddressOf(at, new(post), file));
            Assert.Contains(got.StatusCode, new[] { HttpStatusCode.OK, HttpStatusCode.NotFound });
            return got.IsSuccessStatusCode;
        }
    }

    [Fact]
    public async Task A_PDF_with_text_under_a_box_that_was_stored_unchecked_goes_only_to_its_author()
    {
        var ((author, reader, _), thread) = (await Committee("boxed"), new ThreadId("boxed"));
        await Send(author, thread, new ThreadCommand.Open(new("boxed"), null, "Claims", Readers.GroupOnly));
        var file = await Files.SaveAttachment(thread, author, "Claim.pdf", FileFormat.Pdf, Papers.SomePdfs.Boxed(), Cancel);
        await Send(author, thread, Post("p") with { Attachments = [file] });
        var address = AttachmentFiles.AddressOf(thread, new("p"), file);
        using HttpClient authors = await host.Browser(author), readers = await host.Browser(reader);

        using HttpResponseMessage refused = await readers.Open(address), own = await authors.Open(address);

        Assert.Equal((HttpStatusCode.Conflict, HttpStatusCode.OK), (refused.StatusCode, own.StatusCode));
        Assert.EndsWith(PdfRefusals.Covered(1).Sentence, await refused.Reason(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_text_marks_the_passages_of_posts_that_its_reader_may_read_and_the_post_says_what_became_of_its_own()
    {
        var (author, reader, outsider) = await Committee("passages");
        using var folder = new ExtractFolder();
        folder.WithTexts().WithText(2, "Housing is for people, who need roofs.").WithText(3, "Housing is for all people, who need roofs.");
        Assert.Null((await BillImport.Of(host.Services).Run(folder.Path)).NotAnExtract);
        var (bill, thread) = (new BillId("202520260SB9002"), new ThreadId("passages"));
        var print = ((BillFact)(await host.Grains.GetGrain<IBillGrain>(bill.Value).GetFact()).Fact!).Prints[^1];
        var text = new BillParagraphs((await Files.ReadBillText(print.Text, Cancel))!);
        var start = text.All.Single(paragraph => paragraph.Text.StartsWith("Housing is for", StringComparison.Ordinal)).Start;
        await Send(author, thread, new ThreadCommand.Open(new("passages"), bill, "Roofs", Readers.GroupOnly));
        await Send(author, thread, Post("p") with { Passage = new(bill, print.Id, print.Text, start + 8, 14) });
        await Send(author, thread, Post("gone") with { Passage = new(bill, print.Id, print.Text, start, 7) });
        await Send(author, thread, new ThreadCommand.Withdraw(new("gone")));

        Assert.Equal(["is for people,"], await Shown(author, $"/bills/{bill}/text/99", "mark"), StringComparer.Ordinal);
        Assert.Equal(["is for all people,"], await Shown(reader, $"/bills/{bill}/text/98", "mark"), StringComparer.Ordinal);
        Assert.Empty(await Shown(outsider, $"/bills/{bill}/text/99", "mark, #discussed, .posts, .discuss"));
        Assert.Equal(["… is for people, …"], await Shown(reader, $"/threads/{thread}", ".passage blockquote"), StringComparer.Ordinal);
        var fate = Assert.Single(await Shown(reader, $"/threads/{thread}", ".passage .fate"));
        Assert.StartsWith("This passage was removed on ", fate, StringComparison.Ordinal);
    }

    /// <summary>The real texts (../shared/data), each paragraph of each version followed into the next.</summary>
    [Theory]
    [InlineData("pubinfo_later_two_bills", "202520260AB831")]
    [InlineData("pubinfo_later_sb275", "202520260SB275")]
    public async Task A_real_paragraph_is_called_unchanged_exactly_if_the_next_version_has_it(string folder, string bill)
    {
        var path = Repository.Shared("data", folder);
        Assert.SkipWhen(path is null, "../shared/data is absent.");
        Assert.Null((await BillImport.Of(host.Services).Run(path)).NotAnExtract);
        var prints = ((BillFact)(await host.Grains.GetGrain<IBillGrain>(bill).GetFact()).Fact!).Prints;
        var texts = await Task.WhenAll(prints.Select(async print => new BillParagraphs((await Files.ReadBillText(print.Text, Cancel))!)));
        foreach (var (now, before) in texts.Zip(texts.Skip(1)))
        {
            var (tracker, words) = (new PassageTracker(before, now), now.All.Select(it => it.Text).ToHashSet(StringComparer.Ordinal));
            Assert.All(before.All.Where(it => it.Text.Length >= 40), paragraph =>
                Assert.Equal(words.Contains(paragraph.Text), tracker.Follow(paragraph.Stretch).Fate == PassageFate.Stayed));
        }
    }

    private static ThreadCommand.Post Post(string id) => new(new(id), null, null, Stance.None, "See this.", []);

    private async Task<(MemberId Author, MemberId Reader, MemberId Outsider)> Committee(string slug)
    {
        var group = new GroupId(slug);
        await host.Do(group, new GroupCommand.Found(slug, GroupKind.PolicyCommittee, ""));
        var people = (
            await host.Join($"{slug}-author", "Mayor", "Davis", Duty.None, (group, Role.Member)),
            await host.Join($"{slug}-reader", "Mayor", "Ojai", Duty.None, (group, Role.Member)),
            await host.Join($"{slug}-outsider", "Mayor", "Galt"));
        await host.CaughtUp((await host.Grains.GetGrain<IGroupGrain>(slug).ReadAfter(0)).Events[^1].Position);
        return people;
    }

    private async Task Send(MemberId by, ThreadId thread, ThreadCommand command)
    {
        var outcome = await host.Dispatcher.Execute(Caller.InProcess(by), thread, new(Guid.NewGuid().ToString("N")), command, Cancel);
        await host.CaughtUp(Assert.IsType<Outcome.Recorded>(outcome).Position);
    }

    private async Task<string[]> Shown(MemberId who, string address, string selector)
    {
        using var browser = await host.Browser(who);
        using var answer = await browser.Open(address);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        using var page = await new HtmlParser().ParseDocumentAsync(await answer.Text());
        return [.. page.QuerySelectorAll(selector).Select(element => element.Text().Trim())];
    }
}
