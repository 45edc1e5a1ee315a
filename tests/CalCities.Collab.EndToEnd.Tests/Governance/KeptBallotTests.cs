using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using Microsoft.Playwright;
using static CalCities.Collab.OnPage;
using static CalCities.Collab.SmallCommittee;

namespace CalCities.Collab;

/// <summary>A ballot that got no answer is cast later as it was pressed, or the page says that it was not recorded.</summary>
[Long]
public sealed class KeptBallotTests(SmallDemo hub, Chromium chromium) : IClassFixture<SmallDemo>
{
    private static readonly MemberId Member = SmallCommittee.Members[0];

    [Fact]
    public async Task The_last_press_before_a_reload_is_cast_once_and_can_be_changed()
    {
        await using var committee = await Found(hub.Address);
        await using var phone = await AtTheBallot(committee, hub.Address);

        await PressUnanswered(phone, "Abstain");
        await PressUnanswered(phone, "Yes");
        await Look(phone, "ballot-unanswered");
        await phone.Page.ReloadAsync();

        await Assertions.Expect(Receipt(phone)).ToContainTextAsync("Recorded: Yes.");
        await NothingIsKept(phone);
        await Press(phone, "No");
        await Assertions.Expect(Receipt(phone)).ToContainTextAsync("Recorded: No.");
        await Assertions.Expect(Receipt(phone)).ToBeVisibleAsync();
        Assert.Equal([Voted(Choice.Yes), Voted(Choice.No)], await committee.News());
        await phone.Leave();
    }

    [Fact]
    public async Task It_never_takes_the_place_of_a_choice_made_elsewhere_since()
    {
        await using var committee = await Found(hub.Address);
        await using var phone = await AtTheBallot(committee, hub.Address);

        await PressUnanswered(phone, "Yes");
        await committee.Do(new MeetingCommand.Cast(1, Member, Choice.No, 1), Member.Value);
        await phone.Page.ReloadAsync();

        await Assertions.Expect(Part(phone, "Vote")).ToContainTextAsync("No stands until you answer.");
        await Look(phone, "ballot-missed");
        Assert.Equal([Voted(Choice.No)], await committee.News());
        await Press(phone, "Change to Yes");
        await Assertions.Expect(Receipt(phone)).ToContainTextAsync("Recorded: Yes.");
        await Assertions.Expect(Part(phone, "Vote")).Not.ToContainTextAsync("until you answer");
        await phone.Leave();
    }

    [Fact]
    public async Task She_is_told_of_presses_that_an_earlier_release_left_waiting()
    {
        await using var committee = await Found(hub.Address);
        await using var phone = await AtTheBallot(committee, hub.Address);
        await phone.Page.EvaluateAsync(
            """
            ([member, topic]) => {
                const at = Date.now();
                const ballot = { id: 'b1', topic, body: `cast vote-1 ${member} 1 Yes`, seen: 0, earlier: [] };
                const entry = id => ({ id, vote: 1, wording: 1, seen: 9, seat: id, answer: 'No', replaces: false, earlier: [] });
                const entries = ['e1', 'e2'].map(id => ({ command: entry(id), at, name: 'An entry on the roll', subject: `1 ${id}` }));
                sessionStorage[`unanswered ${member} ${topic}`] =
                    JSON.stringify([{ command: ballot, at, name: 'Your vote of Yes', subject: 'vote-1' }]);
                sessionStorage[`unanswered ${member} roll-call ${topic}`] = JSON.stringify(entries);
            }
            """, new[] { Member.Value, committee.Meeting.Stream.ToString() });

        await phone.Page.ReloadAsync();

        var sentence = Live.Presses.PressRefusals.OutOfDate.Sentence;
        await Assertions.Expect(phone.Page.Locator("#notes p"))
            .ToHaveTextAsync([$"Your vote of Yes: {sentence}", $"An entry on the roll: {sentence}"]);
        await NothingIsKept(phone);
        Assert.Empty(await committee.News());
        await phone.Leave();
    }

    [Fact]
    public async Task A_refused_entry_on_the_roll_is_shown_although_its_page_calls_no_roll()
    {
        await using var committee = await Found(hub.Address);
        await using var phone = await AtTheBallot(committee, hub.Address);

        await phone.Page.EvaluateAsync(
            """
            async ([seat, stream]) => {
                const { newId, rollQueueAt } = await import('./press-queue.js');
                const { commandFor } = await import('./roll-commands.js');
                const command = { id: newId(), stream, ...commandFor({ vote: 1, wording: 1, seat, answer: 'No' }) };
                rollQueueAt(stream).add({ command, name: 'An entry on the roll' });
            }
            """, new[] { SmallCommittee.Members[1].Value, committee.Meeting.Stream.ToString() });

        await Assertions.Expect(phone.Page.Locator(".missed")).ToContainTextAsync("Not recorded in vote 1: No for");
        await NothingIsKept(phone);
        Assert.Empty(await committee.News());
        await phone.Leave();
    }

