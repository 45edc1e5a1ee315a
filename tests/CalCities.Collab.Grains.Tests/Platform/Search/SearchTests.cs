using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Elections;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Library;
using CalCities.Collab.Meetings;
using CalCities.Collab.Positions;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Search;

public sealed class SearchTests
{
    private const string Trees = "/bills/202520260AB9001", Housing = "/bills/202520260SB9002";

    /// <summary>A search, and all that it finds in order.</summary>
    private static readonly (string Text, string[] Found)[] Searches =
    [
        ("sb9002, A.B. 9001",
            [$"{Housing} Number", $"{Trees} Number", "/threads/canopy#post-files Text", "/threads/canopy#post-first Text"]),
        ("SB 9002 (Segundo, 2026)", [$"{Housing} Number", "/threads/canopy#post-files Text"]),
        ("SB 9002 of 2019", ["/threads/canopy#post-files Text"]),
        ("coastal housing elements", [$"{Housing} Title"]),
        ("Uno Primero grants", [$"{Trees} Names"]),
        ("Dos Segundo coastal", [$"{Housing} Coauthors"]),
        ("shade", [$"{Trees} Summary"]),
        ("Gov. Code § 65852.2", [$"{Trees} Text"]),
        ("ADU", [$"{Trees} Text"]),
        ("\"the last word\"", [$"{Trees} Text"]),
        ("\"word last the\"", []),
        ("canopy", ["/threads/canopy Title", "/meetings/june/record Text", "/meetings/june Text"]),
        ("住宅", ["/threads/canopy#post-first Text"]),
        ("宅住", []),
        ("arborist", ["/threads/canopy#post-files Text"]),
        ("payroll", []),
        ("treasurer", []),   // a caucus's election
        ("June adjourned", ["/meetings/june/record Text"]),
        ("dues", ["/library/bylaws/1/1.2 Text"]),
        ("la canada", ["/cities/la-canada-flintridge Title"]),
        ("mayor davis",
            ["/people/chair Title", "/threads/canopy#post-files Text", "/threads/canopy#post-first Text", "/meetings/june/record Text"]),
        ("coast", [$"{Housing} Title"]),
        ("housng", [$"{Housing} Title"]),
        ("coastal zeppelins", [$"{Housing} Title"]),
        ("ABX1 2 coastal zeppelins", ["/bills/202520261AB2 Number", $"{Housing} Title"]),
        ("", []),
        ("?! \0 \" * ( ) : & | <-> ^ % _ \\ '", []),
        ("terms:zebra* NEAR(x, 2) OR !q:* <2> '; drop table bills; --", []),
        ("مرحبا \uD83D", []),
        (new('x', 10_000), []),
    ];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task Each_kind_is_found_by_its_own_words_and_no_input_is_an_error(string kind)
    {
        await using var database = await KeptDatabase.New(kind);
        await using var search = await SearchSteps.Start(database);
        var staff = await Fill(search);

        await Assert.AllAsync(Searches, async row => Assert.Equal(row.Found, await search.Find(row.Text), StringComparer.Ordinal));

        var inCaucus = SearchSteps.Anyone with { Seats = [new(new("latino"), Role.Member)] };
        Assert.Equal(["/elections/officers Title"], await search.Find("treasurer", inCaucus), StringComparer.Ordinal);

        var corrected = (await search.Queries.Find(SearchSteps.Anyone, new("AB 1 coastl housng"), Cancel)).Reading;
        Assert.Equal(("AB 1 coastal housing", true, true, "AB 1"),
            (corrected.Query.Text, corrected.IsCorrected, corrected.IsRelaxed, corrected.Missing.Single().ToString()));
        Assert.Empty((await search.Queries.Find(SearchSteps.Anyone, new("housng") { IsExact = true }, Cancel)).Groups);
        Assert.Equal([Trees], (await search.Queries.Suggest(SearchSteps.Anyone, "street gra", Cancel)).Select(hit => hit.Address));
        Assert.Equal("/threads/canopy#post-first", Assert.Single((await search.Queries.Mentions(SomeBills.Number, Cancel)).Rows).Address);
        Assert.Empty((await search.Queries.Mentions(SomeBills.Number with { Years = "20232024" }, Cancel)).Rows);
        Assert.Empty((await search.Queries.Mentions(new("20252026", 0, "SB", 9002), Cancel)).Rows);

        var bills = search.Hub.Services.GetRequiredService<BillQueries>();
        BillSearch[] filtered =
            [new() { Tier = (int)Tier.Hot }, new() { FollowedBy = staff }, new("shade") { Position = Position.Support }];
        foreach (var filter in filtered)
            Assert.Equal(["AB 9001"], (await bills.Find(filter, Cancel)).Rows.Select(row => row.Number));
        Assert.Empty((await bills.Find(new() { Position = Position.Oppose }, Cancel)).Rows);
    }

