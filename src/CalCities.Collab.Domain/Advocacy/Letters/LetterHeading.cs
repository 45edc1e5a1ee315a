using CalCities.Collab.Legislators;

namespace CalCities.Collab.Letters;

/// <summary>
/// What stands above a letter's text: the letterhead's hash and the sender's address (each may be empty), the recipient's address and the
/// salutation. Addresses are in lines.
/// </summary>
public sealed record LetterHeading(string Letterhead, string From, string To, string Salutation)
{
    /// <summary>A letter's own answers for these parts. No question of a sample can have braces in its name.</summary>
    public const string AddressField = "{address}", SalutationField = "{salutation}";

    /// <summary>An address with a name, an office, a street, a city, a phone and an email.</summary>
    public const int MaxLines = 6, MaxLength = 400;

    private const string Capitol = "State Capitol\nSacramento, CA 95814";

    /// <summary>What the letter's writers entered, and otherwise what is usual for its recipient.</summary>
    public static LetterHeading Of(Letter letter, Stationery stationery, Legislature legislature, string? recipient = null)
    {
        var (address, salutation) = Usual(letter.To, legislature, recipient);
        return new(stationery.Picture, stationery.Address, Or(AddressField, address), Or(SalutationField, salutation));

        string Or(string field, string usual) => Tidy(letter.Answer(field)) is { Length: > 0 } entered ? entered : usual;
    }

    /// <param name="named">The name and address that staff entered for the measure.</param>
    public static (string Address, string Salutation) Usual(Addressee to, Legislature legislature, string? named = null) => to.Kind switch
    {
        AddresseeKind.Named => (named is not null && Addressee.Named(named) == to ? named : to.Name, "To Whom It May Concern:"),
        AddresseeKind.Governor => ($"The Governor of California\n{Capitol}", "Dear Governor:"),
        AddresseeKind.Floor =>
            ($"Members of the California State {to.Name}\n{Capitol}", to.Name == "Senate" ? "Dear Senators:" : "Dear Assemblymembers:"),
        _ when ChairOf(to, legislature) is { } chair =>
            ($"The Honorable {chair.Name}\nChair, {to.Name}\n{Capitol}", $"Dear Chair {chair.Latest.Last} and Members:"),
        _ => ($"Chair and Members\n{to.Name}\n{Capitol}", "Dear Chair and Members:"),
    };

    /// <summary>Without empty lines.</summary>
    public static string Tidy(string? typed) =>
        string.Join('\n', PlainText.Lines(typed).Split('\n').Select(PlainText.Line).Where(line => !PlainText.IsBlank(line)));

    public static bool Fits(string address) => address.Length <= MaxLength && address.Count(sign => sign == '\n') < MaxLines;

    /// <summary>Null unless one sitting legislator with a full name chairs it: a wrong name is worse than none.</summary>
    private static Legislator? ChairOf(Addressee to, Legislature legislature)
    {
        if (District.ChamberOf(to.Code) is not { } house || !to.Name.StartsWith($"{house} ", StringComparison.Ordinal))
            return null;
        var roster = legislature.Committee(house, to.Name[$"{house} ".Length..]);
        if (roster is null || (roster.Years is not null && !roster.IsConfirmedFor(legislature.LatestSession)))
            return null;
        var members = roster.Members;
        if (members.Where(member => member.Role == CommitteeRole.Chair).ToList() is not [{ Legislator: { } id }])
            return null;
        return legislature.Find(id) is { Latest.First.Length: > 0 } chair && legislature.IsSitting(chair) ? chair : null;
    }
}
