using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text.Json;
using AngleSharp.Dom;
using CalCities.Collab.Accounts;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Papers;
using CalCities.Collab.Papers.Binding;
using CalCities.Collab.Positions;
using CalCities.Collab.Records;
using CalCities.Collab.Referrals;
using CalCities.Collab.Shell;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;
using UglyToad.PdfPig;
using UglyToad.PdfPig.Outline;

namespace CalCities.Collab.Meetings;

/// <summary>Files on items and the packet, through the whole program. Each test has a committee and a meeting of its own.</summary>
public sealed partial class PacketTests(WholeHost shared) : IClassFixture<WholeHost>, IAsyncLifetime
{
    private static readonly byte[] Report = SomePdfs.Saying("Report one", "Report two"), Memo = SomePdfs.Saying("Private memo");
    private static readonly byte[] Picture = [.. "GIF89a"u8, 1, 0, 1, 0];
    private static readonly BillId Trees = SomeBills.Number.Id;
    private static int made;

    /// <summary>Always of one length, so that lines and pages break alike.</summary>
    private readonly string slug = FormattableString.Invariant($"body{Interlocked.Increment(ref made):00}");
    private MemberId chair, member;
    private HttpClient chairs = null!, members = null!, anyone = null!;
    private WholeHost? ownHost;
    private int sent;

    private WholeHost Host => ownHost ?? shared;

    private GroupId Group => new(slug);

    private MeetingId June => new($"{slug}-june");

