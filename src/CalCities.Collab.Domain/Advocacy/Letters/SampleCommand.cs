using System.Text.Json.Serialization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Letters;

/// <summary>Everything that can be asked of a sample letter.</summary>
public closed record SampleCommand : ICommand
{
    ImmutableArray<StreamId> ICommand.NeedsFor(StreamId to) => [new BillId(to.Key).Stream, PositionId.Of(new(to.Key)).Stream];

    /// <summary>Staff write it anew for the position in force: Markdown, whose fields stand in braces (<see cref="LetterText"/>).</summary>
    [Kind("letters.write-sample")]
    public sealed record Write(string Text) : SampleCommand
    {
        /// <summary>The sample that its writer saw. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }
}
