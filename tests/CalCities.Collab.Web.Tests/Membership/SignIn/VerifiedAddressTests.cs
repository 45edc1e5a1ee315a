namespace CalCities.Collab.SignIn;

[Quick]
public sealed class VerifiedAddressTests
{
    private const string Personal = "9188040d-6c67-4c5b-b112-36a304b66dad";

    [Theory]
    [InlineData("t1", "t1", "t1", true)]
    [InlineData("league.example", "t1", "t1", true)]
    [InlineData("common", "t1", "t1", false)]
    [InlineData("Organizations", "t1", "t1", false)]
    [InlineData("consumers", Personal, Personal, false)]
    [InlineData(Personal, Personal, Personal, false)]
    [InlineData("t1", "t1", "t2", false)]
    [InlineData("t1", "t1", null, false)]
    [InlineData("t1", "t1", "", false)]
    public void Entra_IDs_word_for_an_address_counts_for_a_single_tenant(string set, string issuing, string? tenant, bool counts)
    {
        var token = new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["iss"] = $"https://login.example/{issuing}/v2.0",
            ["tid"] = tenant,
            ["email"] = "mayor@davis.example",
            ["xms_edov"] = "true",
        };

        var address = VerifiedAddress.InToken(claim => token.GetValueOrDefault(claim), $"https://login.example/{set}/v2.0");
        Assert.Equal(counts ? "mayor@davis.example" : null, address);
    }
}
