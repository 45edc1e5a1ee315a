using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>A member posts what is privileged, and two people take it off a colleague's open page.</summary>
[Collection(nameof(FirstLane))]
public sealed class WithholdingJourneyTests(SmallDemo hub, Chromium chromium)
{
    [Fact]
    public async Task A_post_leaves_an_open_page_when_its_author_asks_and_is_withheld_when_staff_confirm()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "The hauler’s contract");
        await using var author = await chromium.VisitThread(hub.Address, "eq-member-01", thread);
        await using var reader = await chromium.VisitThread(hub.Address, "eq-member-02", thread);
        await author.WritingBox().FillAsync("Counsel advises us to settle.");
        await author.PostButton().ClickAsync();
        await Assertions.Expect(reader.Posts()).ToContainTextAsync("Counsel advises");

        await author.Page.GetByRole(AriaRole.Button, new() { Name = "More for post 1" }).ClickAsync();
        await author.Page.GetByRole(AriaRole.Link, new() { Name = "Withhold or erase" }).ClickAsync();
        await author.Page.GetByLabel("Withhold the post from everyone").CheckAsync();
        await author.Page.GetByLabel("Reason, which all readers").FillAsync("Privileged");
        await author.Page.GetByRole(AriaRole.Button, new() { Name = "Send the request" }).ClickAsync();
        await Assertions.Expect(reader.Posts()).Not.ToContainTextAsync("Counsel advises");

        await using var staff = await chromium.VisitThread(hub.Address, "staff", thread);
        await staff.Page.GetByRole(AriaRole.Button, new() { Name = "More for post 1" }).ClickAsync();
        await staff.Page.GetByRole(AriaRole.Link, new() { Name = "Withhold or erase" }).ClickAsync();
        await staff.Page.GetByRole(AriaRole.Button, new() { Name = "Confirm", Exact = true }).ClickAsync();

        await Assertions.Expect(reader.Posts()).ToContainTextAsync("and Legislative staff: Privileged");
        await author.Page.GetByRole(AriaRole.Link, new() { Name = "The hauler’s contract" }).ClickAsync();
        await Assertions.Expect(author.Posts()).ToContainTextAsync("Withheld on");
        await Assertions.Expect(author.Posts()).Not.ToContainTextAsync("Counsel advises");
    }
}
