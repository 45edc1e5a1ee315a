using System.Globalization;
using System.Text.RegularExpressions;
using CalCities.Collab.Api;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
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

    /// <summary>Types a whole name into the picker with this label, and takes it with Enter.</summary>
    public static async Task ChooseSeat(Visitor visitor, string label, string name)
    {
        await visitor.Page.GetByLabel(label).FillAsync(name);
        await visitor.Page.GetByLabel(label).PressAsync("Enter");
        await Assertions.Expect(ChosenSeat(visitor, label)).ToHaveTextAsync(name);
    }

    public static ILocator ChosenSeat(Visitor visitor, string label) =>
        visitor.Page.GetByLabel(label).Locator("..").GetByRole(AriaRole.Button, new() { Pressed = true });

    /// <summary>The place on the agenda of the first item that has these words.</summary>
    public static Task<int> PlaceOf(Visitor visitor, string words) =>
        Part(visitor, "Agenda").Locator("li").Filter(new() { HasText = words })
        .First.EvaluateAsync<int>("item => [...item.parentElement.children].indexOf(item) + 1");

    /// <summary>From the roll to an open roll call on the motion that is ready.</summary>
    public static async Task OpenTheVote(Visitor chair, Visitor member, int item)
    {
        await Press(chair, "Open the roll");
        await Press(chair, "Yes, open the roll now");
        await Press(chair, "I am in the room");
        await Press(member, "I am in the room");
        await Assertions.Expect(chair.Page.GetByRole(AriaRole.Main)).ToContainTextAsync(new Regex(@"2 of \d+ present"));
        await Press(chair, "Call to order");
        await Press(chair, "Yes, call to order now");
        await Press(chair, $"Call item {item}");
        await Press(chair, "Continue to the report");
        await Open(member, "Make a motion");
        await member.Page.GetByRole(AriaRole.Button, new() { NameRegex = new("^Move the ((staff )?recommendation|proposed motion)") })
            .First.ClickAsync();
        await Press(chair, "Second");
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
        await Assertions.Expect(member.Page.Locator(".result summary").First).ToContainTextAsync("Vote 1: adopted");
        await Press(chair, "Finish the item");
        // The button that adjourns during an item is replaced when the item ends, and its question goes with it.
        await Assertions.Expect(Button(chair, "Finish the item")).ToHaveCountAsync(0);
        await Press(chair, "Adjourn …");
        await Press(chair, "Yes, adjourn");
    }
}
