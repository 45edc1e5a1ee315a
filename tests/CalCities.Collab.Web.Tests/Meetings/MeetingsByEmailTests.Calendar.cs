using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Meetings;

// A calendar stays true while seats and settings change.
public sealed partial class MeetingsByEmailTests
{
    [Fact]
    public async Task A_member_who_is_seated_later_and_her_assistant_get_the_invitation_as_it_stands()
    {
        var late = (await hub.NewGroup()).Ben;
        var assistant = await NameAssistant(late);
        await Chair(new MeetingCommand.Rearrange("July meeting", Starts.AddDays(1), Hall));

        await hub.Host.Do(group.Id, new GroupCommand.FillSeat(late, Role.Member));

        ReceivedMail[] both = [await hub.Next(late), await hub.Next(assistant)];
        Assert.All(both, mail => Assert.Equal(("[Water] You are invited to “July meeting”.", "REQUEST", "1"),
            (mail.Subject, Field(mail, "METHOD"), Field(mail, "SEQUENCE"))));
        await After(both[0], "ACCEPTED");
        Assert.Equal(Rsvp.Coming, await AnswerOf(late));
    }

    [Fact]
    public async Task Losing_the_seat_cancels_the_entry_for_her_and_her_assistant_and_getting_it_back_invites_her_again()
    {
        await After(invitation, "ACCEPTED");
        var assistant = await NameAssistant(group.Ana);

        await hub.Host.Do(group.Id, new GroupCommand.VacateSeat(group.Ana));

        foreach (var mail in new[] { await hub.Next(group.Ana), await hub.Next(assistant) })
        {
            Assert.Equal(("CANCEL", Field(invitation, "UID")), (Field(mail, "METHOD"), Field(mail, "UID")));
            Assert.Equal("1", Field(mail, "SEQUENCE"));
            Assert.DoesNotMatch("K Street|/rsvp/", mail.Text + string.Concat(mail.CalendarLines()));
        }

        await hub.Host.Do(group.Id, new GroupCommand.FillSeat(group.Ana, Role.Member));
        Assert.Equal("REQUEST", Field(await hub.Next(group.Ana), "METHOD"));
    }

    [Fact]
    public async Task Each_withdrawal_new_invitation_and_change_has_a_higher_sequence_and_an_answer_to_an_earlier_time_does_not_count()
    {
        List<ReceivedMail> mails = [invitation];
        for (var days = 1; days <= 2; days++)
        {
            await hub.Host.Do(group.Id, new GroupCommand.VacateSeat(group.Ana));
            mails.Add(await hub.Next(group.Ana, "withdrawn"));
            await hub.Host.Do(group.Id, new GroupCommand.FillSeat(group.Ana, Role.Member));
            mails.Add(await hub.Next(group.Ana, "You are invited"));
            await Chair(new MeetingCommand.Rearrange("June meeting", Starts.AddDays(days), Hall));
            mails.Add(await hub.Next(group.Ana, "has changed"));
        }

        Assert.Equal(["REQUEST 0", "CANCEL 1", "REQUEST 2", "REQUEST 3", "CANCEL 4", "REQUEST 5", "REQUEST 6"],
            mails.Select(mail => $"{Field(mail, "METHOD")} {Field(mail, "SEQUENCE")}"));
        Assert.Equal(Rsvp.Undecided, await After(mails[^2], "ACCEPTED"));
        Assert.Equal(Rsvp.Coming, await After(mails[^1], "ACCEPTED"));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Neither_unsubscribing_from_a_discussion_nor_muting_stops_the_change_or_cancellation_of_an_accepted_meeting(bool mutes)
    {
        await After(invitation, "ACCEPTED");
        await hub.Do(group.Chair, group.Thread, new ThreadCommand.Open(group.Id, null, "Rates", Readers.GroupOnly));
        await hub.Do(group.Chair, group.Thread, new ThreadCommand.Post(new("p"), null, null, Stance.None, "Who pays?", []));
        await hub.Unsubscribe(await hub.Next(group.Ana, "Rates"));
        if (mutes)
            await hub.Do(group.Ana, FollowingId.Of(group.Ana), new FollowingCommand.Mute(group.Id));

        await Chair(new MeetingCommand.Rearrange("June meeting", Starts.AddDays(1), Hall));
        Assert.Equal("1", Field(await hub.Next(group.Ana), "SEQUENCE"));
        await Chair(new MeetingCommand.Cancel("No business"));
        Assert.Equal("CANCEL", Field(await hub.Next(group.Ana), "METHOD"));
    }

    [Fact]
    public async Task Unmuting_a_group_brings_its_meetings_as_they_stand()
    {
        await hub.Do(group.Ana, FollowingId.Of(group.Ana), new FollowingCommand.Mute(group.Id));
        await Chair(new MeetingCommand.Rearrange("July meeting", Starts.AddDays(1), Hall));

        await hub.Do(group.Ana, FollowingId.Of(group.Ana), new FollowingCommand.Unmute(group.Id));

        Assert.Equal("[Water] You are invited to “July meeting”.", (await hub.Next(group.Ana)).Subject);
    }

    private async Task<string> NameAssistant(MemberId member)
    {
        var address = $"assistant@{group.Id}.example";
        await hub.Host.Grains.GetGrain<IInboxGrain>(member.Value).Choose(MailChoices.Usual with { Assistant = address });
        return address;
    }
}
