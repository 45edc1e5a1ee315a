using System.Collections.Concurrent;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Extracts;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Bills;

/// <summary>Imports into a real host, on SQLite and on PostgreSQL.</summary>
public abstract class BillImportContract : IAsyncLifetime
{
    private readonly ExtractFolder folder = new();
    private GrainHost hub = null!;

    protected abstract Task<GrainHost> Start();

    /// <summary>After the host has stopped.</summary>
    protected virtual ValueTask End() => ValueTask.CompletedTask;

    public async ValueTask InitializeAsync() => hub = await Start();

    public async ValueTask DisposeAsync()
    {
        folder.Dispose();
        if (hub is not null)
            await hub.DisposeAsync();
        await End();
        GC.SuppressFinalize(this);
    }

    [Fact, Everyday]
    public async Task A_first_import_makes_every_bill_known_and_a_second_changes_nothing()
    {
        var first = await Import();
        var head = await Store.Head();
        var second = await Import();

        Assert.Equal((4, 4, 0, 0, head, 0), Figures(first));
        Assert.Equal((4, 0, 0, 4, 0L, 0), Figures(second));
        Assert.Equal(head, await Store.Head());
        Assert.Equal(
            ["AB 9001 | Street trees: grants. | Primero | Assembly Local Government Committee | In Committee Process | 2025-03-03 | Referred to Com. on L. GOV."],
            Rows(await Queries.Find(new BillSearch("9001"))));
    }

    [Fact]
    public async Task Only_a_bill_that_changed_is_told_and_only_what_changed()
    {
        await Import();
        folder.With("BILL_TBL", text => text.Replace("2025-03-03 14:05:22\t`CX15`", "2025-04-03 14:05:22\t`CX29`", StringComparison.Ordinal))
            .With("BILL_HISTORY_TBL", text => text.Replace("Read first time.  To print.", "Read first time. To print. (Page 39.)", StringComparison.Ordinal));

        var again = await Import();

        Assert.Equal((4, 0, 1, 3, 3L, 0), Figures(again)); // committee's name, place, observed
        Assert.Equal(["AB 9001"], (await Queries.Find(new BillSearch(Committee: "CX29"))).Rows.Where(b => b.Number != "ABX1 2").Select(b => b.Number));
    }

    [SqliteFact]
    public async Task An_extract_with_fewer_tables_takes_nothing_back_and_one_with_all_of_them_again_changes_nothing()
    {
        await Import();
        var before = await View("202520260SB9002");
        var whole = folder.Zip();
        folder.Without("BILL_SUMMARY_VOTE_TBL", "BILL_DETAIL_VOTE_TBL", "BILL_MOTION_TBL", "LOCATION_CODE_TBL", "LEGISLATOR_TBL");

        Assert.Equal((4, 0, 0, 4, 0L, 0), Figures(await Import()));
        Assert.Equal((4, 0, 0, 4, 0L, 0), Figures(await Import(whole)));
        Assert.Equal(before, await View("202520260SB9002"));
    }

    [SqliteFact]
    public async Task What_an_older_extract_says_is_taken_when_a_later_one_says_it_again()
    {
        const string before = "2025-03-03 14:05:22\t`CX15`", mistaken = "2025-04-03 14:05:22\t`CX29`", corrected = "2025-04-04 14:05:22\t`CX15`";
        await Import();
        folder.With("BILL_TBL", text => text.Replace(before, mistaken, StringComparison.Ordinal));
        await Import();
        folder.With("BILL_TBL", text => text.Replace(mistaken, before, StringComparison.Ordinal));
        Assert.Equal((4, 0, 0, 4, 0L, 0), Figures(await Import()));

        folder.With("BILL_TBL", text => text.Replace(before, corrected, StringComparison.Ordinal));

        Assert.Equal((4, 0, 1, 3, 0), Short(await Import()));
        Assert.Equal("CX15", (await Of("202520260AB9001")).Place!.Location);
    }

