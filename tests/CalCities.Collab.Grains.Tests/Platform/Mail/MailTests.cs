using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Testing;
using Dapper;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace CalCities.Collab.Mail;

public abstract partial class MailContract(ContractFixture shared) : IAsyncLifetime
{
    private readonly FakeTimeProvider clock = new(TestClock.Now);
    private readonly MailServer server = new();
    private GrainHost hub = null!;

    private static CancellationToken Ending => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        hub = await shared.Started(); // without a mail server: its own sender leaves alone what waits
        await using var connection = await hub.Services.GetRequiredService<StateSource>().Connections.OpenConnectionAsync(Ending);
        await connection.ExecuteAsync("delete from outbox");
    }

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        await server.DisposeAsync();
    }

    [Fact]
    public async Task A_mail_is_sent_once_and_its_text_forgotten()
    {
        await Outbox.Send(Mail("clerk@davis.example", text: "Open this:\n.\nhttps://hub.example/signin/link/m-1.s\n“Davis”\n"));
        Assert.Equal(1, await Outbox.Waiting(Ending));

        await Sender().SendDue();
        await Sender().SendDue();

        var mail = await server.Next(Ending);
        Assert.Equal(("clerk@davis.example", "Sign in"), (mail.To, mail.Subject));
        Assert.Equal("Open this:\n.\nhttps://hub.example/signin/link/m-1.s\n“Davis”\n", mail.Text);
        Assert.Equal((0, true, MailState.Sent), (await Outbox.Waiting(Ending), server.IsEmpty, (await Newest()).State));
        Assert.Equal("", await Body());
    }

    [Fact]
    public async Task An_address_that_does_not_exist_is_given_up_at_once_and_listed_with_the_servers_words()
    {
        server.Refuses = address => address.StartsWith("gone", StringComparison.Ordinal) ? "550 5.1.1 No such mailbox" : null;
        await Outbox.Send(Mail("gone@davis.example"));
        await Outbox.Send(Mail("clerk@davis.example", member: "m-2"));

        await Sender().SendDue();

        Assert.Equal("clerk@davis.example", (await server.Next(Ending)).To);
        var failed = Assert.Single(await Outbox.Failed(cancel: Ending));
        Assert.Equal(("gone@davis.example", "sign-in", 1, MailState.Failed), (failed.To, failed.Kind, failed.Tries, failed.State));
        Assert.Contains("No such mailbox", failed.Why, StringComparison.Ordinal);
        Assert.Equal("", await Body());
    }

    [Fact]
    public async Task A_bounce_that_comes_before_its_email_is_noted_as_sent_stays_in_the_mailbox_and_then_counts()
    {
        var (answer, dispatcher) = (new TaskCompletionSource(), hub.Services.GetRequiredService<IMailDispatcher>());
        server.Filter = answer.Task;
        await Outbox.Send(Mail("clerk@davis.example"));
        var sending = Sender().SendDue();
        using var bounce = MailProgram.Bounce($"Message-ID: <{(await server.Next(Ending)).Message.MessageId}>");

        Assert.IsType<MailOutcome.Later>(await dispatcher.Receive(bounce));
        Assert.Equal(MailState.Waiting, (await Newest()).State);
        answer.SetResult();
        await sending;

        Assert.IsType<MailOutcome.Done>(await dispatcher.Receive(bounce));
        Assert.Equal("Bounced: 550 No such user", Assert.Single(await Outbox.Failed(cancel: Ending)).Why);
    }

    [SqliteFact]
    public async Task One_mail_for_which_the_server_wants_a_sign_in_waits_and_the_others_go()
    {
        server.Refuses = address => address.StartsWith("odd", StringComparison.Ordinal) ? "530 5.7.0 Authentication required" : null;
        await Outbox.Send(Mail("odd@davis.example"));
        clock.Advance(TimeSpan.FromSeconds(1));
        await Outbox.Send(Mail("clerk@davis.example", member: "m-2"));

        await Sender().SendDue();

        Assert.Equal("clerk@davis.example", (await server.Next(Ending)).To);
        Assert.Equal((1, MailState.Waiting), (await Newest()) switch { var odd => (odd.Tries, odd.State) });
    }

    [Fact]
    public async Task A_mail_is_written_anew_at_each_try_and_given_up_once_there_is_nothing_left_to_tell()
    {
        var writer = new ReminderWriter { Text = "Between us" };
        server.Refuses = _ => "451 Later";
        await Outbox.Send(Mail("old@davis.example") with { Message = new Reminder(new("m-1"), 12) });
        await Sender(writer: writer).SendDue();
        (server.Refuses, writer.Text) = (_ => null, "Edited");
        clock.Advance(MailSender.FirstPause);
        await Sender(writer: writer).SendDue();
        var mail = await server.Next(Ending);
        Assert.Equal(("m-1@davis.example", "Reminder 12", "Edited\n"), (mail.To, mail.Subject, mail.Text));

        writer.Text = null;
        await Outbox.Send(Mail("old@davis.example") with { Message = new Reminder(new("m-1"), 13) });
        await Sender(writer: writer).SendDue();
        Assert.True(server.IsEmpty);
        Assert.Empty(await Outbox.Failed(cancel: Ending));
        Assert.Equal(0, await Outbox.Waiting(Ending));
    }

    [SqliteFact]
    public async Task A_message_that_nothing_can_write_waits_and_says_why_while_the_others_go()
    {
        await Outbox.Send(Mail("clerk@davis.example") with { Message = new Reminder(new("m-1"), 12) });
        await Outbox.Send(Mail("mayor@davis.example", member: "m-2"));

        await Sender().SendDue();

        Assert.Equal(["mayor@davis.example"], server.Offered);
        const string Why = "This version can’t write an email of the type test.reminder.v1.";
        Assert.Equal([new(Why, 1)], (await Outbox.WhyWaiting(Ending)).ToArray());
    }

    [SqliteFact]
    public async Task A_source_that_fails_is_asked_again_and_one_that_is_slow_holds_up_no_other()
    {
        var slowWork = new TaskCompletionSource();
        var slow = new Source(slowWork.Task);
        var failing = new Source(Task.FromException(new IOException("The database is down.")));
        var healthy = new Source(Task.CompletedTask);
        using var loop = new MailLoop([slow, failing, healthy], hub.Grains, clock, NullLogger<MailLoop>.Instance);

        await loop.Tick(Ending);
        await loop.Tick(Ending);

        Assert.Equal((1, 2, 2), (slow.Calls, failing.Calls, healthy.Calls));
        slowWork.SetResult();
    }

    [Fact]
    public async Task A_server_that_says_later_is_asked_again_after_pauses_that_grow_until_a_week_has_gone_by()
    {
        server.Refuses = _ => "451 Later";
        await Outbox.Send(Mail("clerk@davis.example"));

        await Sender().SendDue();
        await Sender().SendDue();
        Assert.Single(server.Offered);
        clock.Advance(MailSender.FirstPause);
        await Sender().SendDue();
        clock.Advance(MailSender.FirstPause);
        await Sender().SendDue();
        Assert.Equal(2, server.Offered.Count);
        Assert.NotEqual("", await Body());

        for (var hour = 0; hour < 25; hour++)
        {
            clock.Advance(TimeSpan.FromHours(1));
            await Sender().SendDue();
        }

        Assert.InRange(server.Offered.Count, 20, 40);
        Assert.Equal(1, await Outbox.Waiting(Ending));
        clock.Advance(TimeSpan.FromDays(6));
        await Sender().SendDue();

        var failed = Assert.Single(await Outbox.Failed(cancel: Ending));
        Assert.Contains("Later", failed.Why, StringComparison.Ordinal);
        Assert.Equal("", await Body());
    }

    [SqliteFact]
    public async Task A_server_that_cannot_be_reached_is_tried_again()
    {
        var down = new MailServer();
        var settings = Settings(down.Port);
        await down.DisposeAsync();
        await Outbox.Send(Mail("clerk@davis.example"));

        await Sender(settings).SendDue();
        Assert.Equal(1, await Outbox.Waiting(Ending));
        clock.Advance(MailSender.FirstPause);
        await Sender().SendDue();

        Assert.Equal("clerk@davis.example", (await server.Next(Ending)).To);
    }

    [SqliteFact]
    public async Task A_wrong_password_is_tried_once_for_all_that_wait_and_they_say_why()
    {
        var (settings, tried) = (Settings(server.Port), 0);
        (settings.UserName, settings.Password, server.LetsIn) = ("hub", "wrong", _ => ++tried < 0);
        await Outbox.Send(Mail("clerk@davis.example"));
        await Outbox.Send(Mail("mayor@davis.example", member: "m-2"));
        await Sender(settings).SendDue();
        await Outbox.Send(Mail("manager@davis.example", member: "m-3"));

        const string Why = "The mail server did not let hub sign in. Check Mail:UserName and Mail:Password. "
            + "(535: 5.7.3 Authentication unsuccessful)";
        Assert.Equal([new(Why, 2), new(null, 1)], (await Outbox.WhyWaiting(Ending)).ToArray());
        Assert.Equal(1, tried);
    }

    [Fact]
    public async Task Without_a_server_mails_wait_and_are_given_up_when_nobody_needs_them_any_more()
    {
        await Outbox.Send(Mail("clerk@davis.example", until: clock.GetUtcNow().AddMinutes(30)));
        await Sender(new MailSettings()).SendDue();
        Assert.Equal(1, await Outbox.Waiting(Ending));

        clock.Advance(TimeSpan.FromMinutes(30));
        await Sender(new MailSettings()).SendDue();

        Assert.Equal("No mail server is set (Mail:Host).", Assert.Single(await Outbox.Failed(cancel: Ending)).Why);
        clock.Advance(TimeSpan.FromDays(91));
        await Sender(new MailSettings()).SendDue();
        Assert.Empty(await Outbox.Failed(cancel: Ending));
    }

    [Fact]
    public async Task When_the_sender_is_refused_sending_pauses_and_afterward_every_mail_arrives_whole()
    {
        (string? ToAddress, string? ToText)[] refusals =
        [
            (null, "554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException"), (null, "554 5.2.2 mailbox full"),
            (null, "550 5.4.5 Daily user sending limit exceeded."), ("554 5.7.1 Relay access denied", null),
        ];
        var sender = Sender();
        foreach (var refusal in refusals)
        {
            (server.Refuses, server.RefusesText) = (_ => refusal.ToAddress, refusal.ToText);
            server.Offered.Clear();
            await Notices(25);

            await sender.SendDue();
            await sender.SendDue();

            Assert.Equal((25, 3), (await Outbox.Waiting(Ending), server.Offered.Count));
            Assert.Equal([new(null, 22), new((refusal.ToAddress ?? refusal.ToText)![4..], 3)], (await Outbox.WhyWaiting(Ending)).ToArray());
            (server.Refuses, server.RefusesText) = (_ => null, null);
            clock.Advance(MailSender.FirstPause);
            await sender.SendDue();
            for (var left = 25; left > 0; left--)
                Assert.Equal("Secret", (await server.Next(Ending)).Text);
        }
    }

    [SqliteFact]
    public async Task A_sign_in_link_is_tried_while_other_mail_pauses()
    {
        var sender = Sender();
        server.RefusesText = "554 5.7.1 Message rejected";
        await Notices(5);
        await sender.SendDue();
        server.RefusesText = null;

        await Outbox.Send(Mail("mayor@davis.example"));
        await sender.SendDue();

        Assert.Equal("mayor@davis.example", (await server.Next(Ending)).To);
        Assert.Equal(3, await Outbox.Waiting(Ending));
    }

    [Fact]
    public async Task A_sign_in_link_goes_first_and_a_briefings_link_next()
    {
        await Notices(21);
        clock.Advance(TimeSpan.FromSeconds(1));
        await Outbox.Send(Mail("guest@davis.example") with { Kind = "briefing-link" });
        clock.Advance(TimeSpan.FromSeconds(1));
        await Outbox.Send(Mail("mayor@davis.example"));

        await Sender().SendDue();

        Assert.Equal(["mayor@davis.example", "guest@davis.example"], server.Offered.Take(2));
    }

    [Fact]
    public async Task Bulk_mail_keeps_to_the_pace_and_leaves_room_for_a_sign_in_link()
    {
        var settings = Settings(server.Port);
        settings.PerMinute = 5;
        var sender = Sender(settings);
        await Notices(9);
        await sender.SendDue();
        Assert.Equal(4, server.Offered.Count);

        await Outbox.Send(Mail("mayor@davis.example"));
        await Outbox.Send(Mail("mayor@davis.example"));
        clock.Advance(TimeSpan.FromSeconds(59));
        await sender.SendDue();
        Assert.Equal(["mayor@davis.example"], server.Offered.Skip(4));

        clock.Advance(TimeSpan.FromSeconds(1));
        await sender.SendDue();
        Assert.Equal((8, "mayor@davis.example"), (server.Offered.Count, server.Offered.ElementAt(5)));
    }

    [Fact]
    public async Task A_hub_sends_by_itself()
    {
        await using var own = await KeptDatabase.New(shared.Kind);
        await using var sending = await GrainHost.Start(own.ConnectionString, settings: server.Settings);
        await sending.Services.GetRequiredService<IOutbox>().Send(new(new("m-1"), "sign-in", "clerk@davis.example", "Sign in", "Text", DateTimeOffset.MaxValue));

        Assert.Equal("Text", (await server.Next(Ending)).Text);
    }

    private Outbox Outbox => new(hub.Services.GetRequiredService<StateSource>(), hub.Grains, clock);

    private static MailSettings Settings(int port) => new() { Host = "127.0.0.1", Port = port, UseTls = false, From = "hub@league.example" };

    private MailSender Sender(MailSettings? settings = null, IMailWriter? writer = null) => new(
        Outbox, new(writer is null ? [] : [writer]), hub.Services.GetRequiredService<SentLog>(),
        new(hub.Services.GetRequiredService<IHubDatabase>()),
        Options.Create(settings ?? Settings(server.Port)), clock, NullLogger<MailSender>.Instance);

    private static OutgoingMail Mail(string to, string text = "Secret", DateTimeOffset? until = null, string member = "m-1") =>
        new(new MemberId(member), "sign-in", to, "Sign in", text, until ?? DateTimeOffset.MaxValue);

    private async Task Notices(int count)
    {
        for (var n = 0; n < count; n++)
            await Outbox.Send(Mail($"clerk{n}@davis.example") with { Kind = "digest" });
    }

    private async Task<MailRow> Newest() => (await Outbox.Newest("sign-in", Ending))[new("m-1")];

    private async Task<string?> Body()
    {
        await using var connection = await hub.Services.GetRequiredService<StateSource>().Connections.OpenConnectionAsync(Ending);
        return await connection.ExecuteScalarAsync<string>("select body from outbox where member = 'm-1'");
    }

    [MailType("test.reminder.v1")]
    private sealed record Reminder(MemberId Member, int Number) : IMailMessage;

    private sealed class ReminderWriter : MailWriter<Reminder>
    {
        public string? Text { get; set; }

        public override Task<WrittenMail?> Write(Reminder message) => Task.FromResult(Text is null
            ? null
            : new WrittenMail($"{message.Member}@davis.example", FormattableString.Invariant($"Reminder {message.Number}"), Text));
    }

    private sealed class Source(Task work) : IMailSource
    {
        public int Calls { get; private set; }

        public Task QueueDue(CancellationToken cancel)
        {
            Calls++;
            return work.WaitAsync(cancel);
        }
    }
}

public sealed class SqliteMailTests(SqliteContractFixture shared) : MailContract(shared), IClassFixture<SqliteContractFixture>;

public sealed class PostgresMailTests(PostgresContractFixture shared) : MailContract(shared), IClassFixture<PostgresContractFixture>;
