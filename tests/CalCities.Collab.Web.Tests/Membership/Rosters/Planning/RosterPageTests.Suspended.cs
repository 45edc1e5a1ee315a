using CalCities.Collab.Front;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Rosters;

public sealed partial class RosterPageTests
{
    [Fact]
    public async Task A_file_that_lists_someone_suspended_asks_and_can_leave_the_account_and_its_seats_alone()
    {
        var member = await league.Has("cause@x.example", "Sus Pended", "Mayor", "Lodi");
        await league.Host.Do(new GroupId("cs"), new GroupCommand.FillSeat(member, Role.Member));
        await league.Host.Do(member, new MemberCommand.Suspend("Shared their sign-in"));
        await league.CaughtUp();

        var page = await Upload("email,office,group,role\ncause@x.example,Mayor,cs,chair\ncause@x.example,Mayor,rt,member");
        Assert.DoesNotContain(Apply, page.Says("button"));
        page = await Press(page, "Leave them as they are");

        Assert.DoesNotContain(Apply, page.Says("button"));
        page = await Press(page, "Change Line 2: These accounts are suspended. Should the import reinstate them?");
        Assert.Contains(Apply, (await Press(page, "Reinstate them")).Says("button"));
    }
}
