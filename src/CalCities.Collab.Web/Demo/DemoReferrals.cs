using System.Collections.Immutable;
using System.Globalization;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Members;
using CalCities.Collab.Referrals;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Demo;

/// <summary>SB 594 before Environmental Quality: a division and a caucus have sent their views, and another caucus's is due.</summary>
internal static class DemoReferrals
{
    public static readonly BillId Bill = DemoPositions.Bill("SB594");

    private static readonly GroupId Committee = new("eq"), Division = new("central-valley"), Caucus = new("latino"), Due = new("womens");

    /// <summary>Each group talked among itself first. The threads name no bill, so the bill's page opens the committee's debate.</summary>
    public static ImmutableArray<DemoThread> Threads { get; } =
    [
        new ThreadScript("latino-landfills", Caucus.Value, PresidentOf(Caucus), "Our view on new landfills", Readers.GroupOnly, null)
            .Posts(PresidentOf(Caucus), Stance.None, "Staff ask what we think of SB 594. What should the committee hear from us?")
            .Posts(MemberOf(Caucus, 0), Stance.For, "Support. People who live next to a site should be heard before it has its permit.")
            .Replies(2, MemberOf(Caucus, 1), Stance.For, "And the notice should come in the languages that the neighborhood speaks.")
            .Agrees(3, PresidentOf(Caucus))
            .Made(),

        new ThreadScript("central-valley-hauling", Division.Value, PresidentOf(Division), "Landfills and hauling", Readers.GroupOnly, null)
            .Posts(PresidentOf(Division), Stance.None, "Environmental Quality takes up SB 594 soon. What would it mean for your rates?")
            .Posts(MemberOf(Division, 0), Stance.IfAmended, "A hearing is fair. A hearing without a deadline means longer hauls for years.")
            .Replies(2, MemberOf(Division, 1), Stance.IfAmended, "I would also leave out the expansion of a site that is already open.")
            .Made(),
    ];

    /// <summary>Each act with the part of its command's id. A fill that resumes on another day asks again, with a later date.</summary>
    public static ImmutableArray<(string Part, string By, ReferralCommand Command)> Acts(DateOnly today, string print) =>
    [
        ("refer", "staff", new ReferralCommand.Refer(Committee)),
        (today.ToString("yyyyMMdd", CultureInfo.InvariantCulture), "staff",
            new ReferralCommand.Ask([Division, Caucus, Due], today.AddDays(5))),
        ("division", PresidentOf(Division), new ReferralCommand.SendView(Division, ViewStance.IfAmended,
            "We support a hearing if it has a deadline. Each year that a site waits is a year of longer hauls and higher rates.",
            print, Motion: null, Replaces: 0, ForBoard: false)),
        ("caucus", PresidentOf(Caucus), new ReferralCommand.SendView(Caucus, ViewStance.For,
            "Neighbors should be heard before the permit. Please ask for notices in the languages that they speak.",
            print, Motion: null, Replaces: 0, ForBoard: false)),
        ("comment", "rt-member-05", new ReferralCommand.Comment(Committee,
            "Please ask who pays for the hearing. Without a fee, the cost falls on the ratepayers of the host county.")),
    ];

    private static string PresidentOf(GroupId group) => Personas.All.First(one => one.Seats.Contains(new Seat(group, Role.Chair))).Slug;

    private static string MemberOf(GroupId group, int index) =>
        Personas.All.Where(one => one.Seats.Contains(new Seat(group, Role.Member))).Reverse().ElementAt(index).Slug;
}
