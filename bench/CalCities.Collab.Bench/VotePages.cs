using System.Diagnostics;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Legislators;
using CalCities.Collab.Positions;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using static System.FormattableString;

namespace CalCities.Collab.Bench;

/// <summary>The pages of legislators and counts, with the votes of a whole session.</summary>
internal static class VotePages
{
    private const int BillCount = 4_400;

    /// <summary>One bill in so many has a position.</summary>
    private const int WithPosition = 11;

    private const int Requests = 40;

    private static readonly Actor.Program Import = new("bench");
    private static readonly DateOnly Day = new(2025, 2, 3);

    /// <summary>182 votes on each bill.</summary>
    private static readonly (string Location, int Voters)[] Way =
        [("CX15", 12), ("CX25", 15), ("AFLOOR", 80), ("CS82", 35), ("SFLOOR", 40)];

    public static async Task Measure()
    {
        var folder = Directory.CreateTempSubdirectory("collab-votes-");
        var database = $"Data Source={Path.Combine(folder.FullName, "collab.db")}";
        using var handler = new SocketsHttpHandler { CookieContainer = await Fill(database) };
        await using (var host = await MeasuredHost.Start($"--ConnectionStrings:Hub={database}"))
        {
            using var http = new HttpClient(handler) { BaseAddress = host.Address };
            var table = new Table(Invariant($"{BillCount * Way.Sum(stop => stop.Voters):N0} votes"), "first, ms", "p50, ms", "p95, ms");
            string[] pages = ["/me", "/legislators", "/legislators/4", "/bills/202520260AB11/count?at=AFLOOR", "/admin/legislators/names"];
            foreach (var page in pages)
            {
                var times = new double[Requests];
                for (var i = 0; i < Requests; i++)
                {
                    var since = Stopwatch.GetTimestamp();
                    await http.GetByteArrayAsync(new Uri(page, UriKind.Relative));
                    times[i] = Stopwatch.GetElapsedTime(since).TotalMilliseconds;
                }

                table.Row($"`{page}`", times[0].Whole(), times[1..].At(50).Whole(), times[1..].At(95).Whole());
            }
        }

        folder.Delete(recursive: true);
    }

    private static async Task<System.Net.CookieContainer> Fill(string database)
    {
        await using var hub = await GrainHost.Start(database);
        var staff = await hub.Join("staff", "Staff", null, Duty.Staff);
        var board = await hub.Found(GroupId.Board.Value, "Board of Directors", GroupKind.Board);
        var seats = Enumerable.Range(1, 80).Select(number => Invariant($"AD{number}"))
            .Concat(Enumerable.Range(1, 40).Select(number => Invariant($"SD{number}")));
        LegislatureCommand seen = new LegislatureCommand.Observe([.. seats.Select(seat => SomeLegislators.Row(seat, $"Member Of{seat}"))]);
        Recorded(await hub.Dispatcher.Execute(Import, LegislatureId.California, new("seats"), seen));
        await Parallel.ForAsync(1, BillCount + 1, new ParallelOptions { MaxDegreeOfParallelism = 64 }, async (number, cancel) =>
        {
            var (bill, print) = (new BillId(Invariant($"202520260AB{number}")), Invariant($"20250AB{number}99INT"));
            BillCommand observe = new BillCommand.Observe(new(bill.Number!, Day.ToDateTime(default), "Local government.",
                new("Governor", null, null, "Enrolled", "Enrolled", null, null), null,
                [new(print, 99, Day, "Introduced", null, "Majority", null, null, null, null, null)], null, RollCalls(number), null));
            Recorded(await hub.Dispatcher.Execute(Import, bill, new("observe"), observe, cancel));
            PositionCommand enter = new PositionCommand.EnterDecision(board, new(Position.Support, "", ""), Day, print, "Bench", false);
            if (number % WithPosition == 0)
                Recorded(await hub.Dispatcher.Execute(staff, PositionId.Of(bill), new("enter"), enter, cancel));
        });
        await hub.CaughtUp();
        return await hub.Cookies(staff);
    }

    private static ImmutableArray<Bills.RollCall> RollCalls(int bill) =>
    [
        .. from stop in Way.Index()
           let house = District.ChamberOf(stop.Item.Location) == Chamber.Senate ? "SD" : "AD"
           let votes = Enumerable.Range(1, stop.Item.Voters)
               .Select(seat => new RollCallVote(Invariant($"Of{house}{seat}"), (Bills.Ballot)(seat * bill % 7 % 3)))
           select new Bills.RollCall(stop.Item.Location, Day.AddDays(stop.Index + 1), 1, 1, "Do pass.", null, 0, 0, 0, true, [.. votes]),
    ];

    private static void Recorded(Outcome outcome)
    {
        if (outcome is not Outcome.Recorded)
            throw new InvalidOperationException($"The hub answered {outcome}.");
    }
}
