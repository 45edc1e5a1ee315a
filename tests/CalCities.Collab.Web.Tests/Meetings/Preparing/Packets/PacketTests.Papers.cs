using System.Net;
using CalCities.Collab.Bills;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Ledger;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Preparing.Packets;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Papers;
using CalCities.Collab.Positions;
using CalCities.Collab.Shell;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Meetings;

// The papers that a clerk posts: the agenda, and the minutes.
public sealed partial class PacketTests
{
    [Fact]
    public async Task The_posted_agenda_has_each_items_details_and_the_notices_that_staff_wrote_and_reads_in_order()
    {
        await MoveToOwnHost();
        using var staff = await Host.Browser(await Host.Join($"{slug}-staff", "Advocate", null, Duty.Staff));
        var notices = await staff.Read("/admin/notices");
        var usual = notices.QuerySelector("textarea[name=accommodations]")!.TextContent;
        notices = await staff.Press(notices, "Save the notices", ("accommodations", "Call 916-555-0100."));
        Assert.Empty((await members.Read("/admin/notices")).QuerySelectorAll("main button"));
        var item = new ItemText(ItemKind.Action, "The air", null, new(null, "", "Adopt the plan"), []);
        item = item with { Description = "A plan.", Presenter = "Advocate", Time = "Noon" };
        await Act(chair, June, new MeetingCommand.ChangeItem(2, item));
        await Act(chair, June, new MeetingCommand.PostAgenda { Officers = [chair, member] });
        // A posting keeps its notices.
        await staff.Press(notices, "Save the notices", ("accommodations", usual));

        var pdf = await Bytes(anyone, $"/agendas/{June}/agenda.pdf");

        Assert.Equal(
            [
                "H1 Agenda: Meeting", "H2 Call to order and roll call", "H2 1. Welcome", "H2 2. The air", "H2 Adjournment",
                "H2 Open meetings", "H2 How to comment", "H2 Accommodations", "H2 Posting",
            ],
            await PdfTags.Headings(pdf));
        string[] texts = [string.Join(' ', await PdfTags.Of(pdf)), (await anyone.Read($"/agendas/{June}")).Says("main")[0]];
        Assert.All(texts, text => Assert.Matches(
            @"League of California Cities.*Regular meeting.*Officers: Mayor, Davis \(Chair\)[^;].*Presenter: Advocate · Time: Noon.*A plan"
            + ".*Recommended action: Adopt the plan.*Call 916-555-0100", text));
    }

    [Fact]
    public async Task Minutes_are_for_members_until_they_are_published_and_then_reach_the_public_packet_without_the_clerks_changes()
    {
        var (july, minutes) = (new MeetingId($"{slug}-july"), $"/agendas/{June}/minutes");
        var clerk = await Host.Join($"{slug}-clerk", "Committee Clerk", null, Duty.Clerk);
        using var clerks = await Host.Browser(clerk);
        await Host.Do(Group, new GroupCommand.SetRules(BodyRules.OfTheLeague with { Quorum = QuorumRule.Fixed(2) }));
        await Recommend(item: 2, new(null, "", "Adopt the plan"));
        await Act(clerk, June, new MeetingCommand.Adjourn());
        var view = (await Host.Services.GetRequiredService<LiveTopics>().Read(June, PastViews.AnyMember, Cancel)).View!;
        var key = ActionMinutes.Of(view, new Dictionary<MemberId, Byline>())[^1].Key;
        await Act(clerk, June, new MeetingCommand.AddParagraph(key.Line, key.Part, "Lunch was cold."));
        await Act(clerk, June, new MeetingCommand.EditParagraph(view.Version + 1, 0, 1, "Lunch followed.", "A private reason"));
        await Schedule(chair, july, Group, days: 30);
        var approve = new MotionWords(null, "", "Approve the minutes") { Approves = June };
        await Act(chair, july, new MeetingCommand.AddItem(new(ItemKind.Action, "Minutes", null, approve, [])));
        await Act(chair, july, new MeetingCommand.PostAgenda());
        var record = await clerks.Press(await clerks.Read($"/meetings/{June}/record"), "Publish once approved");

        Assert.Contains("Lunch followed.", await Packet(members), StringComparison.Ordinal);
        await AreNotPublic();
        record = await clerks.Press(record, "Publish the draft now");

        Assert.Equal(minutes, (await anyone.Read($"/agendas/{july}")).QuerySelector(".agenda a, ol a")!.GetAttribute("href"));
        Assert.NotNull((await anyone.Read($"/league/{Group}")).QuerySelector($"a[href='{minutes}']"));
        var pdf = await Bytes(anyone, $"{minutes}.pdf");
        Assert.Contains("H2 2. The air", await PdfTags.Headings(pdf));
        Assert.All([await Packet(anyone), ReadPdf.Words(pdf), (await anyone.Read(minutes)).Says("main")[0]], text =>
        {
            Assert.Matches("League of California Cities.*Draft.*Carried 2–0.*Lunch followed", text);
            Assert.DoesNotMatch("private reason|Lunch was cold", text);
        });
        await clerks.Press(record, "Make them members-only");
        await AreNotPublic();

        async Task<string> Packet(HttpClient reader) =>
            ReadPdf.Words(await Bytes(reader, PacketEndpoints.AddressOf(july, isPublic: reader == anyone)));

        async Task AreNotPublic()
        {
            await CaughtUp();
            foreach (var ending in new[] { "", ".pdf", ".docx" })
                Assert.Equal(HttpStatusCode.NotFound, await anyone.StatusOf(minutes + ending));
            Assert.DoesNotMatch("noon", await Packet(anyone) + (await anyone.Read($"/agendas/{july}/packet?for=members")).Says("main")[0]);
            Assert.Empty((await anyone.Read($"/agendas/{july}")).QuerySelectorAll($"a[href*='{June}']"));
        }
    }