    private string PacketPage => $"/meetings/{June}/packet";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        await Host.Do(Group, new GroupCommand.Found($"Committee {slug}", GroupKind.PolicyCommittee, "Air"));
        chair = await Host.Join($"{slug}-chair", "Mayor", "Davis", Duty.None, (Group, Role.Chair));
        member = await Host.Join($"{slug}-member", "Mayor", "Ojai", Duty.None, (Group, Role.Member));
        await CaughtUp();
        await Schedule(chair, June, Group, days: 7);
        await Act(chair, June, new MeetingCommand.AddItem(new(ItemKind.Informational, "Welcome", null, null, [])));
        await Act(chair, June, new MeetingCommand.AddItem(new(ItemKind.Action, "The air", null, null, [])));
        (chairs, members, anyone) = (await Host.Browser(chair), await Host.Browser(member), await Host.Browser(null));
    }

    public ValueTask DisposeAsync()
    {
        chairs.Dispose();
        members.Dispose();
        anyone.Dispose();
        return ownHost?.DisposeAsync() ?? ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_staff_report_in_Word_has_its_text_in_the_packet_of_those_who_may_read_it()
    {
        await Upload(SomeWordFiles.Word(SomeWordFiles.Paragraph("Rates would double.")), "Members", item: 2, ("is-report", "on"));
        await Act(chair, June, new MeetingCommand.PostAgenda());

        Assert.Contains("Rates would double.", await TextOf(members, $"{PacketPage}.pdf"), StringComparison.Ordinal);
        Assert.DoesNotContain("Rates would double.", await TextOf(anyone, $"{PacketPage}.pdf?for=public"), StringComparison.Ordinal);

        static async Task<string> TextOf(HttpClient reader, string address)
        {
            using var pdf = UglyToad.PdfPig.PdfDocument.Open(await Bytes(reader, address));
            return string.Join(' ', pdf.GetPages().Select(page => page.Text));
        }
    }

    [Fact]
    public async Task The_public_packet_holds_the_posted_public_files_and_the_members_packet_all_with_pages_and_bookmarks()
    {
        await Upload(Memo, "Members", item: 1);
        await Upload(Report, "Public");
        await Upload(Picture, "Public");
        Assert.Equal(HttpStatusCode.NotFound, await anyone.StatusOf($"{PacketPage}.pdf?for=public"));
        await Act(chair, June, new MeetingCommand.PostAgenda());
        await Upload(SomePdfs.Saying("Late letter"), "Public");

        var open = await Bytes(anyone, $"{PacketPage}.pdf?for=public");
        Assert.Equal(["Contents 1", "Agenda 2", "2. The air 3", "file.pdf 4"], Bookmarks(open), StringComparer.Ordinal);
        Assert.Equal(open, await Bytes(members, $"{PacketPage}.pdf?for=public"));
        var pages = Pages(open);
        Assert.Contains("Agenda22The air3– file.pdf4Committee", pages[0], StringComparison.Ordinal);
        Assert.Contains(AddressOf(Picture), pages[2], StringComparison.Ordinal);
        Assert.Matches("^Report two.*Item 2Page 5 of 5$", pages[4]);
        Assert.DoesNotMatch("Private memo|Late letter|For members", string.Concat(pages));

        var whole = await Bytes(members, $"{PacketPage}.pdf");
        Assert.Equal(["Contents 1", "Agenda 2", "1. Welcome 3", "file.pdf 4", "2. The air 5", "file.pdf 6", "file.pdf 8"], Bookmarks(whole),
            StringComparer.Ordinal);
        Assert.Matches("^Private memoFor members", Pages(whole)[3]);
        Assert.Matches("^Late letter.*Page 8 of 8$", Pages(whole)[7]);
    }

    [Fact]
    public async Task A_posted_agenda_keeps_a_removed_file_until_it_is_withdrawn_and_then_says_so()
    {
        await Upload(Report, "Public");
        Assert.Equal(HttpStatusCode.NotFound, await anyone.StatusOf(AddressOf(Report)));
        await Act(chair, June, new MeetingCommand.PostAgenda());
        await chairs.Press(await chairs.Read(PacketPage), "Save", ("name", "Complaint"));
        var posted = await chairs.Press(await chairs.Read(PacketPage), "Post the changed agenda");
        Assert.Equal(["File changed"], (await anyone.Read($"/agendas/{June}")).Says(".changes tbody th"));
        var removed = await chairs.Press(posted, "Remove from the item: Complaint.pdf");

        using var download = await anyone.Open(AddressOf(Report));
        Assert.Equal("attachment", download.Content.Headers.ContentDisposition?.DispositionType);
        Assert.Equal(Report, await download.Content.ReadAsByteArrayAsync(Cancel));
        Assert.Contains("Report one", string.Concat(Pages(await Bytes(anyone, $"{PacketPage}.pdf?for=public"))), StringComparison.Ordinal);

        await chairs.Press(removed, "Withdraw from the public: Complaint.pdf");

        Assert.Equal(HttpStatusCode.NotFound, await anyone.StatusOf(AddressOf(Report)));
        string[] texts =
        [
            string.Concat(Pages(await Bytes(anyone, $"{PacketPage}.pdf?for=public"))),
                (await anyone.Read($"/agendas/{June}")).Body!.TextContent,
            (await anyone.Read($"/agendas/{June}?revision=1")).Body!.TextContent,
        ];
        Assert.All(texts, text => Assert.Contains("was withdrawn from the public on", text, StringComparison.Ordinal));
        Assert.All(texts, text => Assert.DoesNotMatch(@"Report one|Complaint|file\.pdf", text));
    }

    [Fact]
    public async Task A_file_for_members_is_named_to_nobody_else_and_its_hash_opens_nothing_in_another_meeting()
    {
        await Upload(Memo, "Members");
        await Act(chair, June, new MeetingCommand.PostAgenda());
        Assert.Equal(Memo, await Bytes(members, AddressOf(Memo)));
        Assert.Equal(HttpStatusCode.NotFound, await anyone.StatusOf(AddressOf(Memo)));
        Assert.DoesNotContain("file.pdf", (await anyone.Read($"/agendas/{June}")).Body!.InnerHtml, StringComparison.Ordinal);

        var other = new MeetingId($"{slug}-july");
        await Schedule(chair, other, Group, days: 30);
        await Act(chair, other, new MeetingCommand.AddItem(new(ItemKind.Action, "Water", null, null, [])));
        await Act(chair, other, new MeetingCommand.AttachFile(1, new(other, HashOf(Memo), "A", FileFormat.Pdf, Memo.Length, false, true)));
        await Act(chair, other, new MeetingCommand.PostAgenda());
        Assert.Equal(HttpStatusCode.NotFound, await anyone.StatusOf(AddressOf(Memo, other)));
    }

    [Fact]
    public async Task A_file_goes_with_its_tabled_item_and_is_withdrawn_from_both_meetings()
    {
        var july = new MeetingId($"{slug}-july");
        await Upload(Report, "Public");
        await Schedule(chair, july, Group, days: 30);
        await Act(chair, June, new MeetingCommand.TableItem(2, july));
        await Act(chair, july, new MeetingCommand.PostAgenda());
        Assert.Equal(Report, await Bytes(anyone, AddressOf(Report, july)));

        await Act(chair, June, new MeetingCommand.WithdrawFile(HashOf(Report)));

        Assert.Equal(HttpStatusCode.NotFound, await anyone.StatusOf(AddressOf(Report, july)));
        Assert.Equal(Report, await Bytes(members, AddressOf(Report, july)));
    }

    [Fact]
    public async Task A_damaged_encrypted_boxed_or_oversized_file_is_named_at_upload_and_a_member_uploads_nothing()
    {
        (byte[] File, Refusal Why)[] refused =
        [
            (Report[..^100], FileFormatRefusals.Damaged), (SomePdfs.Encrypted(), PdfRefusals.Encrypted),
            (SomePdfs.Circular(), FileFormatRefusals.Damaged), (SomePdfs.Boxed(), PdfRefusals.Covered(1)),
            ([], FileFormatRefusals.Empty), ("<html>"u8.ToArray(), FileFormatRefusals.OtherFormat),
            (new byte[ItemFile.MaxBytes + 1], FileFormatRefusals.TooLarge(ItemFile.MaxBytes + 1, ItemFile.MaxBytes)),
        ];
        foreach (var (file, why) in refused)
            Assert.Equal([$"file: “file” was not uploaded. {why.Sentence}"], (await Send(file, "Public", item: 2)).Errors());

        Assert.Empty((await members.Read(PacketPage)).QuerySelectorAll("main button"));
        using var answer = await members.Post(PacketPage, "UploadInput", ("item", "2"), ("readers", "Public"));
        Assert.Equal([MeetingRefusals.NotYourMeeting.Sentence], await answer.Errors());
    }

    [Fact]
    public async Task The_Boards_item_has_the_committees_tally_and_report_and_the_public_packet_only_the_approved_brief()
    {
        await MoveToOwnHost();
        var (board, caucus, thread) = (new MeetingId("board-july"), new GroupId("latino"), new ThreadId("trees"));
        await Host.Do(Trees, new BillCommand.Observe(SomeBills.Observed));
        await Host.Do(caucus, new GroupCommand.Found("Latino Caucus", GroupKind.Caucus, "Views"));
        await Host.Do(GroupId.Board, new GroupCommand.Found("Board of Directors", GroupKind.Board, "Decides"));
        await Host.Do(Group, new GroupCommand.SetRules(BodyRules.OfTheLeague with { Quorum = QuorumRule.Fixed(2) }));
        var staff = await Host.Join("staff", "Advocate", null, Duty.Staff);
        var president = await Host.Join("president", "Mayor", "Fresno", Duty.None, (caucus, Role.Chair));
        await CaughtUp();
        await Schedule(staff, board, GroupId.Board, days: 30);
        await Act(staff, PositionId.Of(Trees), new PositionCommand.Summarize("Pays for shade."));
        await Act(president, caucus, new GroupCommand.ShowOffice(true));
        await Act(president, ReferralId.Of(Trees),
            new ReferralCommand.SendView(caucus, ViewStance.For, "Our streets are hot.", "20250AB900199INT", null, 0, false));
        await Act(chair, thread, new ThreadCommand.Open(Group, Trees, "Our quarrel", Readers.GroupOnly));
        await Act(chair, thread, new ThreadCommand.Post(new("p1"), null, null, Stance.None, "Oaks, please.", []));
        await Act(chair, thread, new ThreadCommand.Propose(null, new(Position.Support, "", "")));
        await Act(chair, thread,
            new ThreadCommand.SendToAgenda(1, 1, "Trees", "Most want more trees.", [new("p1")]) { PublishesBrief = true });
        await Upload(Report, "Members", item: 3, ("is-report", "on"));
        await Recommend(item: 3, new(Position.Support, "", ""));
        await Act(staff, board, new MeetingCommand.PostAgenda());

        var whole = string.Concat(Pages(await Bytes(members, "/meetings/board-july/packet.pdf")));
        Assert.Matches("Pays for shade.*recommended “Support”.*Adopted: 2 Yes, 0 No.*more trees.*streets are hot.*Report one", whole);
        Assert.DoesNotMatch("quarrel|Oaks", whole);
        var open = string.Concat(Pages(await Bytes(anyone, "/meetings/board-july/packet.pdf?for=public")));
        Assert.Contains("Most want more trees.", open, StringComparison.Ordinal);
        Assert.DoesNotMatch("Pays for shade|2 Yes|streets are hot|Report one|quarrel|Oaks", open);

        var room = await members.Read("/meetings/board-july");
        Assert.Equal(["Adopted: 2 Yes, 0 No.", "file.pdf"], room.Says(".agenda .line > b, .file a"));
        var told = (await Api(board)).GetProperty("committees")[0];
        Assert.Equal(AddressOf(Report), told.GetProperty("files")[0].GetProperty("address").GetString());
    }

    private static string HashOf(byte[] file) => Convert.ToHexStringLower(SHA256.HashData(file));

    private static Task<byte[]> Bytes(HttpClient browser, string address) =>
        browser.GetByteArrayAsync(new Uri(address, UriKind.Relative), Cancel);

    private static string[] Pages(byte[] pdf)
    {
        using var document = PdfDocument.Open(pdf, ParsingOptions.LenientParsingOff);
        return [.. document.GetPages().Select(page => page.Text)];
    }

    private static string[] Bookmarks(byte[] pdf)
    {
        using var document = PdfDocument.Open(pdf);
        Assert.True(document.TryGetBookmarks(out var bookmarks));
        var all = bookmarks.GetNodes().Cast<DocumentBookmarkNode>();
        return [.. all.Select(at => FormattableString.Invariant($"{at.Title} {at.PageNumber}"))];
    }

    /// <summary>For a test that changes what a hub has only once: the Board, or the notices on every agenda.</summary>
    private async Task MoveToOwnHost()
    {
        await DisposeAsync();
        ownHost = await WholeHost.Start();
        await InitializeAsync();
    }

    private string AddressOf(byte[] file, MeetingId? meeting = null) => $"/meetings/{meeting ?? June}/files/{HashOf(file)}";

    private async Task<IDocument> Send(byte[] file, string readers, int item, params (string, object)[] more) =>
        await chairs.Press(await chairs.Read(PacketPage), "Upload", [("item", item), ("file", file), ("readers", readers), .. more]);

    private async Task Upload(byte[] file, string readers, int item = 2, params (string, object)[] more) =>
        Assert.Empty((await Send(file, readers, item, more)).Errors());

    private async Task<JsonElement> Api(MeetingId meeting)
    {
        var token = await Host.Grains.GetGrain<ITokenGrain>(member.Value).Make("A test", false, TestClock.Now.AddDays(1));
        using var program = new HttpClient { BaseAddress = Host.Address };
        program.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", token.Secret);
        using var body = JsonDocument.Parse(await Bytes(program, $"/api/v1/meetings/{meeting}"));
        return body.RootElement.GetProperty("agenda")[0].Clone();
    }

    private async Task Recommend(int item, MotionWords words)
    {
        (MemberId By, MeetingCommand Command)[] acts =
        [
            (chair, new MeetingCommand.PostAgenda()), (chair, new MeetingCommand.OpenRoll(Group)),
            (chair, new MeetingCommand.CheckIn(chair, chair, false)), (member, new MeetingCommand.CheckIn(member, member, false)),
            (chair, new MeetingCommand.CallToOrder()), (chair, new MeetingCommand.CallItem(item)),
            (member, new MeetingCommand.MakeMotion(member, MotionKind.Main, words)),
            (chair, new MeetingCommand.SecondMotion(1, chair)), (chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)),
            (member, new MeetingCommand.Cast(1, member, Choice.Yes, 1)), (chair, new MeetingCommand.Cast(1, chair, Choice.Yes, 1)),
            (chair, new MeetingCommand.CloseVote(1)),
        ];
        foreach (var (by, command) in acts)
            await Act(by, June, command);
    }

    private Task Schedule(MemberId by, MeetingId meeting, GroupId group, int days) => Act(by, meeting,
        new MeetingCommand.Schedule(group, "Meeting", false, TestClock.Now.AddDays(days), new("Hall", "", "", "", true)));

    private async Task Act<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand
    {
        var outcome = await Host.Dispatcher.Execute(Caller.InProcess(by), to, new CommandId($"act-{++sent}"), command, Cancel);
        Assert.True(outcome is Outcome.Recorded, $"{command}: {outcome}");
        await CaughtUp();
    }

    /// <summary>One policy's command sets off another's, so it waits until the log has stopped growing.</summary>
    private async Task CaughtUp()
    {
        var records = Host.Services.GetRequiredService<RecordQueries>();
        for (long reached = -1, head; (head = await records.Head(Cancel)) > reached; reached = head)
            await Host.CaughtUp(head);
    }
}
