using System.Net;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Bench;

/// <summary>The memory of a committee member's page in a meeting, with the discussion of the item that is up.</summary>
internal static class CommitteePages
{
    private const int Seats = 42, PagesEach = 10;

    public static readonly GroupId Committee = new("committee");
    public static readonly MeetingId Meeting = new("meeting");
    public static readonly ThreadId Debate = new("debate");
    public static readonly BillId Bill = SomeBills.Observed.Number.Id;

    public static async Task Measure()
    {
        var folder = Directory.CreateTempSubdirectory("collab-committee-");
        try
        {
            var database = $"Data Source={Path.Combine(folder.FullName, "collab.db")}";
            List<CookieContainer> members;
            await using (var hub = await Electorate.Hub(database))
                members = await Convene(hub);
            await using var host = await Electorate.Host(database);

            // The first pages compile code and fill caches, so they aren't counted.
            var first = await Open(host, members);
            var before = await host.Memory();
            var pages = await Open(host, [.. Enumerable.Repeat(members, PagesEach).SelectMany(all => all)]);
            var after = await host.Memory();
            Console.WriteLine($"\nHeap for each page: {((after.Heap - before.Heap) / 1024.0 / pages.Length).Whole()} KiB.");
            await Electorate.Close([.. first, .. pages]);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static Task<LivePage[]> Open(MeasuredHost host, List<CookieContainer> members) =>
        Electorate.Open(host, members, async session =>
        {
            using var http = new HttpClient(new HttpClientHandler { CookieContainer = session.Cookies });
            return await LivePage.Open(host.Address, session, http, $"/meetings/{Meeting}", "All posts");
        });

    /// <summary>Puts a committee in session on a bill that it has discussed, and signs its members in.</summary>
    public static async Task<List<CookieContainer>> Convene(GrainHost hub)
    {
        await hub.Found(Committee.Value, "Committee");
        List<MemberId> members = [];
        for (var seat = 0; seat < Seats; seat++)
        {
            var role = seat == 0 ? Role.Chair : Role.Member;
            var name = FormattableString.Invariant($"member-{seat}");
            members.Add(await hub.Join(name, "Mayor", $"City of {name}", Duty.None, (Committee, role)));
        }

        var chair = members[0];
        BillCommand observe = new BillCommand.Observe(SomeBills.Observed);
        Hall.Recorded(await hub.Dispatcher.Execute(new Actor.Program("bench"), Bill, new("observe"), observe));
        await Do(chair, Debate, new ThreadCommand.Open(Committee, Bill, "The bill", Readers.GroupOnly));

        var place = new Place("1400 K Street, Sacramento", "", "", "", true);
        await Do(chair, Meeting, new MeetingCommand.Schedule(Committee, "Meeting", false, TestClock.Now.AddDays(7), place));
        await Do(chair, Meeting, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "The bill", Bill, null, [])));
        await Do(chair, Meeting, new MeetingCommand.PostAgenda());
        await Do(chair, Meeting, new MeetingCommand.OpenRoll(Committee));
        foreach (var member in members)
            await Do(member, Meeting, new MeetingCommand.CheckIn(member, member, false));
        await Do(chair, Meeting, new MeetingCommand.CallToOrder());
        await Do(chair, Meeting, new MeetingCommand.CallItem(1));
        for (var number = 1; number <= Pages.UsualPosts; number++)
            await Do(members[number % Seats], Debate, Hall.PostOf(number));
        await hub.CaughtUp();
        return [.. await hub.Cookies([.. members])];

        async Task Do<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
            where TCommand : class, ICommand =>
            Hall.Recorded(await hub.Dispatcher.Execute(by, to, new($"{Guid.NewGuid():N}"), command));
    }
}
