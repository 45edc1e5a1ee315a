namespace CalCities.Collab.Security;

/// <summary>Refusals of addresses, before any slice is asked.</summary>
public static class WebRefusals
{
    public static readonly Refusal NotFound = new("NotFound", "There is nothing at this address.");
    public static readonly Refusal SignInFirst = new("SignInFirst", "Sign in first.");
    public static readonly Refusal NotReached = new("NotReached",
        "The hub can’t be reached at the moment. Try again. It won’t be done twice.");
}