    [Fact]
    public async Task Staffs_analysis_of_a_bill_is_in_the_members_packet_only()
    {
        await Host.Do(Trees, new BillCommand.Observe(SomeBills.Observed));
        var staff = await Host.Join($"{slug}-staff", "Advocate", null, Duty.Staff);
        await Act(staff, PositionId.Of(Trees), new PositionCommand.Recommend(new(Position.Support, "", ""), "Shade saves power."));
        await Act(chair, June, new MeetingCommand.AddItem(new(ItemKind.Action, "Trees", Trees, null, [])));
        await Act(chair, June, new MeetingCommand.PostAgenda());

        Assert.Contains("Shade saves power.", ReadPdf.Words(await Bytes(members, $"{PacketPage}.pdf")), StringComparison.Ordinal);
        using var signedOut = await anyone.Open($"{PacketPage}.pdf");
        Assert.Equal($"/signin?returnUrl={Uri.EscapeDataString(PacketPage)}", signedOut.Headers.Location?.OriginalString);
        Assert.DoesNotContain("Shade saves", ReadPdf.Words(await Bytes(anyone, $"{PacketPage}.pdf?for=public")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_clerk_enters_a_meeting_from_paper_and_the_chair_is_asked_until_she_confirms_it()
    {
        var (day, paper) = (FormBinder.Format(California.Day(TestClock.Now).AddDays(-1)), $"/meetings/{June}/paper");
        using var clerks = await Host.Browser(await Host.Join($"{slug}-clerk", "Committee Clerk", null, Duty.Clerk));
        await Host.Do(Group, new GroupCommand.SetRules(BodyRules.OfTheLeague with { Quorum = QuorumRule.Fixed(2) }));
        await Act(chair, June, new MeetingCommand.PostAgenda());
        await Act(chair, June, new MeetingCommand.OpenRoll(Group));

        var page = await clerks.Press(await clerks.Read(paper), "Begin the record", ("day", day), ("began", "10:00"), ("ended", "11:30"));
        await clerks.Press(page, "Save the attendance", ($"seat-{chair}", $"room {chair}"), ($"seat-{member}", $"remote {member}"));
        page = await clerks.Press(await clerks.Read($"{paper}?item=2"), "Enter the vote", ("mover", member), ("time", "10:20"));
        Assert.StartsWith("Item 2: ", Assert.Single(page.Errors()), StringComparison.Ordinal);
        page = await clerks.Press(page, "Enter the vote", ("seconder", chair), ($"ballot-{chair}", "Abstain"));
        Assert.DoesNotContain("Confirm the record", (await chairs.Read(paper)).Says("main button"), StringComparer.Ordinal);
        await clerks.Press(page, "Ask the chair to confirm");
        await CaughtUp();

        Assert.True(await IsAsked());
        Assert.Empty((await members.Read(paper)).QuerySelectorAll("main button"));
        var minutes = (await chairs.Press(await chairs.Read(paper), "Confirm the record")).Says(".minutes")[0];
        Assert.Matches("to order at 10:00 a.m.*recorded on paper.*Carried 1–0–1.*adjourned at 11:30 a.m.", minutes);
        await CaughtUp();
        Assert.False(await IsAsked());

        async Task<bool> IsAsked() => (await chairs.Read("/")).QuerySelector($"a[href='{paper}']") is not null;
    }
}
