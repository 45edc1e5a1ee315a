using System.Text.Json.Serialization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Counts;

public closed record CountCommand : ICommand
{
    ImmutableArray<StreamId> ICommand.NeedsFor(StreamId to) => [new BillId(to.Key).Stream, LegislatureId.California.Stream];

    [Kind("counts.set-lean")]
    public sealed record SetLean(LegislatorId Legislator, Lean Lean) : CountCommand;

    /// <summary>Sets the lean of these members of one party, except those whose lean was set one by one. Unknown takes it back.</summary>
    /// <param name="Party">As the Legislature abbreviates it; empty for members of no known party.</param>
    [Kind("counts.set-party-lean")]
    public sealed record SetPartyLean(string Party, ImmutableArray<LegislatorId> Legislators, Lean Lean) : CountCommand;

    /// <summary>Says why a legislator leans as they do. Lean and Replaces are the lean and the reason that the writer saw.</summary>
    /// <param name="Reason">Empty removes it.</param>
    [Kind("counts.give-reason")]
    public sealed record GiveReason(LegislatorId Legislator, Lean Lean, string Replaces, string Reason) : CountCommand;

    /// <param name="Corrects">The number of the note that this one replaces; null for a new one.</param>
    [Kind("counts.note-meeting")]
    public sealed record NoteMeeting(LegislatorId Legislator, DateOnly Day, string Note, int? Corrects) : CountCommand
    {
        /// <summary>The note that its writer saw. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }

    [Kind("counts.remove-meeting")]
    public sealed record RemoveMeeting(int Number) : CountCommand;

    /// <summary>Says where the bill goes from one committee.</summary>
    /// <param name="After">That committee's code.</param>
    /// <param name="Name">A committee of the same house, or <see cref="BillRoute.Floor"/>. Empty takes the choice back.</param>
    /// <param name="Replaces">The choice that its writer saw.</param>
    [Kind("counts.choose-next")]
    public sealed record ChooseNext(string After, string Name, string Replaces) : CountCommand;
}

/// <summary>How a legislator is expected to vote on the bill, whatever the league asks.</summary>
public enum Lean
{
    Unknown = 0,
    Yes = 1,
    LeaningYes = 2,
    LeaningNo = 3,
    No = 4,
}
