using System.Text.Json.Serialization;

namespace CalCities.Collab.Threads.Proposals;

/// <summary>How many gave each answer to a proposed motion's present version, and how many answered only an earlier one.</summary>
public sealed record SoundingCounts(int Can, int OnlyWithChange, int Cannot, int OnEarlierVersions)
{
    private static readonly Memo<int, SoundingCounts> Known = new();

    /// <summary>The API sends this record, without the total.</summary>
    [JsonIgnore]
    public int Total => Can + OnlyWithChange + Cannot;

    /// <summary>"Yes 3, Needs a change 0, No 2"</summary>
    public string InWords() => string.Join(", ", Enum.GetValues<ProposalAnswer>().Zip([Can, OnlyWithChange, Cannot],
        (answer, count) => FormattableString.Invariant($"{StanceWords.Name(answer)} {count}")));

    public static SoundingCounts Of(Proposal proposal) => Known.Get(proposal.Soundings, proposal.Version, version => new(
        proposal.Answered(ProposalAnswer.Can).Count(), proposal.Answered(ProposalAnswer.OnlyWithChange).Count(),
        proposal.Answered(ProposalAnswer.Cannot).Count(), proposal.Soundings.Values.Count(sounding => sounding.Version != version)));
}
