namespace CalCities.Collab.Groups;

/// <summary>Names everyone who can read what a member writes in a group. ReadersSentenceTests compares it with the rights.</summary>
public static class ReadersSentence
{
    public static string Of(GroupView group, bool isForAllMembers) =>
        Of(group.Name, group.Kind, group.AllowsSelfJoin(), group.KeepsTextOutOfEmail, isForAllMembers);

    public static string Of(GroupFact group, bool isForAllMembers) =>
        Of(group.Name, group.Kind, group.AllowsSelfJoin(), group.KeepsTextOutOfEmail, isForAllMembers);

    private static string Of(string name, GroupKind kind, bool allowsSelfJoin, bool keepsTextOutOfEmail, bool isForAllMembers)
    {
        var isCaucus = kind == GroupKind.Caucus;
        var group = isCaucus && !name.Contains("caucus", StringComparison.OrdinalIgnoreCase) ? $"the {name} Caucus" : name;
        var readers = (isForAllMembers, allowsSelfJoin) switch
        {
            (true, _) => "Everyone with an account",
            (_, true) => $"Members of {group}, any eligible official who chooses to join, league staff and the league’s clerk",
            _ => $"Current and future members of {group}, league staff and the league’s clerk",
        };
        var ways = keepsTextOutOfEmail ? "here or in connected apps" : "here, by email or in connected apps";
        var reveals = isCaucus && isForAllMembers ? $", and so learn that you belong to {group}" : "";
        var download = isCaucus ? "but your city’s record download leaves them out" : "and your city’s clerk can download them";
        return $"{readers} can read your posts {ways}{reveals}, {download}.";
    }
}
