using CalCities.Collab.Demo;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using Microsoft.Playwright;
using static CalCities.Collab.MeetingSteps;
using static CalCities.Collab.OnPage;
using static CalCities.Collab.SmallCommittee;

namespace CalCities.Collab;

/// <summary>A meeting in hasty hands: nothing is entered that nobody chose, and each mishap has a way out in the room.</summary>
public sealed class PressTests(SmallDemo hub, Chromium chromium) : IClassFixture<SmallDemo>
{
    private const string Unfold = "document.querySelectorAll('.room details').forEach(details => details.open = true)";

    /// <summary>Fills in what forms need, and marks a button whose words are new: first of all one that the last press brought.</summary>
    private const string FindNext = $$"""
        known => {
          {{Unfold}};
          for (const field of document.querySelectorAll('.room :is(input:not([type]), input[type=text], textarea)[required]')) {
            if (field.value) continue;
            field.value = 'Words';
            field.dispatchEvent(new Event('change', { bubbles: true }));
          }
          const words = button => button.matches('.seats > *') ? 'A name' : button.textContent.trim();
          const left = [...document.querySelectorAll(':is(.next-step, .room, .chair-stage, .member-bar) button:not([aria-disabled=true])')]
            .filter(button => button.checkVisibility({ visibilityProperty: true }) && !button.matches('[aria-haspopup], [data-seat]'))
            .filter(button => !known.includes(words(button)));
          const next = left.find(button => !button.wasFound) ?? left[0];
          for (const button of document.querySelectorAll(':is(.next-step, .room, .chair-stage, .member-bar) button')) {
            button.wasFound = true;
            button.toggleAttribute('data-next', button === next);
          }
          return next && words(next);
        }
        """;

    private static readonly MemberId Member = SmallCommittee.Members[0];

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Double_presses_and_a_race_with_a_phone_enter_only_what_was_chosen(bool isSlow)
    {
        await using var committee = await Found(hub.Address);
        await using var chair = await Enter(Chair);
        await using var clerk = await Enter(Clerk);

        await committee.Meet(Moment.Drafted, clerk);
        await Twice(clerk, "Remove Comment", "ItemRemoved");
        await Twice(clerk, "Post the agenda", "AgendaPosted");
        await committee.Meet(Moment.InSession, chair);
        await Twice(chair, "Next: 1. Comment", "ItemCalled");
        await committee.Meet(Moment.Calendar, chair);
        await Twice(chair, "Continue to the calendar", "StageOpened");
        await Twice(chair, "Open public comment", "StageOpened");
        await committee.Meet(Moment.Speaking, chair);
        await Twice(chair, "Next speaker: A resident", "SpeechEnded Recognised");
        await Twice(chair, "Done speaking", "SpeechEnded");
        await committee.Meet(Moment.RollCall, clerk);
        await Assertions.Expect(clerk.Page.Locator("[data-seat][aria-current]")).ToBeFocusedAsync();
        await TwiceInTheGrid("Yes for this member", "Voted");
        await TwiceInTheGrid("No answer for this member", "DidNotAnswer");

        var row = clerk.Page.Locator($"[data-seat={Member}]");
        await row.ClickAsync();
        var aimed = await Aim(Button(clerk, "Yes for this member"));
        await committee.Do(new MeetingCommand.Cast(1, Member, Choice.No, 1), Member.Value);
        await Assertions.Expect(row.GetByText("phone")).ToHaveCountAsync(isSlow ? 0 : 1);
        await aimed.Press();
        await aimed.FreeTheLine();
        await Assertions.Expect(row).ToContainTextAsync("Yes not recorded");
        Assert.Equal([new MeetingEvent.Voted(1, Member, Choice.No) { HasBlindReceipt = true }], await committee.News());
        await clerk.Leave();
        await chair.Leave();

        async Task<Finger> Aim(ILocator button)
        {
            var finger = await Finger.Over(button);
            if (isSlow)
                await finger.HoldTheLine();
            return finger;
        }

        // The grid's buttons stay where they are, and the second press must not go to the next name.
        async Task TwiceInTheGrid(string name, string recorded)
        {
            var finger = await Aim(Button(clerk, name));
            await finger.Press();
            await finger.Hastily(finger.Press);
            Assert.Equal(1, await finger.Counted());
            await finger.FreeTheLine();
            Assert.Equal(recorded, Assert.Single(await committee.WaitForNews()).GetType().Name);
        }

        async Task Twice(Visitor who, string name, string recorded)
        {
            await who.Page.EvaluateAsync(Unfold);
            var finger = await Aim(Button(who, name));
            await finger.Press();
            var news = await committee.WaitForNews();
            await Assertions.Expect(Button(who, name)).ToHaveCountAsync(isSlow ? 1 : 0);
            await finger.Hastily(finger.Press);
            Assert.Equal(1, await finger.Counted());
            // Who sees nothing happen presses once more, much later: that one reaches the hub.
            if (isSlow)
                await finger.Press();
            await finger.FreeTheLine();
            await Assertions.Expect(Button(who, name)).ToHaveCountAsync(0);
            Assert.Equal(recorded, string.Join(' ', news.Concat(await committee.News()).Select(happened => happened.GetType().Name)));
        }
    }

