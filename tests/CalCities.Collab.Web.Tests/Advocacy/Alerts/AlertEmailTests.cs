using CalCities.Collab.BillNumbers;
using CalCities.Collab.Hearings;
using CalCities.Collab.Inbox;
using CalCities.Collab.Legislators;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Alerts;

/// <summary>Alerts as they leave the mail server.</summary>
public sealed class AlertEmailTests : HearingMailSteps
{
    private const string Ask = "Write today.\nOur points are at https://league.example/trees\n\nQuestions? Call (916) 555-0199. <b>";

    [Fact]
    public async Task An_alert_for_a_letter_has_the_position_its_lines_its_links_and_the_way_to_the_draft()
    {
        var (bill, mayor) = await Opposed();

        await Do(Staff, AlertId.Of(bill), Call(new(mayor, "")) with { Letter = new("CX15", "the committee"), Subject = "Trees" });

        var mail = Assert.Single(await Sent());
        Assert.Equal("Trees", mail.Subject);
        Assert.Contains("The league’s position: Oppose.", mail.Text, StringComparison.Ordinal);
        Assert.Contains(Ask, mail.Text, StringComparison.Ordinal);
        Assert.Equal($"/letters/{bill}/write?to=CX15", mail.Link("/letters").PathAndQuery);
        Assert.All(["Write today.<br>", "<a href=\"https://league.example/trees\"", "<a href=\"tel:+19165550199\">", "&lt;b&gt;"],
            part => Assert.Contains(part, mail.Message.HtmlBody, StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_alert_for_calls_has_her_legislators_number_and_what_to_say()
    {
        var (bill, mayor) = await Opposed();
        var asked = new AskedMember(mayor, "") { Calls = [new(new("4"), "Assemblymember for District 4")] };

        await Do(Staff, AlertId.Of(bill), Call(asked) with { Script = new("CX15", "Assembly Local Government Committee", "Trees cost.") });

        var mail = Assert.Single(await Sent());
        Assert.Equal("The league asks you to call Assemblymember for District 4 about AB 9001.", mail.Subject);
        Assert.Contains("- I’m calling as Mayor of Davis about AB 9001. Please vote no.\n- Trees cost.", mail.Text,
            StringComparison.Ordinal);
        Assert.Contains("href=\"tel:+19165550104\"", mail.Message.HtmlBody, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_city_that_has_sent_the_letter_is_not_emailed_the_reminder()
    {
        var (bill, mayor) = await Opposed();
        var call = Call(new(mayor, "")) with { Letter = new("CX15", "the committee") };
        await Do(Staff, AlertId.Of(bill), call);
        Assert.Single(await Sent());
        await Do(mayor, AlertId.Of(bill), new AlertCommand.Answer(1, AlertAnswer.LetterSent));

        await Do(Staff, AlertId.Of(bill), call with { Ask = "A reminder." });

        Assert.Empty(await Sent());
    }

    [Fact]
    public async Task Staffs_test_reads_as_the_alert_will()
    {
        var (bill, mayor) = await Opposed();

        await Get<MailAnswers>().Send(mayor, new AlertTestMail(mayor, bill, "Trees", new(Position.Oppose, "", ""), Ask, Due), "test");

        var mail = Assert.Single(await Sent());
        Assert.Equal("Test: Trees", mail.Subject);
        Assert.Contains("<a href=\"tel:+19165550199\">", mail.Message.HtmlBody, StringComparison.Ordinal);
    }

    private static DateTimeOffset Due => California.At(Monday.AddDays(2), new(17, 0));

    private static AlertCommand.Call Call(AskedMember asked) => new(Ask, Due, ["Davis"], [asked]);

    private async Task<(BillId Bill, MemberId Mayor)> Opposed()
    {
        var (bill, mayor) = (await Bill(9001), await Mayor("Davis", MailChoices.Usual));
        foreach (var command in SomeCommittee.Commands)
            await Host.Do(LegislatureId.California, command);
        await Do(Staff, PositionId.Of(bill), new PositionCommand.TakeUnderPolicy(new(Position.Oppose, "", ""), "Existing policy"));
        await Sent();
        return (bill, mayor);
    }
}
