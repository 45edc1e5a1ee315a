using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Testing;
using MimeKit;

namespace CalCities.Collab.Meetings;

// An answer that isn't counted is answered.
public sealed partial class MeetingsByEmailTests
{
    [Fact]
    public async Task Declining_the_first_invitation_counts_if_only_the_room_has_changed()
    {
        await After(invitation, "ACCEPTED");
        await Chair(new MeetingCommand.Rearrange("June meeting", Starts, Hall with { Room = "Room 4" }));
        await hub.Next(group.Ana, "has changed");

        await RespondWith("DECLINED", "DTSTART:", "DTSTART;TZID=Customized Time Zone:20270101T100000\r\nX-WAS:");
        await AssertTold(group.Ana, "not recorded", "answer again");
        Assert.Equal(Rsvp.NotComing, await After(invitation, "DECLINED"));
    }

    [Theory, InlineData("home"), InlineData("colleague"), InlineData("forged")]
    public async Task An_answer_in_her_name_from_elsewhere_is_told_to_her_own_address_with_a_button_that_answers(string sender)
    {
        using var response = invitation.Respond("ACCEPTED");
        using var anyone = await hub.Host.Browser(null);
        if (sender == "forged")
            response.Headers.Add("Authentication-Results", "mx.example; dmarc=fail (p=reject) header.from=city.example");
        else
            response.From[0] = MailboxAddress.Parse(sender == "home" ? "mayor@home.example" : EmailLeague.AddressOf(group.Ben));

        await hub.Receive(response);

        Assert.Equal((Rsvp.Undecided, Rsvp.Undecided), (await AnswerOf(group.Ana), await AnswerOf(group.Ben)));
        var told = await hub.Next(group.Ana, "Your answer was not recorded");
        await anyone.Press(await anyone.Read(told.Link("/rsvp/").PathAndQuery), "Decline");
        Assert.Equal(Rsvp.NotComing, await AnswerOf(group.Ana));
    }

    [Theory, InlineData(false, "none"), InlineData(true, "none"), InlineData(false, "fail (p=none)")]
    public async Task An_answer_whose_sender_is_not_verified_counts_only_when_she_confirms_it(bool isFromAssistant, string dmarc)
    {
        await After(invitation, "ACCEPTED");
        using var response = invitation.Respond("DECLINED", isFromAssistant ? await NameAssistant(group.Ana) : null);
        using var anyone = await hub.Host.Browser(null);

        await hub.Receive(response.WithVerdict(dmarc));

        Assert.Equal(Rsvp.Coming, await AnswerOf(group.Ana));
        var question = await hub.Next(group.Ana, "Confirm your answer");
        await anyone.Press(await anyone.Read(question.Link("/rsvp/").PathAndQuery), "Decline");
        Assert.Equal(Rsvp.NotComing, await AnswerOf(group.Ana));
    }

    [Fact]
    public async Task She_is_told_each_time_that_nobody_reads_her_note_and_never_without_one()
    {
        using var inBody = invitation.Respond("DECLINED");
        inBody.BodyParts.OfType<MimeKit.TextPart>().First().Text = "Our council meets that day.";

        await RespondWith("ACCEPTED", "END:VEVENT", "COMMENT;LANGUAGE=en-US:\\n\r\nEND:VEVENT");
        await RespondWith("ACCEPTED", "END:VEVENT", "COMMENT;LANGUAGE=en-US:I will be late.\\n\r\nEND:VEVENT");
        await RespondWith("ACCEPTED", ";CN=", ";X-RESPONSE-COMMENT=\"I will be late\";CN=");
        await hub.Receive(inBody);

        Assert.Equal(Rsvp.NotComing, await AnswerOf(group.Ana));
        for (var i = 0; i < 3; i++)
            await AssertTold(group.Ana, "but not your note", "Write to the chair directly.");
        await Chair(new MeetingCommand.Cancel("No quorum"));
        Assert.Equal("[Water] “June meeting” is canceled.", (await hub.Next(group.Ana)).Subject);
    }

    [Theory]
    [InlineData("ACCEPTED", "TENTATIVE", "Accept or decline when you know.")]
    [InlineData("ACCEPTED", "DELEGATED", "It neither accepts nor declines.")]
    [InlineData("METHOD:REPLY", "METHOD:COUNTER", "can’t pass on another time")]
    [InlineData("UID:meeting-", "UID:meeting-x", "Answer on the page")]
    [InlineData("BEGIN:VEVENT", "cut off", "Answer on the page")]
    public async Task A_reply_that_is_no_answer_is_told_what_would_work(string part, string replacement, string told)
    {
        await RespondWith("ACCEPTED", part, replacement);

        await AssertTold(group.Ana, "answer", told);
        Assert.Equal(Rsvp.Undecided, await AnswerOf(group.Ana));
    }

    [Theory, InlineData("is canceled"), InlineData("roll is already open"), InlineData("Only voting members")]
    public async Task An_answer_that_comes_too_late_is_told_why(string why)
    {
        await (why switch
        {
            "is canceled" => Chair(new MeetingCommand.Cancel("No business")),
            "roll is already open" => OpenRoll(),
            _ => hub.Host.Do(group.Id, new GroupCommand.VacateSeat(group.Ana)),
        });
        await hub.CaughtUp();

        Assert.Equal(Rsvp.Undecided, await After(invitation, "ACCEPTED"));
        await AssertTold(group.Ana, "not recorded", why);

        async Task OpenRoll()
        {
            await Chair(new MeetingCommand.AddItem(new ItemText(Voting.ItemKind.Action, "Trees", null, null, [])));
            await Chair(new MeetingCommand.PostAgenda());
            await Chair(new MeetingCommand.OpenRoll(group.Id));
        }
    }

    [Fact]
    public async Task Both_members_are_told_when_the_assistant_whom_they_share_answers_by_calendar()
    {
        await NameAssistant(group.Ben);

        Assert.Equal(Rsvp.Undecided, await After(invitation, "ACCEPTED", from: await NameAssistant(group.Ana)));

        await AssertTold(group.Ana, "not recorded", "several members");
        await AssertTold(group.Ben, "not recorded", "several members");
    }

    private async Task RespondWith(string status, string part, string replacement)
    {
        using var response = invitation.Respond(status);
        var entry = response.BodyParts.OfType<MimeKit.TextPart>().Last();
        entry.Text = entry.Text!.Replace(part, replacement, StringComparison.Ordinal);
        await hub.Receive(response);
    }

    private async Task AssertTold(MemberId member, string subject, string words) =>
        Assert.Contains(words, (await hub.Next(member, subject)).Text, StringComparison.Ordinal);
}
