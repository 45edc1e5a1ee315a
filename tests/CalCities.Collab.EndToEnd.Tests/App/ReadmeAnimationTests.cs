using System.Globalization;
using CalCities.Collab.Groups;
using Microsoft.Playwright;
using static CalCities.Collab.MeetingSteps;
using static CalCities.Collab.OnPage;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>What README's animation shows. For docs/pictures.sh, it takes a frame of both phones at each step.</summary>
[Long]
public sealed class ReadmeAnimationTests(DemonstrationHub hub, Chromium chromium) : IClassFixture<DemonstrationHub>
{
    private const string Thread = "/threads/sb569-caltrans", Typed = "Cities may leave the agreement if the state doesn't pay";

    private static readonly VisitorSettings Phone = new(Width: 390, Height: 640);

    private int frames;

    [Fact]
    public async Task A_post_becomes_a_motion_and_a_vote_on_two_phones()
    {
        await TwoMakeAQuorum(hub.Address, new GroupId("cs"));
        await using var member = await chromium.Visit(hub.Address, Phone);
        await using var chair = await chromium.Visit(hub.Address, Phone);
        await using var easel = await chromium.Visit(hub.Address, new(Width: 840, Height: 750));
        await member.SignIn("cs-member-01", Thread);
        await chair.SignIn("cs-chair", Thread);

        await member.WritingBox().FillAsync(Typed);
        await Press(member, "If amended");
        await Frame("A member writes to the committee.", member.WritingBox(), chair.WritingBox());
        await member.PostButton().ClickAsync();
        await Frame("The chair sees it at once.", Post(member), Post(chair));

        await Post(member).GetByRole(AriaRole.Button, new() { Name = "More" }).ClickAsync();
        await Post(member).GetByRole(AriaRole.Button, new() { Name = "Propose a motion" }).ClickAsync();
        await Press(member, "Propose this motion");
        await OpenTab(chair, "Overview");
        await Frame("The post becomes a motion.", Wording(member), Wording(chair));

        await Press(chair, "Send to the agenda");
        await Press(chair, "Approve and send");
        await Expect(Motions(member)).ToContainTextAsync("so it waits for");
        await chair.Page.GotoAsync("/groups/cs?tab=meetings");
        await Schedule(chair, "Community Services");
        await Expect(Part(chair, "Agenda")).ToContainTextAsync("SB 569");
        await Press(chair, "Post the agenda");
        var agenda = Motions(member).GetByRole(AriaRole.Link, new() { Name = "On the agenda of" });
        await Frame("The chair puts it on the agenda.", agenda, Part(chair, "Agenda").GetByText("SB 569").First);

        await agenda.ClickAsync();
        await OpenTheVote(chair, member, await PlaceOf(chair, "SB 569"));
        var chairsYes = Part(chair, "Vote").GetByRole(AriaRole.Button, new() { Name = "Yes", Exact = true });
        await Frame("The committee votes on those words.", Button(member, "Yes"), chairsYes);
        await Press(member, "Yes");
        await chairsYes.ClickAsync();
        await Press(chair, "Close the vote");
        var announced = Part(chair, "Next step").GetByText("The motion is adopted");
        await Frame("Adopted, and on its way to the Board.", Part(member, "Vote").GetByText("Vote 1: adopted"), announced);

        async Task Frame(string caption, ILocator ofMember, ILocator ofChair)
        {
            var phones = $"{await Screen(member, ofMember, "A member")}{await Screen(chair, ofChair, "The chair")}";
            if (Environment.GetEnvironmentVariable("COLLAB_PICTURES") is not { } folder)
                return;
            await easel.Page.SetContentAsync($"""
                <body style="margin: 0; background: #0f2f4f; color: white; font: 16px sans-serif; text-align: center">
                <h1 style="margin: 14px; font-size: 24px">{caption}</h1>{phones}
                """);
            var name = string.Create(CultureInfo.InvariantCulture, $"{++frames}.png");
            await easel.Page.ScreenshotAsync(new() { Path = Path.Combine(folder, "frames", name) });
        }
    }

    private static async Task<string> Screen(Visitor visitor, ILocator shown, string whose)
    {
        await Expect(shown).ToBeVisibleAsync();
        await shown.EvaluateAsync("part => part.scrollIntoView({ block: 'center', behavior: 'instant' })");
        var picture = Convert.ToBase64String(await visitor.Page.ScreenshotAsync());
        return $"""
            <figure style="display: inline-block; margin: 0 8px">
            <img style="display: block; margin-bottom: 10px; border-radius: 14px" src="data:image/png;base64,{picture}">
            {whose}</figure>
            """;
    }

    private static ILocator Post(Visitor visitor) => visitor.Posts().GetByRole(AriaRole.Article).Filter(new() { HasText = Typed });

    private static ILocator Motions(Visitor visitor) => visitor.Page.GetByRole(AriaRole.Region, new() { Name = "Proposed motions" });

    private static ILocator Wording(Visitor visitor) => Motions(visitor).GetByText(Typed).First;
}
