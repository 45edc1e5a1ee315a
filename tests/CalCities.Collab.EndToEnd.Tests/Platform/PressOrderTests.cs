using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using Microsoft.Playwright;
using static CalCities.Collab.OnPage;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>One member's ballots from two devices and the clerk's entries for her, through relays that delay, reorder and repeat.</summary>
[Collection(nameof(SecondLane))]
public sealed class PressOrderTests(SmallDemo hub, Chromium chromium)
{
    /// <summary>
    /// Holds every press and entry on its way to the hub, by HTTP or over the circuit, until the test lets it through. A call that is
    /// cut has failed as far as its page knows, and can still arrive. A laptop at "?slow" has no circuit until it is let go.
    /// </summary>
    private const string Relay = """
        const calls = [], { fetch } = window;
        const hold = send => new Promise((answer, fail) => calls.push({ send, answer, fail, isOpen: true }));
        const circuit = location.search === '?slow' && new Promise(go => { window.letGo = go; });
        window.fetch = async (to, how) => {
          if (to === '/presses') return hold(() => fetch(to, { ...how, signal: null }));
          await circuit;
          return fetch(to, how);
        };
        addEventListener('DOMContentLoaded', () => {
          const { prototype } = DotNet.DotNetObject, invoke = prototype.invokeMethodAsync;
          prototype.invokeMethodAsync = function (method, ...values) {
            const send = () => invoke.call(this, method, ...values);
            return method === 'ReceivePresses' ? hold(send) : send();
          };
        });
        const settle = () => new Promise(go => setTimeout(go));
        const tryAgain = async () => { for (const act of (await import('./circuit.js')).connection.onReconnect) act(); await settle(); };
        async function pass(call) {
          call?.answer(await call.send());
          if (call) call.isOpen = false;
          await settle();
        }
        window.relay = {
          pass: place => pass(calls[place % calls.length]),
          async cut() {
            for (const call of calls) Object.assign(call, { isOpen: false }).fail(new Error('The connection was lost.'));
            await settle();
            await tryAgain();
          },
          async drain() {
            await tryAgain();
            while (calls.some(call => call.isOpen)) await pass(calls.find(call => call.isOpen));
            return !Object.keys(sessionStorage).some(key => key.startsWith('unanswered'));
          },
          async passAllAgain() { for (const call of calls.splice(0)) await call.send(); },
        };
        """;

    private static readonly MemberId Member = SmallCommittee.Members[0];

    [Fact]
    public async Task Her_last_choice_stands_in_every_story_or_she_is_asked()
    {
        await using var committee = await SmallCommittee.Found(hub.Address);
        await committee.Meet(SmallCommittee.Moment.RollCall);
        await using var phone = await Enter(Member.Value, committee);
        await using var laptop = await Enter(Member.Value, committee);
        await using var clerk = await Enter(SmallCommittee.Clerk, committee);
        laptop.Forgive("status of 409");   // A press that HTTP doesn't record is left to the circuit.
        var stories = Effort.Of(gate: 12, full: 150);

        for (var vote = 1; vote <= stories; vote++)
        {
            var random = new Random(vote);
            var isByHttp = vote % 3 == 0;
            if (isByHttp)
                await laptop.Page.GotoAsync($"/meetings/{committee.Meeting}?slow");
            Visitor[] devices = vote % 4 == 1 ? [phone] : [phone, laptop, clerk];
            var (last, choice) = await PressAtRandom(vote, devices, random);

            if (isByHttp)
                await laptop.Page.EvaluateAsync("letGo()");
            await laptop.SendsPresses();
            random.Shuffle(devices);
            foreach (var device in devices)
                await Polling.Until("no press waits", () => device.Page.EvaluateAsync<bool>("relay.drain()"));
            foreach (var device in devices)
                await device.Page.EvaluateAsync("relay.passAllAgain()");

            var standing = (await committee.News()).OfType<MeetingEvent.Voted>().Last().Choice;
            TestContext.Current.TestOutputHelper?.WriteLine($"Vote {vote}: {choice} was last, and {standing} stands.");
            if (devices.Length == 1)
            {
                Assert.Equal(choice, standing);
                await Expect(Part(phone, "Vote").GetByRole(AriaRole.Alert)).ToHaveCountAsync(0);
            }
            else if (standing != choice)
            {
                var asked = last == clerk ? $"{choice} not recorded" : $"{standing} stands until you answer";
                await Expect(last.Page.Locator("main")).ToContainTextAsync(asked);
            }

            await committee.Do(new MeetingCommand.VoidVote(vote, "Once more"));
            if (vote < stories)
                await committee.Do(new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        }

        foreach (var visitor in new[] { phone, laptop, clerk })
            await visitor.Leave();

        async Task<(Visitor, Choice)> PressAtRandom(int vote, Visitor[] devices, Random random)
        {
            foreach (var device in devices)
                await Expect(Part(device, "Vote").First).ToHaveAttributeAsync("data-open-vote", $"{vote}");
            await Expect(clerk.Page.Locator($"[data-vote='{vote}'] fieldset:enabled")).ToBeVisibleAsync();
            var (last, choice) = (phone, Choice.Yes);
            for (var presses = random.Next(2, 6); presses > 0; presses--)
            {
                (last, choice) = (devices[random.Next(devices.Length)], (Choice)random.Next(3));
                await Click(last, last == clerk ? [$"[data-seat={Member}]", $"[data-answer={choice}]"] : [$"[data-name$='of {choice}']"]);
                var device = devices[random.Next(devices.Length)];
                await device.Page.EvaluateAsync(random.GetItems(["0", "relay.cut()", $"relay.pass({random.Next(9)})"], 1)[0]);
            }

            return (last, choice);
        }
    }

    [Fact]
    public async Task A_spoken_vote_that_waits_when_the_clerk_s_tab_closes_is_sent_by_her_next_tab()
    {
        await using var committee = await SmallCommittee.Found(hub.Address);
        await committee.Meet(SmallCommittee.Moment.RollCall);
        await using var clerk = await Enter(SmallCommittee.Clerk, committee);
        await Expect(clerk.Page.Locator("[data-vote] fieldset:enabled")).ToBeVisibleAsync();
        await Click(clerk, [$"[data-seat={Member}]", "[data-answer=No]"]);

        var next = await clerk.Page.Context.NewPageAsync();
        await clerk.Page.CloseAsync();
        await next.GotoAsync($"/meetings/{committee.Meeting}");

        Assert.Equal([new MeetingEvent.Voted(1, Member, Choice.No) { HasBlindReceipt = true }], await committee.WaitForNews());
        await committee.VoidFirstVote();
    }

    /// <summary>By script, since the guard against double presses would have each wait.</summary>
    private static async Task Click(Visitor who, string[] buttons) => await who.Page.EvaluateAsync(
        "buttons => { for (const button of buttons) document.querySelector(`${button}:not(#live[hidden] *)`).click(); }", buttons);

    private async Task<Visitor> Enter(string persona, SmallCommittee committee)
    {
        var visitor = await chromium.Visit(hub.Address, new(ReadsWhilePrerendering: true));
        await visitor.SignIn(persona, "/health/live");
        await visitor.Page.AddInitScriptAsync(Relay);
        await visitor.Page.GotoAsync($"/meetings/{committee.Meeting}");
        await visitor.SendsPresses();
        return visitor;
    }
}
