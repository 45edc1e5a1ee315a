using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using Microsoft.Playwright;
using static CalCities.Collab.OnPage;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>The hub on an iPhone's Home Screen, as far as Chromium can play one.</summary>
[Collection(nameof(SecondLane))]
public sealed class HomeScreenAppTests(SmallDemo hub, Chromium chromium)
{
    private const string OldIPhone = """
        delete Promise.withResolvers;
        delete Element.prototype.checkVisibility;
        Object.defineProperties(navigator, { standalone: { value: true }, maxTouchPoints: { value: 5 } });
        navigator.canShare = () => true;
        navigator.share = async ({ files: [file] }) => { window.shared = `${file.name} ${await file.slice(0, 2).text()}`; };
        """;

    private static readonly string Member = SmallCommittee.Members[0].Value;

    [Fact]
    public async Task Files_leave_the_page_in_place_and_unsent_work_outlasts_the_app_for_its_owner_alone()
    {
        await using var phone = await chromium.Visit(hub.Address, new(390, 844));
        await phone.Page.AddInitScriptAsync(OldIPhone);

        await BallotOutlastsTheApp(phone);
        await FilesGoToTheShareSheet(phone);
        await DraftsOutlastTheApp(phone);
        await phone.Leave();
    }

    private async Task BallotOutlastsTheApp(Visitor phone)
    {
        await using var committee = await SmallCommittee.Found(hub.Address);
        await committee.Meet(SmallCommittee.Moment.RollCall);
        await phone.SignIn(Member, $"/meetings/{committee.Meeting}");
        await phone.SendsPresses();
        await CutTheLine(phone);
        await Press(phone, "Yes");
        await Expect(phone.Page.GetByText("Yes is not confirmed yet")).ToBeVisibleAsync();
        await Look(phone, "ballot");

        await CloseAndOpen(phone);

        await Expect(Part(phone, "Vote")).ToContainTextAsync("Recorded: Yes.");
        Assert.Equal(
            [new MeetingEvent.Voted(1, SmallCommittee.Members[0], Choice.Yes) { HasBlindReceipt = true }], await committee.News());
        await committee.Do(new MeetingCommand.VoidVote(1, "Read wrongly"));

        await Press(phone, "Agenda and papers");
        await phone.Page.Locator("a[download]", new() { HasText = "Agenda packet" }).First.DispatchEventAsync("click");
        Assert.Equal($"demo-packet-{committee.Meeting}-members.pdf %P", await Share(phone));
    }

    private static async Task FilesGoToTheShareSheet(Visitor phone)
    {
        await phone.Page.GotoAsync("/me/record");
        await phone.Page.Locator("form[data-download] button").ClickAsync();
        await Expect(Button(phone, "Save or share")).ToBeFocusedAsync();
        await Look(phone, "download");
        Assert.EndsWith(".zip PK", await Share(phone), StringComparison.Ordinal);

        await phone.Page.GotoAsync("/news");
        await phone.Page.GetByRole(AriaRole.Link, new() { Name = "Subscribe in a news reader" }).ClickAsync();
        Assert.StartsWith("news.atom", await Share(phone), StringComparison.Ordinal);
    }

    private async Task DraftsOutlastTheApp(Visitor phone)
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "A closed app");
        await phone.Page.GotoAsync($"/threads/{thread}");
        await Expect(phone.WritingBox()).ToBeEnabledAsync();
        await CutTheLine(phone);
        await phone.WritingBox().FillAsync("Unsent post");
        await CloseAndOpen(phone);
        await Expect(phone.WritingBox()).ToHaveValueAsync("Unsent post");
        await phone.Page.WaitForFunctionAsync("() => !JSON.stringify(localStorage).includes('Unsent')");   // the hub has it now
        Assert.True(await phone.Page.EvaluateAsync<bool>("async () => await Blazor.pauseCircuit() && await Blazor.resumeCircuit()"));

        var title = phone.Page.Locator("#live #title");
        await phone.Page.GotoAsync("/threads/new?group=eq");
        await title.FillAsync("Unsent title");
        await CloseAndOpen(phone);
        await Expect(title).ToHaveValueAsync("Unsent title");

        await phone.SignIn(SmallCommittee.Staff, "/threads/new?group=eq");
        await Expect(title).ToHaveValueAsync("");
        Assert.DoesNotContain("Unsent", await Stored(phone), StringComparison.Ordinal);

        await title.FillAsync("Unsent by staff");
        await phone.Page.ReloadAsync();
        await Expect(title).ToHaveValueAsync("Unsent by staff");
        await Expect(Button(phone, "Sign out")).ToBeHiddenAsync();
        await phone.Page.Locator("button.me").ClickAsync();
        await phone.Page.Keyboard.PressAsync("Escape");
        await Expect(Button(phone, "Sign out")).ToBeHiddenAsync();
        await phone.Page.Keyboard.PressAsync("Enter");
        await Look(phone, "menu");
        await Press(phone, "Sign out");
        await Press(phone, "Sign out anyway");
        await phone.Page.ArrivesAt("/signin$");
        Assert.DoesNotContain("Unsent", await Stored(phone), StringComparison.Ordinal);
    }

    private static async Task CutTheLine(Visitor phone) =>
        await phone.Page.EvaluateAsync("async () => { (await import('./circuit.js')).connection.isDown = true; }");

    /// <summary>A closed app loses its page and its tab's storage.</summary>
    private static async Task CloseAndOpen(Visitor phone)
    {
        var address = phone.Page.Url;
        await phone.Page.GotoAsync("/help");
        await phone.Page.EvaluateAsync("sessionStorage.clear()");
        await phone.Page.GotoAsync(address);
    }

    private static Task<string> Stored(Visitor phone) => phone.Page.EvaluateAsync<string>("JSON.stringify([sessionStorage, localStorage])");

    /// <summary>The name and the first two bytes of the file that the share sheet gets.</summary>
    private static async Task<string> Share(Visitor phone)
    {
        var address = phone.Page.Url;
        await Press(phone, "Save or share");
        await Expect(phone.Page.Locator("dialog.sheet")).ToHaveCountAsync(0);
        Assert.Equal(address, phone.Page.Url);
        return await phone.Page.EvaluateAsync<string>("window.shared");
    }

    private static async Task Look(Visitor phone, string name)
    {
        await phone.See(new(390, 844, Dark: true));
        await phone.Picture($"home-screen-{name}-dark");
        await phone.See(new(390, 844));
        await phone.Picture($"home-screen-{name}-light");
    }
}
