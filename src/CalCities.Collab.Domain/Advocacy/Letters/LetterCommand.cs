using System.Text.Json.Serialization;
using CalCities.Collab.Hearings;
using CalCities.Collab.Legislators;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Letters;

/// <summary>Everything that can be asked of a city's letters on a measure.</summary>
public closed record LetterCommand : ICommand
{
    ImmutableArray<StreamId> ICommand.NeedsFor(StreamId to) =>
        this is StandApart or Begin or Finish or RecordCall && new CityLettersId(to.Key).Bill is var bill
            ?
            [
                bill.Stream, PositionId.Of(bill).Stream, SampleLetterId.Of(bill).Stream, LegislatureId.California.Stream,
                StationeryId.Of(new CityLettersId(to.Key).City).Stream,
            ]
            : [];

    /// <summary>The city has a position of its own, which is not the league's, and by which authority.</summary>
    [Kind("letters.stand-apart")]
    public sealed record StandApart(MotionWords Words, Authority By) : LetterCommand
    {
        /// <summary>The <see cref="OwnPosition.Wording(OwnPosition?)"/> that its writer saw. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }

    /// <summary>The city speaks for the league's position again.</summary>
    [Kind("letters.rejoin")]
    public sealed record Rejoin : LetterCommand;

    /// <summary>A draft to someone, from the league's sample where there is one for the position. City: as its letterhead has it ("City of Davis").</summary>
    [Kind("letters.begin")]
    public sealed record Begin(Addressee To, string City) : LetterCommand;

    /// <summary>An answer to what the text asks, as it is being written.</summary>
    [Kind("letters.fill")]
    public sealed record Fill(int Letter, string Field, string Text) : LetterCommand
    {
        /// <summary>What stood in the field when they began to write; null: whatever stands there is replaced.</summary>
        public string? Was { get; init; }
    }

    [Kind("letters.authorise")]
    public sealed record Authorise(int Letter, Authority By) : LetterCommand;

    /// <summary>Nothing is missing: it can be signed and sent.</summary>
    [Kind("letters.finish")]
    public sealed record Finish(int Letter) : LetterCommand;

    /// <summary>A finished letter that was not sent is a draft again.</summary>
    [Kind("letters.reopen")]
    public sealed record Reopen(int Letter) : LetterCommand;

    [Kind("letters.mark-sent")]
    public sealed record MarkSent(int Letter, DateOnly On) : LetterCommand;

    /// <summary>It was marked as sent by mistake.</summary>
    [Kind("letters.mark-unsent")]
    public sealed record MarkUnsent(int Letter) : LetterCommand;

    /// <summary>"I called" one of the city's legislators about a hearing, without an action alert.</summary>
    [Kind("letters.record-call")]
    public sealed record RecordCall(HearingId Hearing, LegislatorId Legislator) : LetterCommand;

    /// <summary>Takes back one's own call.</summary>
    [Kind("letters.take-back-call")]
    public sealed record TakeBackCall(HearingId Hearing, LegislatorId Legislator) : LetterCommand;
}
