using CalCities.Collab.Groups;
using CalCities.Collab.Threads;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Records;

/// <summary>A records request by subject searches the titles that its reader may read, and no others.</summary>
public sealed class RecordSubjectTests(WholeHost host) : IClassFixture<WholeHost>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_clerk_finds_what_her_mayor_wrote_under_any_title_she_may_read_and_is_told_what_could_not_be_searched()
    {
        var (group, caucus) = (await Found("housing", GroupKind.PolicyCommittee), await Found("rural", GroupKind.Caucus));
        var opener = await host.Join("davis-mayor", "Mayor", "Davis", Duty.None, (group, Role.Chair), (caucus, Role.Member));
        var mayor = await host.Join("lodi-mayor", "Mayor", "Lodi", Duty.None, (group, Role.Member), (caucus, Role.Member));
        using var clerk = await host.Browser(await host.Join("lodi-clerk", "City Clerk", "Lodi", Duty.CityClerk));
        await CaughtUp();
        await Discuss("open", group, "Cannabis dispensary permits", Readers.AllMembers, opener, mayor);
        await Discuss("retitled", group, "Cannabis taxes", Readers.AllMembers, opener, mayor);
        await Say(opener, "retitled", new ThreadCommand.Retitle("Local taxes"));
        await Discuss("other", group, "Potholes", Readers.AllMembers, opener, mayor);
        await Discuss("private", group, "Cannabis lawsuit", Readers.GroupOnly, opener, mayor);
        await Discuss("ours", group, "Sewers", Readers.GroupOnly, mayor, opener);
        await Say(opener, "ours", new ThreadCommand.Retitle("Cannabis lawsuit in sewers"));
        await Discuss("caucus", caucus, "Cannabis lawsuit farms", Readers.GroupOnly, opener, mayor);

        var asked = await RecordFiles.Download(clerk, "/cities/lodi/record", ("subject", "cannabis"));
        var whole = await RecordFiles.Download(clerk, "/cities/lodi/record");

        Assert.Equal(["Cannabis dispensary permits (open).md", "Local taxes (retitled).md"], Discussions(asked));
        Assert.Contains("2 discussions couldn't be searched by title", asked["README.txt"], StringComparison.Ordinal);
        Assert.Equal(
            [.. Discussions(asked), "Potholes (other).md", "Sewers (ours).md", "Thread (private).md"], Discussions(whole));
        Assert.All(whole.Values, text => Assert.DoesNotContain("lawsuit", text, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_member_who_has_left_finds_a_discussion_by_the_title_she_saw_and_learns_no_later_one()
    {
        var group = await Found("water", GroupKind.PolicyCommittee);
        var chair = await host.Join("ojai-mayor", "Mayor", "Ojai", Duty.None, (group, Role.Chair));
        var member = await host.Join("biggs-mayor", "Mayor", "Biggs", Duty.None, (group, Role.Member));
        await CaughtUp();
        await Discuss("wells", group, "Dry wells", Readers.GroupOnly, chair, member);
        await host.Do(group, new GroupCommand.VacateSeat(member));
        await Say(chair, "wells", new ThreadCommand.Retitle("Settlement"));
        using var browser = await host.Browser(member);

        Assert.Equal(["Dry wells (wells).md"], Discussions(await RecordFiles.Download(browser, "/me/record", ("subject", "dry"))));
        var later = await RecordFiles.Download(browser, "/me/record", ("subject", "settlement"));
        Assert.Empty(Discussions(later));
        Assert.Contains("1 discussion couldn't be searched by title", later["README.txt"], StringComparison.Ordinal);
    }

    /// <summary>The names of their files, after the folder and the date.</summary>
    private static string[] Discussions(Dictionary<string, string> record) =>
    [
        .. record.Keys.Where(name => name.StartsWith("threads/", StringComparison.Ordinal)).Select(name => name.Split(' ', 2)[1])
            .Order(StringComparer.Ordinal),
    ];

    private async Task<GroupId> Found(string slug, GroupKind kind)
    {
        await host.Do(new GroupId(slug), new GroupCommand.Found(slug, kind, ""));
        return new(slug);
    }

    private async Task Discuss(string thread, GroupId group, string title, Readers readers, MemberId opener, MemberId writer)
    {
        await Say(opener, thread, new ThreadCommand.Open(group, null, title, readers));
        await Say(writer, thread, new ThreadCommand.Post(new("p"), null, null, Stance.None, "We agree.", []));
    }

    private async Task Say(MemberId by, string thread, ThreadCommand command)
    {
        var id = new CommandId(Guid.NewGuid().ToString("N"));
        Assert.IsType<Outcome.Recorded>(await host.Dispatcher.Execute(Caller.InProcess(by), new ThreadId(thread), id, command, Cancel));
        await CaughtUp();
    }

    private async Task CaughtUp() => await host.CaughtUp(await host.Services.GetRequiredService<RecordQueries>().Head(Cancel));
}
