using System.Globalization;
using System.Text;
using CalCities.Collab.Accounts;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Live;
using CalCities.Collab.Rosters.Planning;
using CalCities.Collab.Sessions;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Rosters;

/// <summary>Rosters brought in and taken back on a real host.</summary>
public sealed class RosterImportTests(PostgresFixture postgres) : IClassFixture<PostgresFixture>
{
    private static readonly GroupId Eq = new("eq"), Valley = new("sacramento-valley");
    private static readonly Actor.Program Test = new("test");
    private static readonly Viewer Admin = new(new("admin"), new Profile("Administrator", null, Duty.Admin, []));
    private static readonly Viewer Staff = new(new("staff"), new Profile("Staff", null, Duty.Staff, []));
    private const string Header = "email,name,office,city,duty,body,group,role,appointer,term,alternate_for\n";
    private static readonly string Two = Header
        + "mayor@davis.example,,Mayor,Davis,,council,eq,chair,sacramento-valley,,\n"
        + "mayor@davis.example,,Mayor,Davis,,council,Sacramento Valley,,,,\n"
        + "vice@davis.example,,Vice Mayor,davis,,council,eq,alternate,sacramento-valley,,mayor@davis.example\n"
        + "clerk@davis.example,,City Clerk,Davis,city clerk,,,,,,\n";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static async Task<GrainHost> Hub(string? database = null)
    {
        var hub = await GrainHost.Start(database, host =>
        {
            host.AddLive();
            host.AddRosters();
        });
        await hub.Found("eq", "Environmental Quality");
        await hub.Found("sacramento-valley", "Sacramento Valley", GroupKind.Division);
        await Do(hub, Eq, new GroupCommand.Allot(new Appointer("sacramento-valley"), 2));
        await Do(hub, new CityId("davis"), new CityCommand.Register("Davis", "Yolo", Valley));
        await Do(hub, new CityId("davis"), new CityCommand.SizeBody(LocalBody.Council, 5));
        await hub.Join("admin", "Administrator", null, Duty.Admin);
        await hub.Join("staff", "Staff", null, Duty.Staff);
        return hub;
    }

