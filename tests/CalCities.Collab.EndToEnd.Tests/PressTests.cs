using CalCities.Collab.Demo;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Members;
using Microsoft.Playwright;
using static CalCities.Collab.OnPage;
using static CalCities.Collab.SmallCommittee;

namespace CalCities.Collab;

/// <summary>A meeting in hasty hands: nothing is entered that nobody chose, and each mishap has a way out in the room.</summary>
public sealed class PressTests(DemonstrationHub hub, Chromium chromium) : IClassFixture<DemonstrationHub>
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
          const words = button => [...button.childNodes].filter(node => node instanceof Text).map(node => node.data).join('').trim();
          const left = [...document.querySelectorAll(':is(.next-step, .room) button:not([aria-disabled=true])')]
            .filter(button => button.checkVisibility() && !known.includes(words(button)));
          const next = left.find(button => !button.wasFound) ?? left[0];
          for (const button of document.querySelectorAll(':is(.next-step, .room) button')) {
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
        await Twice(chair, "Finish the item", "ItemFinished");
        await committee.Meet(Moment.Calendar, chair);
        await Twice(chair, "Nobody else: continue to the report", "StageOpened");
        await committee.Meet(Moment.Speaking, chair);
        await Twice(chair, "Next speaker: A resident", "SpeechEnded Recognised");
        await Twice(chair, $"Recognize {Name(Member)}", "AskedToSpeak SpeechEnded Recognised");
        await committee.Meet(Moment.RollCall, clerk);
        await Twice(clerk, $"Yes for {Name(new(Chair))}", "Voted");

        var called = clerk.Page.Locator(".called");
        foreach (var other in SmallCommittee.Members[1..])
            await committee.Do(new MeetingCommand.CallAgain(1, other));
        await Assertions.Expect(clerk.Page.GetByRole(AriaRole.Button, new() { Name = "Not voting " })).ToHaveCountAsync(3);
        if (await Button(clerk, "Next name").CountAsync() > 0)
            await Press(clerk, "Next name");
        await Assertions.Expect(called).ToContainTextAsync(Name(Member));
        await committee.News();
        var aimed = await Aim(called.Locator(".green"));
        await committee.Do(new MeetingCommand.Cast(1, Member, Choice.No, 1), Member.Value);
        await Assertions.Expect(Button(clerk, "Next name")).ToHaveCountAsync(isSlow ? 0 : 1);
        await aimed.Press();
        await aimed.FreeTheLine();
        await Assertions.Expect(Part(clerk, "Clerk")).ToContainTextAsync($"{Name(Member)} is already accounted for");
        await Assertions.Expect(called).ToContainTextAsync(Name(Member));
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

        async Task Twice(Visitor who, string name, string recorded)
        {
            await who.Page.EvaluateAsync(Unfold);
            var finger = await Aim(Button(who, name));
            await finger.Press();
            var news = await Next(committee);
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
        await Press(chair, "Done");
        await finger.FreeTheLine();
        await Assertions.Expect(Part(chair, "Speakers")).ToContainTextAsync("The speaker has changed, so that press did nothing.");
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
                    Assert.Distinct(news.Select(happened => happened.GetType()));
                    if (news.Count > 0)
                        await committee.Meet(moment, who);
                }
            }

            await who.Leave();
        }

        TestContext.Current.TestOutputHelper!.WriteLine($"{pressed.Count} buttons: {string.Join("; ", pressed)}");
        Assert.InRange(pressed.Count, Effort.Of(gate: 30, full: 80), int.MaxValue);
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
        await Press(chair, "Close the roll again");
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
        await Press(chair, "No answer from 2: mark as not voting");
        await Press(chair, "Close the vote");
        await Shows(phone, "Vote 2: adopted, 2 yes, 0 no");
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

    private static async Task<List<MeetingEvent>> Next(SmallCommittee committee)
    {
        using var patience = new CancellationTokenSource(Effort.Patience);
        while (true)
        {
            if (await committee.News() is { Count: > 0 } news)
                return news;
            patience.Token.ThrowIfCancellationRequested();
        }
    }

    private async Task<Visitor> Enter(string persona, VisitorSettings? settings = null)
    {
        var visitor = await chromium.Visit(hub.Address, settings);
        await visitor.Page.AddInitScriptAsync(Finger.Script);
        await visitor.SignIn(persona, "/meetings/none");
        return visitor;
    }
}
