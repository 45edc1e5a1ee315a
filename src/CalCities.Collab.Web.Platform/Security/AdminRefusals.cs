namespace CalCities.Collab.Security;

/// <summary>Refusals of the pages for whoever runs the hub.</summary>
public static class AdminRefusals
{
    public static readonly Refusal SuspendedAccount = new("SuspendedAccount",
        "The account with this address is suspended. Name another address; that admin can reinstate it.");
    public static readonly Refusal OnlyAdmins = new("OnlyAdmins", "This is for the hub's administrators. Ask league staff.");
}
