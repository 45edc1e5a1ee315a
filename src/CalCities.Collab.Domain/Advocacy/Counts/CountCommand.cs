using System.Collections.Immutable;
using CalCities.Collab.Bills;
using CalCities.Collab.Kernel;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Counts;

[GenerateSerializer, Alias("counts.command")]
public abstract record CountCommand : ICommand
{
    private CountCommand() { }

    ImmutableArray<StreamId> ICommand.NeedsAt(StreamId to) => [new BillId(to.Key).Stream, LegislatureId.California.Stream];

    [GenerateSerializer, Immutable, Alias("counts.set-lean")]
    public sealed record SetLean(LegislatorId Legislator, Lean Lean) : CountCommand;
}

/// <summary>How a legislator is expected to vote on the bill, whatever the league asks.</summary>
[GenerateSerializer, Alias("counts.lean")]
public enum Lean
{
    Unknown = 0,
    Yes = 1,
    LeaningYes = 2,
    LeaningNo = 3,
    No = 4,
}