    [Fact]
    public async Task A_committee_is_called_in_each_session_as_it_was_called_then()
    {
        using var later = new ExtractFolder();
        await Import(later.InSession("20272028").Path);
        folder.With("LOCATION_CODE_TBL", text => text.Replace("`Local Government`", "`Cities`", StringComparison.Ordinal));
        await Import();

        Assert.Equal(["Assembly Cities Committee", "Assembly Local Government Committee"], (await Queries.Find(new BillSearch("9001"))).Rows.Select(bill => bill.Whereabouts));
        Assert.Equal(["Budget", "Local Government"], (await Queries.CommitteesWithBills()).Select(committee => committee.Name));
        // A day's news names no committees.
        Assert.Equal((4, 0, 0, 4, 0L, 0), Figures(await Import(folder.Without("LOCATION_CODE_TBL").Path)));
    }

    [SqliteFact]
    public async Task What_is_no_extract_changes_nothing()
    {
        folder.With("BILL_HISTORY_TBL", text => text[..^10]);

        var result = await Import();

        Assert.Contains("breaks off", result.NotAnExtract, StringComparison.Ordinal);
        Assert.Equal((0, 0, 0, 0, 0L, 0), Figures(result));
        Assert.Equal(0, await Store.Head());
    }

    [SqliteFact]
    public async Task A_damaged_row_stops_its_bill_and_is_counted_while_the_others_are_imported()
    {
        folder.With("BILL_HISTORY_TBL", text => text.Replace("`Referred to Com. on  Budget.`", "Referred", StringComparison.Ordinal).Replace("\t`CX29`\t`In Committee Process`", "\t`CX29`", StringComparison.Ordinal));

        var result = await Import();

        Assert.Equal((3, 3, 0, 0, 1), (result.Bills, result.New, result.Changed, result.Unchanged, result.Refused));
        Assert.Equal([new RefusedRow("BILL_HISTORY_TBL.dat", 19, "it has 12 fields instead of 13")], result.Rows);
        Assert.Equal(["AB 9001", "ACR 9003", "SB 9002"], (await Queries.Find(new BillSearch(Order: BillOrder.Number))).Rows.Select(b => b.Number));
    }

    [Fact]
    public async Task An_import_that_was_cut_goes_on_and_nothing_is_doubled()
    {
        using var cut = new CancellationTokenSource();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => BillImport.Of(hub.Services).Run(folder.Path,
            progress =>
            {
                if (progress is { Doing: "Telling bills", Done: 2 })
                    cut.Cancel();
            }, cut.Token));
        await hub.CaughtUp();
        var half = await Store.Head();

        var rest = await Import();
        var whole = await Import();

