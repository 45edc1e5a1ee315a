using CalCities.Collab.Cities;
using CalCities.Collab.Papers;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Legislators;

/// <summary>One page to take along to a legislator's office. It holds no lean and no private note.</summary>
internal static class VisitSheet
{
    /// <summary>What fits on the page beside the longest lists of committees and cities.</summary>
    public const int MaxVotes = 7;

    private const int MaxListLength = 380;
    private const int MaxSubjectLength = 56;

    public static Paper Of(Legislature legislature, Legislator person, string years, VotingRecord record, ImmutableArray<CityRow> cities)
    {
        var contact = person.Contact;
        var committees = legislature.SeatsOf(person).Select(seat => LegislatorWords.SeatOn(seat.Committee, seat.Role, legislature));
        var counted = record.Votes.Where(vote => vote.Counts).ToList();
        ImmutableArray<PaperPart> parts =
        [
            PaperPart.Plain(LegislatorWords.Seat(person.Latest)),
            .. Line("Capitol", $"{LegislatorWords.Phone(contact.CapitolPhone)} {contact.CapitolAddress}"),
            .. Line("District office", $"{LegislatorWords.Phone(contact.DistrictPhone)} {contact.DistrictAddress}"),
            .. Line("Committees", string.Join("; ", committees)),
            .. Line("Member cities", string.Join(", ", MemberCities.Of(person, legislature, cities).Select(city => city.Name))),
            new PaperPart.Heading(2, $"Votes in {LegislatorWords.Session(years)}"),
            PaperPart.Plain($"{record.InWords} Not voting works as a no. Procedural motions don’t count."),
        ];
        if (counted.Count == 0)
            return new(person.TitledName, parts);
        var caption = counted.Count > MaxVotes ? $"The latest {MaxVotes} votes; the hub has all of them" : "The votes that count";
        var table = new PaperPart.Table(
            caption, ["Bill", "Subject", "When", "League", "Vote"], [11, 30, 22, 17, 20],
            [.. counted.Take(MaxVotes).Select(Row)]);
        return new(person.TitledName, parts.Add(table)) { IsCompact = true };
    }

    private static ImmutableArray<string> Row(RecordedVote vote) =>
    [
        $"{vote.RollCall.Bill.Number}", Cut(vote.RollCall.Subject, MaxSubjectLength),
        $"{California.Date(vote.RollCall.Day)}, {(vote.RollCall.Location[0] == 'C' ? "committee" : "floor")}",
        MotionText.Of(vote.Position!.Value),
        vote.VoteInWords + vote.Verdict switch { Verdict.With => ", with us", Verdict.Against => ", against us", _ => "" },
    ];

    private static ImmutableArray<PaperPart> Line(string label, string text) => string.IsNullOrWhiteSpace(text)
        ? []
        : [new PaperPart.Paragraph([new($"{label}: ", PaperLook.Bold), new(Cut(text.Trim(), MaxListLength))])];

    private static string Cut(string text, int most) =>
        text.Length <= most ? text : $"{text[..Math.Max(1, text.LastIndexOf(' ', most))]} …";
}
