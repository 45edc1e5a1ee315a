using System.Net;
using System.Text;
using AngleSharp.Dom;
using CalCities.Collab.Alerts;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Counts;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace CalCities.Collab.Legislators;

public sealed class LegislatorPagesTests
{
    private static readonly BillId Bill = new("202520260AB9001");
    private static readonly GroupId Valley = new("sacramento-valley");

    [Fact]
    public async Task Staff_download_offices_link_a_vote_and_import_districts_and_members_see_their_legislators()
    {
        var builder = WebApplication.CreateSlimBuilder(["--urls=http://127.0.0.1:0"]);
        builder.Logging.ClearProviders();
        await using var openStates = builder.Build();
        openStates.MapGet("/main.zip", () => Results.Bytes(LegislatorFilesTests.TheirZip()));
        await openStates.StartAsync(TestContext.Current.CancellationToken);
        await using var host = await Start($"--OpenStates:Address={openStates.Urls.Single()}/main.zip");
        using var staff = await host.Browser(await host.Join("staff", "Staff", null, Duty.Staff));
        using var mayor = await host.Browser(await host.Join("mayor", "Mayor", "Davis"));
        using var anyone = await host.Browser(null);

        var preview = await staff.Press(await staff.Read("/admin/legislators"), "Download and preview");
        Assert.DoesNotContain("555", Legislators(await mayor.Read("/me")), StringComparison.Ordinal);
        await staff.Press(preview, "Import");
        await staff.Press(await staff.Read("/legislators/1/edit"), "Save", ("capitol-phone", "916 555 0199"));
        await staff.Press(await staff.Read("/admin/legislators/names"), "Link", ("legislator", "Assembly 2"));
        var table = Encoding.UTF8.GetBytes("City,Senate\nDavis,3 and 4");
        await staff.Press(await staff.Press(await staff.Read("/admin/districts"), "Upload and preview", ("file", table)), "Import");

        const string Theirs = "Assembly District 4 Assemblymember Uno Primero (D) (916) 555-0199 | "
            + "Senate District 3 Senator Tres Tercero (D) | Senate District 4 Vacant";
        Assert.Equal([Theirs, Theirs], [Legislators(await mayor.Read("/me")), Legislators(await anyone.Read("/advocacy?city=davis"))]);
        var bill = await mayor.Read($"/bills/{Bill}?tab=history");
        Assert.Equal(["Primero (D), Secundo (D)"], bill.Says(".rollcall dd"));
        Assert.Equal(["/legislators/1", "/legislators/2"], bill.QuerySelectorAll(".rollcall a").Select(link => link.GetAttribute("href")));
        Assert.Equal(["Local Government (Chair)"], (await mayor.Read("/legislators/1")).Says("[aria-labelledby=committees] li"));
    }

    [Fact]
    public async Task Leans_and_private_notes_reach_staff_alone_and_coverage_a_divisions_officers()
    {
        await using var host = await Start();
        var (counter, knowing) = (await host.Join("staff", "Staff", null, Duty.Staff), await host.Join("mayor", "Mayor", "Davis"));
        using var staff = await host.Browser(counter);
        using var mayor = await host.Browser(knowing);
        using var clerk = await host.Browser(await host.Join("clerk", "City Clerk", "Davis", Duty.CityClerk));
        using var president = await host.Browser(await host.Join("president", "Mayor", "Chico", Duty.None, (Valley, Role.Chair)));
        CountCommand lean = new CountCommand.SetLean(new("1"), Lean.LeaningNo);
        Assert.IsType<Outcome.Recorded>(await host.Dispatcher.Execute(Caller.InProcess(counter), CountId.Of(Bill), new("lean"), lean));
        await mayor.Press(await mayor.Read("/legislators/1"), "I know them well", ("how", "Old rowing partner"));

        var count = await staff.Read($"/bills/{Bill}/count?at=AFLOOR");
        Assert.Equal(["Leaning no", "Unknown"], count.Says(".member option[selected]").Order(StringComparer.Ordinal));
        Assert.Contains("Mayor, Davis knows them well: Old rowing partner", count.Says(".member .line"), StringComparer.Ordinal);
        Assert.Equal([CountRefusals.OnlyStaff.Sentence], (await president.Read($"/bills/{Bill}/count")).Says("main .card"));
        await ExportIsForStaffAlone(host, counter, staff, [mayor, clerk, president]);
        Assert.DoesNotContain("rowing", (await clerk.Read("/legislators/1")).Body!.TextContent, StringComparison.Ordinal);
        Assert.Equal(["0 of 1 city acted"], (await president.Read($"/alerts/{Bill}/coverage")).Says("main h2 span"));
        Assert.Equal([AlertRefusals.OnlyDivisionOfficers.Sentence], (await mayor.Read($"/alerts/{Bill}/coverage")).Says("main .card"));
        Assert.Equal(HttpStatusCode.NotFound, await mayor.StatusOf("/legislators/9"));
    }

