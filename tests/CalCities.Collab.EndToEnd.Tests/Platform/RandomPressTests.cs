using System.Text.Json;
using CalCities.Collab.Api;
using CalCities.Collab.Meetings;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;

namespace CalCities.Collab;

/// <summary>Presses at random moments from the first paint on, on a line that is slow, loses messages and is cut, with reloads.</summary>
[Collection(nameof(SecondLane))]
public sealed class RandomPressTests(SmallDemo hub, Chromium chromium)
{
    private const int Posts = 13, Choices = 4;
    private const string Post = "[data-local=post]", Sounding = "#card-motion-1 .option", Ballot = ".ballots .green";

    /// <summary>Takes the steps in sessionStorage's "plan", and lists in "refused" the buttons whose press was refused in words.</summary>
    private const string Person = """
        const read = key => JSON.parse(sessionStorage[key] ?? '[]'), write = (key, value) => sessionStorage[key] = JSON.stringify(value);
        const shown = selector => document.querySelector(`:is(${selector}):not([hidden] *)`);
        const pause = ms => new Promise(go => setTimeout(go, ms));
        const until = async holds => { do await new Promise(requestAnimationFrame); while (!holds()); };
        const { send } = WebSocket.prototype, { set } = Object.getOwnPropertyDescriptor(WebSocket.prototype, 'onmessage');
        const delay = Number(sessionStorage.delay);
        let socket;
        WebSocket.prototype.send = function (data) {
          socket = this;
          setTimeout(() => this.loses === 'calls' || this.readyState !== WebSocket.OPEN || send.call(this, data), delay);
        };
        Object.defineProperty(WebSocket.prototype, 'onmessage', {
          set(hear) { set.call(this, message => setTimeout(() => this.loses || hear(message), delay)); },
        });
        const refuse = step => write('refused', [...new Set([...read('refused'), step])]);
        const refusals = new MutationObserver(() => {
          if (shown('#post-p1 .refusal')) refuse('#post-p1 [data-key=agree]');
          if (shown('#notes')?.textContent.includes('still loading, so nothing was done')) refuse('[data-local=post]');
        });
        refusals.observe(document, { childList: true, subtree: true });

        (async () => {
          for (let plan; (plan = read('plan')).length;) {
            const [{ wait, step }, ...rest] = plan;
            await until(() => shown('[data-press]'));
            await pause(wait);
            // A page may reload itself during this wait, so the step stays in the plan until then.
            if (!['reload', 'calls', 'answers'].includes(step)) await until(() => shown(step));
            write('plan', rest);
            if (step === 'reload') return location.reload();
            if (step === 'calls' || step === 'answers') {
              if (socket) setTimeout(cut => cut.close(), 400, Object.assign(socket, { loses: socket.loses ?? step }));
              continue;
            }
            if (step.includes('local=post')) shown('.composer textarea').value = 'Said once.';
            shown('.stopped')?.remove();
            shown(step).click();
            if (shown('.stopped')) refuse(step);
          }
          await until(() => !Object.keys(sessionStorage).some(key => key.startsWith('unanswered')));
          refusals.disconnect();
          document.documentElement.dataset.finished = '';
        })();
        """;

