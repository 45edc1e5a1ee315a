using CalCities.Collab.Kernel;

namespace CalCities.Collab.Counts;

public static class CountRefusals
{
    public static readonly Refusal OnlyStaff = new("OnlyStaff", "Vote counts are for league staff. Tell them what you have heard.");
    public static readonly Refusal NoSuchBill = new("NoSuchBill", "The hub doesn’t have this bill. Import the latest extract first.");
    public static readonly Refusal BadLean = new("BadLean", "Choose a legislator from the list, and one of the five leans.");

    public static readonly Refusal TooMany = new("TooMany",
        $"This count has been changed {CountDecider.MaxLeans} times and takes no more. Keep further changes in your own notes.");
}
