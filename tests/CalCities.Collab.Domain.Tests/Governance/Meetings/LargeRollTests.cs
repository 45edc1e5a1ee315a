using CalCities.Collab.Groups;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

public sealed class LargeRollTests
{
    [Fact]
    public void Folding_a_check_in_costs_about_the_same_in_a_hall_ten_times_the_size() =>
        Assert.InRange(BytesForACheckIn(1_000), 1, 2 * BytesForACheckIn(100));

    private static long BytesForACheckIn(int seats)
    {
        MemberId[] members = [.. Enumerable.Range(0, seats).Select(i => new MemberId(FormattableString.Invariant($"seat-{i}")))];
        var held = members.Select(member => KeyValuePair.Create(member.Value, new Held(Role.Member, null, null)));
        var open = RollOf(EqGroup with { Seats = EqGroup.Seats.SetItems(held) });
        var name = Byline.Of(Ana.Profile, Eq);
        var log = open.GivenBy(Clerk, members.Select(member => new MeetingEvent.CheckedIn(member, member, name, false))).Log;
        var (view, before) = (open.View(), GC.GetAllocatedBytesForCurrentThread());

        foreach (var checkIn in log.Skip(open.Log.Length))
            view = MeetingView.Fold(view, checkIn);

        return (GC.GetAllocatedBytesForCurrentThread() - before) / seats;
    }
}
