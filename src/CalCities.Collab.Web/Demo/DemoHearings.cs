using System.Collections.Immutable;
using CalCities.Collab.Bills;
using CalCities.Collab.Following;
using CalCities.Collab.Hearings;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;

namespace CalCities.Collab.Demo;

/// <summary>Hearings around the day on which the demonstration starts: one that goes on, some to come. None of them is held in truth.</summary>
internal static class DemoHearings
{
    /// <summary>This member's inbox shows a hearing's result and a letter deadline.</summary>
    public static readonly MemberId Follower = new("eq-member-09");

    public static IEnumerable<(string, FollowingCommand)> Follows =>
        from bill in new[] { Bill("SB72"), Bill("AB306") }
        select (Follower.Value, (FollowingCommand)new FollowingCommand.Follow(SubjectId.Of(bill.Stream)));

    /// <summary>Who says what of which hearing, in this order; By: null for the Legislature's lists.</summary>
    public static ImmutableArray<(HearingId Hearing, HearingCommand Command, MemberId? By)> Around(DateOnly today)
    {
        var now = HearingId.Of("CX16", today);
        return
        [
            (now, Listed("Natural Resources", "1:30 p.m.", "1021 O Street, Room 1100", "SB72", "SB594", "AB306"), null),
            (HearingId.Of("CX22", Ahead(1)), Listed("Transportation", "Upon adjournment of Session", "1021 O Street, Room 1100", "SB569"), null),
            (HearingId.Of("CS82", Ahead(2)), Listed("Local Government", "9:30 a.m.", "1021 O Street, Room 2200", "AB2002", "AB2443"), null),
            (HearingId.Of("CX10", SixthBusinessDay()), Listed("Housing and Community Development", "9 a.m.", "State Capitol, Room 437", "AB306"), null),
            (HearingId.Of("CX25", Ahead(21)), Listed("Appropriations", "9 a.m.", "1021 O Street, Room 1100", "SB72", "SB594"), null),
            (now, Told("SB72", MomentKind.ItemUp), Member),
            (now, Told("SB72", MomentKind.AuthorPresents), Member),
            (now, Told("SB72", MomentKind.Passed, 10, 3, "Do pass and re-refer to Appropriations"), Staff),
            (now, Told("SB594", MomentKind.ItemUp), Member),
            (now, Told("SB594", MomentKind.AuthorPresents), Member),
            (now, Told("SB594", MomentKind.AmendmentAccepted), Staff),
        ];

        // Letters to this committee are due five business days before: tomorrow, or after the weekend.
        DateOnly SixthBusinessDay()
        {
            var day = today;
            for (var left = 6; left > 0; left -= California.IsBusinessDay(day) ? 1 : 0)
                day = day.AddDays(1);
            return day;
        }

        DateOnly Ahead(int days)
        {
            var day = today.AddDays(days);
            while (!California.IsBusinessDay(day))
                day = day.AddDays(1);
            return day;
        }
    }

    private static readonly MemberId Staff = new("staff"), Member = new("eq-member-03");

    private static HearingCommand.Observe Listed(string committee, string time, string room, params ReadOnlySpan<string> bills) =>
        new HearingCommand.Observe(committee, [new(time, room, "Bills heard in file order")], [.. bills.ToArray().Select((bill, place) => new SeenBill(Bill(bill), place + 1, HearingStanding.Set, null))]);

    private static HearingCommand.Report Told(string bill, MomentKind kind, int? ayes = null, int? noes = null, string words = "") => new HearingCommand.Report(Bill(bill), new(kind, ayes, noes, words));

    private static BillId Bill(string number) => new($"202520260{number}");
}
