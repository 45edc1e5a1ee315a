using CalCities.Collab.Bills;
using CalCities.Collab.Front;

namespace CalCities.Collab.Legislators;

/// <summary>The tests' clock stands in the December in which the session of 2027–28 begins.</summary>
public sealed class CommitteeMembersTests
{
    private const string Next = "20272028", Confirmation = "form[aria-label='Confirm the list'] p";

    [Fact]
    public async Task An_import_in_December_asks_and_staff_correct_and_confirm_a_list_without_overwriting_each_other()
    {
        await using var host = await WholeHost.Start();
        await host.Do(LegislatureId.California,
            new LegislatureCommand.Observe([.. SomeLegislators.Three.Seats.Select(seat => seat with { Years = Next })]));
        using var staff = await host.Browser(await host.Join("staff", "Staff", null, Duty.Staff));
        var address = LegislatorWords.AddressOfCommittee(Chamber.Assembly, "Local Government");

        var importing = await staff.Read("/admin/legislators");
        var preview = await staff.Press(importing, "Upload and preview", ("file", LegislatorFilesTests.TheirZip()));
        Assert.Equal(["Are these the Assembly’s committees of 2027–28?"], preview.Says("[aria-labelledby=preview] label"));
        var unanswered = await staff.Press(preview, "Import");
        Assert.Equal(["assembly: Choose an answer. If you aren’t sure, choose “No, or I don’t know”."], unanswered.Errors());
        await staff.Press(unanswered, "Import", ("assembly", "no"));

        var opened = await staff.Read(address);
        Assert.Equal(["This list isn’t confirmed for 2027–28."], opened.Says($"{Confirmation} b"));
        await staff.Press(await staff.Read(address), "Save", ("legislator", "2"), ("role", "NotAMember"));
        Assert.Equal([LegislatorRefusals.MembersChanged.Sentence], (await staff.Press(opened, "Confirm 3 seats")).Errors());
        var asked = await staff.Press(opened, "Save", ("legislator", "2"), ("role", "Member"));
        Assert.Equal([LegislatorRefusals.SeatChanged.Sentence], asked.Errors());

        var confirmed = await staff.Press(await staff.Press(asked, "Save"), "Confirm 3 seats");
        Assert.Equal(["In 2027–28, a bill needs 2 ayes here."], confirmed.Says(Confirmation));
    }

    [Fact]
    public async Task Staffs_count_and_its_export_give_no_majority_while_the_list_is_marked_as_not_confirmed()
    {
        await using var host = await WholeHost.Start();
        foreach (var command in Hearings.SomeCommittee.Commands)
            await host.Do(LegislatureId.California, command);
        var place = new BillPlace("Assembly", "Committee", "CX15", "In Committee Process", "Introduced", null, null);
        var seen = SomeBills.Observed with { Place = place, RollCalls = [], Committees = [new("CX15", "Assembly", "Local Government")] };
        await host.Do(seen.Number.Id, new BillCommand.Observe(seen));
        using var staff = await host.Browser(await host.Join("staff", "Staff", null, Duty.Staff));
        var count = $"/bills/{seen.Number.Id}/count";
        Assert.Equal(["0 likely ayes. It needs 7."], (await staff.Read(count)).Says("#count"));

        var members = await staff.Read(LegislatorWords.AddressOfCommittee(Chamber.Assembly, "Local Government"));
        await staff.Press(members, "Mark it as not confirmed");

        Assert.Equal(["0 likely ayes."], (await staff.Read(count)).Says("#count"));
        Assert.Contains("0 likely ayes; its size isn’t confirmed, so the ayes needed aren’t known.",
            await staff.GetStringAsync($"{count}.csv", TestContext.Current.CancellationToken), StringComparison.Ordinal);
    }
}
