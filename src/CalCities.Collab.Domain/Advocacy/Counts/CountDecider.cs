using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Counts;

public sealed class CountDecider : IDecider<CountView, CountCommand, CountEvent>
{
    /// <summary>Forty changes for each of 120 legislators.</summary>
    public const int MaxLeans = 4_800;

    public static CountView Initial => CountView.Empty;

    public static int FoldVersion => 1;

    public static Decision<CountEvent> Decide(CountView state, CountCommand command, Circumstances given)
    {
        var set = (CountCommand.SetLean)command;
        if (given.Actor is not Actor.Person by || !CountRights.SetLean.Allows(Relations.Of(by)))
            return CountRefusals.OnlyStaff;
        if (given.Fact<BillFact>(new BillId(given.To.Key).Stream) is null)
            return CountRefusals.NoSuchBill;
        if (LegislatureFact.In(given).Find(set.Legislator) is null || !Enum.IsDefined(set.Lean))
            return CountRefusals.BadLean;
        if (set.Lean == (state.Of(set.Legislator)?.Lean ?? Lean.Unknown))
            return Decision<CountEvent>.Accept();
        if (state.Leans.Length >= MaxLeans)
            return CountRefusals.TooMany;
        return new CountEvent.LeanSet(set.Legislator, set.Lean, Byline.Of(by.Standing, GroupId.Board));
    }

    public static CountView Fold(CountView state, Recorded<CountEvent> recorded) => CountView.Fold(state, recorded);
}
