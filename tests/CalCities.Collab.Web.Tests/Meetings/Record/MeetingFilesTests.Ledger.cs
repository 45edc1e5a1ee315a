using CalCities.Collab.Ledger;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Meetings;

public sealed partial class MeetingFilesTests
{
    [Fact]
    public async Task Approved_minutes_are_an_entry_whose_head_they_carry_and_an_undone_approval_supersedes_it()
    {
        await Do(chair, new MeetingCommand.PostAgenda());
        await Do(chair, new MeetingCommand.OpenRoll(Eq));
        foreach (var member in new[] { chair, ana })
            await Do(member, new MeetingCommand.CheckIn(member, member, false));
        await Do(chair, new MeetingCommand.CallToOrder());
        await Do(chair, new MeetingCommand.Adjourn());
        await ApproveInJuly();
        await CaughtUp();
        var reader = host.Services.GetRequiredService<LedgerReader>();
        var approved = Assert.Single((await reader.For(PastViews.AnyMember, Cancel)).About($"meeting/{June}"));
        var entry = LedgerEntry.Read(await reader.Entry(approved, Cancel));
        Assert.Contains(entry.Text, line => line.Contains("Colusa", StringComparison.Ordinal));
        using var reads = await host.Browser(ben);
        Assert.All((await Everywhere(reads))[1..], text => Assert.Equal(approved.Head.Root, TreeHead.FindIn(text)?.Root));

        await Do(chair, new MeetingCommand.VoidVote(1, "They were not sent out."), July);
        await Do(ben, new MeetingCommand.AgreeToVoid(1), July);
        await CaughtUp();
        Assert.Equal(EntryKind.ApprovalUndone, (await reader.For(PastViews.AnyMember, Cancel)).Successor(approved)?.Kind);
    }
}
