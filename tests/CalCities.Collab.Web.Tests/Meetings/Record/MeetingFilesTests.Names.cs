using CalCities.Collab.Groups;

namespace CalCities.Collab.Meetings;

public sealed partial class MeetingFilesTests
{
    [Fact]
    public async Task A_past_meetings_log_names_who_was_absent_as_on_that_day()
    {
        await Do(chair, new MeetingCommand.OpenRoll(Eq));
        await Do(chair, new MeetingCommand.CheckIn(chair, chair, false));
        await Do(chair, new MeetingCommand.CallToOrder());
        await Do(chair, new MeetingCommand.Adjourn());

        await host.Do(ben, new MemberCommand.Describe(null, "Council Member", "Ojai", Duty.None));
        await host.Do(Eq, new GroupCommand.VacateSeat(ana));
        await CaughtUp();

        using var browser = await host.Browser(chair);
        Assert.Contains("Absent (3): Mayor, Colusa; Mayor, La Cañada Flintridge; Mayor, Ojai",
            System.Net.WebUtility.HtmlDecode(await Read(browser, $"/meetings/{June}/log")), StringComparison.Ordinal);
    }
}
