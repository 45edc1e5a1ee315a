using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Extracts;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Hearings;

/// <summary>The floor file, the floor's agenda, and the Legislature's own hearing rows.</summary>
public sealed class HearingTablesTests() : LaterExtractSteps("SQLite")
{
    private const string Day = "2026-10-07", PastDay = "2025-05-01";

    private static readonly BillId Taxes = new("202520260SB9002");
    private static readonly HearingId Assembly = new($"AFLOOR-{Day}"), Senate = new($"SFLOOR-{Day}");

    [Fact]
    public async Task A_bill_is_on_the_floor_of_its_sections_house_under_its_item_number()
    {
        Write("DAILY_FILE_TBL", Item(Trees, "SF0450", "112"), Item(Taxes, "SF0430", "9"));

        await Import();

        Assert.Equal([Senate], (await Hearings()).Select(row => row.Hearing));
        Assert.Equal([(Taxes, 9), (Trees, (int?)112)], (await View(Senate)).Bills.Select(bill => (bill.Bill, bill.Item)));
    }

    [Fact]
    public async Task A_row_that_names_only_the_floor_has_its_section_in_place_of_the_item_number()
    {
        Write("DAILY_FILE_TBL", Item(Trees, "SFLOOR", "SF0525"), Item(Taxes, "SFLOOR", "SF0430"));

        await Import();

        Assert.Equal([(Taxes, (int?)null)], (await View(Senate)).Bills.Select(bill => (bill.Bill, bill.Item)));
    }

    [Fact]
    public async Task Bills_on_second_reading_vetoed_or_on_any_inactive_file_are_not_set_for_a_vote()
    {
        Folder.With("LOCATION_CODE_TBL", text => $"{text}`20252026`\t`AF0345`\t`M`\tNULL\t`Asm Held`\t`Held`\t`Y`\t`x`\tNULL\t`Y`\n");
        Write("DAILY_FILE_TBL", Item(Trees, "AF0150"), Item(Taxes, "SF0280"), Item(Trees, "SF0525"), Item(Taxes, "AF0345"));

        Assert.Empty(await ImportUnknown());
        Assert.Empty(await Hearings());
    }

    [Fact]
    public async Task A_recess_or_check_in_is_not_a_session_and_does_not_hide_one_on_the_same_day()
    {
        const string NextDay = "2026-10-08";
        HearingId nextAssembly = new($"AFLOOR-{NextDay}"), nextSenate = new($"SFLOOR-{NextDay}");
        Write("DAILY_FILE_TBL",
            Item(Trees, "AF0240"), Item(Taxes, "SF0430"), Item(Trees, "AF0240", day: NextDay), Item(Taxes, "SF0430", day: NextDay));
        Write("COMMITTEE_AGENDA_TBL",
            Agenda(Assembly, "Assembly Recess"), Agenda(Senate, "Sen. Check-in Session"), Agenda(Senate, "Senate Floor Session", "2:00 PM"),
            Agenda(nextAssembly, "Asm. Check-in Session"), Agenda(nextSenate, "Senate Summer Recess"),
            Agenda(nextSenate, "Senate Floor Session", "2:00 PM"));

        Assert.Empty(await ImportUnknown());
        TimeOnly? two = new(14, 0);
        Assert.Equal([(Senate, two), (nextSenate, two)], (await Hearings()).Select(row => (row.Hearing, row.Clock)));
    }

    [Fact]
    public async Task The_agendas_times_are_understood()
    {
        (string Day, string Time, int? Hour)[] cases =
        [
            ("2026-10-05", "09:00   AM", 9), ("2026-10-06", "10 minutes prior to Session", null),
            ("2026-10-07", "10 minutes prior to 2 p.m. Session", null), ("2026-10-08", " ", null),
        ];
        Write("DAILY_FILE_TBL", [.. cases.Select(one => Item(Trees, "AF0240", day: one.Day))]);
        Write("COMMITTEE_AGENDA_TBL", [.. cases.Select(one => Agenda(new($"AFLOOR-{one.Day}"), "Assembly Floor Session", one.Time))]);

        Assert.Empty(await ImportUnknown());
        Assert.Equal(
            cases.Select(one => ($"AFLOOR-{one.Day}", one.Hour)), (await Hearings()).Select(row => (row.Hearing.Value, row.Clock?.Hour)));
    }

    [Fact]
    public async Task Unknown_values_are_listed_and_set_no_bill_for_a_hearing()
    {
        Write("DAILY_FILE_TBL", Item(Trees, "AF0999"), Item(Taxes, "AF0999"), Item(Taxes, "SF0430"));
        Write("COMMITTEE_AGENDA_TBL",
            Agenda(Senate, "Joint Convention"), Agenda(Assembly, "Assembly Floor Session", "7:30"), Agenda(new($"JT12-{Day}"), "Audit"));
        Write("COMMITTEE_HEARING_TBL", $"`{Trees}`\t`CJ`\t15\t{Day} 00:00:00\t`CX15`\t`x`\tNULL");

        Assert.Equal(
            [
                new("COMMITTEE_AGENDA_TBL", "committee_desc", "Joint Convention", 1, "It was not listed as a floor session."),
                new("COMMITTEE_AGENDA_TBL", "agenda_time", "7:30", 1, "The words are shown, without a start time."),
                new("COMMITTEE_AGENDA_TBL", "committee_code", "JT12", 1, "The meeting was not listed."),
                new("COMMITTEE_HEARING_TBL", "committee_type", "CJ", 1, "The row was skipped."),
                new("DAILY_FILE_TBL", "location_code", "AF0999", 2, "The bill was not listed for a floor vote."),
            ], await ImportUnknown());
        Assert.Empty(await Hearings());
    }

