using System.Text;
using AngleSharp.Dom;
using CalCities.Collab.Accounts;
using CalCities.Collab.Cities;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Rosters.Planning;
using CalCities.Collab.Threads;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Rosters;

/// <summary>A roster that names neither councils nor appointers. Here each committee has four seats.</summary>
public sealed class FirstRosterTests(RosterLeague league) : IClassFixture<RosterLeague>
{
    private const string Headings = "Name,Email,Title,City,Committee,Role\n", Apply = "Apply these changes";

    [Fact]
    public async Task It_fills_vacant_seats_and_the_guard_stops_the_third_member_of_a_council_of_five()
    {
        using var staff = await league.Host.Browser(RosterLeague.Staff.Member);
        const string File = Headings + ",a@davis.example,Mayor,Davis,Public Safety,Chair\n"
            + ",b@davis.example,Vice Mayor,Davis,Public Safety,\n"
            + ",c@davis.example,Councilmember,Davis,Public Safety,Member\n,d@davis.example,City Clerk,Davis,Public Safety,Clerk\n"
            + ",d@davis.example,City Clerk,Davis,Environmental Quality,Member\n";
        var page = await Upload(staff, File);
        Assert.Equal(["4 people added, to be invited", "3 people put on a council", "5 seats filled"],
            page.Says("[aria-label=Changes] li"));
        Assert.Equal(
            [
                "Public Safety: 3 of 4 seats filled. A quorum is 2.",
                "Environmental Quality: 1 of 4 seats filled. A quorum is 1.",
            ], page.Says("[aria-label=Quorums] li"));

        await staff.Press(page, Apply);
        await league.CaughtUp();

        var (safety, thread) = (new GroupId("ps"), new ThreadId("rates"));
        Assert.Equal(1, (await league.Host.Grains.FactOf(safety))!.Vacancies);
        Assert.IsType<Outcome.Recorded>(await Send("a", new ThreadCommand.Open(safety, null, "Rates", Readers.GroupOnly)));
        Assert.IsType<Outcome.Recorded>(await Send("b", new ThreadCommand.Post(new("b"), null, null, Stance.None, "Lower", [])));
        var third = await Send("c", new ThreadCommand.Post(new("c"), null, null, Stance.None, "Agreed", []));
        Assert.Equal(Conversations.ConversationRefusals.MajorityOfCouncil, Assert.IsType<Outcome.Refused>(third).Refusal);
        Assert.Empty(await league.Says(File));

        async Task<Outcome> Send(string who, ThreadCommand command)
        {
            var member = MemberId.OfEmail($"{who}@davis.example");
            while ((await league.Host.Grains.FactOf(member))!.Profile.Seats.IsEmpty)
                await league.CaughtUp();
            var id = new CommandId(who);
            return await league.Host.Dispatcher.Execute(Caller.InProcess(member), thread, id, command,
                TestContext.Current.CancellationToken);
        }
    }

    [Fact]
    public async Task Several_people_who_share_a_mailbox_get_one_message()
    {
        var rows = ((string[])["One", "Two", "Three", "Four"]).Select(name => $"Sample {name},council@x.example,Councilmember,Lodi,eq,");

        Assert.Equal(
            [
                "! Lines 2 to 5: 4 different names share the address council@x.example. Each person needs their own, since it signs "
                    + "them in. If this is one person, write the name the same way each time.",
            ], await league.Says(Headings + string.Join('\n', rows)));
    }

    [Fact]
    public async Task Named_appointers_come_first_and_a_row_that_finds_no_vacancy_enlarges_the_group_only_if_staff_say_so()
    {
        var rows = Enumerable.Range(1, 5).Select(one => $"m{one}@x.example,Manager,Lodi,rt,{(one == 5 ? "City Managers" : "")}\n");

        var file = $"email,office,city,group,appointer\n{string.Concat(rows)}";

        Assert.Equal(
            [
                "? Line 5: Revenue and Taxation has 4 appointed seats. Without an appointer, this would add 1 voting seat beyond them, "
                    + "which can raise its quorum. Should the group grow? [No, leave these seats as they are] [Yes, add to the group]",
            ], await league.Says(file));
        var kept = await league.Host.Services.Preview(file, false, RosterLeague.Staff, null, ("extra:rt:1", "skip"));
        Assert.Equal(["Revenue and Taxation: 4 of 4 seats filled. A quorum is 3."], kept.Changes.Quorums);
        var preview = await league.Host.Services.Preview(file, false, RosterLeague.Staff, null, ("extra:rt:1", "add"));

        Assert.Equal(["not-recorded", "not-recorded", "not-recorded", null, "city-managers"],
            preview.Plan.Seats.Select(seat => seat.After!.By));
        Assert.Equal(["Revenue and Taxation: 5 of 5 seats filled. A quorum is 3."], preview.Changes.Quorums);
    }

