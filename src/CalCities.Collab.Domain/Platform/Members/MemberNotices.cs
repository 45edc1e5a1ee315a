using CalCities.Collab.Cities;
using CalCities.Collab.Notices;
using static CalCities.Collab.Notices.NoticeAction;

namespace CalCities.Collab.Members;

/// <summary>Puts members into the audience of the league's staff or clerks, or of their city.</summary>
public sealed class MemberNotices : INoticeRules<MemberEvent>
{
    public static int Version => 3;

    public static IEnumerable<NoticeAction> When(Recorded<MemberEvent> recorded)
    {
        var member = Audience.Of(new MemberId(recorded.Stream.Key));
        return recorded.Event switch
        {
            MemberEvent.Joined e => JoinBy(e.Duty, Profile.HomeOf(e.HomeId, e.City), member),
            MemberEvent.Described e =>
            [
                new Leave(Audiences.Staff, member), new Leave(Audiences.Clerks, member), new Leave(Audiences.CityOfficials, member),
                new Leave(Audiences.CityClerks, member),
                .. JoinBy(e.Duty, Profile.HomeOf(e.HomeId, e.City), member),
            ],
            _ => [],
        };
    }

    private static NoticeAction[] JoinBy(Duty duty, CityId? home, Audience member) => (duty, home) switch
    {
        (Duty.Staff, _) => [new Join(Audiences.Staff, member)],
        (Duty.Clerk, _) => [new Join(Audiences.Clerks, member)],
        (Duty.CityClerk, { } city) => [new Join(Audiences.OfficialsOf(city), member), new Join(Audiences.CityClerks, member)],
        (Duty.None, { } city) => [new Join(Audiences.OfficialsOf(city), member)],
        _ => [],
    };
}
