using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static CalCities.Collab.OnPage;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>The demonstration as README's first command starts it. For docs/pictures.sh, it also takes README's picture.</summary>
public sealed class LiveDemonstrationTests(Chromium chromium)
{
    [Fact]
    public async Task A_visitor_follows_one_bill_from_her_post_to_its_hearing_and_then_takes_the_other_tours_and_this_one_again()
    {
        await using var host = await HostProcess.Start(null, "--Demo:Small=false", "--Demo:Actors=true");
        await using var phone = await chromium.Visit(host.Address, new(Width: 390, Height: 844));
        await phone.Page.GotoAsync("/");
        await Expect(phone.Page.Locator("main")).ToContainTextAsync("Wednesday, March 11, 2026");
        await Expect(Part(phone, "Vote")).ToContainTextAsync("to vote");
        Assert.Empty(await phone.SeriousBarriers());
        await Expect(Button(phone, "Take the three-minute tour")).ToBeInViewportAsync();
        await TakesTheTour(phone);

        await using var chair = await chromium.Visit(host.Address, new(Width: 1400, Height: 900));
        await chair.Page.GotoAsync("/");
        await Press(chair, "Chair a vote");
        await Press(chair, "Open the roll call");
        await Expect(chair.Page.FrameLocator("[title='A member’s phone']").Locator("main")).ToContainTextAsync("Recorded");
        await Expect(chair.Page.FrameLocator("[title='The wall']").Locator(".wall")).ToContainTextAsync("Yes");
        await Press(chair, "Yes");
        await Expect(Guide(chair)).ToContainTextAsync("Everyone has answered.");
        await Press(chair, "Close the vote");
        await Expect(Guide(chair)).ToContainTextAsync("Tour done.");
        await Expect(Button(chair, "Pause other officials")).ToBeHiddenAsync();

        await WorksAsStaff(phone);
        await TakesTheTourAgain(phone);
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

    private static ILocator Guide(Visitor visitor) => visitor.Page.GetByRole(AriaRole.Complementary, new() { Name = "Guide" });

    private static async Task FollowTheGuide(Visitor visitor, string link)
    {
        await Guide(visitor).GetByRole(AriaRole.Link, new() { Name = link, Exact = true }).ClickAsync();
        await visitor.Loaded();
    }

    private static async Task WorksAsStaff(Visitor phone)
    {
        await FollowTheGuide(phone, "All tours");
        await Press(phone, "Work as league staff");
        await Expect(phone.Page.GetByText("On SB 329.")).ToBeVisibleAsync();
        await Press(phone, "Put on the agenda");
        await Expect(phone.Page.GetByLabel("Committee and meeting")).ToHaveValueAsync("cs-next");
        await phone.Loaded();
        await Press(phone, "Put on the agenda");
        await FollowTheGuide(phone, "Go there");
        await Press(phone, "Post the changed agenda");
        await FollowTheGuide(phone, "Open it");
        var form = phone.Page.GetByRole(AriaRole.Form, new() { Name = "Staff position on this bill" });
        await Expect(form.Locator("blockquote")).ToHaveTextAsync([new Regex("automated tools")]);
        await Press(phone, "Cite Summary of Existing Policy and Guiding Principles 3.4");
        await Expect(form.Locator("#say-note")).ToHaveValueAsync("See /library/policy/3/3.4.");
        await Press(phone, "Take the position");
        await Expect(phone.Page.Locator(".card.done")).ToBeFocusedAsync();
        await Expect(form).ToBeHiddenAsync();
        await Expect(Guide(phone)).ToContainTextAsync("Tour done.");
        await FollowTheGuide(phone, "See it");
        await Expect(phone.Page.Locator("main")).ToContainTextAsync("Automated decision systems");
    }

    /// <summary>The chair's page is still open meanwhile.</summary>
    private static async Task TakesTheTourAgain(Visitor phone)
    {
        await FollowTheGuide(phone, "All tours");
        await Press(phone, "Join the debate");
        await phone.Loaded();
        await phone.WritingBox().FillAsync("We still would.");
        await phone.PostButton().ClickAsync();
        await FollowTheGuide(phone, "Go to the meeting");
        await Press(phone, "Yes");
        await FollowTheGuide(phone, "See the bill");
        await FollowTheGuide(phone, "Watch the hearing");
        await Expect(phone.Page.Locator("h1")).ToHaveTextAsync("Assembly Natural Resources");
        await Expect(Guide(phone)).ToContainTextAsync("The tour ends with your legislator’s vote.");
    }

    private static async Task TakesTheTour(Visitor phone)
    {
        var (guide, main) = (Guide(phone), phone.Page.Locator("main"));
        await Press(phone, "Take the three-minute tour");
        await phone.Loaded();
        await Expect(guide).ToContainTextAsync("You are Council Member, Petaluma.");
        await Expect(phone.Posts().GetByText("Where do you stand?")).ToBeInViewportAsync();
        await phone.Page.GetByRole(AriaRole.Group, new() { Name = "Your stance" }).GetByText("If amended").ClickAsync();
        await Press(phone, "Skip");
        await phone.WritingBox().FillAsync("Our council would support this if the applicant pays for the hearing.");
        await phone.PostButton().ClickAsync();
        await Expect(phone.Posts()).ToContainTextAsync("Our council would support this");
        var (above, title) = (await guide.BoundingBoxAsync(), await main.Locator("h1").BoundingBoxAsync());
        Assert.True(title!.Y >= above!.Y + above.Height, "The guide covers the debate's title.");
        await Next("Go to the meeting", picture: "1-debate");

        await Expect(Part(phone, "Speakers")).ToContainTextAsync("has the floor");
        await Expect(Part(phone, "Discussion")).ToContainTextAsync("Our council would support this");
        await Picture("2-room");
        await Expect(Button(phone, "Yes")).ToBeVisibleAsync();
        await Picture("2-vote");
        await Press(phone, "Yes");
        await Expect(guide).ToContainTextAsync("You can change it until the vote closes");
        await Next("See the bill", picture: null);
        await Expect(main).ToContainTextAsync("Staff, under existing policy");
        await Next("Watch the hearing", picture: "3-position");
        await Expect(main).ToContainTextAsync("Your Assemblymember for District 12 voted aye on SB 594");
        await Picture("4-hearing");
        await Expect(guide).ToContainTextAsync("Tour done.");
        Assert.Empty(await phone.SeriousBarriers());
        await phone.Page.GotoAsync("/help");
        await Expect(guide).ToContainTextAsync("Tour done.");

        async Task Next(string name, string? picture)
        {
            var link = guide.GetByRole(AriaRole.Link, new() { Name = name, Exact = true });
            await Expect(link).ToBeVisibleAsync();
            await Picture(picture);
            await link.ClickAsync();
        }

        async Task Picture(string? name)
        {
            if (name is null || Environment.GetEnvironmentVariable("COLLAB_PICTURES") is not { } folder)
                return;
            await phone.Loaded();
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
