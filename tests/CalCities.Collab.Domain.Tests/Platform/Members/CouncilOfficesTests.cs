namespace CalCities.Collab.Members;

public sealed class CouncilOfficesTests
{
    [Theory]
    [InlineData("davis", true, "Mayor", "VICE MAYOR", "Mayor Pro-Tem", "Mayor pro tempore", "Deputy Mayor", "Mayor of Davis")]
    [InlineData("davis", true, "Council Member", "Councilmember", "Councilwoman", "City Council", "Member, City Council", "Mayor-elect")]
    [InlineData("davis", true, "Council Member, District 2", "3rd District Councilman", "Councilmember At-Large", "Hon. Mayor")]
    [InlineData("davis", false, "City Manager", "Planning Commissioner", "Supervisor", "Member", "City official", "")]
    [InlineData("davis", false, "Former Mayor", "Assistant to the Mayor", "Chief of Staff, Mayor", "Mayor’s Deputy", "Council Liaison")]
    [InlineData("davis", false, "Analyst, City Council", "Secretary to the City Manager and Mayor", "Youth Council Member")]
    [InlineData("los-angeles", false, "Mayor", "Deputy Mayor")]
    [InlineData("los-angeles", true, "Councilmember", "Council President Pro Tempore")]
    [InlineData("san-francisco", true, "Supervisor, District 5")]
    public void A_title_says_whether_someone_sits_on_the_council(string city, bool sits, params string[] offices) =>
        Assert.DoesNotContain(offices, office => CouncilOffices.Includes(office, new(city)) != sits);
}
