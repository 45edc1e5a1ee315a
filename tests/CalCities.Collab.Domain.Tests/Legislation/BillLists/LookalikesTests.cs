namespace CalCities.Collab.BillLists;

public sealed class LookalikesTests
{
    private const string Transit = "Housing development: transit-oriented development.";

    [Theory]
    [InlineData(Transit, "Wiener", Transit, "Wiener", true)]
    [InlineData(Transit, "Wiener", Transit, "Haney", true)]
    [InlineData(Transit, "Wiener", "Planning and zoning: housing development: transit.", "Arreguín and Wiener", true)]
    [InlineData(Transit, "Wiener", "Planning and zoning: housing development: transit.", "Haney", false)]
    [InlineData(Transit, "Wiener", "Health care coverage: insulin.", "Wiener", false)]
    [InlineData("Local agency: property tax.", "Lee", "Local agencies: property taxes.", "Haney", true)]
    [InlineData("Housing.", "Lee", "Housing.", "Lee", true)]
    [InlineData("Land use.", "Lee", "Land use.", "Haney", false)]
    [InlineData("The California Water Act.", "Lee", "The California Privacy Act.", "Lee", false)]
    [InlineData("", "", "", "", false)]
    public void A_bill_looks_like_an_earlier_one_by_its_subject_and_more_readily_with_the_same_author(
        string subject, string authors, string newSubject, string newAuthors, bool isAlike) =>
        Assert.Equal(isAlike, Lookalikes.Of([Earlier(subject, authors)], [New("AB7", newSubject, newAuthors)]).Length == 1);

    [Fact]
    public void The_same_author_comes_first_and_a_resolution_is_no_bill() => Assert.Equal(
        [("SB 9", true), ("AB 1", false), ("AB 2", false)],
        Lookalikes.Of([Earlier(Transit, "Wiener")],
            [
                New("AB3", Transit, "Lee"), New("AB2", Transit, "Lee"), New("AB1", Transit, "Lee"), New("SR4", Transit, "Wiener"),
                New("SB9", "Housing development: transit.", "Wiener"),
            ]).Select(found => (found.Again.Id.Number!.ToString(), found.HasSameAuthor)));

    private static BillOutline Earlier(string subject, string authors) => new(new("202520260SB79"), subject, authors);

    private static BillOutline New(string bill, string subject, string authors) => new(new($"202720280{bill}"), subject, authors);
}
