namespace CalCities.Collab.SignIn;

[Quick]
public sealed class EmailAddressTests
{
    [Theory]
    [InlineData("a.b+c@mail.city-hall.example")]
    [InlineData("o'brien@example.org")]
    [InlineData("clerk@cañada.example")]
    public void An_address_is_taken(string address) => Assert.Equal(address, EmailAddress.Read($" {address} "));

    [Theory]
    [InlineData("a..b@example.org")]
    [InlineData(".a@example.org")]
    [InlineData("a.@example.org")]
    [InlineData("a@example..org")]
    [InlineData("a@-example.org")]
    [InlineData("a@example.org/")]
    [InlineData("a@example.org?subject=hi")]
    [InlineData("a@example")]
    [InlineData("@example.org")]
    [InlineData("a@b@example.org")]
    public void What_is_no_address_is_refused(string typed) => Assert.Null(EmailAddress.Read(typed));
}