        Assert.True(half > 0);
        Assert.Equal(await Store.Head(), half + rest.Events);
        Assert.Equal(4, rest.New + rest.Unchanged);
        Assert.Equal((4, 0, 0, 4, 0L, 0), Figures(whole));
        foreach (var bill in new[] { "202520260AB9001", "202520260SB9002", "202520260ACR9003", "202520261AB2" })
            Assert.Single(await Store.ReadCommands(new BillId(bill).Stream));
    }

    [SqliteFact]
    public async Task The_same_command_before_the_list_has_caught_up_is_recorded_once()
    {
        var bill = SomeBills.Observed;
        var program = new Actor.Program("import");

        var outcomes = await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => hub.Dispatcher.Execute(program, bill.Number.Id, new("content"), new BillCommand.Observe(bill))));

        Assert.Equal([.. Enumerable.Repeat<Outcome>(new Outcome.Recorded(9, 9), 8)], outcomes);
        Assert.Equal(9, await Store.Head());
    }

    [SqliteFact]
    public async Task A_commands_id_is_that_of_its_content_and_what_the_list_has_already_never_reaches_a_bill()
    {
        await using var other = await GrainHost.Start(configure: DuringSession.SetClock);

        var here = await IdsOfImport(hub);

        Assert.Equal(4, here.Distinct().Count());
        Assert.Equal(here, await IdsOfImport(other));
        Assert.Empty(await IdsOfImport(hub));
    }

    [Fact]
    public async Task The_words_of_prints_are_kept_once_and_what_was_read_before_is_not_even_unpacked_again()
    {
        var zip = folder.WithTexts().WithText(3, "Words of print 2.").Zip(System.IO.Compression.CompressionLevel.NoCompression);
        Assert.Equal((4, 4, 0, 0, 0), Short(await Import(zip)));

        var prints = (await Of("202520260SB9002")).Prints;
        Assert.Equal(["Words of print 4.", "Words of print 2.", "Words of print 2."], await hub.FirstParagraphs(prints));
        Assert.True(prints[1].HasWordsOf(prints[2]));

        // A letter of a text is damaged behind the zip's directory: whoever reads it finds out.
        var bytes = await File.ReadAllBytesAsync(zip, TestContext.Current.CancellationToken);
        bytes[bytes.AsSpan().IndexOf("Words of print 4."u8)] = (byte)'w';
        await File.WriteAllBytesAsync(zip, bytes, TestContext.Current.CancellationToken);
        Assert.Equal((4, 0, 0, 4, 0L, 0), Figures(await Import(zip)));
        await using var other = await GrainHost.Start();
        Assert.Contains("BILL_VERSION_TBL_4.lob is not what the zip says it holds.", (await BillImport.Of(other.Services).Run(zip)).NotAnExtract, StringComparison.Ordinal);
        Assert.Equal(0, await other.Services.GetRequiredService<IEventStore>().Head());
    }

    [SqliteFact]
    public async Task A_text_that_unpacks_to_more_than_the_zip_says_ends_the_import_before_any_bill_is_told()
    {
        var zip = folder.WithTexts().WithText(2, new string('x', 5_000_000)).Zip();
        ExtractFolder.Lie(zip, (int)new FileInfo(Path.Combine(folder.Path, "BILL_VERSION_TBL_2.lob")).Length, 500);

        Assert.Contains("BILL_VERSION_TBL_2.lob is not what the zip says it holds.", (await Import(zip)).NotAnExtract, StringComparison.Ordinal);
        Assert.Equal(0, await Store.Head());
    }

    [SqliteFact]
    public async Task An_older_extract_leaves_each_bill_as_the_later_one_told_it()
    {
        await Import();
        var known = await View("202520260AB9001");

        folder.With("BILL_TBL", text => text.Replace("2025-03-03 14:05:22\t`CX15`", "2025-03-02 14:05:22\t`CX29`", StringComparison.Ordinal));

        Assert.Equal((4, 0, 0, 4, 0L, 0), Figures(await Import()));
        Assert.Equal(known, await View("202520260AB9001"));
    }

    [SqliteFact]
    public async Task A_text_whose_code_sections_an_early_release_cut_short_is_read_again()
    {
        await Import(folder.WithTexts().Path);
        var print = (await Of("202520260SB9002")).Prints[0];
        var database = hub.Services.GetRequiredService<IHubDatabase>();
        var cancel = TestContext.Current.CancellationToken;
        var mark = (await ExtractMarks.OfTexts(database, cancel))[print.Id];
        var sections = string.Join(';', Enumerable.Repeat("Penal Code 1", 40));
        var early = mark with { Text = $"{print.Text} street trees\u001f{sections}\u001fword" };
        await database.Write((connection, transaction) => ExtractMarks.Write(connection, transaction, [early]), cancel);

        await Import(folder.Path);

        Assert.Equal(mark, (await ExtractMarks.OfTexts(database, cancel))[print.Id]);
        Assert.Equal(print.Outline, (await Of("202520260SB9002")).Prints[0].Outline);
    }

    [SqliteFact]
    public async Task A_corrected_print_tells_its_new_words_and_nothing_else()
    {
        await Import(folder.WithTexts().Path);

        var again = await Import(folder.WithText(2, "Words of print 2, corrected.").Path);

        Assert.Equal((4, 0, 1, 3, 2L, 0), Figures(again)); // worded, observed
        Assert.Equal("Words of print 2, corrected.", (await hub.FirstSection((await Of("202520260SB9002")).Prints[2].Text))[0]);
    }

    [SqliteFact]
    public async Task A_text_that_can_not_be_taken_is_named_with_the_reason_while_its_bill_and_the_others_come_in()
    {
        folder.WithTexts().WithText(2, new string('x', 20_000_000));
        File.Delete(Path.Combine(folder.Path, "BILL_VERSION_TBL_5.lob"));
        await File.WriteAllTextAsync(Path.Combine(folder.Path, "BILL_VERSION_TBL_6.lob"), """<?xml version="1.0"?><!DOCTYPE a [<!ENTITY b "x">]><a><p>&b;</p></a>""", TestContext.Current.CancellationToken);

        var result = await Import();

        Assert.Equal((4, 4, 0, 0, 3), Short(result));
        Assert.Equal(
        [
            $"BILL_VERSION_TBL_2.lob: it has {new FileInfo(Path.Combine(folder.Path, "BILL_VERSION_TBL_2.lob")).Length} bytes; a bill's text has 16777216 at most",
            "BILL_VERSION_TBL_5.lob: it isn't there, though 20250ACR900399INT names it",
            "BILL_VERSION_TBL_6.lob: it declares entities of its own (a DTD), which no text of the Legislature does",
        ], result.Rows.Select(row => row.ToString()).Order(StringComparer.Ordinal));
        Assert.Equal(["", "", ""], [(await Of("202520260SB9002")).Prints[2].Text, (await Of("202520260ACR9003")).Prints[0].Text, (await Of("202520261AB2")).Prints[0].Text]);
        Assert.NotEqual("", (await Of("202520260SB9002")).Prints[0].Text);
    }

    /// <summary>The official definition lets the day be missing.</summary>
    [Theory]
    [InlineData("2025-10-11 00:00:00")]
    [InlineData("NULL")]
    public async Task A_row_of_the_Governors_messages_is_no_veto_the_bills_status_says_what_it_was(string day)
    {
        await File.WriteAllTextAsync(folder["VETO_MESSAGE_TBL"], $"`202520260SB9002`\t{day}\tVETO_MESSAGE_TBL_1.lob\t`LEG_ESI`\t2025-10-11 16:06:50\n", TestContext.Current.CancellationToken);
        await File.WriteAllTextAsync(Path.Combine(folder.WithTexts().Path, "VETO_MESSAGE_TBL_1.lob"), "I am signing this bill.\n", TestContext.Current.CancellationToken);

        Assert.Equal((4, 4, 0, 0, 0), Short(await Import()));

        var bill = await Of("202520260SB9002");
        Assert.Equal(("Chaptered", new DateOnly(2025, 10, 11)), (bill.Place!.Status, bill.Message!.Date));
        Assert.Equal(["I am signing this bill."], await hub.FirstSection(bill.Message.Text));
        Assert.Equal((4, 0, 0, 4, 0L, 0), Figures(await Import()));
    }

    [SqliteFact]
    public async Task The_days_news_and_the_whole_session_leave_the_same_state()
    {
        await using var other = await GrainHost.Start(configure: DuringSession.SetClock);
        var whole = folder.WithTexts().Zip();
        await Import(whole);
        await BillImport.Of(other.Services).Run(whole);
        File.Delete(whole);

        // A day later AB 9001 was amended: the snapshot has everything, the delta the changed rows of changed tables.
        const string amended = "`20250AB900198AMD`\t`202520260AB9001`\t98\t2025-04-03 00:00:00\t`Amended Assembly`\tNULL\t`Street trees: loans.`\t`Majority`\t`No`\t`Yes`\t`No`\tNULL\t`No`\t`No`\tBILL_VERSION_TBL_7.lob\t`Y`\t`LEG_ESI`\t2025-04-03 00:00:00\n";
        folder.With("BILL_TBL", text => text.Replace("`20250AB900199INT`\t`Y`\t`HS_INT`\t2025-03-03", "`20250AB900198AMD`\t`Y`\t`HS_INT`\t2025-04-03", StringComparison.Ordinal))
            .With("BILL_VERSION_TBL", text => amended + text)
            .With("BILL_VERSION_AUTHORS_TBL", text => text + string.Concat(Lines(text, "20250AB900199INT")).Replace("99INT", "98AMD", StringComparison.Ordinal))
            .WithText(7, "Words of print 7.");
        var snapshot = await BillImport.Of(other.Services).Run(folder.Path);
        foreach (var table in new[] { "BILL_TBL", "BILL_HISTORY_TBL" })
            folder.With(table, text => string.Concat(Lines(text, "202520260AB9001")));
        folder.With("BILL_VERSION_TBL", _ => amended).With("BILL_VERSION_AUTHORS_TBL", text => string.Concat(Lines(text, "20250AB900198AMD")))
            .Without("BILL_SUMMARY_VOTE_TBL", "BILL_DETAIL_VOTE_TBL", "BILL_MOTION_TBL", "LOCATION_CODE_TBL", "LEGISLATOR_TBL");
        var delta = await Import();

        Assert.Equal((4, 0, 1, 3, 0), Short(snapshot));
        Assert.Equal((1, 0, 1, 0, 0), Short(delta));
        Assert.Equal(await View("202520260AB9001", other), await View("202520260AB9001"));
        Assert.Contains("Street trees: loans.", await View("202520260AB9001"), StringComparison.Ordinal);

        static IEnumerable<string> Lines(string text, string with) => text.Split('\n').Where(line => line.Contains(with, StringComparison.Ordinal)).Select(line => line + "\n");
    }

    [Fact]
    public async Task Only_what_holds_the_whole_session_as_it_is_now_says_by_silence()
    {
        var part = new NotingPart();
        await using var other = await GrainHost.Start(configure: builder => builder.Services.AddSingleton<IExtractPart>(part));
        Task<ImportResult> Run() => BillImport.Of(other.Services).Run(folder.Path);

        await Run();
        // What staff entered is in no extract.
        var staff = await other.Join("staff", "Staff", null, Duty.Staff);
        var rule = new BillNumber("20252026", 0, "RULE", 1);
        Assert.IsType<Outcome.Recorded>(await other.Dispatcher.Execute(Caller.InProcess(staff), rule.Id, new("enter"), new BillCommand.Enter(rule, "Small engines", new("Air Resources Board", "", null, ""))));
        await other.CaughtUp();
        folder.With("BILL_TBL", text => text.Replace("2025-03-03 14:05:22\t`CX15`", "2025-11-03 14:05:22\t`CX29`", StringComparison.Ordinal));
        await Run();
        folder.With("BILL_TBL", text => text.Replace("2025-11-03 14:05:22\t`CX29`", "2025-03-03 14:05:22\t`CX15`", StringComparison.Ordinal)); // the first again: older, so it isn't read
        await Run();
        folder.With("BILL_TBL", text => text.Replace("2025-03-03 14:05:22", "2025-11-03 14:05:22", StringComparison.Ordinal)).With("BILL_TBL", text => text[..(text.TrimEnd('\n').LastIndexOf('\n') + 1)]); // a bill is missing
        await Run();

        Assert.Equal([("20252026", new DateTime(2025, 10, 11, 16, 6, 50)), ("20252026", new DateTime(2025, 11, 3, 14, 5, 22)), ("", new DateTime(2025, 11, 3, 14, 5, 22))], part.Read);
        Assert.Equal(3, part.Told);
    }

    /// <summary>The ids of the commands that an import sends, in order of their text.</summary>
    private async Task<string[]> IdsOfImport(GrainHost into)
    {
        var dispatcher = new RecordingDispatcher(into.Dispatcher);
        await new BillImport(into.Services, dispatcher, ExtractLimits.Default)
            .Run(folder.Path);
        return [.. dispatcher.Ids.Order(StringComparer.Ordinal)];
    }

    /// <summary>A search, and the bills found in their order.</summary>
    public static TheoryData<BillSearch, string[]> Searches => new()
    {
        { new(), ["SB 9002", "AB 9001", "ACR 9003", "ABX1 2"] },
        { new(Order: BillOrder.Number), ["AB 9001", "ABX1 2", "ACR 9003", "SB 9002"] },
        { new(Order: BillOrder.Subject), ["ACR 9003", "ABX1 2", "SB 9002", "AB 9001"] },
        { new(Order: BillOrder.Author), ["ACR 9003", "SB 9002", "ABX1 2", "AB 9001"] },
        { new("ab9001"), ["AB 9001"] },
        { new("AB 9001"), ["AB 9001"] },
        { new(" a.b. no. 9001 "), ["AB 9001"] },
        { new("AB-9001"), ["AB 9001"] },
        { new("9001"), ["AB 9001"] },
        { new("senate bill 9002"), ["SB 9002"] },
        { new("Assembly Bill No. 9001"), ["AB 9001"] },
        { new("abx1 2"), ["ABX1 2"] },
        { new("ABX1-2"), ["ABX1 2"] },
        { new("abx12"), ["ABX1 2"] },
        { new("ab 2"), [] },
        { new("2"), ["ABX1 2"] },
        { new("99999999999"), [] },
        { new("housing COAST"), ["SB 9002"] },
        { new("companero"), ["SB 9002", "AB 9001"] },
        { new("Compañero"), ["SB 9002", "AB 9001"] },
        { new("ousing"), ["SB 9002"] },
        { new("%"), ["SB 9002", "AB 9001", "ACR 9003", "ABX1 2"] },
        { new("'; drop table bills; --"), [] },
        { new("tree", House: "Assembly"), ["AB 9001"] },
        { new(House: "Secretary of State"), ["SB 9002"] },
        { new(Committee: "CX15"), ["AB 9001"] },
        { new(Status: "Died"), ["ABX1 2"] },
        { new(House: "Nowhere"), [] },
        { new(Page: 2), [] },
    };

    [Fact]
    public async Task Bills_are_found_by_number_in_any_spelling_by_words_and_by_where_they_are()
    {
        await Import();
        await hub.CaughtUp();   // an import doesn't wait for the search index
        foreach (var (search, found) in Searches.Select(row => row.Data))
            Assert.Equal((search, string.Join(", ", found)), (search, string.Join(", ", (await Queries.Find(search)).Rows.Select(b => b.Number))));
        Assert.Equal([new("CX29", "Assembly", "Budget"), new Committee("CX15", "Assembly", "Local Government")], await Queries.CommitteesWithBills());
        Assert.Equal([BillState.AwaitingReferral, BillState.InCommittee, BillState.Law, BillState.Dead], await Queries.States());
        Assert.Equal(["AB 9001", "ACR 9003"], (await Queries.Named([new("202520260ACR9003"), new("202520260AB9001"), new("202520260AB1")])).Select(b => b.Number));
        Assert.Empty(await Queries.Named([]));
    }

    [Fact]
    public async Task The_Legislatures_own_extracts_come_in_whole_and_later_change_one_bill_and_add_one()
    {
        if (Repository.Shared("data", "pubinfo_20250310") is not { } early || Repository.Shared("data", "pubinfo_later_two_bills") is not { } later)
        {
            Assert.Skip("../shared/data is absent.");
            return;
        }

        var first = await Import(early);
        Assert.Equal((2_546, 2_546, 0, 0, 0), (first.Bills, first.New, first.Changed, first.Unchanged, first.Refused));

        var two = await Import(later);
        Assert.Equal((2, 1, 1, 0, 0), (two.Bills, two.New, two.Changed, two.Unchanged, two.Refused));
        Assert.Equal((2, 0, 0, 2, 0L, 0), Figures(await Import(later)));
        // The older extract tells nothing new of a bill that is known from a later one.
        Assert.Equal((2_546, 0, 0, 2_546, 0L, 0), Figures(await Import(early)));
        Assert.Equal(
        [
            "AB 831 | Gambling: operation of a contest or sweepstakes. | Valencia | Became law: Chapter 623, Statutes of 2025 | Chaptered | 2025-10-11 | Chaptered by Secretary of State - Chapter 623, Statutes of 2025.",
            "AB 1656 | Human trafficking case continuances. | Davies | Senate floor, third reading | In Floor Process | 2026-06-11 | Read second time and amended. Ordered to third reading.",
        ], Rows(await Queries.Find(new BillSearch("ab 831"))).Concat(Rows(await Queries.Find(new BillSearch("AB1656")))));
    }

    private IEventStore Store => hub.Services.GetRequiredService<IEventStore>();
    private BillQueries Queries => hub.Services.GetRequiredService<BillQueries>();

    private Task<ImportResult> Import(string? path = null) => BillImport.Of(hub.Services).Run(path ?? folder.Path);

    /// <summary>All that is known of a bill but since when.</summary>
    private async Task<string> View(string bill, GrainHost? at = null)
    {
        var view = await Of(bill, at);
        return System.Text.Json.JsonSerializer.Serialize(view with { KnownSince = view.KnownSince.ToImmutableSortedDictionary(known => known.Key, _ => default(DateTimeOffset)) }, Kinds.Json);
    }

    private async Task<BillView> Of(string bill, GrainHost? at = null)
    {
        var stream = new BillId(bill).Stream;
        var page = await (at ?? hub).Grains.GetGrain<IStreamGrain<BillEvent>>(GrainId.Create(stream.Type, stream.Key)).ReadAfter(0);
        return page.Events.Aggregate(BillView.Unknown, BillView.Fold);
    }

    private static (int Bills, int New, int Changed, int Unchanged, int Refused) Short(ImportResult result) => (result.Bills, result.New, result.Changed, result.Unchanged, result.Refused);

    private static (int Bills, int New, int Changed, int Unchanged, long Events, int Refused) Figures(ImportResult result) =>
        (result.Bills, result.New, result.Changed, result.Unchanged, result.Events, result.Refused);

    private static IEnumerable<string> Rows(FoundBills found) => found.Rows.Select(b =>
        $"{b.Number} | {b.Subject} | {b.Authors} | {b.Whereabouts} | {b.OfficialStatus} | {b.LastDate:yyyy-MM-dd} | {b.LastAction}");
}

