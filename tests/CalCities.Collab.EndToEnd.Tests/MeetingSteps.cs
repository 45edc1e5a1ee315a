using System.Globalization;
using System.Text.RegularExpressions;
using CalCities.Collab.Api;
using CalCities.Collab.Groups;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.Playwright;
using static CalCities.Collab.OnPage;

namespace CalCities.Collab;

/// <summary>The shortest way through a meeting of two people, for journeys that pass through one.</summary>
internal static class MeetingSteps
{
    public static Task TwoMakeAQuorum(Uri host, GroupId group) => AsStaff(host, group.Stream,
        new GroupCommand.SetRules(BodyRules.OfTheLeague with { Quorum = QuorumRule.Fixed(2), ObjectionSeconds = 0 }));

    public static Task AsStaff(Uri host, StreamId to, ICommand command) => As(host, "staff", to, command);

    /// <summary>Sends commands as a program of this persona, for the steps that a journey isn't about.</summary>
    public static async Task As(Uri host, string persona, StreamId to, params ICommand[] commands)
    {
        var session = await HubSession.SignIn(host, persona);
        await using var program = await session.Connect(TestContext.Current.CancellationToken);
        foreach (var command in commands)
        {
            var answer = await program.Execute(to, Guid.NewGuid().ToString("N"), command, TestContext.Current.CancellationToken);
            Assert.True(answer.Outcome is ExecuteAnswer.Recorded, $"{command}: {answer}");
        }
    }

    /// <summary>From the Meetings tab of the group's page to a meeting in a week.</summary>
    public static async Task Schedule(Visitor visitor, string title)
    {
        var day = TestClock.Now.AddDays(7).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        await visitor.Page.GetByRole(AriaRole.Link, new() { Name = "Schedule a meeting" }).ClickAsync();
        await visitor.Page.GetByLabel("Title", new() { Exact = true }).FillAsync(title);
        await visitor.Page.GetByLabel("Date", new() { Exact = true }).FillAsync(day);
        await visitor.Page.GetByLabel("Time (Pacific)").FillAsync("10:00");
        await visitor.Page.GetByLabel("Address", new() { Exact = true }).FillAsync("1400 K Street, Sacramento");
        await Press(visitor, "Schedule the meeting");
        await Assertions.Expect(visitor.Page.GetByRole(AriaRole.Heading, new() { Level = 1, Name = title })).ToBeVisibleAsync();
    }

    public static ILocator CallItem(Visitor chair, int number) =>
        chair.Page.GetByRole(AriaRole.Button, new() { Name = $"Call item {number}." });

    /// <summary>How many controls the chair's stage shows, not counting the names.</summary>
    public static Task<int> ControlsBesideNames(Visitor chair) => chair.Page.EvaluateAsync<int>("""
        () => [...document.querySelectorAll('main :is(a[href], button, input, select, textarea, summary)')]
          .filter(control => control.checkVisibility({ visibilityProperty: true }) && !control.matches('.seats *')).length
        """);

    /// <summary>Opens one of a member's parts, such as Results, looks at it, and closes it.</summary>
    public static async Task LookAt(Visitor member, string part, Func<ILocator, Task> look)
    {
        await Press(member, part);
        await look(Dialog(member));
        await Press(member, "Close");
        await Assertions.Expect(Dialog(member)).ToHaveCountAsync(0);
    }

    public static ILocator Dialog(Visitor visitor) => visitor.Page.Locator(".action-dialog");

    /// <summary>Opens a menu, such as Other actions or Move, and goes through its lists by the first words of each name.</summary>
    public static async Task Choose(Visitor visitor, string menu, params string[] names)
    {
        await Press(visitor, menu);
        foreach (var name in names)
        {
            var named = visitor.Page.Locator("b", new() { HasTextRegex = new($"^{name}") });
            await Dialog(visitor).Locator(".actions button").Filter(new() { Has = named }).First.ClickAsync();
        }
    }

