namespace CalCities.Collab.Live.Presses;

/// <summary>Batches as a browser sends them over a bad connection: again, late, and while an earlier try still runs.</summary>
[Quick]
public sealed class PressSequenceTests
{
    private static readonly Refusal No = new("No", "No.");
    private static readonly Outcome Recorded = new Outcome.Recorded(1, 1);

    private readonly Dictionary<string, Task<Outcome>> outcomes = new(StringComparer.Ordinal);
    private readonly List<string> sent = [];
    private readonly List<(string Id, Refusal? Refusal)> shown = [];
    private readonly PressSequence sequence;

    public PressSequenceTests() => sequence = new PressSequence(Send, (press, refusal) => shown.Add((press.Id!, refusal)));

    [Fact]
    public async Task A_batch_that_comes_again_gets_the_same_answers_and_nothing_is_decided_twice()
    {
        Decide("a", new Outcome.Refused(No));
        Assert.Equal([No, null], await sequence.Receive([Named("a"), Named("b")]));
        Decide("a", Recorded);

        Assert.Equal([No, null, null], await sequence.Receive([Named("a"), Named("b"), Named("c")]));

        Assert.Equal(["a", "b", "c"], sent);
        Assert.Equal([("a", No), ("b", null), ("c", null)], shown);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_press_without_a_decision_holds_back_those_after_it_and_is_sent_again(bool isTooFast)
    {
        Decide("b", isTooFast ? new Outcome.Refused(KernelRefusals.TooFast) : new Outcome.Unknown());
        Assert.Equal([null], await sequence.Receive([Named("a"), Named("b"), Named("c")]));
        Decide("b", Recorded);

        Assert.Equal([null, null], await sequence.Receive([Named("b"), Named("c")]));

        Assert.Equal(["a", "b", "b", "c"], sent);
        Assert.Equal([("a", null), ("b", null), ("c", null)], shown);
    }

    [Fact]
    public async Task A_second_try_waits_for_the_first_and_passes_none_of_its_presses()
    {
        var slow = new TaskCompletionSource<Outcome>();
        outcomes["a"] = slow.Task;
        var first = sequence.Receive([Named("a")]);
        var second = sequence.Receive([Named("a"), Named("b")]);
        Assert.Equal(["a"], sent);

        slow.SetResult(new Outcome.Refused(No));

        Assert.Equal([No], await first);
        Assert.Equal([No, null], await second);
        Assert.Equal(["a", "b"], sent);
    }

    [Fact]
    public async Task The_refusal_of_a_press_that_a_later_one_has_replaced_is_not_shown()
    {
        Decide("a", new Outcome.Refused(No));
        await sequence.Receive([Named("b") with { Earlier = ["a"] }]);

        Assert.Equal([null], await sequence.Receive([Named("a")]));

        Assert.Equal([("b", null)], shown);
    }

    [Fact]
    public async Task Only_the_undo_of_a_recorded_press_is_sent()
    {
        Decide("a", new Outcome.Refused(No));
        Press[] presses = [Named("a"), Named("b"), Named("undo-a") with { Undoes = "a" }, Named("undo-b") with { Undoes = "b" }];

        Assert.Equal([No, null, PressRefusals.NothingToUndo, null], await sequence.Receive(presses));

        Assert.Equal(["a", "b", "undo-b"], sent);
    }

    [Fact]
    public async Task Only_the_latest_decisions_are_remembered()
    {
        await sequence.Receive(Enumerable.Range(0, PressSequence.MaxRemembered + 1).Select(number => Named($"{number}")));
        sent.Clear();

        await sequence.Receive([Named("1"), Named("0")]);

        Assert.Equal(["0"], sent);
    }

    private static Press Named(string id) => Pressing.Of("{}", id);

    private void Decide(string id, Outcome outcome) => outcomes[id] = Task.FromResult(outcome);

    private Task<Outcome> Send(Press press)
    {
        sent.Add(press.Id!);
        return outcomes.GetValueOrDefault(press.Id!) ?? Task.FromResult(Recorded);
    }
}
