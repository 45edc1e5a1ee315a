using Bunit;
using CalCities.Collab.Bills;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Letters;

public sealed partial class LetterPagesTests
{
    private static readonly Authority Platform = new(AuthorityKind.Platform, new(2025, 1, 21));

    [Theory]
    [InlineData("CX15", false, "/davis/1")]
    [InlineData("CX15", true, "")]
    [InlineData("CX99", false, "")]
    public async Task A_to_dos_link_opens_the_draft_unless_that_body_has_the_letter_or_takes_none(string to, bool isSent, string page)
    {
        await Offer();
        if (isSent)
            await SendWholeLetter();
        await SignIn(davis);
        GoTo($"to={to}");

        var opening = Render<WriteLetterPage>(given => given.Add(one => one.Bill, Bill.Value));

        var navigation = Services.GetRequiredService<NavigationManager>();
        await opening.WaitForAssertionAsync(
            () => Assert.EndsWith($"/letters/{Bill}{page}", navigation.Uri, StringComparison.Ordinal), Patience);
    }

    [Fact, OwnHub]
    public async Task One_press_cites_the_platform_of_the_citys_last_letter()
    {
        await Offer();
        await SendWholeLetter();
        var other = OwnBill.Number with { Number = 8001 };
        await Do(other.Id, new BillCommand.Observe(OwnBill with { Number = other, Versions = null }));
        await Position(Voting.Position.Support, other.Id);
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(davis), CityLettersId.Of(new("davis"), other.Id),
            new("another-bill"), new LetterCommand.Begin(Committee, "City of Davis")));
        await SignIn(davis);
        var page = Render<LetterPage>(given => given.Add(one => one.Bill, other.Id.Value).Add(one => one.City, "davis")
            .Add(one => one.Number, "1"));
        await Shows(page, "fieldset p button", "Use our platform of Jan 21, 2025");

        await page.InvokeAsync(() => page.Find("fieldset p button").ClickAsync());

        await Shows(page, "#missing", "Still empty: What your city asks, and why; who signs.");
    }

    private async Task SendWholeLetter()
    {
        LetterCommand[] commands =
        [
            new LetterCommand.Begin(Committee, "City of Davis"), new LetterCommand.Fill(1, Cost, "Two teachers."),
            new LetterCommand.Fill(1, LetterText.Signer, "Mayor"), new LetterCommand.Authorise(1, Platform),
            new LetterCommand.Finish(1), new LetterCommand.MarkSent(1, Today),
        ];
        foreach (var command in commands)
            await Send(davis, command);
        await Hub.CaughtUp();
    }
}
