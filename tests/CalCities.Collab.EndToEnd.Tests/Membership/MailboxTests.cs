using CalCities.Collab.Backups;
using CalCities.Collab.Mail;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;
using MimeKit;
using static CalCities.Collab.InvitedCommittee;

namespace CalCities.Collab;

/// <summary>What the hub does in the folders of a real IMAP mailbox.</summary>
public sealed class MailboxTests
{
    private const string Folders =
        """
        namespace inbox {
          inbox = yes
          mailbox Outgoing {
            auto = create
            special_use = \Sent
          }
          mailbox Bin {
            auto = create
            special_use = \Trash
          }
          mailbox Junk {
            auto = create
          }
          mailbox Everything {
            auto = create
          }
        }

        """;

    /// <summary>As at Gmail, what is expunged anywhere but in the Trash stays in the folder of all mail.</summary>
    private const string LikeGmail =
        """
        mail_plugins = lazy_expunge
        plugin {
          lazy_expunge = Everything
          lazy_expunge_exclude = Bin
          lazy_expunge_only_last_instance = yes
        }

        """;

    [Fact]
    public async Task The_hub_deletes_its_own_emails_and_their_bounces_for_good_but_not_an_earlier_release_s_or_anybody_else_s()
    {
        await using var mailbox = await Dovecot.Start(Folders + LikeGmail);
        await using var server = new MailServer();
        await using var database = HubDatabase.OnSqlite();
        await using var host = await WholeHost.Start(database, Settings(mailbox, server));
        var outbox = host.Services.GetRequiredService<IOutbox>();
        var (link, toItself) = (await Sent("mayor@city.example", "Link"), await Sent("hub@league.example", "To itself"));
        var (withoutHeader, withOtherId) = (await Sent("a@city.example", "No header"), await Sent("b@city.example", "Other id"));
        withoutHeader.Headers.Remove("X-Collab-Id");
        withOtherId.MessageId = "replaced@provider.example";
        var (old, byStaff) = (WithPlainId("From an early release"), WithPlainId("By staff"));
        old.Headers.Add("Auto-Submitted", "auto-generated");
        old.Headers.Add("X-Collab-Id", old.MessageId!.Split('@')[0]);
        byStaff.InReplyTo = link.MessageId;

        await mailbox.Deliver(MailProgram.Bounce($"Message-ID: <{link.MessageId}>"));
        await mailbox.Deliver(WithPlainId("Deleted by staff"), "Bin");
        await mailbox.Deliver(await Sent("c@city.example", "Left by a crash"), "Bin");
        foreach (var message in new[] { byStaff, toItself, link, withoutHeader, withOtherId, old })
            await mailbox.Deliver(message, "Outgoing");
        await Sent("d@city.example", "A sweep follows this one");

        await Polling.Until("the copies and the bounce are gone", async () =>
            (await mailbox.Count("INBOX"), await mailbox.Count("Outgoing"), await mailbox.Count("Bin")) == (0, 3, 1));
        Assert.Equal(["By staff", "To itself", "From an early release"], await mailbox.Subjects("Outgoing"));
        Assert.Equal(["Deleted by staff"], await mailbox.Subjects("Bin"));
        Assert.Equal((0, 0), (await mailbox.Count("Everything"), await mailbox.Count("Hub handled")));
        Assert.True(Assert.Single(await outbox.Failed()).HasBounced);

        async Task<MimeMessage> Sent(string to, string subject)
        {
            await outbox.Send(new(null, MailKinds.SignIn, to, subject, "Secret", DateTimeOffset.MaxValue));
            return (await server.NextTo(to)).Message;
        }

        static MimeMessage WithPlainId(string subject)
        {
            var message = MailProgram.Write("hub@league.example", "mayor@city.example", subject, "Text");
            message.MessageId = $"{Guid.NewGuid():N}@league.example";
            return message;
        }
    }

