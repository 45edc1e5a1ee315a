using System.Globalization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Counts;

public sealed class ReconsiderationTests
{
    private const string Granted = "[First] hearing set for [04-01-2025]: Failed passage in Committee. Reconsideration granted";

    private static readonly BillId Id = new("202520260AB9");
    private static readonly Venue Housing = new("CX10", Chamber.Assembly, "Housing");

    /// <param name="steps">Each is a day of April and what happened on it.</param>
    [Theory]
    [InlineData("1 fail", false)]
    [InlineData("1 fail, 1 granted", true)]
    [InlineData("1 granted, 1 fail", true)]
    [InlineData("1 fail, 8 granted", true)]
    [InlineData("1 fail, 1 refused", false)]
    [InlineData("1 fail, 1 history", true)]
    [InlineData("1 fail, 2 history", true)]
    [InlineData("1 fail, 1 granted, 1 pass", false)]
    [InlineData("1 fail, 1 granted, 8 fail", false)]
    [InlineData("1 fail, 8 granted, 8 history, 8 fail", false)]
    [InlineData("1 pass, 8 granted", true)]
    [InlineData("1 pass, 1 elsewhere, 2 history", false)]
    public void A_vote_is_the_result_unless_it_was_reconsidered(string steps, bool isOpen)
    {
        var count = CountAfter(steps);

        Assert.Equal((isOpen, isOpen, isOpen), (count.Result is null, count.IsReconsidered, count.Earlier is not null));
    }

    [Fact]
    public void Staff_can_count_again_without_it_and_the_last_roll_call_stands_in_for_a_missing_list_of_members()
    {
        var count = CountAfter("1 fail", again: true);

        Assert.Equal((null, false, 2), (count.Result, count.IsReconsidered, count.Needs!.Ayes));
        Assert.Equal([("Uno Primero", null, Ballot.Aye), ("Dos Segundo", (Ballot?)null, Ballot.No)],
            count.Rows.Select(row => (row.Name, row.Voted, row.Earlier.Single().Ballot)));
    }

    private static VoteCount CountAfter(string steps, bool again = false)
    {
        var place = new BillPlace("Assembly", "Committee", "CX10", "In Committee Process", "Introduced", null, null);
        var bill = BillView.Blank(Id.Stream) with { Number = Id.Number, Place = place };
        foreach (var (index, step) in steps.Split(", ").Select(step => step.Split(' ')).Index())
        {
            var day = new DateOnly(2025, 4, int.Parse(step[0], CultureInfo.InvariantCulture));
            var action = new BillAction(day, index, "Failed passage.  Reconsideration  granted.", null, "Assembly", null, null, null);
            var call = new RollCall(step[1] == "elsewhere" ? "CX15" : "CX10", day, index, index,
                step[1] is "granted" or "refused" ? Granted : "Do pass.", null, 1, 1, 0, step[1] is "pass" or "granted",
                [new("Primero", Ballot.Aye), new("Segundo", Ballot.No)]);
            bill = step[1] == "history"
                ? bill with { History = bill.History.Add(action) }
                : bill with { RollCalls = bill.RollCalls.Add(call) };
        }

        return VoteCount.Of(bill, Housing, SomeLegislators.OfThree.Lookup(), CountView.Empty, again);
    }
}
