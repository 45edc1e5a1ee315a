using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;

namespace CalCities.Collab.Hearings.Rolls;

/// <summary>A press as hearing-roll.js queued it: a member's vote, or the roll's result with the count that was on the screen.</summary>
public sealed record RollPress(
    string Id, string Bill, int Round, string Answer, string? Member, string? Name, int? Ayes, int? Noes, string? Words)
{
    /// <summary>An answer that is none of the choices becomes a value that the hearing refuses.</summary>
    internal HearingCommand ToCommand() => Member is null
        ? new HearingCommand.ReportRoll(new(Bill), Round, Result)
        : new HearingCommand.MarkVote(new(Bill), Round, Member, Vote);

    internal string InWords() => $"{new BillId(Bill).Number}: {(Member is null ? Result.InWords() : $"{Name} {Vote.AsVerb()}")}";

    private Ballot Vote => Enum.TryParse<Ballot>(Answer, out var ballot) ? ballot : (Ballot)(-1);

    private Moment Result => new(Enum.TryParse<MomentKind>(Answer, out var kind) ? kind : MomentKind.ItemUp, Ayes, Noes, Words ?? "");
}
