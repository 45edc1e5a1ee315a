using CalCities.Collab.Bills;
using CalCities.Collab.Front;

namespace CalCities.Collab.Counts;

/// <summary>Real rows, moved to 2027. The second extract replaces three members of Assembly Local Government.</summary>
public sealed class CountAfterImportTests
{
    private const string Committee = "/bills/202720280AB76/count";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_count_holds_when_members_leave_a_bill_is_reconsidered_and_a_final_vote_is_on_second_reading()
    {
        var (cases, people) = (Repository.Shared("cases", "bills"), Repository.Shared("data", "people"));
        Assert.SkipWhen(cases is null || people is null, "../shared is absent.");
        var openStates = await File.ReadAllBytesAsync(Path.Combine(people, "openstates-people-ca.zip"), Cancel);
        await using var host = await WholeHost.Start();
        using var staff = await host.Browser(await host.Join("staff", "Staff", null, Duty.Staff));

        await Import("x27a.zip");
        await ImportPeople();
        Assert.Equal(["0 likely ayes. It needs 6."], await Says(Committee, "#count"));

        await Import("x27.zip");
        // One member joined after these rows were taken, so her name fits nobody.
        string[] warned =
        [
            "This list of members may be out of date. 3 members have left. 1 name fits no legislator. "
            + "The votes needed assume 10 seats. Import the current members.",
            "0 likely ayes. It needs 6.",
        ];
        Assert.Equal(warned, await Says(Committee, "#count, main .notice"));
        Assert.Equal(["Failed 4 to 3 on Dec 22, 2026. Reconsideration was granted, so this count is for the next vote."],
            await Says("/bills/202720280SB677/count", ".again"));
        Assert.NotEmpty(await Says("/bills/202720280SB677/count", ".member select"));
        Assert.Contains("Passed 29 to 6.", await Says("/bills/202720280AB1207/count?at=SFLOOR", ".hero h2"), StringComparer.Ordinal);

        // Open States still has the three who left.
        var leftOut = await ImportPeople();
        Assert.Contains("Tri Ta, Assembly District 70. The extract has Pat New70 there.", leftOut, StringComparer.Ordinal);
        Assert.Equal(warned, await Says(Committee, "#count, main .notice"));

        async Task Import(string name) =>
            Assert.Equal(0, (await BillImport.Of(host.Services).Run(Path.Combine(cases, name), cancel: Cancel)).Refused);

        async Task<string[]> ImportPeople()
        {
            var preview = await staff.Press(await staff.Read("/admin/legislators"), "Upload and preview", ("file", openStates));
            return (await staff.Press(preview, "Import", ("assembly", "yes"), ("senate", "yes"))).Says("[aria-labelledby=unmatched] li");
        }

        async Task<string[]> Says(string address, string selector) => (await staff.Read(address)).Says(selector);
    }
}
