using CalCities.Collab.BillNumbers;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.PolicyAreas;
using CalCities.Collab.Positions;
using CalCities.Collab.Referrals;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Verdict = CalCities.Collab.PolicyAreas.Verdict;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Bills;

/// <summary>Statuses, deadlines, sessions and policy areas in the lists of a real host.</summary>
public abstract class LegislativeYearContract : IAsyncLifetime
{
    private static readonly BillId Trees = new("202520260AB9001"), Resolution = new("202520260ACR9003");
    private static readonly BillReviewId Review = new("20252026");

    private GrainHost hub = null!;
    private MemberId staff;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private BillQueries Bills => hub.Services.GetRequiredService<BillQueries>();

    private PolicyAreaQueries Areas => hub.Services.GetRequiredService<PolicyAreaQueries>();

    public async ValueTask InitializeAsync()
    {
        hub = await Start();
        staff = await hub.Join("staff", "Legislative staff", null, Duty.Staff);
    }

    public async ValueTask DisposeAsync()
    {
        await hub.DisposeAsync();
        await End();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public async Task An_import_after_a_deadline_makes_a_two_year_bill_and_a_corrected_calendar_takes_that_back()
    {
        using var extract = new ExtractFolder().With("BILL_TBL", rows => rows.Replace("2025-03-03 14:05:22", "2025-03-09 14:05:22"));
        await Send(staff, CalendarId.Legislature, Year(new(2025, 3, 8), shown: 0));

        await Import(extract.Path);
        Assert.Equal("Two-year bill: Assembly Local Government Committee", (await Bills.Named([Trees], Cancel))[0].Whereabouts);
        Assert.Contains(Trees, await Found(new(Status: "Two-year bill")));
        Assert.Contains(Trees, await Found(new(Status: "In Committee Process")));

        await Send(staff, CalendarId.Legislature, Year(new(2025, 6, 6), shown: 1));
        await ActivatorUtilities.CreateInstance<DeadlineChecks>(hub.Services).Correct(Cancel);
        await hub.CaughtUp();
        Assert.Empty(await Found(new(Status: "Two-year bill")));

        static LegislativeCalendarCommand Year(DateOnly floor, long shown) =>
            new LegislativeCalendarCommand.SetYear(2025, [new(CalendarDate.Floor, floor)], shown);
    }

    [Fact]
    public async Task An_area_lists_its_bills_by_position_and_its_followers_hear_of_positions_in_it()
    {
        using var extract = new ExtractFolder();
        await Import(extract.Path);
        var (area, mayor) = (await hub.Found("hced", "Housing"), await hub.Join("mayor", "Mayor", "Davis"));
        var rules = new AreaRules(staff, ["CX15"], [], ["zeppelins OR trees"]);
        await Send<AreaRulesCommand, AreaRulesEvent>(staff, AreaRulesId.League, new AreaRulesCommand.Set(area, rules, 0));
        await Send(mayor, FollowingId.Of(mayor), new FollowingCommand.Follow(SubjectId.OfArea(area)));
        Assert.Equal("Referred to Assembly Local Government · Matches “zeppelins OR trees”", (await Suggest(area, rules)).Why[area][Trees]);

        await Send(staff, Review, Mark(area, Trees, Verdict.Tracked));
        await Send(staff, ReferralId.Of(Resolution), new ReferralCommand.Refer(area));
        Assert.Equal([Trees, Resolution], await Found(new() { Area = area }));
        await Send(staff, Review, Mark(area, Resolution, Verdict.SetAside));
        await Send(staff, PositionId.Of(Trees), Take(Position.OpposeUnlessAmended));
        await Send(staff, PositionId.Of(Resolution), Take(Position.Oppose));

        Assert.Equal([Trees], await Found(new() { Area = area, Supports = false, Session = "20252026" }));
        Assert.Empty(await Found(new() { Area = area, Supports = true }));
        var of = await Areas.Of(Trees, Cancel);
        Assert.Equal((area, staff), (Assert.Single(of.Areas), of.Lead));
        Assert.Equal([Trees], (await Areas.OfSession("", Cancel)).Keys);
        var inbox = await hub.Services.GetRequiredService<InboxQueries>().Of(mayor, Cancel);
        Assert.Equal("The league took a position on AB 9001.", Assert.Single(inbox.Rows).Notice.Sentence);

        static PositionCommand Take(Position position) => new PositionCommand.TakeUnderPolicy(new(position, "Fund it.", ""), "Policy");
    }

    [Fact]
    public async Task The_current_session_comes_first_and_others_are_counted_or_stand_in()
    {
        using var now = new ExtractFolder();
        using var earlier = new ExtractFolder().InSession("20232024").With("BILL_VERSION_TBL", rows => rows.Replace("trees", "lamps"));
        await Import(now.Path);
        await Import(earlier.Path);

        var (all, lamps) = (await Bills.FindInCurrentSession(new(), Cancel), await Bills.FindInCurrentSession(new("lamps"), Cancel));

        Assert.Equal((4, 4, false), (all.Total, all.InOtherSessions, all.IsOfOtherSessions));
        Assert.All(all.Rows, row => Assert.Equal("20252026", row.Id.Number!.Years));
        Assert.Equal((1, true), (lamps.Total, lamps.IsOfOtherSessions));
    }

    [SqliteFact]
    public async Task Lists_say_of_real_bills_what_their_histories_do()
    {
        var (early, later) = (Repository.Shared("data", "pubinfo_20250310"), Repository.Shared("data", "pubinfo_later_sb275"));
        Assert.SkipWhen(early is null || later is null, "../shared/data is absent.");
        await Import(early);
        await Import(later);

        string[] bills = ["AB297", "AB336", "SB275"];
        Assert.Equal(
            ["Failed in Assembly Public Safety Committee, reconsideration granted", "Failed in Assembly Public Safety Committee", "Vetoed"],
            (await Bills.Named([.. bills.Select(bill => new BillId($"202520260{bill}"))], Cancel)).Select(row => row.Whereabouts));

        // From their subjects alone, the starting rules find most of what the houses sent to their housing committees.
        var area = new GroupId("hced");
        var found = await Suggest(area, StartingRules.Of(area) with { Committees = [] });
        var referred = found.Bills.Where(bill => bill.Committees.Any(committee => committee.Code is "CX10" or "CS75")).ToList();
        var hits = referred.Count(bill => found.Why[area].ContainsKey(bill.Id));
        TestContext.Current.SendDiagnosticMessage($"Housing: {hits} of {referred.Count}, among {found.Why[area].Count} suggested");
        Assert.InRange(4 * hits, 3 * referred.Count, 4 * referred.Count);
    }

    /// <summary>Early releases stored a text without its outline.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_rule_finds_an_omnibus_bill_by_its_last_code_section(bool hasOutline)
    {
        var parts = Enumerable.Range(1, 60).Select(number => FormattableString.Invariant($"Section {number} of the Education Code"))
            .Append("Section 65852.2 of the Government Code");
        var text = new BillText("", "", [], [.. parts.Select(part => new BillSection("SEC. 1.", $"{part} is amended to read:", []))]);
        var hash = await hub.Services.GetRequiredService<FileStore>().SaveBillText(text, Cancel);
        var outline = hasOutline ? PrintOutline.Of(text) : null;
        var words = new PrintWords(SomeBills.Observed.Versions!.Value[0].Id, hash, "") { Outline = outline };
        BillCommand observe = new BillCommand.Observe(SomeBills.Observed with { Words = [words] });
        await hub.Dispatcher.Execute(new Actor.Program("import"), Trees, new CommandId("omnibus"), observe, Cancel);
        await hub.CaughtUp();

        var area = new GroupId("hced");
        var found = await Suggest(area, AreaRules.None with { Codes = [new("Government Code", 65000, 66499)] });

        Assert.Equal(["Changes Government Code 65852.2"], found.Why[area].Values);
    }

    protected abstract Task<GrainHost> Start();

    protected virtual ValueTask End() => ValueTask.CompletedTask;

    private static BillReviewCommand.Mark Mark(GroupId area, BillId bill, Verdict verdict) =>
        new(area, [new(new(bill, verdict, ""), Verdict.Open)]);

    private Task<Suggestions> Suggest(GroupId area, AreaRules rules) =>
        Areas.Suggest("20252026", new Dictionary<GroupId, AreaRules> { [area] = rules }, new(2025, 3, 11), Cancel);

    private async Task<IEnumerable<BillId>> Found(BillSearch search) => (await Bills.Find(search, Cancel)).Rows.Select(row => row.Id);

    private async Task Import(string path)
    {
        Assert.Null((await BillImport.Of(hub.Services).Run(path)).NotAnExtract);
        await hub.CaughtUp();
    }

    private async Task Send<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand
    {
        var outcome = await hub.Dispatcher.Execute(by, to, new CommandId($"{Guid.NewGuid():N}"), command, Cancel);
        Assert.True(outcome is Outcome.Recorded, $"{command}: {outcome}");
        await hub.CaughtUp();
    }
}

public sealed class LegislativeYearTests : LegislativeYearContract
{
    protected override Task<GrainHost> Start() => GrainHost.Start(configure: DuringSession.SetClock);
}

public sealed class PostgresLegislativeYearTests : LegislativeYearContract
{
    private readonly PostgresFixture database = new();

    protected override async Task<GrainHost> Start()
    {
        await database.InitializeAsync();
        return await GrainHost.Start(database.ConnectionString, DuringSession.SetClock, ("Cluster:SiloPort", $"{Ports.Reserve()}"));
    }

    protected override ValueTask End() => database.DisposeAsync();
}
