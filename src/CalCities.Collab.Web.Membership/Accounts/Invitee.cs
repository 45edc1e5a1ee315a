using CalCities.Collab.Cities;
using CalCities.Collab.Records;
using CalCities.Collab.SignIn;

namespace CalCities.Collab.Accounts;

/// <summary>Whom the invitation form names; name and city may be empty.</summary>
public sealed record Invitee(string Email, string Name, string Office, string City, Duty Duty);

/// <summary>An invitee as the hub would keep them, or what it asks first: which city is meant, or whether they have an account.</summary>
internal sealed record InviteeReading(Invitee Invitee)
{
    public string? CityQuestion { get; init; }

    public ImmutableArray<CityRow> NearCities { get; init; } = [];

    public ImmutableArray<MemberRow> Namesakes { get; init; } = [];
}

/// <summary>Reads the invitation form as a roster's row is read.</summary>
internal sealed class Invitees(CityQueries cities, RecordQueries records, MemberQueries members, IAccountBook book)
{
    /// <summary>Null without an address. Long texts are cut to just over the limit, so that they are still refused.</summary>
    public static Invitee? Cleaned(string? email, string? name, string? office, string? city, Duty duty)
    {
        if (EmailAddress.Pasted(email) is not var (address, called))
            return null;
        var person = TypedName.OfPerson(string.IsNullOrWhiteSpace(name) ? called : name, city);
        return new(address, Cut(person), Cut(PlainText.Line(office)), Cut(PlainText.Line(city)), duty);

        static string Cut(string text) => text[..Math.Min(text.Length, MemberDecider.MaxNameLength + 1)];
    }

    public async Task<InviteeReading> Read(Invitee typed)
    {
        var matcher = new CityMatcher(await cities.All(), await records.Names());
        var city = matcher.Sure(typed.City);
        if (city is null && typed.City.Length > 0 && !matcher.IsEmpty)
        {
            var near = matcher.Near(typed.City);
            var question = near.IsEmpty ? CityMatcher.WhyNot(typed.City) : $"Which city is “{typed.City}”?";
            return new(typed) { CityQuestion = question, NearCities = near };
        }

        var reading = new InviteeReading(typed with { City = city?.Name ?? TypedName.Sought(typed.City) });
        if (typed.Name.Length == 0 || !(await book.MembersOf([typed.Email])).IsEmpty)
            return reading;
        // An invitation that was cut off before its address was kept is no namesake of its own.
        var own = (await book.NewMembersOf([typed.Email]))[typed.Email];
        var others = (await members.Everyone()).Values.Where(person => person.Member != own);
        return reading with { Namesakes = [.. new PersonMatcher(others).Namesakes(typed.Name, city?.City)] };
    }
}