/// <summary>A part of the import that notes what it is told of an extract.</summary>
internal sealed class NotingPart : IExtractPart
{
    public List<(string Whole, DateTime AsOf)> Read { get; } = [];
    public int Told { get; private set; }

    Task<Func<CancellationToken, Task<ExtractTold>>> IExtractPart.Read(ExtractSource source, IReadOnlySet<string> whole, DateTime asOf, CancellationToken cancel)
    {
        Read.Add((string.Join(", ", whole), asOf));
        return Task.FromResult<Func<CancellationToken, Task<ExtractTold>>>(_ =>
        {
            Told++;
            return Task.FromResult(new ExtractTold(0, 0, []));
        });
    }
}

/// <summary>A part that reads until the import was heard of; the first time its word is lost, as with the host that kept its turn.</summary>
internal sealed class HeardTheSecondTime : IExtractPart, IIncomingGrainCallFilter
{
    private readonly TaskCompletionSource heard = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int told;

    public async Task Invoke(IIncomingGrainCallContext context)
    {
        if (context.InterfaceMethod?.DeclaringType == typeof(IImportGrain) && context.InterfaceMethod.Name == nameof(IImportGrain.ReportProgress) && Interlocked.Increment(ref told) == 1)
            throw new TimeoutException("lost");
        await context.Invoke();
        if (told > 1)
            heard.TrySetResult();
    }

