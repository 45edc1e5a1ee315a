using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.Members;

public sealed class SittingAlternateTests
{
    [Theory]
    [InlineData("davis-2")]
    [InlineData("davis-3")]
    public void An_alternate_who_sits_for_her_city_stays_present_when_its_delegate_leaves_office(string sitting)
    {
        var league = new DepartureLeague();
        var leaving = new MemberId("davis-1");
        var alternate = new MemberId(sitting);
        var meeting = league.OpenRoll(GroupId.Assembly);
        var checkIn = new MeetingCommand.CheckIn(leaving, alternate, IsRemote: false);
        Assert.Null(league.Hub.Send(meeting.Stream, checkIn, league.Person(alternate)));

        league.Leave(leaving);

        var view = league.Hub.View<MeetingView, MeetingEvent>(meeting.Stream);
        Assert.Null(view.Session!.Roll.Find(leaving));
        Assert.Equal([alternate], view.Session.Roll.Seats.Values.Where(seat => seat.IsPresent).Select(seat => seat.Occupant));
        Assert.DoesNotContain(view.Record, line => line.Text.Contains("no longer sits", StringComparison.Ordinal));
    }
}