    [Fact]
    public async Task The_same_file_again_repairs_an_earlier_import_and_an_export_changes_nothing()
    {
        var member = await league.Has("early@x.example", "Early", "Mayor", "Lodi");
        Assert.Equal(new LocalBody(new("lodi"), LocalBody.Council), (await league.Host.Grains.FactOf(member))!.Profile.Body);
        await league.Host.Do(member, new MemberCommand.Rise());
        await league.Host.Do(new GroupId("cs"), new GroupCommand.FillSeat(member, Role.Member));
        await league.CaughtUp();
        var import = league.Host.Services.GetRequiredService<RosterImport>();

        Assert.Empty(await league.Says(RosterFile.Write(await import.Rows(null, TestContext.Current.CancellationToken))));
        Assert.Equal(
            [
                "Early, Mayor, Lodi: council or commission from none to council",
                "Community Services: Early, Mayor, Lodi, as member, appointer not recorded (was member)",
            ], await league.Says(Headings + "Early,early@x.example,Mayor,Lodi,Community Services,Member"));
    }

    [Fact]
    public async Task Staff_see_who_lacks_a_council_and_put_them_on_it()
    {
        // The list and its button cover every official in the hub.
        await using var own = new RosterLeague();
        await own.InitializeAsync();
        using var staff = await own.Host.Browser(RosterLeague.Staff.Member);
        var member = await own.Host.Join("lacking", "President Pro Tempore", "Ventura");
        await own.Host.Join("manager", "City Manager", "Ventura");
        await own.CaughtUp();
        Assert.Contains("Open-meeting guard", (await staff.Read("/admin")).Says("th .line"));
        var page = await staff.Read("/admin/rosters");
        Assert.Equal(["President Pro Tempore, Ventura"], page.Says("[aria-label=Officials] li"));

        page = await staff.Press(await staff.Press(page, "Preview putting them on their councils"), Apply);

        Assert.Empty(page.Says("[aria-label=Officials] li"));
        Assert.Equal(new LocalBody(new("ventura"), LocalBody.Council), (await own.Host.Grains.FactOf(member))!.Profile.Body);
    }

    [Fact]
    public async Task Whoever_presides_sits_on_the_council_and_an_unknown_title_is_asked_about_once()
    {
        const string File = "Name,Title,City,Email\n,President Pro Tempore,Lodi,pro@x.example\n,Board President,Lodi,one@x.example\n"
            + ",Board President,Davis,two@x.example\n\"IT Manager, Sacramento\",IT Manager,Sacramento,it@x.example";

        Assert.Equal(
            [
                "? Lines 3, 4: Does someone with the title “Board President” sit on their city council? "
                    + "If so, the open-meeting guard counts them. [Not on the council] [On the council]",
            ], await league.Says(File));
        Assert.Equal([(null, "council"), (null, "council"), (null, "council"), ("IT Manager, Sacramento", null)], await Answered("yes"));
        Assert.Equal([(null, "council"), (null, null), (null, null), ("IT Manager, Sacramento", null)], await Answered("no"));

        async Task<List<(string?, string?)>> Answered(string answer)
        {
            var preview = await league.Host.Services.Preview(File, false, RosterLeague.Staff, null, ("council:boardpresident", answer));
            return [.. preview.Plan.People.Select(person => (person.After.Name, person.After.Body))];
        }
    }

    [Fact]
    public async Task Before_the_cities_exist_a_roster_names_that_step_and_an_invitation_reads_its_city()
    {
        await using var host = await WholeHost.Start();
        const string File = Headings + ",a@x.example,Mayor,Davis,Public Safety,\n,b@x.example,Mayor,Lodi,Public Safety,";

        var preview = await host.Services.Preview(File, false, RosterLeague.Staff);
        var invited = await ActivatorUtilities.CreateInstance<Invitees>(host.Services)
            .Read(new("c@x.example", "", "Mayor", "City of Pacifica", Duty.None));

        Assert.Equal([CityMatcher.NotSetUp], preview.Problems.Select(problem => problem.What));
        Assert.Equal("Pacifica", invited.Invitee.City);
    }

    private static async Task<IDocument> Upload(HttpClient staff, string text) =>
        await staff.Press(await staff.Read("/admin/rosters"), "See what would change", ("file", Encoding.UTF8.GetBytes(text)));
}