    async Task<Func<CancellationToken, Task<ExtractTold>>> IExtractPart.Read(ExtractSource source, IReadOnlySet<string> whole, DateTime asOf, CancellationToken cancel)
    {
        await heard.Task.WaitAsync(Effort.Patience, cancel);
        return _ => Task.FromResult(new ExtractTold(0, 0, []));
    }
}

/// <summary>The test clock, on which an import tells of itself at once and not only after seconds.</summary>
internal sealed class HurriedClock : TestClock
{
    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) => base.CreateTimer(callback, state, Hurried(dueTime), Hurried(period));

    private static TimeSpan Hurried(TimeSpan time) => time == IImportGrain.TellEvery ? time / 100 : time;
}

/// <summary>The real dispatcher, with a note of each command's id.</summary>
internal sealed class RecordingDispatcher(ICommandDispatcher dispatcher) : ICommandDispatcher
{
    public ConcurrentQueue<string> Ids { get; } = new();

    public Task<Outcome> Execute<TCommand, TEvent>(Caller caller, IAggregateId<TCommand, TEvent> to, CommandId id, TCommand command, CancellationToken cancel = default)
        where TCommand : class, ICommand => dispatcher.Execute(caller, to, id, command, cancel);

    public Task<Outcome> Execute<TCommand, TEvent>(Actor.Program program, IAggregateId<TCommand, TEvent> to, CommandId id, TCommand command, CancellationToken cancel = default)
        where TCommand : class, ICommand
    {
        Ids.Enqueue(id.Value);
        return dispatcher.Execute(program, to, id, command, cancel);
    }
}

