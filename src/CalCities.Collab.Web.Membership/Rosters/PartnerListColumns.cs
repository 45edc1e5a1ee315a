using CalCities.Collab.Rosters.Planning;

namespace CalCities.Collab.Rosters;

/// <summary>The columns of a list of people to register, and what other programs write into them.</summary>
public static class PartnerListColumns
{
    public static readonly ListColumns Known = new("briefing",
    [
        RosterColumns.Named("email"), Name(), RosterColumns.Named("first"), RosterColumns.Named("last"),
        new("organization", "Organization", "", "", "organization name", "agency", "company", "employer", "affiliation")
        {
            Hints = ["organization", "organisation", "agency", "company"],
        },
        new("city", "City, if there is no organization", "", "", "town", "city/town")
        {
            Hints = ["jurisdiction", "county", "district", "municipality"],
        },
        new("needs", "Accommodations", "", "", "special needs", "access needs")
        {
            Hints = ["accommodation", "accommodations", "accessibility", "ada", "interpreter"],
        },
        new("license", "Bar or license number", "", "", "bar number", "state bar number", "license number"),
        new("status", "Registration status", "", "", "approval status", "attendee status", "rsvp") { Hints = ["status"] },
    ]);

    /// <summary>Whether someone with this status is coming; null where it doesn't say, such as "pending".</summary>
    public static bool? IsComing(string status) => TypedName.Words(status) switch
    {
        [] or ["approved" or "confirmed" or "registered" or "accepted" or "attending" or "yes"] => true,
        ["canceled" or "cancelled" or "denied" or "declined" or "rejected" or "refunded" or "withdrawn", ..] => false,
        ["no"] or ["not", "attending"] => false,
        _ => null,
    };

    /// <summary>Empty where the cell says that there is none.</summary>
    public static string NeedIn(string cell) => TypedName.Key(cell) is "none" or "no" or "na" or "nothanks" ? "" : cell;

    private static RosterColumn Name()
    {
        var name = RosterColumns.Named("name");
        return name with { Headings = [.. name.Headings, "attendee", "attendee name", "participant", "registrant"] };
    }
}