    [Fact]
    public async Task It_is_not_cast_in_the_next_vote()
    {
        await using var committee = await Found(hub.Address);
        await using var phone = await AtTheBallot(committee, hub.Address);

        await PressUnanswered(phone, "Yes");
        await committee.Do(new MeetingCommand.VoidVote(1, "Read wrongly"));
        await committee.Do(new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        await committee.News();
        await Assertions.Expect(Part(phone, "Vote")).ToHaveAttributeAsync("data-open-vote", "2");
        await Assertions.Expect(Receipt(phone)).ToBeVisibleAsync();
        await SetLine(phone, isDown: false);

        await Assertions.Expect(Part(phone, "Vote")).ToContainTextAsync("Your “Yes” on vote 1 was not recorded. That vote is no longer");
        await Assertions.Expect(Receipt(phone)).ToHaveTextAsync("Your vote isn’t recorded yet.");
        Assert.Empty(await committee.News());
        await phone.Leave();
    }

    [Fact]
    public async Task It_is_neither_cast_by_nor_left_to_the_next_person_on_that_tab()
    {
        await using var committee = await Found(hub.Address);
        await using var phone = await AtTheBallot(committee, hub.Address);

        await PressUnanswered(phone, "Yes");
        await phone.SignIn(Clerk, $"/meetings/{committee.Meeting}");
        await NothingIsKept(phone);
        await phone.SignIn(Member.Value, $"/meetings/{committee.Meeting}");
        await PressUnanswered(phone, "Yes");
        await phone.Page.Locator("button.me").ClickAsync();
        await Press(phone, "Sign out");
        await Assertions.Expect(phone.Page.Locator("#unsent")).ToContainTextAsync("hasn’t reached the hub.");
        await Press(phone, "Sign out anyway");
        await phone.Page.ArrivesAt("/signin$");
        await NothingIsKept(phone);

        Assert.Empty(await committee.News());
        await phone.Leave();
    }

    [Fact]
    public async Task A_ballot_pressed_while_the_host_is_dead_is_cast_when_it_is_back()
    {
        await using var database = await HubDatabase.ForDemonstration();
        await using var host = await HostProcess.Start(database, SmallDemo.Settings);
        await using var committee = await Found(host.Address);
        await using var phone = await AtTheBallot(committee, host.Address);
        phone.Forgive("console:");   // Blazor tells the console that its line was cut

        await host.Kill();
        await Press(phone, "No");
        await Assertions.Expect(Part(phone, "Vote")).ToContainTextAsync("No is not confirmed yet");
        await host.Start();

        await Assertions.Expect(Receipt(phone)).ToContainTextAsync("Recorded: No.");
        await NothingIsKept(phone);
        await phone.Leave();
    }

    private static MeetingEvent.Voted Voted(Choice choice) => new(1, Member, choice) { HasBlindReceipt = true };

    private static ILocator Receipt(Visitor visitor) => Part(visitor, "Vote").Locator(".receipt");

    private static Task<IJSHandle> NothingIsKept(Visitor visitor) =>
        visitor.Page.WaitForFunctionAsync("() => !Object.keys(sessionStorage).some(name => name.startsWith('unanswered'))");

    private static async Task SetLine(Visitor visitor, bool isDown) =>
        await visitor.Page.EvaluateAsync("async isDown => { (await import('./circuit.js')).connection.isDown = isDown; }", isDown);

    private static async Task PressUnanswered(Visitor visitor, string choice)
    {
        await visitor.SendsPresses();
        await SetLine(visitor, isDown: true);
        await Press(visitor, choice);
        await Assertions.Expect(visitor.Page.GetByText($"{choice} is not confirmed yet")).ToBeVisibleAsync();
    }

    private static async Task Look(Visitor visitor, string name)
    {
        foreach (var width in new[] { 1400, 390 })
        {
            await visitor.See(new(width));
            await visitor.Picture($"{name}-{width}");
        }

        Assert.Empty(await visitor.SeriousBarriers());
    }

    private async Task<Visitor> AtTheBallot(SmallCommittee committee, Uri host)
    {
        await committee.Meet(Moment.RollCall);
        var phone = await chromium.Visit(host, new(390, 844));
        await phone.SignIn(Member.Value, $"/meetings/{committee.Meeting}");
        await phone.SendsPresses();
        return phone;
    }
}