    [Fact]
    public async Task A_roll_of_32_typed_without_waiting_on_a_slow_line_has_every_entry_on_its_name_though_a_phone_votes_meanwhile()
    {
        await using var committee = await Found(hub.Address);
        var others = Enumerable.Range(5, 27).Select(number => new MemberId($"eq-member-{number:00}")).ToList();
        await committee.Do(new GroupCommand.Allot(Appointer.President, 32));
        await committee.Do(new GroupCommand.SetRules(BodyRules.OfTheLeague with { Quorum = QuorumRule.Fixed(3) }));
        foreach (var other in others)
            await committee.Do(new GroupCommand.Appoint(other, Role.Member, Appointer.President, null, false));
        await hub.CaughtUp();
        await using var clerk = await Enter(Clerk);
        await committee.Meet(Moment.Seconded, clerk);
        foreach (var other in others)
            await committee.Do(new MeetingCommand.CheckIn(other, other, false), Clerk);
        await committee.Do(new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        var rows = clerk.Page.Locator("[data-seat]");
        await Assertions.Expect(rows.First).ToBeFocusedAsync();
        var seats = await rows.EvaluateAllAsync<string[]>("rows => rows.map(row => row.dataset.seat)");
        var (keys, phone) = (string.Concat(Enumerable.Repeat("ynaynyyn", 4)), Array.IndexOf(seats, Member.Value));
        keys = $"{keys[..phone]}y{keys[(phone + 1)..]}";
        await committee.News();

        // The phone's vote appears on the next name but one. Then the hub falls silent, and she makes a slip and undoes it.
        await clerk.Page.Keyboard.TypeAsync(keys[..(phone - 1)]);
        await committee.Do(new MeetingCommand.Cast(1, Member, Choice.No, 1), Member.Value);
        await Assertions.Expect(rows.Nth(phone)).ToContainTextAsync("phone");
        await clerk.Page.EvaluateAsync("window.held = []");
        await clerk.Page.Keyboard.TypeAsync($"au{keys[(phone - 1)..]}");
        await Finger.FreeTheLine(clerk.Page);

        await Assertions.Expect(Part(clerk, "Call the roll")).ToContainTextAsync("Everyone has been called.");
        await Assertions.Expect(clerk.Page.Locator("[data-sending]")).ToHaveCountAsync(0);
        await Assertions.Expect(rows.Nth(phone)).ToContainTextAsync("Yes not recorded");
        var expected = seats.Select((seat, place) => $"{seat} {(place == phone ? 'n' : keys[place])}").Append($"{seats[phone - 1]} a");
        var recorded = (await committee.News()).OfType<MeetingEvent.Voted>().Select(e => $"{e.Seat} {"yna"[(int)e.Choice]}");
        Assert.Equal(expected.Order(StringComparer.Ordinal), recorded.Order(StringComparer.Ordinal));
        Assert.Equal(seats, await rows.EvaluateAllAsync<string[]>("rows => rows.map(row => row.dataset.seat)"));
        Assert.Empty(await clerk.SeriousBarriers());
        await clerk.Leave();
    }

    [Fact]
    public async Task A_button_that_somebody_else_changed_takes_no_press_by_finger_or_key_and_a_late_one_is_refused()
    {
        await using var committee = await Found(hub.Address);
        await using var chair = await Enter(Chair);
        await committee.Meet(Moment.Speaking, chair);
        await Button(chair, "Next speaker: A resident").FocusAsync();
        var finger = await Finger.Over(Button(chair, "Next speaker: A resident"));

        await committee.Do(new MeetingCommand.TakeOffList(2), Clerk);
        await Assertions.Expect(Button(chair, "Next speaker: A grocer")).ToBeFocusedAsync();
        await finger.Hastily(() => chair.Page.Keyboard.PressAsync("Enter"));
        await chair.Page.Keyboard.PressAsync("Shift");   // what follows is no second press
        await finger.Hastily(finger.Press);
        Assert.Equal(0, await finger.Counted());
        await Assertions.Expect(chair.Page.Locator(".stopped")).ToContainTextAsync("The page changed just as you pressed");

        await finger.HoldTheLine();
        await committee.Do(new MeetingCommand.Recognise(3, 60));
        await chair.Page.WaitForFunctionAsync("() => held.length > 0");
        await Press(chair, "Done speaking");
        await finger.FreeTheLine();
        await Assertions.Expect(Part(chair, "Next step")).ToContainTextAsync("The speaker has changed, so nothing was done.");
        Assert.Equal(new MeetingEvent.Recognised(3, 60), (await committee.News())[^1]);
    }

    /// <summary>The gate presses those of an open roll call; the long run goes through the whole meeting.</summary>
    [Fact]
    public async Task No_button_of_the_room_has_a_second_effect_when_it_is_pressed_twice()
    {
        await using var committee = await Found(hub.Address);
        List<string> pressed = [];
        foreach (var persona in new[] { Member.Value, Chair, Clerk })
        {
            await using var who = await Enter(persona);
            foreach (var moment in Effort.IsLong ? Enum.GetValues<Moment>() : [Moment.RollCall])
            {
                await committee.Meet(moment, who);
                while (await HoldAndFindNext(who, pressed) is { } name)
                {
                    pressed.Add(name);
                    var finger = await Finger.Over(who.Page.Locator("[data-next]"));
                    await finger.Press();
                    Assert.Equal((moment, name, 1), (moment, name, await finger.Counted()));
                    await finger.FreeTheLine();
                    await finger.Answered();
                    await finger.Hastily(finger.Press);
                    Assert.Equal((moment, name, 1), (moment, name, await finger.Counted()));
                    var news = await committee.News();
                    Assert.Distinct(news.Select(EffectOf));
                    if (news.Count > 0)
                        await committee.Meet(moment, who);
                }
            }

            await who.Leave();
        }

        TestContext.Current.TestOutputHelper!.WriteLine($"{pressed.Count} buttons: {string.Join("; ", pressed)}");
        Assert.InRange(pressed.Count, Effort.Of(gate: 6, full: 24), int.MaxValue);

        // One press can add several items.
        static object EffectOf(MeetingEvent happened) => happened switch
        {
            MeetingEvent.ItemAdded added => added.Item.Text.Title,
            MeetingEvent.ItemMoved => happened,
            _ => happened.GetType(),
        };
    }

    [Fact]
    public async Task An_early_roll_a_lost_quorum_and_vacated_seats_each_end_well_by_what_the_room_offers()
    {
        await using var committee = await Found(hub.Address);
        await using var chair = await Enter(Chair);
        await using var phone = await Enter(Member.Value, new(390, 844));

        await committee.Meet(Moment.Posted, chair, phone);
        await Press(chair, "Open the roll");
        await Shows(chair, "This meeting starts in ");
        Assert.Empty(await committee.News());
        await Press(chair, "Yes, open the roll now");
        await Assertions.Expect(Button(chair, "I am in the room")).ToBeInViewportAsync();
        await Shows(phone, "Roll open");
        await Choose(chair, "Other actions", "Close the roll again");
        await Press(chair, "Yes, close the roll");
        await Assertions.Expect(Button(phone, "I am in the room")).ToHaveCountAsync(0);

        await committee.Meet(Moment.QuorumLost, chair, phone);
        await Shows(phone, "Vote 1 is paused: 2 present, 3 needed.");
        Assert.Empty(await chair.SeriousBarriers());
        await Press(chair, "Void the vote and recess");
        await Shows(phone, "In recess");
        foreach (var member in SmallCommittee.Members[..3])
            await committee.Do(new MeetingCommand.Return(member));
        await Shows(chair, "Quorum: 5 of 5");
        foreach (var button in new[] { "Resume", "Open the roll call", "Yes" })
            await Press(chair, button);

        await Press(phone, "Yes");
        await Shows(phone, "Recorded: Yes.");
        foreach (var member in SmallCommittee.Members[..2])
            await committee.Do(new GroupCommand.VacateSeat(member));
        await Shows(phone, "Your seat was vacated during this meeting.");
        await Press(chair, "Record 2 members as not voting");
        await Press(chair, "Close the vote");
        await Assertions.Expect(Part(phone, "Vote").Locator(".outcome, .figure")).ToHaveTextAsync(["Adopted", "2–0"]);
        await Choose(chair, "Other actions", "Results");
        foreach (var silent in SmallCommittee.Members[2..])
            await Assertions.Expect(chair.Page.Locator(".result").First).ToContainTextAsync(Name(silent));
        await chair.Leave();
        await phone.Leave();
    }

    /// <summary>The line is held from now until the press: what a test aims at by its place must not be moved by the hub's news.</summary>
    private static async Task<string?> HoldAndFindNext(Visitor who, List<string> pressed)
    {
        await who.Page.EvaluateAsync("window.held = []");
        var name = await who.Page.EvaluateAsync<string?>(FindNext, pressed);
        if (name is null)
            await Finger.FreeTheLine(who.Page);
        return name;
    }

    private static Task Shows(Visitor who, string words) => Assertions.Expect(who.Page.Locator("main")).ToContainTextAsync(words);

    private static string Name(MemberId member) => Personas.Find(member.Value)!.DisplayName;

    private async Task<Visitor> Enter(string persona, VisitorSettings? settings = null)
    {
        var visitor = await chromium.Visit(hub.Address, settings);
        await visitor.Page.AddInitScriptAsync(Finger.Script);
        await visitor.SignIn(persona, "/meetings/none");
        return visitor;
    }
}
