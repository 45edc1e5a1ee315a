using CalCities.Collab.Live.Presses;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Live;

[Quick]
public sealed class SendingTests
{
    [Fact]
    public async Task Pressing_again_when_nobody_knows_what_came_of_it_is_the_same_command_lists_and_all_and_something_else_is_another()
    {
        var (sending, sent) = (new Sending(), new List<CommandId>());

        Assert.False(await Add("Map"));
        Assert.False(await Add("Map"));
        Assert.False(await Add("Budget"));

        Assert.Equal((sent[0], false), (sent[1], sent[1] == sent[2]));

        Task<bool> Add(string attachment) => sending.Send(
            new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "The air", null, null, [new Attachment(attachment, "https://davis.example/a.pdf")])),
            (id, _) =>
            {
                sent.Add(id);
                return Task.FromResult<Outcome>(new Outcome.Unknown());
            }, "Added.");
    }

    [Fact]
    public async Task Another_command_waits_for_the_one_under_way_and_the_same_one_is_not_sent_twice()
    {
        var line = new HeldLine();

        var (first, again, next) = (line.Call(1), line.Call(1), line.Call(2));
        Assert.False(await again);
        Assert.Equal([1], line.Sent);
        line.Answer.SetResult(HeldLine.Recorded);

        Assert.Equal((true, true), (await first, await next));
        Assert.Equal([1, 2], line.Sent);
        Assert.Equal((false, null, "Item 2 is up."), (line.Sending.IsUnderWay, line.Sending.Refusal, line.Sending.Done));
    }

    [Fact]
    public async Task A_refusal_can_still_be_read_after_the_command_that_waited_for_it_and_goes_with_the_next_press()
    {
        var line = new HeldLine();

        var (first, next) = (line.Call(1), line.Call(2));
        line.Answer.SetResult(new Outcome.Refused(new("Taken", "Item 1 was taken up.")));

        Assert.Equal((false, true), (await first, await next));
        Assert.Equal("Item 1 was taken up.", line.Sending.Refusal);
        Assert.True(await line.Call(3));
        Assert.Null(line.Sending.Refusal);
    }

    /// <summary>Holds back the answer to the first command.</summary>
    private sealed class HeldLine
    {
        public static Outcome Recorded { get; } = new Outcome.Recorded(1, 1);

        public Sending Sending { get; } = new();
        public TaskCompletionSource<Outcome> Answer { get; } = new();
        public List<int> Sent { get; } = [];

        public Task<bool> Call(int item) => Sending.Send(new MeetingCommand.CallItem(item), (_, _) =>
        {
            Sent.Add(item);
            return Sent.Count == 1 ? Answer.Task : Task.FromResult(Recorded);
        }, $"Item {item} is up.");
    }
}
