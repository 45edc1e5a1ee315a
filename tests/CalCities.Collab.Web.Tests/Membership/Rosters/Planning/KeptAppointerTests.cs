using CalCities.Collab.Groups;
using CalCities.Collab.Rosters.Planning;

namespace CalCities.Collab.Rosters;

public sealed class KeptAppointerTests(RosterLeague league) : IClassFixture<RosterLeague>
{
    private static readonly Appointer Valley = new("sacramento-valley");

    [Theory]
    [InlineData("ps", Role.Alternate, Role.SeatedAlternate, true)]
    [InlineData("eq", Role.SeatedAlternate, Role.Alternate, true)]
    [InlineData("rt", Role.Alternate, Role.Member, false)]
    [InlineData("cs", Role.Member, Role.Guest, false)]
    public async Task A_new_role_with_empty_cells_keeps_the_appointer_and_whom_an_alternate_stands_in_for(
        string group, Role before, Role after, bool standsIn)
    {
        var mayor = await league.Host.Join($"{group}-mayor", "Mayor", "Davis");
        var vice = await league.Host.Join($"{group}-vice", "Vice Mayor", "Davis");
        var holder = before == Role.Member ? (MemberId?)null : mayor;
        await league.Host.Do(new GroupId(group), new GroupCommand.Appoint(mayor, Role.Member, Valley, null, false));
        await league.Host.Do(new GroupId(group), new GroupCommand.Appoint(vice, before, Valley, holder, false));
        await league.CaughtUp();
        using var staff = await league.Host.Browser(RosterLeague.Staff.Member);

        await staff.Import($"member,group,role,appointer,alternate_for\n{vice},{group},{RosterWords.Of(after)},,");

        Assert.Equal(new Held(after, Valley, standsIn ? mayor : null), (await league.ReadGroup(new(group))).Seats[vice.Value]);
    }
}
