using CalCities.Collab.Front;
using CalCities.Collab.Inbox;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>A meeting in its members' calendars, and their answers.</summary>
[Collection(nameof(EmailLeague))]
public sealed partial class MeetingsByEmailTests(EmailLeague hub) : IAsyncLifetime
{
    private static readonly Place Hall = new("1400 K Street", "Room 3", "", "", true);
    private static readonly DateTimeOffset Starts = TestClock.Start.AddDays(30).AddTicks(1);

    private MailedGroup group = null!;
    private ReceivedMail invitation = null!;

    private MeetingId Meeting => new(group.Id.Value);

    public async ValueTask InitializeAsync()
    {
        group = await hub.NewGroup();
        await Chair(new MeetingCommand.Schedule(group.Id, "June meeting", false, Starts, Hall));
        invitation = await hub.Next(group.Ana, "You are invited");
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Accept_and_Decline_in_a_calendar_are_the_answer_but_not_a_stranger_s_nor_one_to_an_earlier_time()
    {
        Assert.Equal(Rsvp.Undecided, await After(invitation, "ACCEPTED", from: "stranger@elsewhere.example"));
        Assert.Equal(Rsvp.NotComing, await After(invitation, "DECLINED"));
        Assert.Equal(Rsvp.Coming, await After(invitation, "ACCEPTED"));

        await Chair(new MeetingCommand.Rearrange("June meeting", Starts.AddDays(1), Hall));
        var moved = await hub.Next(group.Ana, "has changed");

        Assert.Equal(Rsvp.Undecided, await After(invitation, "ACCEPTED"));
        await AssertTold(group.Ana, "not recorded", "Check the time, and answer again.");
        Assert.Equal(Rsvp.Coming, await After(moved, "ACCEPTED"));
    }

    [Fact]
    public async Task A_change_and_a_cancellation_update_the_entry_of_whoever_read_them_first_and_of_the_chair_too()
    {
        await hub.Host.Grains.GetGrain<IInboxGrain>(group.Ana.Value).MarkAllRead(long.MaxValue);
        var chairs = await hub.Next(group.Chair, "You are invited");
        await Chair(new MeetingCommand.Rearrange("June meeting", Starts.AddDays(1), Hall));
        ReceivedMail[] moved = [await hub.Next(group.Ana), await hub.Next(group.Chair)];
        await Chair(new MeetingCommand.Cancel("No business"));
        ReceivedMail[] all = [invitation, chairs, .. moved, await hub.Next(group.Ana, "canceled"), await hub.Next(group.Chair, "canceled")];

        Assert.Equal(["REQUEST 0", "REQUEST 0", "REQUEST 1", "REQUEST 1", "CANCEL 2", "CANCEL 2"],
            all.Select(mail => $"{Field(mail, "METHOD")} {Field(mail, "SEQUENCE")}"));
        Assert.Single(all.Select(mail => Field(mail, "UID")).Distinct(StringComparer.Ordinal));
    }

    [Fact]
    public async Task The_chair_s_reminder_brings_the_packet_to_those_who_have_not_answered_and_its_link_changes_nothing_until_pressed()
    {
        await After(invitation, "ACCEPTED");
        await Chair(new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Trees", null, null, [])));
        await Chair(new MeetingCommand.PostAgenda());
        await Chair(new MeetingCommand.SendReminder(Starts));
        var reminder = await hub.Next(group.Ben, "Are you coming");
        using var anyone = await hub.Host.Browser(null);

        var page = await anyone.Read(reminder.Link("/rsvp/").PathAndQuery);

        Assert.Matches($"(?s)Room 3\n1400 K Street.*1\\. Trees.*/meetings/{Meeting}/packet.pdf", reminder.Text);
        Assert.Equal(Rsvp.Undecided, await AnswerOf(group.Ben));
        await anyone.Press(page, "Decline");
        Assert.Equal(Rsvp.NotComing, await AnswerOf(group.Ben));
        await Chair(new MeetingCommand.Cancel("No quorum"));
        await hub.Next(group.Ana, "canceled");
        Assert.DoesNotContain(hub.Server.PassedOver(invitation.To), one => one.Contains("Are you coming", StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_answer_from_a_page_that_showed_another_time_is_refused()
    {
        using var anyone = await hub.Host.Browser(null);

        var page = await anyone.Press(await anyone.Read(invitation.Link("/rsvp/").PathAndQuery), "Decline", ("starts", "1"));

        Assert.Equal([InvitationRefusals.MeetingWasMoved.Sentence], page.Errors());
        Assert.Equal(Rsvp.Undecided, await AnswerOf(group.Ana));
    }

    [Fact]
    public async Task An_assistant_gets_invitations_and_public_packets_and_answers_them_and_nothing_else_until_she_is_replaced()
    {
        var assistant = $"assistant@{group.Id}.example";
        using HttpClient own = await hub.Host.Browser(group.Ana), anyone = await hub.Host.Browser(null);
        await own.Press(await own.Read("/me/notices"), "Save", ("assistant", $"Front desk <{assistant}>"), ("way-Meetings", "Never"));
        await hub.Do(group.Chair, group.Thread, new ThreadCommand.Open(group.Id, null, "Rates", Readers.GroupOnly));
        await hub.Do(group.Chair, group.Thread, new ThreadCommand.Post(new("p"), null, null, Stance.None, "@Mayor, Arcata", [group.Ana]));
        await Chair(new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Trees", null, null, [])));
        await Chair(new MeetingCommand.PostAgenda());

        var copy = await hub.Next(assistant);

        Assert.Equal(($"/meetings/{Meeting}/packet.pdf?for=public", "REQUEST"), (copy.Link("packet").PathAndQuery, Field(copy, "METHOD")));
        Assert.Equal(Rsvp.Coming, await After(copy, "ACCEPTED"));
        await own.Press(await own.Read("/me/notices"), "Save", ("assistant", ""));
        Assert.Equal(Rsvp.Coming, await After(copy, "DECLINED"));
        Assert.Equal(["This link doesn’t work"], (await anyone.Read(copy.Link("/rsvp/").PathAndQuery)).Says("h1"));
    }

    private static string Field(ReceivedMail mail, string name) =>
        mail.CalendarLines().Single(line => line.StartsWith($"{name}:", StringComparison.Ordinal))[(name.Length + 1)..];

    private Task Chair(MeetingCommand command) => hub.Do(group.Chair, Meeting, command);

    private async Task<Rsvp> AnswerOf(MemberId member) => (await hub.Seen(member, Meeting)).Plan!.AnswerOf(member);

    private async Task<Rsvp> After(ReceivedMail mail, string status, string? from = null)
    {
        using var response = mail.Respond(status, from);
        await hub.Receive(response);
        return await AnswerOf(group.Ana);
    }
}