public sealed class SqliteBillImportTests : BillImportContract
{
    protected override Task<GrainHost> Start() => GrainHost.Start(configure: DuringSession.SetClock);
}

/// <summary>Imports take turns in the whole cluster.</summary>
public sealed class ImportGrainTests
{
    private static readonly ImportProgress Opening = new("Opening", 0, 0);

    [Fact]
    public async Task One_import_at_a_time_has_the_turn_until_it_ends_or_is_not_heard_of()
    {
        var clock = new LaterClock();
        await using var hub = await GrainHost.Start(configure: builder => builder.Services.AddSingleton<TimeProvider>(clock));
        var turns = hub.Grains.GetGrain<IImportGrain>(IImportGrain.Key);

        Assert.Null(await turns.Begin("a", "first.zip"));
        Assert.Equal("first.zip", (await turns.Begin("b", "second.zip"))?.Source);
        Assert.True(await turns.ReportProgress(new ImportRun("a", "first.zip", default, new ImportProgress("Reading", 1, 9))));
        Assert.Equal(1, (await turns.State()).Now!.Progress.Done);

        clock.Later += 3 * IImportGrain.TellEvery;
        Assert.Null(await turns.Begin("b", "second.zip"));
        Assert.False(await turns.ReportProgress(new ImportRun("a", "first.zip", default, Opening)));
        await turns.End("a", new ImportEnded("first.zip", default, null));
        Assert.Equal("b", (await turns.State()).Now!.Id);
        await turns.End("b", new ImportEnded("second.zip", default, new ImportResult(1, 1, 0, 0, 9, 0, 1, [])));

        var state = await turns.State();
        Assert.Null(state.Now);
        Assert.Equal([("second.zip", 1), ("first.zip", null)], state.Last.Select(ended => (ended.Source, ended.Result?.Bills)));
    }

