using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static CalCities.Collab.OnPage;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>The demonstration as README's first command starts it: whole, and with its actors.</summary>
public sealed class LiveDemonstrationTests(Chromium chromium)
{
    [Fact]
    public async Task One_visitor_in_one_browser_is_answered_in_a_debate_and_votes_and_follows_a_hearing()
    {
        await using var host = await HostProcess.Start(null, "--Demo:Small=false", "--Demo:Actors=true");
        await using var visitor = await chromium.Visit(host.Address, new(Width: 390, Height: 844));
        await visitor.SignIn("eq-member-12", "/threads/sb594-landfills");
        var others = visitor.Page.GetByRole(AriaRole.Group, new() { Name = "Others in the demonstration" });
        await Expect(others.GetByRole(AriaRole.Link)).ToBeVisibleAsync();

        // A press on something that has just moved doesn't count, so the others wait while the visitor aims.
        await Pause();
        await visitor.WritingBox().FillAsync("Our council would support this.");
        await visitor.PostButton().ClickAsync();
        await Expect(visitor.WritingBox()).ToBeEmptyAsync();
        await Press(visitor, "Resume");
        await Expect(visitor.Posts()).ToContainTextAsync("Thanks for adding this.");

        await visitor.Page.GotoAsync("/meetings");
        var meeting = visitor.Page.GetByRole(AriaRole.Main).GetByRole(AriaRole.Link, new() { Name = "special meeting" }).First;
        await Expect(meeting).ToBeVisibleAsync();
        await Pause();
        await meeting.ClickAsync();
        await Press(visitor, "I am in the room");
        await Expect(Button(visitor, "I am in the room")).ToBeHiddenAsync();
        await Press(visitor, "Resume");
        await Press(visitor, "Yes");
        await Expect(visitor.Page.Locator(".result summary").First).ToContainTextAsync("Vote 1: adopted");

        await Pause();
        await visitor.Page.GotoAsync("/hearings");
        await Expect(visitor.Page.GetByRole(AriaRole.Region, new() { Name = "Live:" }).First).ToBeVisibleAsync();
        Assert.Empty(await visitor.SeriousBarriers());
        await Expect(others).ToBeVisibleAsync();
        await visitor.Page.EmulateMediaAsync(new() { Media = Media.Print });
        await Expect(others).ToBeHiddenAsync();
        await Expect(visitor.Page.GetByText("Everything else is made up.")).ToBeVisibleAsync();
        await visitor.Leave();
        Assert.DoesNotContain("refused", host.Output, StringComparison.Ordinal);
        await StopsHavingPrintedOnlyItsStepsAndAddress(host);

        async Task Pause()
        {
            await Press(visitor, "Pause");
            await Expect(others).ToContainTextAsync("The other officials are paused.");
        }
    }

    private static async Task StopsHavingPrintedOnlyItsStepsAndAddress(HostProcess host)
    {
        Assert.Equal(0, await host.Stop());
        Assert.Equal(
            [
                "Filling the demonstration, step 1 of 4: cities, groups and members",
                "Filling the demonstration, step 2 of 4: bills",
                "Filling the demonstration, step 3 of 4: five months of debates, meetings and letters",
                "Filling the demonstration, step 4 of 4: upcoming events, and signatures on the results",
                $"CalCities Collab is ready at http://127.0.0.1:{host.Address.Port}",
            ], host.Output.Split('\n').Where(line => !Regex.IsMatch(line, @"^\S+Z warn: ")));
        Assert.DoesNotMatch("ServerGC|XML encryptor|mapped explicitly", host.Output);
    }
}
