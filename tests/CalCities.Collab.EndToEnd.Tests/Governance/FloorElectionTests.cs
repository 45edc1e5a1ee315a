using CalCities.Collab.Demo;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using Microsoft.Playwright;
using static CalCities.Collab.MeetingSteps;
using static CalCities.Collab.OnPage;
using static CalCities.Collab.SmallCommittee;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>A division elects its treasurer on the stage. It has a hub of its own, since members get another seat.</summary>
public sealed class FloorElectionTests(Chromium chromium)
{
    private static readonly MemberId[] Members = SmallCommittee.Members;

    [Fact]
    public async Task A_nomination_is_in_its_members_statement_and_the_winner_heads_the_minutes_and_takes_office_at_the_adjournment()
    {
        await using var database = await HubDatabase.ForDemonstration();
        await using var host = await WholeHost.StartDemo(database);
        await using var division = await Found(host.Address, GroupKind.Division);
        await using var chair = await chromium.Visit(host.Address, new(1400, 900));
        await using var member = await chromium.Visit(host.Address, new(390, 844));
        await chair.SignIn(Chair, "/meetings/none");
        await member.SignIn(Members[0].Value, "/meetings/none");
        await division.Meet(Moment.InSession, chair, member);

        await CallItem(chair, 3).ClickAsync();
        await Choose(chair, "Other actions", "Elect an officer");
        await Submit(chair, "Treasurer");
        await Press(chair, "Enter a nomination");
        await chair.Page.GetByLabel("Who is nominated").SelectOptionAsync(Members[1].Value);
        await chair.Page.GetByLabel("Nominated by").FillAsync(Name(Members[0]));
        await chair.Page.Locator(".mud-list-item", new() { HasText = Name(Members[0]) }).ClickAsync();
        await chair.Page.GetByLabel("The nominee").SelectOptionAsync("Accepted");
        Assert.Empty(await chair.SeriousBarriers());
        await Submit(chair, "Enter the nomination");
        await Expect(Part(member, "Recorded in your name")).ToContainTextAsync($"Nominated {Name(Members[1])}");

        await Press(chair, "Close nominations and vote");
        await Press(chair, "Open the roll call");
        await Press(member, "Yes");
        await Press(chair, "Yes");
        foreach (var voter in Members[1..])
            await division.Do(new MeetingCommand.Cast(1, voter, Choice.Yes, Wording: 1), Clerk);
        await Expect(Part(chair, "Next step")).ToContainTextAsync("Everyone is accounted for.");
        await Press(chair, "Close the vote");
        await Expect(Part(chair, "Next step")).ToContainTextAsync("New officers take office when the meeting adjourns.");
        await Press(chair, "Finish the item");
        await Expect(Button(chair, "Finish the item")).ToHaveCountAsync(0);
        await division.Do(new MeetingCommand.Adjourn());

        await member.Page.GotoAsync($"/meetings/{division.Meeting}/record");
        await Expect(Part(member, "Minutes")).ToContainTextAsync($"Treasurer. {Name(Members[1])}");
        await member.Page.GotoAsync($"/groups/{division.Group}?tab=people");
        await Expect(member.Page.GetByRole(AriaRole.Main)).ToContainTextAsync("Treasurer");
        await Task.WhenAll(chair.Leave(), member.Leave());
    }

    private static string Name(MemberId member) => Personas.Find(member.Value)!.DisplayName;
}
