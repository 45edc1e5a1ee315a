using System.Text;
using Bunit;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Contributions;
using CalCities.Collab.PolicyAreas;
using CalCities.Collab.Positions.StaffDesk;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.JSInterop;
using MudBlazor.Services;

namespace CalCities.Collab.Positions;

public sealed class PositionsDeskTests : PagesOnAHub
{
    private const string Said = ".selection [role=status]", Chips = "td .chip";

    private MemberId staff;

    protected override void Exchange(IServiceCollection services)
    {
        JSInterop.Mode = JSRuntimeMode.Loose;
        services.AddMudServices().AddSingleton<LeagueBills>();
        services.AddSingleton(PageLibraries.Rights);
    }

    protected override async Task Begin()
    {
        staff = await Hub.Join("staff", "Lobbyist", null, Duty.Staff);
        foreach (var number in Enumerable.Range(1, 3))
        {
            await Do(Bill(number).Id, new BillCommand.Observe(SomeBills.Observed with { Number = Bill(number) }));
            await Take(number, Position.Watch);
        }

        await SignIn(staff);
    }

    [Fact]
    public async Task An_export_has_staffs_notes_only_when_they_are_asked_for()
    {
        BillReviewCommand note = new BillReviewCommand.Note(Bill(1).Id, "The author will fold", "");
        await Hub.Dispatcher.Execute(Caller.InProcess(staff), new BillReviewId(Bill(1).Years), new("note"), note);
        await Hub.CaughtUp();
        List<(string Name, string Text)> saved = [];
        JSInterop.SetupModule("./desk.js").SetupVoid(call => call.Identifier == "save" && Save(call.Arguments)).SetVoidResult();
        var desk = Render<PositionsDesk>();
        await desk.WaitForAssertionAsync(() => Assert.Contains("The author will fold", desk.Markup, StringComparison.Ordinal), Patience);

        await Export();
        await desk.InvokeAsync(() => desk.Find("#export-notes").ChangeAsync(true));
        await Export();

        Assert.Equal(
            [("Positions.csv", false), ("Positions with notes.csv", true)],
            saved.Select(file => (file.Name, file.Text.Contains("The author will fold", StringComparison.Ordinal))).Distinct());

        Task Export() => desk.InvokeAsync(() => desk.FindAll("button").First(button => Words(button) == "Export CSV").ClickAsync());

        bool Save(IReadOnlyList<object?> arguments)
        {
            var file = (MemoryStream)((DotNetStreamReference)arguments[1]!).Stream;
            saved.Add(((string)arguments[0]!, Encoding.UTF8.GetString(file.ToArray())));
            return true;
        }
    }

    [Fact]
    public async Task Many_bills_get_one_position_and_lose_it_again_but_what_a_colleague_changed_meanwhile_stays()
    {
        var desk = Render<PositionsDesk>();
        await Shows(desk, Chips, "● Watch", "● Watch", "● Watch");
        await Take(3, Position.Support);

        await desk.InvokeAsync(() => desk.Find("th input").ChangeAsync(true));
        await desk.InvokeAsync(() => desk.Find(".selection button").ClickAsync());
        await Shows(desk, ".mud-dialog h2", "Position on 3 bills");
        await desk.InvokeAsync(() => desk.Find("#set-position").ChangeAsync("Oppose"));
        await desk.InvokeAsync(() => desk.Find("#set-note").ChangeAsync("p. 4"));
        await desk.InvokeAsync(() => desk.Find(".mud-dialog form").SubmitAsync());

        await Shows(desk, Said, "Saved the position of 2 bills.");
        await Shows(desk, Chips, "▼ Oppose", "▼ Oppose", "▲ Support");
        Assert.StartsWith("AB 3: Someone else changed this", Words(desk.Find(".selection .refusal")), StringComparison.Ordinal);

        await Take(2, Position.Neutral);
        await desk.InvokeAsync(() => desk.Find(".selection button:last-child").ClickAsync());

        await Shows(desk, Said, "Restored the position of AB 1.");
        await Shows(desk, Chips, "● Watch", "● Neutral", "▲ Support");
    }