    private static async Task Do<TCommand, TEvent>(GrainHost hub, IAggregateId<TCommand, TEvent> to, TCommand command) where TCommand : class, ICommand =>
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(Test, to, new(Guid.NewGuid().ToString("N")), command, Cancel));

    private static Task<string> SavePlan(GrainHost hub, RosterPlan plan) => hub.Services.GetRequiredService<FileStore>()
        .Save(RosterFileKinds.Plan, System.Text.Json.JsonSerializer.SerializeToUtf8Bytes(plan, Kinds.Json), Cancel);

    private static RosterImport Import(GrainHost hub) => hub.Services.GetRequiredService<RosterImport>();

    private static async Task<RosterRow> BringIn(GrainHost hub, string text, bool whole = false)
    {
        var preview = await hub.Services.Preview(text, whole, Admin, answers: ("suspended", "yes"));
        Assert.Equal([], preview.Problems.Select(problem => problem.ToString()));
        var rosters = hub.Services.GetRequiredService<RosterQueries>();
        var id = new RosterId(Guid.NewGuid().ToString("N"));
        var file = await hub.Services.SaveRoster(text);
        Assert.IsType<Outcome.Recorded>(await Import(hub).Begin(id, file, preview.Plan, Caller.InProcess(Admin.Member), Cancel));
        await hub.CaughtUp();
        return (await rosters.Last(Cancel)).Single(row => row.Id == id);
    }

    private static async Task<string[]> Roster(GrainHost hub) =>
        [.. (await hub.Services.GetRequiredService<GroupQueries>().Roster(Eq)).Select(row => $"{row.DisplayName}, {row.Role}, {row.By}, {row.AlternateFor is not null}")];

    [Fact, Everyday]
    public async Task A_file_brings_people_seats_and_alternates_in_and_the_same_file_again_changes_nothing()
    {
        await using var hub = await Hub();

        var import = await BringIn(hub, Two);

        Assert.Equal((RosterStage.Finished, 3, 3), (import.Stage, import.People, import.Seats));
        Assert.Equal(["Mayor, Davis, Chair, sacramento-valley, False", "Vice Mayor, Davis, Alternate, sacramento-valley, True"], await Roster(hub));
        var mayor = Assert.IsType<MemberFact>((await hub.Grains.GetGrain<IFactGrain>(GrainId.Create("member", MemberId.OfEmail("mayor@davis.example").Value)).GetFact()).Fact).Profile;
        Assert.Equal(new LocalBody(new("davis"), LocalBody.Council), mayor.Body);
        Assert.Equal([new Seat(Eq, Role.Chair), new Seat(Valley, Role.Member)], mayor.Seats.OrderBy(seat => seat.Group.Value, StringComparer.Ordinal));
        Assert.True((await hub.Services.Preview(Two, true, Admin)).Plan.IsEmpty);
    }

    [Fact]
    public async Task What_was_taken_out_can_be_brought_in_again_and_changes_nothing()
    {
        await using var hub = await Hub();
        await BringIn(hub, Two);

        var taken = RosterFile.Write(await Import(hub).Rows(null, Cancel));

        var preview = await hub.Services.Preview(taken, true, Admin);
        Assert.Equal([], preview.Problems);
        Assert.True(preview.Plan.IsEmpty);
        Assert.Equal(2, (await Import(hub).Rows(Eq, Cancel)).Count);
    }

    [Fact]
    public async Task A_file_that_lists_a_whole_group_vacates_the_others_and_one_that_does_not_leaves_them()
    {
        await using var hub = await Hub();
        await BringIn(hub, Two);
        var other = Header + "other@davis.example,,Council Member,Davis,,council,eq,member,sacramento-valley,,\n";

        Assert.Equal([null], (await hub.Services.Preview(other, false, Admin)).Plan.Seats.Select(seat => seat.Before));
        await BringIn(hub, other, whole: true);

        Assert.Equal(["Council Member, Davis, Member, sacramento-valley, False"], await Roster(hub));
    }

    [Fact]
    public async Task An_import_is_taken_back_whole_as_long_as_nothing_it_changed_has_changed_since()
    {
        await using var hub = await Hub();
        await BringIn(hub, Two);
        var second = await BringIn(hub, Header + "mayor@davis.example,,Former Mayor,Davis,,,eq,member,sacramento-valley,,\nnew@davis.example,,Council Member,Davis,,,,,,,\n");
        await Do(hub, MemberId.OfEmail("new@davis.example"), new MemberCommand.Describe(null, "Mayor", "Davis", Duty.None));
        await hub.CaughtUp();

        Assert.Equal("Mayor, Davis has changed since the import. Undo reverses only what hasn’t changed; edit the rest by hand.",
            await Import(hub).Undo(second, Staff, Caller.InProcess(Staff.Member), Cancel));
        await Do(hub, MemberId.OfEmail("new@davis.example"), new MemberCommand.Describe(null, "Council Member", "Davis", Duty.None));
        await hub.CaughtUp();
        var access = hub.Grains.GetGrain<IAccessGrain>(MemberId.OfEmail("new@davis.example").Value);
        await access.Begin("A browser", "link");
        Assert.Null(await Import(hub).Undo(second, Staff, Caller.InProcess(Staff.Member), Cancel));
        await hub.CaughtUp();

        Assert.Empty(await access.Sessions());
        Assert.Equal(["Mayor, Davis, Chair, sacramento-valley, False", "Vice Mayor, Davis, Alternate, sacramento-valley, True"], await Roster(hub));
        Assert.Null(await hub.Grains.FactOf(MemberId.OfEmail("new@davis.example")));
        Assert.Equal(RosterStage.Undone, (await hub.Services.GetRequiredService<RosterQueries>().Last(Cancel))[0].Stage);
    }

    [Fact]
    public async Task The_duty_and_the_council_of_an_import_that_was_taken_back_do_not_return_with_the_person()
    {
        await using var hub = await Hub();
        var mistake = await BringIn(hub, Header + "new@davis.example,,Mayor,Davis,staff,council,,,,,\n");
        Assert.Null(await Import(hub).Undo(mistake, Staff, Caller.InProcess(Staff.Member), Cancel));
        await hub.CaughtUp();

        await BringIn(hub, Header + "new@davis.example,,Treasurer,Davis,,,,,,,\n");

        var person = (await hub.Services.GetRequiredService<MemberQueries>().Everyone(Cancel))[MemberId.OfEmail("new@davis.example")];
        Assert.Equal(new PersonState(null, "Treasurer", "Davis", Duty.None, null), PersonState.Of(person));
    }

    [Fact]
    public async Task What_was_changed_after_an_import_was_taken_back_stays_when_someone_takes_it_back_once_more()
    {
        await using var hub = await Hub();
        var (book, mayor) = (hub.Services.GetRequiredService<IAccountBook>(), MemberId.OfEmail("mayor@davis.example"));
        await BringIn(hub, Two);
        var moved = await BringIn(hub, $"member,email\n{mayor},second@davis.example\n");
        Assert.Null(await Import(hub).Undo(moved, Staff, Caller.InProcess(Staff.Member), Cancel));
        await hub.CaughtUp();
        await book.Save([(mayor, "third@davis.example")], Cancel);

        Assert.Null(await Import(hub).Undo((await hub.Services.GetRequiredService<RosterQueries>().Last(Cancel))[0], Staff, Caller.InProcess(Staff.Member), Cancel));

        Assert.Equal("third@davis.example", (await book.EmailsOf([mayor], Cancel))[mayor]);
    }

    /// <summary>Whoever sets an admin's address has a sign-in link sent there.</summary>
    [Fact]
    public async Task Only_an_admin_changes_an_admin_by_a_roster_or_takes_that_back_and_staff_bring_in_files_that_name_one()
    {
        await using var hub = await Hub();
        await hub.Services.GetRequiredService<IAccountBook>().Save([(Admin.Member, "admin@league.example")], Cancel);
        const string Moved = "member,email\nadmin,me@elsewhere.example\n";

        foreach (var text in new[] { Moved, "email,name\nadmin@league.example,Somebody\n", "email,duty\nadmin@league.example,staff\n" })
            Assert.Equal([$"Line 2: {MemberRefusals.OnlyAnAdmin.Sentence}"], (await hub.Services.Preview(text, false, Staff)).Problems.Select(problem => problem.ToString()));
        Assert.Empty((await hub.Services.Preview(RosterFile.Write(await Import(hub).Rows(null, Cancel)), true, Staff)).Problems);
        Assert.Equal(MemberRefusals.OnlyAnAdmin.Sentence, await Import(hub).Undo(await BringIn(hub, Moved), Staff, Caller.InProcess(Staff.Member), Cancel));
    }

    [Fact]
    public async Task Who_comes_with_an_address_that_another_had_before_is_someone_new()
    {
        await using var hub = await Hub();
        await BringIn(hub, Two);
        await BringIn(hub, $"member,email\n{MemberId.OfEmail("mayor@davis.example")},former@davis.example\n");

        var change = Assert.Single((await hub.Services.Preview(Header + "mayor@davis.example,,Mayor,Davis,,,,,,,\n", false, Admin)).Plan.People);

        Assert.Null(change.Before);
    }

    [Fact]
    public async Task An_import_that_a_stopped_host_left_under_way_goes_on_and_nothing_is_there_twice()
    {
        await using var hub = await Hub();
        var preview = await hub.Services.Preview(Two, false, Admin);
        var rosters = hub.Services.GetRequiredService<RosterQueries>();
        var (file, plan) = (await hub.Services.SaveRoster(Two), await SavePlan(hub, preview.Plan));
        // As a host leaves it that was killed: begun, one person in.
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(Caller.InProcess(Admin.Member), new RosterId("r1"), new("begin"), new RosterCommand.Begin(file, plan, 3, 3), Cancel));
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(new Actor.Program("roster"), MemberId.OfEmail("mayor@davis.example"), new("r1:do:p0:join"), new MemberCommand.Join("Mayor", "Davis", Duty.None), Cancel));
        await hub.CaughtUp();

        await Import(hub).Resume(Cancel);
        await Import(hub).Resume(Cancel);
        await hub.CaughtUp();

        Assert.Equal(RosterStage.Finished, (await rosters.Last(Cancel)).Single().Stage);
        Assert.Equal(2, (await Roster(hub)).Length);
        var joined = await hub.Grains.GetGrain<IStreamGrain<MemberEvent>>(GrainId.Create("member", MemberId.OfEmail("mayor@davis.example").Value)).ReadAfter(0);
        Assert.Equal(["Joined", "Sits"], joined.Events.Select(recorded => recorded.Event.GetType().Name).Where(name => name != "Seated"));
    }

    [Fact]
    public async Task An_import_that_is_refused_something_on_its_way_is_taken_back_whole_and_says_why()
    {
        await using var hub = await Hub();
        var preview = await hub.Services.Preview(Two, false, Admin);
        // Between the look and the import someone takes the division's seats away.
        await Do(hub, Eq, new GroupCommand.Allot(new Appointer("sacramento-valley"), 0));
        var rosters = hub.Services.GetRequiredService<RosterQueries>();

        var file = await hub.Services.SaveRoster(Two);
        await Import(hub).Begin(new("r1"), file, preview.Plan, Caller.InProcess(Admin.Member), Cancel);
        await hub.CaughtUp();

        var import = (await rosters.Last(Cancel)).Single();
        Assert.Equal((RosterStage.GivenUp, $"Line 2: {GroupRefusals.NoAllotment.Sentence}"), (import.Stage, import.Reason));
        Assert.Empty(await Roster(hub));
        Assert.Empty(await hub.Services.GetRequiredService<GroupQueries>().Roster(Valley));
    }

    [Fact]
    public async Task The_league_is_founded_in_an_empty_hub_and_a_second_press_adds_nothing()
    {
        await using var hub = await GrainHost.Start();
        await new LeagueFounding(hub.Dispatcher).Run(Cancel);
        await hub.CaughtUp();
        var groups = (await hub.Services.GetRequiredService<GroupQueries>().All()).Length;
        var head = (await hub.Grains.GetGrain<IFeedRunner>(IFeedRunner.Key).WaitFor(0)).Shared;

        await new LeagueFounding(hub.Dispatcher).Run(Cancel);
        await hub.CaughtUp();

        Assert.Equal(League.Groups.Length, groups);
        Assert.Equal(476, (await hub.Services.GetRequiredService<CityQueries>().All(Cancel)).Count(city => city is { IsMember: true, Council: >= 5 }));
        Assert.Equal(head, (await hub.Grains.GetGrain<IFeedRunner>(IFeedRunner.Key).WaitFor(0)).Shared);
    }

    public static TheoryData<string, string> Wrong => new()
    {
        { "nobody,,Mayor,Davis,,,,,,,", "Line 2, column email: “nobody” isn't an email address. Write it like mayor@city.example." },
        { ",,Mayor,Davis,,,,,,,", "Line 2, column email: This row names no one. Enter the person's email address." },
        { "a@b.example,,,Davis,,,,,,,", "Line 2, column office: Enter an office, such as Mayor, of up to 80 characters." },
        { "a@b.example,,Mayor,Reno,,,,,,,", "Line 2, column city: There is no city “Reno”. Spell it as in the directory." },
        {
            "a@b.example,,Mayor,Davis,stff,,,,,,",
            "Line 2, column duty: There is no duty “stff”. Did you mean staff? Write none for an official of a city."
        },
        { "a@b.example,,Clerk,,city clerk,,,,,,", "Line 2, column city: A city clerk needs a city. Enter one." },
        { "a@b.example,,Administrator,,admin,,,,,,", $"Line 2: {MemberRefusals.OnlyAnAdmin.Sentence}" },
        { "a@b.example,,Mayor,Davis,,planning,,,,,", "Line 2, column body: Davis has no body “planning” in the hub. Write council, or add the commission on the city's page first." },
        {
            "a@b.example,,Mayor,,,council,,,,,",
            "Line 2, column body: A council or commission needs a city. Name the city, or write none here."
        },
        { "a@b.example,,Mayor,Davis,,,zz,,,,", "Line 2, column group: There is no group “zz”. Spell it as on the Groups page." },
        { "a@b.example,,Mayor,Davis,,,,chair,,,", "Line 2, column group: A role needs a group. Name the group, or leave role and appointer empty." },
        { "a@b.example,,Mayor,Davis,,,eq,char,,,", "Line 2, column role: There is no role “char”. Did you mean chair? Roles are alternate, chair, clerk, delegate, guest, member, partner, seated alternate, vice chair." },
        { "a@b.example,,Mayor,Davis,,,eq,,sacramento-valey,,", "Line 2, column appointer: “sacramento-valey” appoints nobody to Environmental Quality. Did you mean Sacramento Valley?" },
        { "a@b.example,,Mayor,Davis,,,eq,,sacramento-valley,2026–27,", "Line 2, column term: This group has no next term planned. Leave it empty, or plan the term first." },
        { "a@b.example,,Mayor,Davis,,,eq,alternate,sacramento-valley,,", "Line 2, column alternate_for: An alternate needs a seat holder with the same appointer. Give the holder's email address." },
        { "a@b.example,,Mayor,Davis,,,eq,alternate,sacramento-valley,,c@d.example", "Line 2, column alternate_for: An alternate stands in for someone with the same appointer. That person has no such seat." },
        {
            "a@b.example,,Mayor,Davis,,,eq,,sacramento-valley,,\nb@b.example,,Vice Mayor,Davis,,,eq,alternate,,,a@b.example",
            "Line 3, column appointer: An alternate for someone needs an appointer. Give both of them the same one."
        },
        { "a@b.example,,Mayor,Davis,,,eq,,,,\na@b.example,,Clerk,Davis,,,,,,,", "Line 3, column office: This differs from line 2, which is the same person. Make both match." },
        { "a@b.example,,Mayor,Davis,,,eq,,,,\na@b.example,,Mayor,Davis,,,eq,chair,,,", "Line 3, column group: This person's seat in Environmental Quality is on line 2 already. Keep one." },
        {
            "a@b.example,,Mayor,Davis,,,eq,,sacramento-valley,,\nb@b.example,,Mayor,Davis,,,eq,,sacramento-valley,,\nc@b.example,,Mayor,Davis,,,eq,,sacramento-valley,,",
            "Line 4, column appointer: Sacramento Valley fills 2 seats of Environmental Quality, and with this line 3. Vacate one, or take this one out."
        },
    };

    [Fact]
    public async Task Each_kind_of_wrong_row_is_named_by_line_and_column_and_nothing_of_the_file_is_brought_in()
    {
        await using var hub = await Hub();

        foreach (var (rows, problem) in Wrong.Select(row => (row.Data.Item1, row.Data.Item2)))
        {
            var preview = await hub.Services.Preview(Header + rows + "\n", false, Staff);
            Assert.Equal([problem], preview.Problems.Select(one => one.ToString()));
            Assert.True(preview.Plan.IsEmpty);
        }
    }

    [Fact]
    public async Task An_empty_cell_changes_nothing_and_none_takes_away()
    {
        await using var hub = await Hub();
        await BringIn(hub, Two + "it@league.example,,Administrator,,admin,,,,,,\n" + "desk@league.example,,Analyst,,staff,,,,,,\n");

        var empty = await hub.Services.Preview(
            Header + "it@league.example,,Administrator,,,,,,,,\n" + "desk@league.example,,Analyst,,,,,,,,\n"
            + "mayor@davis.example,,,,,,eq,,,,\n" + "vice@davis.example,,,,,,eq,,sacramento-valley,,\n", false, Admin);
        Assert.Empty(empty.Problems);
        Assert.True(empty.Plan.IsEmpty);

        var none = await hub.Services.Preview(
            "email,duty,body\ndesk@league.example,,\ndesk@league.example,None,\nmayor@davis.example,,none\n", false, Admin);
        Assert.Equal(
            [new PersonState(null, "Analyst", null, Duty.None, null), new PersonState(null, "Mayor", "Davis", Duty.None, null)],
            none.Plan.People.Select(change => change.After));
    }

    [Fact]
    public async Task A_file_neither_changes_the_uploaders_own_duty_nor_gives_an_assembly_vote_without_a_city()
    {
        await using var hub = await Hub();
        await hub.Found(GroupId.Assembly.Value, "General Assembly", GroupKind.GeneralAssembly);
        await hub.CaughtUp();

        var own = await hub.Services.Preview("member,email,duty\nadmin,,staff\n", false, Admin);
        var vote = await hub.Services.Preview($"{Header}a@b.example,,Mayor,Davis,,,General Assembly,member,,,\n", false, Admin);

        Assert.Equal($"Line 2, column duty: {MemberRefusals.NotOneself.Sentence}", Assert.Single(own.Problems).ToString());
        Assert.Equal($"Line 2, column appointer: {GroupRefusals.OnlyCitiesVote.Sentence}", Assert.Single(vote.Problems).ToString());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Thousands_of_people_are_looked_at_and_brought_in(bool onPostgres)
    {
        await using var hub = await Hub(onPostgres ? postgres.ConnectionString : null);
        var (people, seats) = Effort.Of(gate: (1_200, 1_000), full: (10_000, 4_900));
        var text = new StringBuilder(Header);
        for (var i = 0; i < people; i++)
            text.Append(CultureInfo.InvariantCulture,
                $"official-{i}@davis.example,,Council Member {i},Davis,,,{(i < seats ? "sacramento-valley" : "")},,,,\n");

        var preview = await hub.Services.Preview(text.ToString(), false, Admin);
        Assert.Equal((people, seats, 0), (preview.Plan.People.Length, preview.Plan.Seats.Length, preview.Problems.Length));
        var rosters = hub.Services.GetRequiredService<RosterQueries>();
        var file = await hub.Services.SaveRoster(text.ToString());
        await Import(hub).Begin(new("r1"), file, preview.Plan, Caller.InProcess(Admin.Member), Cancel);
        // Lists and standings follow.
        var feed = hub.Grains.GetGrain<IFeedRunner>(IFeedRunner.Key);
        var reached = await feed.WaitFor(0);
        while ((await rosters.Last(Cancel)) is not [{ Stage: RosterStage.Finished }] || reached.Policies < reached.Shared)
            reached = await feed.WaitFor(Math.Min(reached.Shared, reached.Policies) + 1);

        Assert.Equal(seats, (await hub.Services.GetRequiredService<GroupQueries>().Roster(Valley)).Length);
    }
}
