using AngleSharp.Dom;
using CalCities.Collab.Front;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;

namespace CalCities.Collab.Meetings;

public sealed partial class MeetingFilesTests
{
    private string Minutes => $"/meetings/{June}/record";

    [Fact]
    public async Task The_clerk_adds_edits_and_removes_paragraphs_and_page_Word_and_PDF_show_each_change()
    {
        using var clerk = await host.Browser(await host.Join(own["clerk"], "Committee Clerk", null, Duty.Clerk));
        await Hold();

        var page = await Follow(clerk, await clerk.Read($"{Minutes}?edit=on"), "Add below “1. The air”");
        page = await clerk.Press(page, "Add the paragraph", ("words", "Staff reported on <b>smog</b>."));
        page = await clerk.Press(await Follow(clerk, page, "Add below “The meeting was adj"), "Add the paragraph", ("words", "In memory."));
        page = await Follow(clerk, page, "Edit “In memory");
        page = await clerk.Press(page, "Save the paragraph", ("words", "In memory of the fire’s victims."), ("reason", "Cut short"));
        page = await clerk.Press(await Follow(clerk, page, "Add below “Present remotely"), "Add the paragraph", ("words", "A guest came."));
        page = await clerk.Press(await Follow(clerk, page, "Edit “A guest"), "Remove the paragraph");

        Assert.Single(page.Says("a"), link => link.StartsWith("Put back “A guest", StringComparison.Ordinal));
        Assert.Equal(2, page.Says("a").Count(link => link.StartsWith("Edit “", StringComparison.Ordinal)));
        using var reads = await host.Browser(follower);
        Assert.DoesNotContain("Add below", await Read(reads, $"{Minutes}?edit=on"), StringComparison.Ordinal);
        Assert.Contains("Staff reported on <b>smog</b>. [2]", (await reads.Read(Minutes)).Says(".minutes p"));
        foreach (var text in await Everywhere(reads))
        {
            Assert.Contains("In memory of the fire’s victims. [3]", text, StringComparison.Ordinal);
            Assert.Contains(" Removed by Committee Clerk on ", text, StringComparison.Ordinal);
            Assert.Contains("[2] Added by Committee Clerk on ", text, StringComparison.Ordinal);
            Assert.Contains("(Cut short). Was: “In memory", text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task An_absent_member_keeps_the_office_that_they_held_at_the_meeting()
    {
        await Hold();
        await host.Do(new MemberId(own["cal"]), new MemberCommand.Describe(null, "Council Member", "Colusa", Duty.None));
        await CaughtUp();

        using var reads = await host.Browser(follower);

        Assert.Contains("Absent (1): Mayor, Colusa.", (await reads.Read(Minutes)).Says(".minutes p"));
    }

    [Fact]
    public async Task A_paragraph_that_changed_meanwhile_is_not_overwritten_and_the_typed_words_are_kept()
    {
        using var clerk = await host.Browser(await host.Join(own["clerk"], "Committee Clerk", null, Duty.Clerk));
        await Hold();
        var tools = await Follow(clerk, await clerk.Read($"{Minutes}?edit=on"), "Add below “Absent");
        tools = await clerk.Press(tools, "Add the paragraph", ("words", "Ill: one."));
        var (first, second) = (await Follow(clerk, tools, "Edit “Ill"), await Follow(clerk, tools, "Edit “Ill"));
        await clerk.Press(first, "Save the paragraph", ("words", "Ill: Colusa."));

        var refused = await clerk.Press(second, "Save the paragraph", ("words", "Ill: the Mayor of Colusa."));

        Assert.Equal([$"words: {MinutesRefusals.ParagraphChanged.Sentence}"], refused.Errors());
        Assert.Contains("Ill: Colusa. [1]", refused.Says(".minutes p"));
        Assert.Contains("Ill: the Mayor of Colusa. [1]", (await clerk.Press(refused, "Save the paragraph")).Says(".minutes p"));
    }

    private async Task Hold()
    {
        await Open();
        foreach (var member in new[] { chair, ana, ben })
            await Do(member, new MeetingCommand.Cast(1, member, Choice.Yes, 1));
        await Do(chair, new MeetingCommand.CloseVote(1));
        await Do(chair, new MeetingCommand.Adjourn());
    }

    private static Task<IDocument> Follow(HttpClient browser, IDocument page, string link) => browser.Read(
        page.QuerySelectorAll("a").Single(a => a.TextContent.Trim().StartsWith(link, StringComparison.Ordinal)).GetAttribute("href")!);
}
