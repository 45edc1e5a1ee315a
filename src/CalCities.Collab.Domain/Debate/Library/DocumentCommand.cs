using System.Text.Json.Serialization;

namespace CalCities.Collab.Library;

/// <summary>Everything that can be asked of a document.</summary>
public closed record DocumentCommand : ICommand
{
    /// <summary>Text: the whole document, which <see cref="Outline"/> numbers.</summary>
    [Kind("library.add-edition")]
    public sealed record AddEdition(EditionHead Head, string Text) : DocumentCommand
    {
        /// <summary>The text of standing policies is divided as <see cref="BookOutline"/> says.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool HasSections { get; init; }

        /// <summary>Staff know that it replaces wording that a vote put into the book.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool OverridesVotes { get; init; }
    }

    /// <summary>A motion on a policy was adopted or corrected, or no longer stands. Only the hub's own rule sends this.</summary>
    [Kind("library.record-vote")]
    public sealed record RecordVote(PolicyVote Vote, bool Stands) : DocumentCommand;

    /// <summary>Applies a held change to the book, or sets it aside. Edition: the one that staff were looking at.</summary>
    [Kind("library.settle-change")]
    public sealed record SettleChange(int Change, int Edition, bool Applies) : DocumentCommand;
}
