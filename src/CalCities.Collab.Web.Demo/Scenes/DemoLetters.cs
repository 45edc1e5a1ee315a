using CalCities.Collab.BillNumbers;
using CalCities.Collab.Cities;
using CalCities.Collab.Letters;
using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Demo.Scenes;

/// <summary>Staff's sample letter on a bill, and the letters that cities send on the days after.</summary>
/// <param name="To">Left out, the committee that has the bill.</param>
/// <param name="League">The text of the league's own letter, if it sends one.</param>
internal sealed record DemoLetters(
    BillId Bill, DateTimeOffset At, string Sample, Addressee? To, ImmutableArray<DemoAnswer> Answers, ImmutableArray<MemberId> Writers,
    string League = "")
    : IDemoScene
{
    private const int Days = 8;

    /// <summary>Each city has a legislative platform that its council adopted.</summary>
    private static readonly Authority Platform = new(AuthorityKind.Platform, new(2025, 1, 21));

    public IEnumerable<DemoAct> Play(DemoContent content)
    {
        var to = To ?? CommitteeOfBill(content);
        var sample = new DemoAct(At, Cast.Staff, SampleLetterId.Of(Bill).Stream, new SampleCommand.Write(Sample));
        // Letters need the position, which a rule takes from the Board's vote.
        return OfLeague(to).Prepend(sample).Select(act => act with { WaitsForRules = true })
            .Concat(Writers.SelectMany((writer, place) => Letter(to, writer, place)));
    }

    private Addressee CommitteeOfBill(DemoContent content)
    {
        var code = content.Bills.First(bill => bill.Bill == Bill).Observation(content).Place.Location;
        var committee = content.Committees.First(one => one.Code == code).Committee;
        return new(AddresseeKind.Committee, committee.Code, $"{committee.House} {committee.Name} Committee");
    }

    private IEnumerable<DemoAct> OfLeague(Addressee to)
    {
        LetterCommand[] commands = League == "" ? [] :
        [
            new LetterCommand.Begin(to, Letterhead.Usual.League),
            new LetterCommand.Fill(1, LetterText.FieldsOf(LetterText.BlankOfLeague)[0].Name, League),
            new LetterCommand.Fill(1, LetterText.Signer, Cast.PersonaOf(Cast.Staff).Office),
            new LetterCommand.Finish(1),
            new LetterCommand.MarkSent(1, California.Day(At)),
        ];
        return commands.Select(command => new DemoAct(At, Cast.Staff, CityLettersId.Of(CityLettersId.League, Bill).Stream, command));
    }

    private IEnumerable<DemoAct> Letter(Addressee to, MemberId writer, int place)
    {
        var (persona, day) = (Cast.PersonaOf(writer), 1 + (place % Days));
        var at = DemoCalendar.Shift(At, day, new(9 + (day * 3 % 8), day * 7));
        LetterCommand[] commands =
        [
            new LetterCommand.Begin(to, CityTitle.Of(persona.City!)),
            .. Answers.Select(answer => new LetterCommand.Fill(1, answer.Field, answer.Texts[place % answer.Texts.Length])),
            new LetterCommand.Fill(1, LetterText.Signer, persona.Office),
            new LetterCommand.Authorise(1, Platform),
            new LetterCommand.Finish(1),
            new LetterCommand.MarkSent(1, California.Day(at)),
        ];
        return commands.Select(command => new DemoAct(at, writer, CityLettersId.Of(CityId.OfName(persona.City!), Bill).Stream, command));
    }
}

/// <summary>What cities write into one field of the sample, by turns.</summary>
internal sealed record DemoAnswer(string Field, ImmutableArray<string> Texts);
