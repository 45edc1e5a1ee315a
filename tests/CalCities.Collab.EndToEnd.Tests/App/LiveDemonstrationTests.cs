using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static CalCities.Collab.OnPage;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>The demonstration as README's first command starts it. For docs/pictures.sh, it also takes README's picture.</summary>
public sealed class LiveDemonstrationTests(Chromium chromium)
{
    [Fact]
    public async Task A_visitor_follows_one_bill_from_her_post_to_its_hearing_and_then_chairs_a_vote()
    {
        await using var host = await HostProcess.Start(null, "--Demo:Small=false", "--Demo:Actors=true");
        await using var phone = await chromium.Visit(host.Address, new(Width: 390, Height: 844));
        await phone.Page.GotoAsync("/");
        await Expect(phone.Page.Locator("main")).ToContainTextAsync("Wednesday, March 11, 2026");
        await Expect(Part(phone, "Vote")).ToContainTextAsync("still to vote");
        Assert.Empty(await phone.SeriousBarriers());
        await TakesTheTour(phone);

        await using var chair = await chromium.Visit(host.Address, new(Width: 1400, Height: 900));
        await chair.Page.GotoAsync("/");
        await Press(chair, "Chair it");
        await Press(chair, "Open the roll call");
        await Expect(chair.Page.FrameLocator("[title='A member’s phone']").Locator("main")).ToContainTextAsync("Recorded");
        await Expect(chair.Page.FrameLocator("[title='The wall']").Locator(".wall")).ToContainTextAsync("Yes");
        await chair.Leave();

        await phone.Page.EmulateMediaAsync(new() { Media = Media.Print });
        await Expect(phone.Page.GetByText("Everything else is made up.")).ToBeVisibleAsync();
        await phone.Page.GotoAsync("about:blank");
        Assert.DoesNotContain("refused", host.Output, StringComparison.Ordinal);
        await StopsHavingPrintedOnlyItsStepsAndAddress(host);

        await host.Start();
        await phone.Page.GotoAsync("/");
        await Expect(phone.Page.GetByRole(AriaRole.Heading, new() { Level = 1 })).ToHaveTextAsync("Today");
        await Expect(phone.Page.GetByText("Demonstration, Mar 11, 2026")).ToBeVisibleAsync();
        await phone.Leave();
    }

    private static async Task TakesTheTour(Visitor phone)
    {
        var (guide, main) = (phone.Page.GetByRole(AriaRole.Complementary, new() { Name = "Guide" }), phone.Page.Locator("main"));
        await Press(phone, "Join the debate");
        await phone.Loaded();
        await phone.Page.GetByRole(AriaRole.Group, new() { Name = "Your stance" }).GetByText("If amended").ClickAsync();
        await Press(phone, "Skip");
        await phone.WritingBox().FillAsync("Our council would support this if the applicant pays for the hearing.");
        await phone.PostButton().ClickAsync();
        await Expect(phone.Posts()).ToContainTextAsync("Our council would support this");
        var (above, title) = (await guide.BoundingBoxAsync(), await main.Locator("h1").BoundingBoxAsync());
        Assert.True(title!.Y >= above!.Y + above.Height, "The guide covers the debate's title.");
        await Next("Vote", picture: "1-debate");

        await Expect(Button(phone, "Yes")).ToBeVisibleAsync();
        await Expect(Part(phone, "Discussion")).ToContainTextAsync("Where the room stands");
        await Picture("2-room", ".room-talk");
        await Picture("2-vote", "main");
        await Press(phone, "Yes");
        await Next("See the bill", picture: null);
        await Expect(main).ToContainTextAsync("Staff, under existing policy");
        await Next("Watch", picture: "3-position");
        await Expect(main).ToContainTextAsync("Your Assemblymember for District 12 voted aye on SB 594");
        await Picture("4-hearing");
        Assert.Empty(await phone.SeriousBarriers());

        async Task Next(string name, string? picture)
        {
            var link = guide.GetByRole(AriaRole.Link, new() { Name = name, Exact = true });
            await Expect(link).ToBeVisibleAsync();
            await Picture(picture);
            await link.ClickAsync();
        }

        async Task Picture(string? name, string? part = null)
        {
            if (name is null || Environment.GetEnvironmentVariable("COLLAB_PICTURES") is not { } folder)
                return;
            if (part is not null)
                await phone.Page.Locator(part).EvaluateAsync("part => scrollBy(0, part.getBoundingClientRect().top - 110)");
            await phone.Page.ScreenshotAsync(new() { Path = Path.Combine(folder, "story", $"{name}.png") });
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