    private static async Task ExportIsForStaffAlone(WholeHost host, MemberId counter, HttpClient staff, HttpClient[] others)
    {
        var (address, today) = ($"/bills/{Bill}/count.csv?at=AFLOOR", California.Day(TestClock.Now));
        CountCommand reason = new CountCommand.GiveReason(new("1"), Lean.LeaningNo, "", "=Fears the cost");
        CountCommand meeting = new CountCommand.NoteMeeting(new("1"), today, "Wants a sunset.", null);
        await host.Dispatcher.Execute(Caller.InProcess(counter), CountId.Of(Bill), new("reason"), reason);
        await host.Dispatcher.Execute(Caller.InProcess(counter), CountId.Of(Bill), new("meeting"), meeting);
        using var admin = await host.Browser(await host.Join("admin", "Administrator", null, Duty.Admin));

        var plain = await staff.GetStringAsync(address, TestContext.Current.CancellationToken);
        var lines = (await staff.GetStringAsync($"{address}&notes=true", TestContext.Current.CancellationToken)).Split("\r\n");

        Assert.Contains("Uno Primero,Democrat,Assembly District 4,Member,Leaning no", plain, StringComparison.Ordinal);
        Assert.DoesNotMatch("Fears the cost|Wants a sunset|Callers heard", plain);
        Assert.Matches("^Uno Primero,Democrat,Assembly District 4,Member,Leaning no,.*,'=Fears the cost,.*Wants a sunset", lines[1]);
        // The gate sends them to the page that says why not.
        foreach (var other in others.Append(admin))
            Assert.Equal(HttpStatusCode.Found, await other.StatusOf(address));
    }

    private static string Legislators(IDocument page) => string.Join(" | ", page.QuerySelectorAll("[aria-labelledby=legislators] li")
        .Select(row => string.Join(' ', row.Descendants<IText>().Select(text => text.Data.Trim()).Where(text => text.Length > 0))));

    private static async Task<WholeHost> Start(params string[] settings)
    {
        var host = await WholeHost.Start(settings);
        var vote = new RollCall("CX15", new(2025, 4, 1), 1, 7, "Do pass.", null, 2, 0, 0, true,
            [new("Secundo", Ballot.Aye), new("Primero", Ballot.Aye)]);
        var place = new BillPlace("Assembly", "Floor", null, "In Floor Process", "Introduced", null, null);
        await host.Do(LegislatureId.California, SomeLegislators.Three);
        await host.Do(Bill, new BillCommand.Observe(new(Bill.Number!, new(2025, 4, 1), "Trees.", place, null, null, null, [vote], null)));
        await host.Do(Valley, new GroupCommand.Found("Sacramento Valley", GroupKind.Division, "The valley."));
        await host.Do(new CityId("davis"), new CityCommand.Register("Davis", "Yolo", Valley));
        await host.Do(new CityId("davis"), new CityCommand.Admit(new(2020, 1, 1)));
        return host;
    }
}
