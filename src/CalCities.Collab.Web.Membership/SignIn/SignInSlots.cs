using CalCities.Collab.Contributions;

namespace CalCities.Collab.SignIn;

/// <summary>What later areas add to the sign-in page.</summary>
public static class SignInSlots
{
    /// <summary>Ways to sign in that only a demonstration has.</summary>
    public sealed record DemoWays(string? ReturnUrl, string? Query) : ISlot;
}