    [Fact]
    public async Task What_is_tried_again_and_again_pushes_out_nothing_that_came_in()
    {
        await using var hub = await GrainHost.Start();
        var turns = hub.Grains.GetGrain<IImportGrain>(IImportGrain.Key);
        var (came, refused) = (new ImportResult(1, 1, 0, 0, 9, 0, 1, []), new ImportResult(0, 0, 0, 0, 0, 0, 0, [], "It could not be downloaded."));

        foreach (var result in new[] { came, refused, null, refused, null })
            await turns.End("", new ImportEnded("day.zip", default, result));
        Assert.Equal([null, 1], (await turns.State()).Last.Select(ended => ended.Result?.Bills));

        await turns.End("", new ImportEnded("day.zip", default, came));
        Assert.Equal([1, 1], (await turns.State()).Last.Select(ended => ended.Result?.Bills));
    }

    [Fact]
    public async Task An_import_whose_word_is_lost_once_tells_of_itself_again()
    {
        var part = new HeardTheSecondTime();
        await using var hub = await GrainHost.Start(configure: builder => builder.Services.AddSingleton<TimeProvider>(new HurriedClock()).AddSingleton<IExtractPart>(part).AddSingleton<IIncomingGrainCallFilter>(part));

        Assert.Equal(4, (await BillImport.Of(hub.Services).Run(ExtractFolder.Original)).New);
    }

    [Fact]
    public async Task Each_hours_check_is_claimed_once_until_the_day_needs_no_more()
    {
        await using var hub = await GrainHost.Start();
        var turns = hub.Grains.GetGrain<IImportGrain>(IImportGrain.Key);

        Assert.True(await turns.Claim("2026-12-17", 0));
        Assert.False(await turns.Claim("2026-12-17", 0));
        Assert.True(await turns.Claim("2026-12-17", 1));
        await turns.Fetched("2026-12-17");
        Assert.False(await turns.Claim("2026-12-17", 2));
        Assert.True(await turns.Claim("2026-12-18", 0));
    }
}