    /// <summary>Sends the open dialog's form, and waits until it is gone.</summary>
    public static async Task Submit(Visitor visitor, string button)
    {
        await Dialog(visitor).GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();
        await Assertions.Expect(Dialog(visitor)).ToHaveCountAsync(0);
    }

    /// <summary>The chair seconds by tapping her own name, which comes first.</summary>
    public static Task ChairSeconds(Visitor chair) =>
        Part(chair, "Members").GetByRole(AriaRole.Button, new() { NameRegex = new(" seconds$") }).First.ClickAsync();

    /// <summary>Enters an answer in a roll call for the member with this name.</summary>
    public static async Task EnterVote(Visitor visitor, string name, string answer)
    {
        await Part(visitor, "Call the roll").GetByRole(AriaRole.Button, new() { Name = name, Exact = true }).ClickAsync();
        await Press(visitor, $"{answer} for this member");
    }

    /// <summary>Waits until both pages show that the speech has ended, since a press on an earlier scene is refused.</summary>
    public static async Task EndSpeech(Visitor chair, Visitor clerk)
    {
        await Assertions.Expect(Floor(clerk)).ToBeVisibleAsync();
        await Press(chair, "Done speaking");
        await Assertions.Expect(Button(chair, "Done speaking")).ToHaveCountAsync(0);
        await Assertions.Expect(Floor(clerk)).ToHaveCountAsync(0);

        static ILocator Floor(Visitor visitor) => Part(visitor, "Speakers").Filter(new() { HasText = "has the floor" });
    }

    /// <summary>The place on the agenda of the first item that has these words.</summary>
    public static Task<int> PlaceOf(Visitor visitor, string words) =>
        Part(visitor, "Agenda").Locator("li").Filter(new() { HasText = words })
        .First.EvaluateAsync<int>("item => [...item.parentElement.children].indexOf(item) + 1");

    /// <summary>From the roll to an open roll call on the motion that is ready.</summary>
    public static async Task OpenTheVote(Visitor chair, Visitor member, int item)
    {
        // The button is replaced once the agenda is posted.
        await Assertions.Expect(chair.Page.GetByRole(AriaRole.Main)).ToContainTextAsync("When members begin to arrive");
        await Press(chair, "Open the roll");
        await Press(chair, "Yes, open the roll now");
        await Press(chair, "I am in the room");
        await Press(member, "I am in the room");
        await Assertions.Expect(chair.Page.GetByRole(AriaRole.Main)).ToContainTextAsync(new Regex(@"2 of \d+ present"));
        await Press(chair, "Call to order");
        await Press(chair, "Yes, call to order now");
        await CallItem(chair, item).ClickAsync();
        await Press(chair, "Continue to the report");
        await Choose(member, "Move", "Move the ((staff )?recommendation|proposed motion)");
        await ChairSeconds(chair);
        await Press(chair, "Open the roll call");
    }

    /// <summary>From the roll to the result of a roll call, with two who say yes to the motion that is ready.</summary>
    public static async Task Decide(Visitor chair, Visitor member, int item)
    {
        await OpenTheVote(chair, member, item);
        await Assertions.Expect(member.Page).ToHaveTitleAsync(new Regex("^● Vote now · .+ · CalCities Collab$"));
        await Press(member, "Yes");
        await Assertions.Expect(member.Page).ToHaveTitleAsync(new Regex("^[^●]+$"));
        await Part(chair, "Vote").GetByRole(AriaRole.Button, new() { Name = "Yes", Exact = true }).ClickAsync();
        await Press(chair, "Close the vote");
        await Assertions.Expect(Part(member, "Vote").Locator(".outcome")).ToHaveTextAsync("Adopted");
        await Press(chair, "Finish the item");
        await Assertions.Expect(Button(chair, "Finish the item")).ToHaveCountAsync(0);
        await Choose(chair, "Other actions", "Adjourn");
        await Press(chair, "Yes, adjourn");
    }
}
