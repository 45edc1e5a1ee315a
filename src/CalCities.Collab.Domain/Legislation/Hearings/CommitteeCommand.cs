using System.Text.Json.Serialization;

namespace CalCities.Collab.Hearings;

/// <summary>Everything that can be asked of a committee of the Legislature.</summary>
public closed record CommitteeCommand : ICommand
{
    public ImmutableArray<StreamId> Needs => [];

    /// <summary>Staff confirm or correct how it takes letters in this session. Page: where the committee says so, or empty.</summary>
    [Kind("hearings.set-letter-rule")]
    public sealed record SetLetterRule(LetterDay Day, TimeOnly Hour, ListedWords Lists, string Page) : CommitteeCommand
    {
        /// <summary>The rule in words, as the sender saw it. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }
}
