using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Papers;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Legislators;

public sealed class VotingRecordTests
{
    private const string Years = SomeLegislators.Years;

    private static readonly BillId Bill = new("202520260AB9");
    private static readonly Legislature Known = SomeLegislators.OfThree.Lookup();

    [Theory]
    [InlineData(Position.Support, RollCallKind.OnTheBill, "99", "Primero", "", Verdict.With)]
    [InlineData(Position.Sponsor, RollCallKind.OnTheBill, "99", "", "Primero", Verdict.Against)]
    [InlineData(Position.OpposeUnlessAmended, RollCallKind.OnTheBill, "99", "", "Primero", Verdict.With)]
    [InlineData(Position.Oppose, RollCallKind.OnTheBill, "99", "", "", Verdict.NotVoting)]
    [InlineData(Position.SupportIfAmended, RollCallKind.OnTheBill, "99", "Primero", "", Verdict.NoSide)]
    [InlineData(null, RollCallKind.OnTheBill, "99", "Primero", "", Verdict.NoPosition)]
    [InlineData(Position.Support, RollCallKind.Procedural, "99", "Primero", "", Verdict.Procedural)]
    [InlineData(Position.Support, RollCallKind.Unknown, "99", "Primero", "", Verdict.UnknownMotion)]
    [InlineData(Position.Support, RollCallKind.OnTheBill, "98", "Primero", "", Verdict.OtherText)]
    public void A_vote_counts_only_on_the_bill_and_the_text_that_the_league_took_a_side_on(
        Position? position, RollCallKind kind, string print, string ayes, string noes, Verdict verdict) =>
        Assert.Equal(verdict, RecordOf(position, print, Call(kind, ayes, noes)).Votes.Single().Verdict);

    [Fact]
    public void The_sheet_is_one_page_however_long_the_record()
    {
        var record = RecordOf(Position.OpposeUnlessAmended, "99", [.. Enumerable.Repeat(Call(RollCallKind.OnTheBill, "", ""), 200)]);
        var person = Known.Find(new("1"))! with { Imported = new("916-555-0104", new('x', 60), "530-555-0100", new('x', 60), "", "") };
        ImmutableArray<CityRow> cities = [.. Enumerable.Repeat(new CityRow(new("davis"), "Davis", "", default, true, 5), 90)];

        var pdf = PaperPdf.Of(VisitSheet.Of(Known, person, Years, record, cities), PaperFonts.Shipped);

        Assert.Single(ReadPdf.Pages(pdf));
    }

