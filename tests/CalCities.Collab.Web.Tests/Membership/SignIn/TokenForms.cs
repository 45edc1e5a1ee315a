namespace CalCities.Collab.SignIn;

/// <summary>The issuers, ID tokens and UserInfo of the providers that leagues have, as far as they differ.</summary>
public static class TokenForms
{
    public const string Tenant = "3f2a0c1e-0000-4000-8000-00000000c0de";

    public static TheoryData<string> Names => ["Entra ID", "Okta", "Google", "Keycloak"];

    public static string PathOf(string form) => form switch
    {
        "Entra ID" => $"/{Tenant}/v2.0",
        "Okta" => "/oauth2/default",
        "Keycloak" => "/realms/league",
        _ => "",
    };

    /// <summary>Makes a provider speak of a person as this one does.</summary>
    public static void Give(SignOnProvider provider, string form, string subject, string email)
    {
        (provider.Says, provider.Tells) = form switch
        {
            "Entra ID" => (Of(("ver", "2.0"), ("tid", Tenant), ("email", email), ("xms_edov", true)), Of(("email", email))),
            "Okta" => (Of(("ver", 1), ("amr", (string[])["pwd"]), ("idp", "00o1")), Of(("email", email), ("email_verified", true))),
            "Google" => (Of(("azp", SignOnProvider.Client), ("hd", "davis.example"), ("email", email), ("email_verified", true)), Of()),
            _ => (Of(("typ", "ID"), ("azp", SignOnProvider.Client), ("sid", "s1"), ("email", email), ("email_verified", true)), Of()),
        };

        Dictionary<string, object> Of(params (string Name, object Value)[] claims) =>
            claims.Append(("sub", subject)).ToDictionary(StringComparer.Ordinal);
    }
}
