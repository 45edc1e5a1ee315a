namespace CalCities.Collab.Groups;

/// <summary>Says who can see that someone belongs to a group.</summary>
public static class SeatWords
{
    public const string Insiders = "the caucus’s members, league staff, the league’s clerk and the hub’s administrators";

    /// <summary>For a member, or for someone who is about to join.</summary>
    public static string WhoSees(GroupView group, MemberId member)
    {
        if (group.OfficeHolders().Contains(member) && !group.Privacy.Hides(member))
            return "You are named as an officer, to everyone with an account. Chairs and vice chairs are also named on the public site.";
        var belong = group.Seats.ContainsKey(member.Value) ? "can see that you belong" : "will see that you belong";
        if (!group.Privacy.Covers(member))
            return $"Everyone with an account {belong}, on the roster and on your profile.";
        var joiners = group.AllowsSelfJoin() ? " Any official can become a member without approval." : "";
        return $"Only {Insiders} {belong}.{joiners} For everyone else, your seat is left off the roster, your profile, the directory, "
            + "search and the API.";
    }
}
