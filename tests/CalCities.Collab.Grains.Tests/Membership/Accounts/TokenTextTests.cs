namespace CalCities.Collab.Accounts;

[Quick]
public sealed class TokenTextTests
{
    [Theory]
    [InlineData("cct.eq-chair.00ff.abc_-", "eq-chair", "00ff", "abc_-")]
    [InlineData("cct.a.member.with.dots.00ff.abc", "a.member.with.dots", "00ff", "abc")]
    public void A_tokens_text_names_its_member(string text, string member, string id, string secret)
    {
        Assert.True(TokenText.TryParse(text, out var token));
        Assert.Equal((new TokenText(member, id, secret), text), (token, token.ToString()));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("cct.")]
    [InlineData("cct..")]
    [InlineData("cct...")]
    [InlineData("cct.eq-chair.00ff")]
    [InlineData("cct..00ff.abc")]
    [InlineData("cct.eq-chair..abc")]
    [InlineData("cct.eq-chair.00ff.")]
    [InlineData("cct.eq/chair.00ff.abc")]
    [InlineData("CCT.eq-chair.00ff.abc")]
    [InlineData("eq-chair.00ff.abc")]
    public void What_is_no_token_is_not_read_as_one(string? text) => Assert.False(TokenText.TryParse(text, out _));

    [Fact]
    public void A_token_longer_than_any_is_not_read() => Assert.False(TokenText.TryParse($"cct.{new string('a', 300)}.00ff.abc", out _));
}
