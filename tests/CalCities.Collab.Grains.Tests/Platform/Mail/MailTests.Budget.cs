using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Mail;

// The daily budget. Each round has a new sender, as after a restart or on another host.
public abstract partial class MailContract
{
    private const string Held = "Held by the daily limit of 20 emails in 24 hours (Mail:PerDay).";

    [Fact]
    public async Task Other_emails_leave_a_reserve_for_signing_in_and_go_as_the_24_hours_roll_on()
    {
        await Notices(5);
        await SendWithin(20);
        clock.Advance(TimeSpan.FromHours(12));
        await Notices(20);
        await SendWithin(20);
        await Outbox.Send(Mail("guest@davis.example") with { Kind = MailKinds.BriefingLink });
        await SendWithin(20);
        Assert.Equal(18, server.Offered.Count);
        Assert.Equal([new($"{Held} The last 2 are kept for sign-in links.", 8)], (await Outbox.WhyWaiting(Ending)).ToArray());

        await Outbox.SendAll([.. Enumerable.Repeat(Mail("mayor@davis.example", until: clock.GetUtcNow().AddMinutes(30)), 3)]);
        await SendWithin(20);
        Assert.Equal(["mayor@davis.example", "mayor@davis.example"], server.Offered.Skip(18));

        clock.Advance(TimeSpan.FromHours(12));
        await SendWithin(20);
        Assert.Equal(23, server.Offered.Count);
        Assert.Equal($"{Held} All of them are used.", Assert.Single(await Outbox.Failed(cancel: Ending)).Why);

        clock.Advance(TimeSpan.FromHours(12));
        await SendWithin(20);
        Assert.Equal((28, 0), (server.Offered.Count, await Outbox.Waiting(Ending)));
    }

    [Fact]
    public async Task The_weekly_email_goes_last_and_leaves_half_of_the_budget_to_other_emails()
    {
        var weekly = Mail("mayor@davis.example", until: clock.GetUtcNow().AddDays(5)) with { Kind = MailKinds.Weekly };
        await Outbox.SendAll([.. Enumerable.Repeat(weekly, 15)]);
        await Notices(1);
        await SendWithin(20);
        await Notices(1);
        await SendWithin(20);

        Assert.Equal(["clerk0@davis.example", .. Enumerable.Repeat("mayor@davis.example", 9), "clerk0@davis.example"], server.Offered);
        Assert.Equal([new($"{Held} The weekly email waits while half of them are used.", 6)], (await Outbox.WhyWaiting(Ending)).ToArray());

        clock.Advance(DailyBudget.Window);
        await SendWithin(20);
        Assert.Equal((17, 0), (server.Offered.Count, await Outbox.Waiting(Ending)));
    }

    [Fact]
    public async Task Links_that_anyone_can_request_use_half_of_the_budget_and_hold_up_no_member_s_email()
    {
        await Outbox.SendAll([.. Enumerable.Repeat(Mail("guest@davis.example") with { Kind = MailKinds.BriefingLink }, 40)]);
        await Notices(1);

        await SendWithin(20);

        Assert.Equal([.. Enumerable.Repeat("guest@davis.example", 10), "clerk0@davis.example"], server.Offered);
        Assert.Equal([new($"{Held} Links to briefings, which anyone can request, may use only half.", 30)],
            (await Outbox.WhyWaiting(Ending)).ToArray());
    }

    [Fact]
    public async Task A_bounced_email_counts_and_one_that_the_limit_held_until_it_was_out_of_date_is_listed()
    {
        await Outbox.Send(Mail("gone@davis.example"));
        await SendWithin(1);
        using var bounce = MailProgram.Bounce($"Message-ID: <{(await server.Next(Ending)).Message.MessageId}>");
        await hub.Services.GetRequiredService<IMailDispatcher>().Receive(bounce);
        clock.Advance(TimeSpan.FromSeconds(1));
        await Outbox.Send(Mail("old@davis.example") with { Message = new Reminder(new("m-1"), 12) });

        await SendWithin(1, new ReminderWriter { Text = "It begins in an hour." });
        clock.Advance(DailyBudget.Window);
        await SendWithin(1, new ReminderWriter { Text = null });

        Assert.Equal(["gone@davis.example"], server.Offered);
        Assert.Equal(
            ["Held by the daily limit (Mail:PerDay) until it was out of date, or had been read in the hub.", "Bounced: 550 No such user"],
            (await Outbox.Failed(cancel: Ending)).Select(mail => mail.Why));
    }

    private Task SendWithin(int perDay, IMailWriter? writer = null)
    {
        var settings = Settings(server.Port);
        settings.PerDay = perDay;
        return Sender(settings, writer).SendDue();
    }
}