    [Fact]
    public async Task A_restored_hub_leaves_the_mailbox_alone_until_email_is_released_and_a_legal_hold_keeps_copies_and_bounces()
    {
        await using var mailbox = await Dovecot.Start(Folders);
        await using var server = new MailServer();
        await using var database = HubDatabase.OnSqlite();
        await (await WholeHost.Start(database)).DisposeAsync();
        await database.Tamper("insert into recovery_marks values ('restored', 1)");
        await using var host = await WholeHost.Start(database, Settings(mailbox, server));
        var actions = host.Services.GetRequiredService<RecoveryActions>();
        var admin = new MemberId("admin");
        var link = await Sent(DateTimeOffset.MinValue);
        await mailbox.Deliver(MailProgram.Bounce($"Message-ID: <{link.MessageId}>"));
        await mailbox.Deliver(link, "Outgoing");

        await TwoRoundsOfTheMailLoop();
        Assert.Equal((1, 1), (await mailbox.Count("INBOX"), await mailbox.Count("Outgoing")));

        await actions.PlaceLegalHold(admin);
        await actions.ReleaseEmail(admin, () => Task.FromResult(0));
        await Polling.Until("the bounce is handled", async () => await mailbox.Count("Hub handled") == 1);
        await TwoRoundsOfTheMailLoop();
        Assert.Equal(1, await mailbox.Count("Outgoing"));

        await actions.LiftLegalHold(admin, (await host.Services.GetRequiredService<RecoveryQueries>().LegalHoldSince())!.Value);
        await Polling.Until("the copy is gone", async () => await mailbox.Count("Outgoing") == 0);

        // Only the loop sends an email that isn't due yet, and each of its rounds also gives the mailbox a turn.
        async Task TwoRoundsOfTheMailLoop()
        {
            for (var round = 0; round < 2; round++)
                await Sent(host.Services.GetRequiredService<TimeProvider>().GetUtcNow().AddSeconds(1));
        }

        async Task<MimeMessage> Sent(DateTimeOffset notBefore)
        {
            var mail = new OutgoingMail(null, MailKinds.SignIn, "mayor@city.example", "Link", "Secret", DateTimeOffset.MaxValue);
            await host.Services.GetRequiredService<IOutbox>().Send(mail with { NotBefore = notBefore });
            return (await server.NextTo(mail.To)).Message;
        }
    }

    [Fact]
    public async Task A_reply_in_the_junk_folder_is_read_and_waits_for_its_author_since_nobody_vouches_for_its_sender()
    {
        await using var mailbox = await Dovecot.Start(Folders);
        await using var server = new MailServer();
        await using var database = HubDatabase.OnSqlite();
        var address = new Uri($"http://127.0.0.1:{HostProcess.FreePort()}");
        await new InvitedCommittee().Gather(database, address, async hub =>
        {
            await hub.Dispatcher.Execute(Chair, Rates, new("open"),
                new Threads.ThreadCommand.Open(Eq, null, "Rates", Threads.Readers.GroupOnly));
            var to = $"hub+{await hub.Services.GetRequiredService<ReplyKeys>().TagFor(new(Mayor, Rates.Value, ""))}@league.example";
            await mailbox.Deliver(MailProgram.Write("stranger@elsewhere.example", "hub@league.example", "Offer", "Buy now."), "Junk");
            await mailbox.Deliver(MailProgram.Write(AddressOf(Mayor), to, "RE: Rates", "I resign.").WithVerdict("none"), "Junk");
        });

        await using var host = await WholeHost.Start(database, [$"--urls={address}", .. Settings(mailbox, server)]);

        Assert.Contains("could not verify", (await server.NextTo(AddressOf(Mayor), "Check your reply")).Text, StringComparison.Ordinal);
        Assert.Empty(await database.Rows("select kind from events where kind = 'threads.posted.v1'"));
        Assert.Equal(["Offer"], await mailbox.Subjects("Junk"));
    }

    [Theory]
    [InlineData("mail_plugins = acl\nplugin {\n  acl = vfile:RIGHTS\n}\n", "The folder Outgoing is read-only.")]
    [InlineData("imap_capability = +X-GM-EXT-1\n", "The mailbox doesn’t show its Trash to IMAP.")]
    public async Task The_check_fails_where_the_hub_cannot_delete_its_emails(string configuration, string cause)
    {
        // Dovecot runs as another user, who can't read the tests' own temporary folder.
        var rights = $"/tmp/collab-rights-{Guid.NewGuid():N}";
        await File.WriteAllTextAsync(rights, "Outgoing owner lr\n");
        try
        {
            var withoutTrash = Folders.Replace("special_use = \\Trash", "", StringComparison.Ordinal);
            await using var mailbox = await Dovecot.Start(withoutTrash + configuration.Replace("RIGHTS", rights, StringComparison.Ordinal));
            await using var database = HubDatabase.OnSqlite();

            var (code, output, _) = await HostProcess.RunToEnd(
                database.Folder, ["check", "--Mail:From=hub@league.example", .. mailbox.Settings, "--Mail:Inbox:CheckedBy="]);

            Assert.Equal(1, code);
            Assert.Contains($"sign-in links. {cause} Let the account delete from Sent and Trash.", output, StringComparison.Ordinal);
            Assert.Contains("Members must confirm every reply", output, StringComparison.Ordinal);
        }
        finally
        {
            File.Delete(rights);
        }
    }

    private static string[] Settings(Dovecot mailbox, MailServer server) =>
        [.. mailbox.Settings, .. server.Settings.Select(setting => $"--{setting.Key}={setting.Value}")];
}