    [Theory, InlineData(Day), InlineData(PastDay)]
    public async Task A_full_import_removes_bills_stored_in_the_wrong_house_or_from_the_inactive_file_and_notifies_nobody(string day)
    {
        var floor = new HearingId($"AFLOOR-{day}");
        await StoreBothBills(floor);
        Write("DAILY_FILE_TBL", Item(Trees, "AF0340", day: day), Item(Taxes, "SF0430", day: day), Item(Trees, "AF0240", day: "2026-10-08"));

        await Import();

        Assert.Empty(await SetFor(floor));
        Assert.All((await View(floor)).Bills, bill => Assert.Null(bill.MovedTo));
        Assert.Equal([Taxes], await SetFor(new($"SFLOOR-{day}")));
        Assert.Empty(await Notices());
        Assert.Equal(0, (await Import()).Events);
    }

    [Fact]
    public async Task A_full_import_empties_a_recess_stored_as_a_session_and_leaves_a_past_day_that_it_has_no_rows_for()
    {
        var (recess, session) = (new HearingId($"AFLOOR-{PastDay}"), new HearingId("AFLOOR-2025-05-05"));
        await StoreBothBills(recess);
        await StoreBothBills(session);
        Write("DAILY_FILE_TBL", Item(Trees, "AF0240", day: PastDay));
        Write("COMMITTEE_AGENDA_TBL", Agenda(recess, "Assembly Recess"));

        await Import();

        Assert.Empty(await SetFor(recess));
        Assert.Empty((await View(recess)).Sittings);
        Assert.Equal([Trees, Taxes], await SetFor(session));
    }

    [Fact]
    public async Task The_Legislatures_own_hearing_rows_are_all_imported_and_their_order_means_nothing()
    {
        CopyReal("pubinfo_20250310", "LOCATION_CODE_TBL");
        var rows = CopyReal("hearings_2025", "COMMITTEE_HEARING_TBL");

        Assert.True(await Import() is { Refused: 0, UnknownValues: [] });

        List<string> stored = [];
        foreach (var row in await Hearings())
        {
            var view = await View(row.Hearing);
            Assert.NotEmpty(view.Committee);
            Assert.All(view.Bills, bill => Assert.Null(bill.Item));
            stored.AddRange(view.Bills.Select(bill => $"{bill.Bill} {row.Hearing}"));
        }

        Assert.Equal(91, rows.Length);
        Assert.Equal(
            rows.Select(row => $"{row[0]} {row[4]}-{row[3][..10]}").Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal),
            stored.Order(StringComparer.Ordinal));
        Folder.With("COMMITTEE_HEARING_TBL", text => string.Join('\n', text.TrimEnd().Split('\n').Order(StringComparer.Ordinal)) + "\n");
        Assert.Equal(0, (await Import()).Events);
    }

    [Fact]
    public void The_Legislatures_own_sections_are_known_except_four_whose_names_do_not_say_whether_there_is_a_vote()
    {
        var sections = CopyReal("pubinfo_20250310", "LOCATION_CODE_TBL")
            .Where(row => row[2] == "M").ToLookup(row => FloorFile.IsSetForVote(row[1]));

        Assert.Equal(["AF0195", "SF0400", "SF0440", "SF0460"], sections[null].Select(row => row[1]).Order(StringComparer.Ordinal));
        Assert.All(sections[true], row => Assert.DoesNotMatch(NoVote, row[4]));
        Assert.All(sections[false], row => Assert.Matches(NoVote, row[4]));
    }

    private static string NoVote => "(?i)2nd Reading|1st Day|Vetoes|Inactive|Held At Desk|Notice|in Conference|Adopt";

    private static string Item(BillId bill, string section, string number = "1", string day = Day) =>
        $"`{bill}`\t`{section}`\tNULL\t`{number}`\t{day} 00:00:00\tNULL\t`x`\tNULL\t`0`\tNULL";

    private static string Agenda(HearingId hearing, string description, string time = "8 a.m.") =>
        $"`{hearing.Committee}`\t`{description}`\t{hearing.Day:yyyy-MM-dd} 00:00:00\t`{time}`\tNULL\tNULL\tNULL\tNULL\tNULL";

    private void Write(string table, params string[] rows) => File.WriteAllText(Folder[table], string.Join('\n', rows) + "\n");

    /// <summary>Copies a real table into the extract, and returns the fields of its rows.</summary>
    private string[][] CopyReal(string sample, string table)
    {
        var folder = Repository.Shared("data", sample);
        Assert.SkipWhen(folder is null, "../shared/data is absent.");
        var rows = File.ReadAllLines(Path.Combine(folder, $"{table}.dat"));
        Write(table, rows);
        return [.. rows.Select(row => row.Replace("`", "", StringComparison.Ordinal).Split('\t'))];
    }

    private async Task StoreBothBills(HearingId floor)
    {
        var stored = new HearingCommand.Observe("", [new("8 a.m.", "", "")], [new(Trees, 1, default, null), new(Taxes, 2, default, null)]);
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(new Actor.Program("import"), floor, new("stored"), stored, Cancel));
        await Hub.CaughtUp();
    }

    private async Task<UnknownValue[]> ImportUnknown() => [.. (await Import()).UnknownValues ?? []];

    private Task<HearingView> View(HearingId hearing) => View<HearingView, HearingEvent>(hearing.Stream);

    private async Task<IEnumerable<BillId>> SetFor(HearingId hearing) =>
        (await View(hearing)).Bills.Where(bill => bill.Status == HearingStatus.Set).Select(bill => bill.Bill);

    private async Task<IEnumerable<HearingRow>> Hearings() =>
        (await Hub.Services.GetRequiredService<HearingQueries>().Between(new(2025, 1, 1), new(2026, 12, 31), Cancel)).Rows;
}