    [Fact]
    public async Task A_proposed_motion_is_found_by_its_latest_words_while_it_is_shown_and_struck_words_are_not()
    {
        const string Motion = "/threads/fees#motion-1 Text", Post = "/threads/fees#post-first Text";
        await using var database = await KeptDatabase.New("SQLite");
        await using var search = await SearchSteps.Start(database);
        var eq = await search.Hub.Found("eq", "Environmental Quality");
        var chair = await search.Hub.Join("chair", "Mayor", "Davis", seats: (eq, Role.Chair));
        var (thread, first) = (new ThreadId("fees"), new PostId("first"));
        (ThreadCommand Command, string Words, string[] Found)[] steps =
        [
            (new ThreadCommand.Open(eq, null, "Fees", Readers.AllMembers), "applicant pays", []),
            (new ThreadCommand.Post(first, null, null, Stance.None, "We ~~never~~ charge ~~3~~5 percent.", []), "we charge 5", [Post]),
            (new ThreadCommand.Propose(first, new(null, "", "The applicant pays")), "applicant pays", [Motion]),
            (new ThreadCommand.Reword(1, 1, new(null, "", "The county pays")), "applicant pays", []),
            (new ThreadCommand.Hide(first, "Off topic"), "county pays", []),
            (new ThreadCommand.Unhide(first), "county pays", [Motion]),
            (new ThreadCommand.WithdrawProposal(1), "county pays", []),
            (new ThreadCommand.Propose(null, new(null, "", "The state pays")), "state pays", ["/threads/fees#motion-2 Text"]),
            (new ThreadCommand.RestoreProposal(1), "we charge 5", [Post]),
            (new ThreadCommand.Withdraw(first), "county pays", [Motion]),
        ];
        foreach (var (command, words, found) in steps)
        {
            await search.Do(chair, thread, command);
            await search.Hub.CaughtUp();
            Assert.Equal(found, await search.Find($"\"{words}\""), StringComparer.Ordinal);
        }
    }

    [Fact]
    public async Task A_host_starts_and_finds_numbers_while_its_search_index_is_still_to_be_built()
    {
        await using var database = await KeptDatabase.New("SQLite");
        await using (var first = await SearchSteps.Start(database, isHeld: true))
            await first.Do(null, SomeBills.Number.Id, new BillCommand.Observe(SomeBills.Observed));

        await using var search = await SearchSteps.Start(database, isHeld: true);

        Assert.Equal([$"{Trees} Number"], await search.Find("AB 9001"));
        Assert.Empty(await search.Find("trees"));
        await search.Release();
        Assert.Equal([$"{Trees} Title"], await search.Find("trees"));
    }

    private static async Task<MemberId> Fill(SearchSteps search)
    {
        // Longer than one transaction takes, and than PostgreSQL numbers the words of one text.
        var filler = string.Concat(Enumerable.Repeat("the rest of it ", 6_000));
        using var extract = new ExtractFolder().WithTexts()
            .WithText(1, $"Section 65852.2 of the Government Code allows accessory dwelling units.\n{filler} the last word");
        await BillImport.Of(search.Hub.Services).Run(extract.Path);

        var eq = await search.Hub.Found("eq", "Environmental Quality");
        var la = await search.Hub.Found("la", "Los Angeles County", GroupKind.Division);
        var chair = await search.Hub.Join("chair", "Mayor", "Davis", seats: (eq, Role.Chair));
        var staff = await search.Hub.Join("staff", "Lobbyist", null, Duty.Staff);
        var (position, thread, june) = (PositionId.Of(SomeBills.Number.Id), new ThreadId("canopy"), new MeetingId("june"));
        await search.Do(null, new CityId("la-canada-flintridge"), new CityCommand.Register("La Cañada Flintridge", "Los Angeles", la));
        await search.Do(staff, position, new PositionCommand.Summarize("Pays cities for shade."));
        await search.Do(staff, position, new PositionCommand.SetTier(Tier.Hot));
        await search.Do(staff, position, new PositionCommand.TakeUnderPolicy(new(Position.Support, "", ""), "Urban forests, 2024"));
        await search.Do(staff, FollowingId.Of(staff), new FollowingCommand.Follow(SubjectId.Of(SomeBills.Number.Id.Stream)));
        await search.Do(chair, thread, new ThreadCommand.Open(eq, null, "Our canopy", Readers.AllMembers));
        await search.Do(chair, thread, new ThreadCommand.Post(new("first"), null, null, Stance.None, "See **Assembly Bill 9001**: 住宅", []));
        var report = new Threads.Attachment(new('a', 64), "Arborist notes.pdf", Kernel.FileFormat.Pdf, 9);
        var slip = report with { Hash = new('b', 64), Name = "Payroll.pdf" };
        var withFiles = new ThreadCommand.Post(new("files"), null, null, Stance.None, "On SB 9002 (2019).", [])
        {
            Attachments = [report, slip],
        };
        await search.Do(chair, thread, withFiles);
        await search.Do(chair, thread, new ThreadCommand.RemoveAttachment(new("files"), slip.Hash));
        var caucus = await search.Hub.Found("latino", "Latino", GroupKind.Caucus);
        await search.Do(staff, new ElectionId("officers"), new ElectionCommand.Plan(new(caucus, "Choosing a treasurer",
            [new("Treasurer", 1, Role.Member)], null, false, ElectionMethod.Plurality, TieBreak.Lot, false, 1, true, null, null, [])));
        await search.Do(staff, new DocumentId("bylaws"),
            new DocumentCommand.AddEdition(new(1, Shelf.Bylaws, "Bylaws", new(2024, 10, 1)), "Any city may join.\n\nDues are yearly."));

        var starts = DuringSession.Clock().GetUtcNow().AddDays(30);
        await search.Do(chair, june, new MeetingCommand.Schedule(eq, "June meeting", false, starts, new("Sacramento", "", "", "", true)));
        await search.Do(chair, june, new MeetingCommand.AddItem(new(ItemKind.Action, "Canopy report", null, null, [])));
        MeetingCommand[] meets =
        [
            new MeetingCommand.PostAgenda(), new MeetingCommand.OpenRoll(eq), new MeetingCommand.CheckIn(chair, chair, false),
            new MeetingCommand.CallToOrder(), new MeetingCommand.Adjourn(),
        ];
        foreach (var command in meets)
            await search.Do(chair, june, command);
        await search.Hub.CaughtUp();
        return staff;
    }
}
