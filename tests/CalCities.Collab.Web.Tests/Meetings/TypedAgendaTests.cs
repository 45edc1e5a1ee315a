using Bunit;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>An agenda's forms take text from any keyboard.</summary>
public sealed class TypedAgendaTests : PagesOnAHub
{
    private static readonly MeetingId June = new("june");

    private MemberId clerk;

    protected override async Task Begin()
    {
        var eq = await Hub.Found("eq", "Environmental Quality");
        clerk = await Hub.Join("clerk", "Clerk", null, Duty.Clerk);
        await Act(new MeetingCommand.Schedule(eq, "June", false, TestClock.Now.AddDays(30), new("City Hall", "", "", "", true)));
        await SignIn(clerk);
    }

    [Fact]
    public async Task A_title_from_a_Mac_is_kept_with_joined_accents_and_keeps_its_notice_when_it_is_typed_again_with_a_curly_apostrophe()
    {
        const string Kept = "La Ca\u00F1ada's fees";
        var page = Render<MeetingPage>(parameters => parameters.Add(shown => shown.Id, June.Value));
        await Shows(page, "#keeping", "Prepare the meeting");
        await page.InvokeAsync(() => page.Find("#item-title").Change("La\u00A0Can\u0303ada's fees"));
        await page.InvokeAsync(() => page.Find("form[aria-label='New item']").SubmitAsync());
        await Shows(page, "[aria-labelledby=keeping] li.item > p", $"1. {Kept}");
        await Act(new MeetingCommand.PostAgenda());

        await Act(new MeetingCommand.ChangeItem(1, new(ItemKind.Action, "La Can\u0303ada’s fees", null, null, [])));
        await Act(new MeetingCommand.AddItem(new(ItemKind.Action, "Late", null, null, [])));

        await Shows(page, "[aria-labelledby=keeping] li.item > p", $"1. {Kept}", "2. Late");
    }

    private async Task Act(MeetingCommand command) =>
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(clerk, June, new CommandId(Guid.NewGuid().ToString("N")), command));
}