    /// <summary>Of 20 presses each.</summary>
    private static int Rounds => Effort.Of(gate: 2, full: 25);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Each_press_is_recorded_once_or_refused_in_words()
    {
        await using var committee = await SmallCommittee.Found(hub.Address);
        await committee.Meet(SmallCommittee.Moment.RollCall);
        await using var author = await (await HubSession.SignIn(hub.Address, "eq-vice-chair")).Connect(Cancel);
        await using var visitor = await chromium.Visit(hub.Address, new(ReadsWhilePrerendering: true));
        await visitor.SignIn(SmallCommittee.Members[0].Value, "/help");
        await visitor.Page.AddInitScriptAsync(Person);
        string[] presses =
            [.. Enumerable.Range(1, Posts).Select(i => Agree($"p{i}")), .. Enumerable.Range(0, Choices).Select(Pick), Sounding, Post];

        for (var round = 1; round <= Rounds; round++)
        {
            var (random, thread) = (new Random(round), await NewThread(author));
            await Start(visitor, $"/threads/{thread}", presses, random);
            await Send(author, thread, new ThreadCommand.Edit(new("p1"), "Other words.", []));
            var refused = await Refused(visitor);
            Assert.Equal(presses.Order(StringComparer.Ordinal), refused.Concat(await Recorded(thread)).Order(StringComparer.Ordinal));

            await Start(visitor, $"/meetings/{committee.Meeting}", [Ballot], random);
            var refusedBallots = await Refused(visitor);
            Assert.Equal([Ballot], refusedBallots.Concat((await committee.News()).OfType<MeetingEvent.Voted>().Select(_ => Ballot)));
            TestContext.Current.TestOutputHelper?.WriteLine($"Round {round} refused: {string.Join(", ", refused.Concat(refusedBallots))}");
            await committee.Do(new MeetingCommand.VoidVote(round, "Once more"));
            if (round < Rounds)
                await committee.Do(new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        }
    }

    private static string Agree(string post) => $"#post-{post} [data-key=agree]";

    private static string Pick(int choice) => $"#card-poll-1 .option:nth-child({choice + 1})";

    private static async Task Start(Visitor visitor, string page, string[] presses, Random random)
    {
        string[] steps = [.. presses, .. random.GetItems(["calls", "answers", "answers", "reload"], 1 + (presses.Length / 8))];
        random.Shuffle(steps);
        var longest = 20_000 / (steps.Length + 5);
        var plan = JsonSerializer.Serialize(steps.Select(step => new { step, wait = random.Next(4) == 0 ? 0 : random.Next(longest) }));
        TestContext.Current.TestOutputHelper?.WriteLine($"{page}: {plan}");
        await visitor.Page.EvaluateAsync(
            "set => { Object.assign(sessionStorage, set); }", new { plan, delay = random.Next(150), refused = "[]" });
        await visitor.Page.GotoAsync(page, new() { WaitUntil = Microsoft.Playwright.WaitUntilState.Commit });
    }

    private static async Task<string[]> Refused(Visitor visitor)
    {
        await visitor.Page.Locator("html[data-finished]").WaitForAsync();
        return await visitor.Page.EvaluateAsync<string[]>("JSON.parse(sessionStorage.refused)");
    }

    private static async Task Send(HubClient client, ThreadId thread, ThreadCommand command) =>
        Assert.Equal(ExecuteAnswer.Recorded, (await client.Execute(thread.Stream, Guid.NewGuid().ToString("N"), command, Cancel)).Outcome);

    private async Task<ThreadId> NewThread(HubClient author)
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "Random presses");
        for (var i = 1; i <= Posts; i++)
            await Send(author, thread, new ThreadCommand.Post(new($"p{i}"), null, null, Stance.None, $"Point {i}.", []));
        await Send(author, thread, new ThreadCommand.Propose(null, new(null, "", "Ask the county to pay")));
        await Send(author, thread, new ThreadCommand.OpenPoll("Which?", PollKind.SeveralChoices, ["Glass", "Paper", "Cans", "Food"]));
        return thread;
    }

    /// <summary>The button of each event that the member has in the log. A poll's answer has all picks so far.</summary>
    private async Task<List<string>> Recorded(ThreadId thread)
    {
        var log = await hub.Grains.GetGrain<IThreadGrain>(thread.Value).ReadAfter(0);
        List<string> buttons = [];
        foreach (var recorded in log.Events.Where(one => one.Actor.Member == SmallCommittee.Members[0] && one.Version > 1))
        {
            buttons.Add(recorded.Event switch
            {
                ThreadEvent.Agreed agreed => Agree(agreed.Post.Value),
                ThreadEvent.PollAnswered answer => answer.Picks.Select(Pick).Single(pick => !buttons.Contains(pick)),
                ThreadEvent.Sounded { Answer: ProposalAnswer.Can } => Sounding,
                ThreadEvent.Posted { Body: "Said once." } => Post,
                var other => $"{other}",
            });
        }

        return buttons;
    }
}