    /// <summary>
    /// The league is given a side on each bill that has a roll call. The expected records are counted from the raw rows: the extract has
    /// no motions, so a vote counts if the floor's display shows a third reading, consent or adoption and no motion.
    /// </summary>
    [Fact]
    public async Task The_real_extracts_votes_are_linked_and_five_records_agree_with_its_raw_rows()
    {
        var folder = Repository.Shared("data", "pubinfo_20250310");
        Assert.SkipWhen(folder is null, "../shared/data is absent.");
        var cancel = TestContext.Current.CancellationToken;
        await using var host = await WholeHost.Start();
        await BillImport.Of(host.Services).Run(folder, cancel: cancel);
        var (staff, votes) = (await host.Join("staff", "Staff", null, Duty.Staff), Rows("BILL_DETAIL_VOTE_TBL"));
        await host.Do(GroupId.Board, new GroupCommand.Found("Board of Directors", GroupKind.Board, "It decides."));
        var prints = Rows("BILL_VERSION_TBL").ToDictionary(row => row[1], row => (Id: row[0], Day: row[3][..10]), StringComparer.Ordinal);
        var last = 0L;
        foreach (var bill in votes.Select(vote => vote[0]).Distinct(StringComparer.Ordinal))
        {
            var (words, day) = (new MotionWords(Supports(bill) ? Position.Support : Position.Oppose, "", ""), prints[bill].Day);
            PositionCommand enter =
                new PositionCommand.EnterDecision(GroupId.Board, words, DateOnly.Parse(day, null), prints[bill].Id, "Test", false);
            var outcome = await host.Dispatcher.Execute(Caller.InProcess(staff), PositionId.Of(new(bill)), new("enter"), enter, cancel);
            last = Assert.IsType<Outcome.Recorded>(outcome).Position;
        }

        await host.CaughtUp(last);
        var legislature = await host.Services.GetRequiredService<LiveTopics>().Legislature(cancel);
        var calls = await host.Services.GetRequiredService<RollCallQueries>().Of(Years, cancel);
        var records = await host.Services.GetRequiredService<VotingRecords>().Of(Years, legislature, cancel);

        Assert.Equal((4_372, 119), (calls.Sum(call => call.Votes().Count()), legislature.Sitting.Count()));
        Assert.Equal([("Weber", 4)], UnlinkedName.In(Years, calls, legislature).Select(name => (name.Name, name.RollCalls.Length)));
        var seats = Rows("LEGISLATOR_TBL").ToLookup(row => (row[3] == "S", row[4]), row => int.Parse(row[0][2..], provider: null));
        Assert.All(legislature.Sitting, person => Assert.Equal(
            votes.Count(vote => IsOf(vote, person.Latest.District)), records[person.Id].Votes.Length));
        var counted = Rows("BILL_SUMMARY_VOTE_TBL").Where(IsPassage).Select(row => (row[0], row[1], row[2], row[3])).ToHashSet();
        District[] five =
            [new(default, 4), new(default, 15), new(default, 36), new(Chamber.Senate, 3), new(Chamber.Senate, 22)];
        Assert.All(five, seat =>
        {
            var own = votes.Where(vote => IsOf(vote, seat) && counted.Contains((vote[0], vote[1], vote[3], vote[4]))).ToList();
            var record = records[legislature.In(seat)!.Id];
            var with = own.Count(vote => vote[5] == (Supports(vote[0]) ? "AYE" : "NOE"));
            Assert.Equal((own.Count, with, own.Count(vote => vote[5] == "ABS")), (record.Total, record.With, record.NotVoting));
            Assert.InRange(record.Total, 10, 100);
        });

        List<string[]> Rows(string table) =>
            [.. File.ReadLines(Path.Combine(folder, $"{table}.dat"))
                .Select(line => line.Replace("`", "", StringComparison.Ordinal).Split('\t'))];

        bool IsOf(string[] vote, District seat) =>
            (vote[1] is "SFLOOR" or ['C', 'S', ..]) == (seat.Chamber == Chamber.Senate)
            && seats[(seat.Chamber == Chamber.Senate, vote[2])].Contains(seat.Number);

        bool IsPassage(string[] call) => call[1].EndsWith("FLOOR", StringComparison.Ordinal)
            && string.CompareOrdinal(call[2][..10], prints[call[0]].Day) >= 0
            && !"Motion|Amend|2nd Reading".Split('|').Any(word => call[13].Contains(word, StringComparison.Ordinal));

        static bool Supports(string bill) => bill[^1] % 3 != 0;
    }

    private static ListedRollCall Call(RollCallKind kind, string ayes, string noes) => new(
        Bill, "Local government: planning and zoning: streamlined approval of housing.", "CX15", "Local Government", new(2025, 4, 1), "",
        kind, ayes, noes, ayes + noes == "" ? "Primero" : "");

    private static VotingRecord RecordOf(Position? position, string print, params ListedRollCall[] calls) => VotingRecord.OfAll(
        Years, Known, calls, new[] { new PositionPeriod(By.Start, position, [print]) }.ToLookup(_ => Bill),
        new[] { new BillPrint("99", 99, new(2025, 1, 1), "Introduced", "", By.Start) }.ToLookup(_ => Bill))[new("1")];
}