    [Fact]
    public async Task A_position_opens_with_its_own_bills_answers_and_keeps_what_was_begun_for_another()
    {
        await Take(2, Position.Support);
        var desk = Render<PositionsDesk>();
        await Shows(desk, Chips, "● Watch", "▲ Support", "● Watch");

        Assert.Equal(("Watch", ""), await Open(1));
        await desk.InvokeAsync(() => desk.Find("#set-position").ChangeAsync("Oppose"));
        await desk.InvokeAsync(() => desk.Find("#set-note").ChangeAsync("p. 4"));

        Assert.Equal(("Support", ""), await Open(2));
        Assert.Equal(("Oppose", "p. 4"), await Open(1));
        await desk.InvokeAsync(() => desk.Find(".mud-dialog .stale button").ClickAsync());
        await desk.WaitForAssertionAsync(() => Assert.Equal("Watch", desk.Find("#set-position").GetAttribute("value")), Patience);

        async Task<(string?, string?)> Open(int number)
        {
            await desk.InvokeAsync(() => desk.FindAll("td[data-label=Position] button")[number - 1].ClickAsync());
            await Shows(desk, ".mud-dialog h2", $"Position on AB {number}");
            return (desk.Find("#set-position").GetAttribute("value"), desk.Find("#set-note").GetAttribute("value"));
        }
    }

    [Fact]
    public void A_condition_stays_with_its_position_unless_it_was_rewritten()
    {
        var draft = new PositionDraft(new(Position.SupportIfAmended, "to repay cities", "")) { Position = Position.Oppose };
        Assert.Equal("", draft.Condition);
        draft.Position = Position.SupportIfAmended;
        Assert.Equal("to repay cities", draft.Condition);
        (draft.Condition, draft.Position) = ("to exempt small cities", Position.OpposeUnlessAmended);
        Assert.Equal("to exempt small cities", draft.Condition);
    }

    [Theory]
    [InlineData("sort=Position", "▼ Oppose", "● Watch", "● Watch")]
    [InlineData("only-position=Watch", "● Watch", "● Watch")]
    public async Task An_edited_row_stays_in_its_place_until_the_table_is_sorted_and_filtered_again(string query, params string[] after)
    {
        Services.GetRequiredService<NavigationManager>().NavigateTo($"/admin/positions?{query}");
        var desk = Render<PositionsDesk>();
        await Shows(desk, Chips, "● Watch", "● Watch", "● Watch");

        await desk.InvokeAsync(() => desk.FindAll("td[data-label=Position] button")[1].ClickAsync());
        await Shows(desk, ".mud-dialog h2", "Position on AB 2");
        await desk.InvokeAsync(() => desk.Find("#set-position").ChangeAsync("Oppose"));
        await desk.InvokeAsync(() => desk.Find("#set-note").ChangeAsync("p. 4"));
        await desk.InvokeAsync(() => desk.Find(".mud-dialog form").SubmitAsync());

        await Shows(desk, ".selection button", "Undo", "Sort and filter again");
        await Shows(desk, Chips, "● Watch", "▼ Oppose", "● Watch");
        await desk.InvokeAsync(() => desk.Find(".selection button:last-child").ClickAsync());
        await Shows(desk, Chips, after);
        await Shows(desk, ".selection button", "Undo");
    }

    private static BillNumber Bill(int number) => SomeBills.Number with { Number = number };

    private async Task Take(int number, Position position)
    {
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(staff, PositionId.Of(Bill(number).Id), new($"{position}"),
            new PositionCommand.TakeUnderPolicy(new(position, "", ""), "p. 1"), Xunit.TestContext.Current.CancellationToken));
        await Hub.CaughtUp();
    }
}
