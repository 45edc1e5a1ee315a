using System.Net;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Papers;
using CalCities.Collab.Records;
using CalCities.Collab.Voting;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Wordprocessing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Meetings;

/// <summary>A meeting's files and static pages from the whole program: what they say, and that a roll call which is hidden until its close is hidden in each of them.</summary>
public sealed partial class MeetingFilesTests(WholeHost host) : IClassFixture<WholeHost>, IAsyncLifetime
{
    private const string Formula = "=HYPERLINK(\"https://example.org\")";
    private readonly OwnIds own = new();
    private MemberId chair, ana, ben, follower;
    private int sent;

    private GroupId Eq => new(own["eq"]);

    private MeetingId June => new(own["june"]);

    private MeetingId July => new(own["july"]);

    public async ValueTask InitializeAsync()
    {
        await host.Do(Eq, new GroupCommand.Found("Environmental Quality", GroupKind.PolicyCommittee, "Air"));
        chair = await host.Join(own["chair"], "Mayor", "Davis", Duty.None, (Eq, Role.Chair));
        ana = await host.Join(own["ana"], "Mayor", "La Cañada Flintridge", Duty.None, (Eq, Role.Member));
        ben = await host.Join(own["ben"], "Mayor", "Ojai", Duty.None, (Eq, Role.Member));
        await host.Join(own["cal"], "Mayor", "Colusa", Duty.None, (Eq, Role.Member));
        follower = await host.Join(own["follower"], "Reader", null, Duty.Follower);
        await host.Do(Eq, new GroupCommand.SetRules(BodyRules.OfTheLeague with { Quorum = QuorumRule.Fixed(2), Tally = TallyPolicy.AfterClose }));
        await CaughtUp();
        await Do(chair, new MeetingCommand.Schedule(Eq, "June <script>alert(1)</script>", false, TestClock.Now.AddDays(7), new Place("City hall", "", "", "", true)));
        await Do(chair, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "The air", null, null, [])));
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task The_posted_agenda_is_anyone_s_and_nothing_of_it_is_told_before()
    {
        using var anyone = await host.Browser(null);
        Assert.Contains("Agenda not found", await Read(anyone, $"/agendas/{June}"), StringComparison.Ordinal);
        await Do(chair, new MeetingCommand.PostAgenda());
        await Do(chair, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Not yet posted", null, null, [])));

        var posted = await Read(anyone, $"/agendas/{June}");
        Assert.Contains("The air", posted, StringComparison.Ordinal);
        Assert.DoesNotContain("Not yet posted", posted, StringComparison.Ordinal);
        Assert.DoesNotContain("<script>alert", posted, StringComparison.Ordinal);
        Assert.DoesNotContain("What changed", posted, StringComparison.Ordinal);

        await Do(chair, new MeetingCommand.PostAgenda());
        var revised = WebUtility.HtmlDecode(await Read(anyone, $"/agendas/{June}"));
        Assert.Contains("What changed in revision 2", revised, StringComparison.Ordinal);
        Assert.Contains("<ins>2. Not yet posted · Action</ins>", revised, StringComparison.Ordinal);
        Assert.Contains("Agenda not found", await Read(anyone, "/agendas/nobody-s"), StringComparison.Ordinal);
        Assert.Contains("Agenda not found", await Read(anyone, "/agendas/UPPER..x"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_earlier_agenda_can_be_read_whole_as_it_was_posted()
    {
        await Do(chair, new MeetingCommand.PostAgenda());
        await Do(chair, new MeetingCommand.Rearrange("Another name", TestClock.Now.AddDays(20), new Place("The library", "", "", "", true)));
        await Do(chair, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "The water", null, null, [])));
        await Do(chair, new MeetingCommand.PostAgenda());
        using var anyone = await host.Browser(null);
        Assert.Contains($"href=\"/agendas/{June}?revision=1\"", await Read(anyone, $"/agendas/{June}"), StringComparison.Ordinal);

        var first = await Read(anyone, $"/agendas/{June}?revision=1");
        Assert.Contains("This is an earlier agenda", first, StringComparison.Ordinal);
        Assert.Contains("City hall", first, StringComparison.Ordinal);
        Assert.Contains("The air", first, StringComparison.Ordinal);
        Assert.DoesNotMatch("Another name|The library|The water", first);
        Assert.DoesNotContain("This is an earlier agenda", await Read(anyone, $"/agendas/{June}?revision=2"), StringComparison.Ordinal);
        Assert.Contains("Agenda not found", await Read(anyone, $"/agendas/{June}?revision=3"), StringComparison.Ordinal);
        Assert.Contains("Agenda not found", await Read(anyone, $"/agendas/{June}?revision=first"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_roll_call_hidden_until_its_close_is_in_no_file_and_afterwards_in_each()
    {
        await Open();
        await Do(ana, new MeetingCommand.Cast(1, ana, Choice.No, 1));
        using var reads = await host.Browser(follower);
        Assert.All(await Everywhere(reads), text => Assert.DoesNotContain("Noes", text, StringComparison.Ordinal));
        Assert.All(await Everywhere(reads, "log"), text => Assert.DoesNotContain("Flintridge: No", text, StringComparison.Ordinal));
        Assert.DoesNotContain("Flintridge", await Read(reads, $"/meetings/{June}/votes.csv"), StringComparison.Ordinal);
        Assert.DoesNotContain("Flintridge", ReadPdf.Words(await Bytes(reads, $"/meetings/{June}/results.pdf")), StringComparison.Ordinal);

        await Do(ben, new MeetingCommand.Cast(1, ben, Choice.Yes, 1));
        await Do(chair, new MeetingCommand.Cast(1, chair, Choice.Yes, 1));
        await Do(chair, new MeetingCommand.CloseVote(1));

        var (csv, page) = (await Read(reads, $"/meetings/{June}/votes.csv"), await Read(reads, $"/meetings/{June}/record"));
        Assert.Contains("1,adopted,Basic motion,\"'=HYPERLINK", csv, StringComparison.Ordinal);   // the formula is quoted for spreadsheets
        Assert.Contains("\"Mayor, La Cañada Flintridge\",No,no,", csv, StringComparison.Ordinal);
        Assert.DoesNotContain(",=HYPERLINK", csv, StringComparison.Ordinal);
        Assert.Matches(@"taken_on_paper,item,bill\s+1,adopted,.*,no,1,\s", csv);
        var cards = ReadPdf.Words(await Bytes(reads, $"/meetings/{June}/results.pdf"));
        Assert.Contains("No: Mayor, La Cañada Flintridge", cards, StringComparison.Ordinal);
        Assert.Contains("Yes: Mayor, Ojai", cards, StringComparison.Ordinal);
        Assert.Contains("Adopted: 2 Yes, 1 No.", cards, StringComparison.Ordinal);
        Assert.All(await Everywhere(reads), text => Assert.Contains(
            "Carried 2–1 by roll call. Ayes (2): Davis, Ojai. Noes (1): La Cañada Flintridge. Abstain: None. Absent (1): Colusa.",
            text, StringComparison.Ordinal));
        foreach (var text in await Everywhere(reads, "log"))
        {
            Assert.Contains("Vote 1: adopted", text, StringComparison.Ordinal);
            Assert.Contains("Adopted: 2 Yes, 1 No.", text, StringComparison.Ordinal);
            Assert.Contains("Mayor, Colusa", text, StringComparison.Ordinal);   // absent, by name
            Assert.Matches(@"Mayor,LaCañadaFlintridge\([0-9A-F]{4}-[0-9A-F]{4}\)", string.Concat(text.Where(letter => !char.IsWhiteSpace(letter))));   // a line may break there
        }

        Assert.DoesNotContain("<script>alert", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Who_is_not_signed_in_gets_no_file_and_a_meeting_that_is_not_there_has_none()
    {
        using var anyone = await host.Browser(null);
        using var reads = await host.Browser(follower);
        string[] files = ["votes.csv", "minutes.docx", "minutes.pdf", "results.pdf", "log.docx", "log.pdf", "log", "record", "sheets"];
        foreach (var file in files)
        {
            using var asked = await anyone.GetAsync(new Uri($"/meetings/{June}/{file}", UriKind.Relative), Cancel);
            Assert.Equal(HttpStatusCode.Redirect, asked.StatusCode);
            using var none = await reads.GetAsync(new Uri($"/meetings/none/{file}", UriKind.Relative), Cancel);
            Assert.Equal(file is "log" or "record" or "sheets" ? HttpStatusCode.OK : HttpStatusCode.NotFound, none.StatusCode);
        }
    }

    [Fact]
    public async Task Minutes_say_that_they_are_a_draft_and_a_later_meeting_s_vote_approves_them_once()
    {
        var clerk = await host.Join(own["clerk"], "Committee Clerk", null, Duty.Clerk);
        await Open();
        foreach (var member in new[] { chair, ana, ben })
            await Do(member, new MeetingCommand.Cast(1, member, Choice.Yes, 1));
        await Do(chair, new MeetingCommand.CloseVote(1));
        await Do(chair, new MeetingCommand.Adjourn());
        using var reads = await host.Browser(follower);
        foreach (var text in await Everywhere(reads))
            Assert.Contains("Draft, not yet approved", text, StringComparison.Ordinal);

        await ApproveInJuly();
        await CaughtUp();
        foreach (var text in await Everywhere(reads))
        {
            Assert.Contains("Approved on ", text, StringComparison.Ordinal);
            Assert.Contains(" at “July”, by vote 1", text, StringComparison.Ordinal);
            Assert.DoesNotContain("Draft", text, StringComparison.Ordinal);
        }

        var late = new MeetingCommand.ListStaff("Legislative Advocate");
        var refused = await host.Dispatcher.Execute(Caller.InProcess(clerk), June, new("late"), late, Cancel);
        Assert.Equal(MeetingRefusals.MinutesApproved, Assert.IsType<Outcome.Refused>(refused).Refusal);
        var view = await View(June);
        Assert.Equal((July, 1, "July", 0), (view.Plan!.Minutes.Approved!.In, view.Plan.Minutes.Approved.Vote, view.Plan.Minutes.Approved.Title, view.Plan.Minutes.Approved.Corrections));
        Assert.Single(view.Record, line => line.Text == "Minutes approved at “July”");
    }

    [Fact]
    public async Task The_sheets_have_the_agenda_and_every_voter_with_boxes_for_each_roll_call_that_can_come()
    {
        using var reads = await host.Browser(chair);
        var page = WebUtility.HtmlDecode(await Read(reads, $"/meetings/{June}/sheets"));
        string[] voters = ["Mayor, Davis", "Mayor, La Cañada Flintridge", "Mayor, Ojai", "Mayor, Colusa"];
        string[] sheets = [.. page.Split(">Roll call: ").Skip(1)];
        Assert.Equal(3, sheets.Length);   // the item, and two spare ones
        Assert.StartsWith("1. The air<", sheets[0], StringComparison.Ordinal);
        Assert.All(sheets, sheet =>
        {
            Assert.Contains("Quorum: ____ of 4 present, 2 needed.", sheet, StringComparison.Ordinal);
            foreach (var name in voters)
                Assert.Contains($">{name}</th>", sheet, StringComparison.Ordinal);
            Assert.Equal(24, sheet.Split("</tbody>")[0].Split("<td").Length - 1);
            Assert.DoesNotContain("Reader", sheet, StringComparison.Ordinal);   // a follower votes on nothing
        });
        Assert.True(page.IndexOf("Mayor, Davis", StringComparison.Ordinal) < page.IndexOf("Mayor, Colusa", StringComparison.Ordinal));   // the chair first, then by city
    }

    [Fact]
    public async Task A_vote_taken_on_paper_says_so_in_each_file()
    {
        var clerk = await host.Join(own["clerk"], "Committee Clerk", null, Duty.Clerk);
        await Open(opens: false);
        await Do(clerk, new MeetingCommand.OpenVote(1, VoteMethod.RollCall) { TakenOnPaper = TestClock.Now.AddMinutes(-5) });
        foreach (var member in new[] { chair, ana, ben })
            await Do(clerk, new MeetingCommand.Cast(1, member, member == ana ? Choice.No : Choice.Yes, 1));
        await Do(clerk, new MeetingCommand.CloseVote(1));
        using var reads = await host.Browser(follower);
        Assert.All(await Everywhere(reads), text => Assert.Contains("The vote was taken on paper on ", text, StringComparison.Ordinal));
        foreach (var text in (await Everywhere(reads, "log")).Append(ReadPdf.Words(await Bytes(reads, $"/meetings/{June}/results.pdf"))))
        {
            Assert.Contains("Taken on paper, ", text, StringComparison.Ordinal);
            Assert.Contains(", taken on paper", text, StringComparison.Ordinal);
            Assert.DoesNotContain("entered by the clerk", text.Replace("Moved by Mayor", "", StringComparison.Ordinal), StringComparison.Ordinal);
        }

        Assert.Contains("taken_on_paper", await Read(reads, $"/meetings/{June}/votes.csv"), StringComparison.Ordinal);
        Assert.Matches("La Cañada Flintridge\",No,yes,[0-9A-F-]{9},yes", await Read(reads, $"/meetings/{June}/votes.csv"));
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>In session with three of four seats, a motion that is a formula for a spreadsheet put to a roll call.</summary>
    private async Task Open(bool opens = true)
    {
        await Do(chair, new MeetingCommand.PostAgenda());
        await Do(chair, new MeetingCommand.OpenRoll(Eq));
        foreach (var member in new[] { chair, ana, ben })
            await Do(member, new MeetingCommand.CheckIn(member, member, IsRemote: member == ben));
        await Do(chair, new MeetingCommand.CallToOrder());
        await Do(chair, new MeetingCommand.CallItem(1));
        await Do(ana, new MeetingCommand.MakeMotion(ana, MotionKind.Main, new MotionWords(null, "", Formula)));
        await Do(ben, new MeetingCommand.SecondMotion(1, ben));
        if (opens)
            await Do(chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
    }

    /// <summary>The page, the Word document and the PDF as running text.</summary>
    private async Task<string[]> Everywhere(HttpClient browser, string paper = "minutes")
    {
        var page = WebUtility.HtmlDecode(Tags().Replace(await Read(browser, $"/meetings/{June}/{(paper == "log" ? "log" : "record")}"), ""));
        return
        [
            string.Join(' ', page.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)),
            WordsOf(await Bytes(browser, $"/meetings/{June}/{paper}.docx")),
            ReadPdf.Words(await Bytes(browser, $"/meetings/{June}/{paper}.pdf")),
        ];
    }

    /// <summary>The meeting as its chair sees it.</summary>
    private async Task<MeetingView> View(MeetingId meeting)
    {
        await using var watch = await host.Services.GetRequiredService<LiveTopics>().Watch(meeting, chair, static _ => Task.CompletedTask, cancel: Cancel);
        return watch.View!;
    }

    private async Task CaughtUp() => await host.CaughtUp(await host.Services.GetRequiredService<RecordQueries>().Head(Cancel));

    private async Task ApproveInJuly()
    {
        await Do(chair, new MeetingCommand.Schedule(Eq, "July", false, TestClock.Now.AddDays(8), new Place("City hall", "", "", "", true)), July);
        await Do(chair, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Minutes of June", null, new MotionWords(null, "", "Approve the minutes of June") { Approves = June }, [])), July);
        await Do(chair, new MeetingCommand.PostAgenda(), July);
        await Do(chair, new MeetingCommand.OpenRoll(Eq), July);
        foreach (var member in new[] { chair, ana, ben })
            await Do(member, new MeetingCommand.CheckIn(member, member, false), July);
        await Do(chair, new MeetingCommand.CallToOrder(), July);
        var minutes = (await View(July)).Plan!.Items.Single(item => item.Text.Recommends?.Approves == June);
        await Do(chair, new MeetingCommand.CallItem(minutes.Item), July);
        await Do(ana, new MeetingCommand.MakeMotion(ana, MotionKind.Main, new MotionWords(null, "", "Approve the minutes of June") { Approves = June }), July);
        await Do(ben, new MeetingCommand.SecondMotion(1, ben), July);
        await Do(chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall), July);
        foreach (var member in new[] { chair, ana, ben })
            await Do(member, new MeetingCommand.Cast(1, member, Choice.Yes, 1), July);
        await Do(chair, new MeetingCommand.CloseVote(1), July);
    }

    private async Task Do(MemberId by, MeetingCommand command, MeetingId? meeting = null)
    {
        var outcome = await host.Dispatcher.Execute(Caller.InProcess(by), meeting ?? June, new CommandId($"act-{++sent}"), command, Cancel);
        await host.CaughtUp(Assert.IsType<Outcome.Recorded>(outcome).Position);
    }

    private static Task<string> Read(HttpClient browser, string address) => browser.GetStringAsync(new Uri(address, UriKind.Relative), Cancel);

    private static Task<byte[]> Bytes(HttpClient browser, string address) => browser.GetByteArrayAsync(new Uri(address, UriKind.Relative), Cancel);

    [System.Text.RegularExpressions.GeneratedRegex("<[^>]*>")]
    private static partial System.Text.RegularExpressions.Regex Tags();

    private static string WordsOf(byte[] docx)
    {
        using var document = WordprocessingDocument.Open(new MemoryStream(docx), isEditable: false);
        return string.Join('\n', document.MainDocumentPart!.Document!.Body!.Elements<Paragraph>().Select(paragraph => paragraph.InnerText));
    }
}
