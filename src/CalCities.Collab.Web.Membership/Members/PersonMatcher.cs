using CalCities.Collab.Cities;

namespace CalCities.Collab.Members;

/// <summary>The people whom a typed name may mean.</summary>
internal sealed class PersonMatcher(IEnumerable<MemberRow> people)
{
    private readonly Matcher<MemberRow> matcher = new(TypedName.WordsOfPerson, people.Select(person => (person.Name ?? "", person)));

    /// <summary>Everyone of this name who is not known to be of another city.</summary>
    public IEnumerable<MemberRow> Namesakes(string name, CityId? city) => matcher.Called(name)
        .Where(person => city is null || person.Home is null || person.Home == city)
        .OrderBy(person => person.Member.Value, StringComparer.Ordinal);
}
