using System.Text.Json.Serialization;
using CalCities.Collab.Hearings;
using CalCities.Collab.Legislators;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Letters;

/// <summary>Everything that can have happened to a city's letters on a measure. Kinds are added, never changed: the log keeps them for ever.</summary>
public closed record LetterEvent
{
    /// <summary>Print: the latest version that the hub knew of.</summary>
    [Kind("letters.stood-apart.v1")]
    public sealed record StoodApart(string Number, MotionWords Words, Authority Authority, string Print, Byline By) : LetterEvent, ISigned;

    [Kind("letters.rejoined.v1")]
    public sealed record Rejoined(Byline By) : LetterEvent, ISigned;

    /// <summary>Letters of a city on a measure count from 1. IsOwn: it speaks for the city's own position, not the league's.</summary>
    [Kind("letters.begun.v1")]
    public sealed record Begun(int Letter, string Number, Addressee To, MotionWords Words, bool IsOwn, string Text, string City, Byline By)
        : LetterEvent, ISigned
    {
        /// <summary>The letter whose answers and authority go on in this one, 0 for none; not told before 2026-12-17: then the last one's did.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public int? Like { get; init; }
    }

    [Kind("letters.filled.v1")]
    public sealed record Filled(int Letter, string Field, string Text) : LetterEvent;

    [Kind("letters.authorised.v1")]
    public sealed record Authorised(int Letter, Authority Authority) : LetterEvent;

    [Kind("letters.finished.v1")]
    public sealed record Finished(int Letter, Citation Cites, Byline By) : LetterEvent, ISigned;

    [Kind("letters.reopened.v1")]
    public sealed record Reopened(int Letter, Byline By) : LetterEvent, ISigned;

    [Kind("letters.sent.v1")]
    public sealed record Sent(int Letter, Addressee To, DateOnly On, Byline By) : LetterEvent, ISigned;

    [Kind("letters.unsent.v1")]
    public sealed record Unsent(int Letter, Byline By) : LetterEvent, ISigned;

    /// <param name="Words">The position that the call spoke for.</param>
    /// <param name="IsOwn">That was the city's own position, not the league's.</param>
    [Kind("letters.call-recorded.v1")]
    public sealed record CallRecorded(HearingId Hearing, LegislatorId Legislator, MotionWords Words, bool IsOwn, Byline By)
        : LetterEvent, ISigned;

    [Kind("letters.call-taken-back.v1")]
    public sealed record CallTakenBack(HearingId Hearing, LegislatorId Legislator) : LetterEvent;
}

/// <summary>To whom a letter goes.</summary>
public enum AddresseeKind
{
    /// <summary>A committee of the Legislature.</summary>
    Committee = 0,
    /// <summary>All members of a house, before it votes.</summary>
    Floor = 1,
    /// <summary>Asked to sign or to veto.</summary>
    Governor = 2,
    /// <summary>Whom staff named for a measure that they entered, such as an agency. Its code is empty.</summary>
    Named = 3,
}

/// <summary>Code: the committee's or floor's in the Legislature's extract, empty for the Governor. Name as it reads: "Assembly Local Government Committee", "Senate", "Governor".</summary>
public sealed record Addressee(AddresseeKind Kind, string Code, string Name)
{
    /// <summary>"the Senate", but "CalRecycle".</summary>
    public string InSentence() => Kind == AddresseeKind.Named ? Name : $"the {Name}";

    /// <summary>How requests and a city's record name them: by their code, or by name if they have none.</summary>
    public string Body() => Code == "" ? InSentence() : Code;

    /// <summary>A committee has one code, and names as its sources have them.</summary>
    public bool IsSameAs(Addressee other) =>
        (Kind, Code) == (other.Kind, other.Code) && (Kind != AddresseeKind.Named || Name == other.Name);

    /// <summary>From a name with an address below it.</summary>
    public static Addressee Named(string recipient) => new(AddresseeKind.Named, "", recipient.Split('\n')[0]);
}

/// <summary>By what a city may speak without its council's vote on the very letter, or with it.</summary>
public enum AuthorityKind
{
    /// <summary>The legislative platform that its council adopted.</summary>
    Platform = 0,
    /// <summary>An action of its council on this measure.</summary>
    Council = 1,
}

/// <summary>The city's own authority for what it says, and the day on which its council gave it.</summary>
public sealed record Authority(AuthorityKind Kind, DateOnly On);

/// <summary>What a letter is on: the measure as it was when the letter was finished. Print: the version's id, its action ("Amended Senate") and day; empty where none was known.</summary>
public sealed record Citation(string Number, string Authors, string Subject, string Print, string Action, DateOnly? Printed)
{
    /// <summary>The city's own legislators, who get a copy; null where the hub knew of none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Copies { get; init; }

    /// <summary>Null in letters that were finished before the hub printed one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public LetterHeading? Heading { get; init; }

    /// <summary>What the letter calls a measure whose number its recipient wouldn't know.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Name { get; init; }
}
