using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using CalCities.Collab.Alerts;
using CalCities.Collab.Bills;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Mail;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Positions;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using Dapper;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using MimeKit;

namespace CalCities.Collab.Inbox;

/// <summary>What of the inbox is mailed to whom and when, and that a mail that is made twice is the same mail; on either database.</summary>
public abstract partial class InboxMailerContract(string database) : IAsyncLifetime
{
    private static readonly ThreadId Rates = new("rates");
    private static readonly Place Hall = new("1400 K Street, Sacramento", "", "", "", true);
    private readonly FakeTimeProvider clock = new(TestClock.Now);
    private readonly DirectoryInfo pickup = Directory.CreateTempSubdirectory("collab-pickup-");
    private KeptDatabase kept = null!;
    private GrainHost hub = null!;
    private RecordingOutbox outbox = null!;
    private MailProgress progress = new();
    private GroupId eq;
    private MemberId davis, arcata, clerk;
    private int sent;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        kept = await KeptDatabase.New(database);
        hub = await GrainHost.Start(kept.ConnectionString);
        outbox = new RecordingOutbox(hub.Services);
        eq = await hub.Found("eq", "Environmental Quality");
        davis = await hub.Join("davis", "Mayor", "Davis", seats: (eq, Role.Chair));
        arcata = await hub.Join("arcata", "Mayor", "Arcata", seats: (eq, Role.Member));
        clerk = await hub.Join("clerk", "Clerk", null, Duty.Clerk);
        await Do(davis, Rates, new ThreadCommand.Open(eq, null, "Rates", Readers.GroupOnly));
        await Say("opening");
        await Choose(MailChoices.Usual with { QuietFrom = 0, QuietUntil = 0 });
        await QueueDue();
        Assert.Empty(outbox.Sent);
    }

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        await hub.DisposeAsync();
        await kept.DisposeAsync();
        pickup.Delete(recursive: true);
    }

    [Fact]
    public async Task A_mention_is_mailed_at_once_and_once()
    {
        await Mention("one");
        await QueueDue();
        await QueueDue();
        Assert.Equal([("arcata", false, "Ask @Mayor, Arcata (one)")], outbox.Said);
    }

    [SqliteFact]
    public async Task A_mention_is_mailed_at_once_however_much_waits_for_the_digest_and_all_of_that_is_in_it()
    {
        var (today, trees) = (California.Day(TestClock.Now), SomeBills.Number.Id);
        await See(SomeBills.Observed);
        await Do(arcata, FollowingId.Of(arcata), new FollowingCommand.Follow(SubjectId.Of(trees.Stream)));
        for (var ago = 7; ago > 0; ago--)
        {
            var words = from days in Enumerable.Range(1, 150)
                        let day = today.AddDays(days).ToString("MMMM d", CultureInfo.InvariantCulture)
                        from text in new[] { $"Set for hearing {day}.", $"{day} hearing postponed by committee." }
                        select text;
            var told = today.AddDays(-ago);
            await See(SomeBills.Observed with { AsOf = SomeBills.Observed.AsOf.AddDays(8 - ago), History = [.. words.Select((text, i) => SomeBills.Action(told.Year, told.Month, told.Day, i, text, "Senate", "Floor", null, null))] });
        }

        await Mention("one");
        await QueueDue();
        Assert.Equal([("arcata", false, "Ask @Mayor, Arcata (one)")], outbox.Said);

        clock.Advance(TimeSpan.FromDays(1));
        await QueueDue();
        Assert.Equal(7 * 300, outbox.Sent[^1].Rows.Count(row => row.Type == BillNotices.Changed));
    }

    [SqliteFact]
    public async Task The_agenda_of_a_body_goes_at_once_to_who_sits_in_it_and_in_the_digest_to_who_follows_it()
    {
        await Do(clerk, FollowingId.Of(clerk), new FollowingCommand.Follow(SubjectId.Of(eq.Stream)));
        var june = new MeetingId("june");
        var starts = clock.GetUtcNow().AddDays(9);
        var agenda = $"Environmental Quality, {California.Appointment(starts)}: 1 item";
        await Do(davis, june, new MeetingCommand.Schedule(eq, "June meeting", false, starts, Hall));
        await QueueDue();
        Assert.Equal(["arcata", "davis"], outbox.Sent.Select(invitation => invitation.Member.Value).Order(StringComparer.Ordinal));
        outbox.Sent.Clear();
        await Do(davis, june, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Bins", null, null, [])));
        await Do(davis, june, new MeetingCommand.PostAgenda());
        await QueueDue();
        Assert.Equal([("arcata", false, agenda)], outbox.Said);
        clock.Advance(TimeSpan.FromDays(1));
        await QueueDue();
        await QueueDue();
        Assert.Equal([("arcata", false, agenda), ("clerk", true, agenda)], outbox.Said);
    }

    [Fact]
    public async Task What_can_wait_goes_in_one_digest_at_the_chosen_hour()
    {
        await Do(arcata, FollowingId.Of(arcata), new FollowingCommand.Follow(SubjectId.Of(Rates.Stream)));
        await Say("one");
        await Say("two");
        await QueueDue();
        Assert.Empty(outbox.Sent);
        clock.Advance(TimeSpan.FromDays(1));
        await QueueDue();
        Assert.Equal([("arcata", true, "one, two")], outbox.Said);

        // For what comes later the next digest is due: by the clock of these tests it is already.
        await Say("three");
        await QueueDue();
        await QueueDue();
        Assert.Equal([("arcata", true, "one, two"), ("arcata", true, "three")], outbox.Said);
    }

    [SqliteFact]
    public async Task In_quiet_hours_nothing_goes_and_afterwards_what_waited()
    {
        var hour = California.Local(clock.GetUtcNow()).Hour;
        await Choose(MailChoices.Usual with { QuietFrom = hour, QuietUntil = (hour + 2) % 24 });
        await Mention("one");
        await QueueDue();
        Assert.Empty(outbox.Sent);
        clock.Advance(TimeSpan.FromHours(2));
        await QueueDue();
        await QueueDue();
        Assert.Equal([("arcata", false, "Ask @Mayor, Arcata (one)")], outbox.Said);
    }

    [SqliteFact]
    public async Task What_waits_for_the_digest_goes_by_itself_where_its_kind_is_to_go_at_once_by_then()
    {
        await Do(arcata, FollowingId.Of(arcata), new FollowingCommand.Follow(SubjectId.Of(Rates.Stream)));
        await Say("one");
        await QueueDue();
        await Choose(MailChoices.Usual with { QuietFrom = 0, QuietUntil = 0, Ways = MailChoices.Usual.Ways.SetItem(InboxKind.Threads, MailWay.AtOnce) });
        clock.Advance(TimeSpan.FromDays(1));
        await QueueDue();
        await QueueDue();
        Assert.Equal([("arcata", false, "one")], outbox.Said);
    }

    [SqliteFact]
    public async Task What_quiet_hours_held_back_is_in_the_digest_where_its_kind_is_to_go_there_by_then()
    {
        var hour = California.Local(clock.GetUtcNow()).Hour;
        var quiet = MailChoices.Usual with { QuietFrom = hour, QuietUntil = (hour + 2) % 24, DigestHour = (hour + 3) % 24 };
        await Choose(quiet);
        await Mention("one");
        await QueueDue();
        await Mention("two");
        await QueueDue();
        await Choose(quiet with { Ways = quiet.Ways.SetItem(InboxKind.Mentions, MailWay.InDigest) });
        clock.Advance(TimeSpan.FromHours(2));
        await QueueDue();
        Assert.Empty(outbox.Sent);
        clock.Advance(TimeSpan.FromHours(1));
        await QueueDue();
        await QueueDue();
        Assert.Equal([("arcata", true, "Ask @Mayor, Arcata (one), Ask @Mayor, Arcata (two)")], outbox.Said);
    }

    [SqliteFact]
    public async Task A_digest_in_quiet_hours_stops_before_what_they_hold_back_and_nothing_is_told_twice()
    {
        var hour = California.Local(clock.GetUtcNow()).Hour;
        await Choose(MailChoices.Usual with { QuietFrom = hour, QuietUntil = (hour + 3) % 24, DigestHour = (hour + 1) % 24 });
        await Do(arcata, FollowingId.Of(arcata), new FollowingCommand.Follow(SubjectId.Of(Rates.Stream)));
        await Say("before");
        await Mention("one");
        await Say("after");
        await QueueDue();
        clock.Advance(TimeSpan.FromHours(1));
        await QueueDue();
        Assert.Equal([("arcata", true, "before")], outbox.Said);
        clock.Advance(TimeSpan.FromHours(2));
        await QueueDue();
        await QueueDue();
        Assert.Equal([("arcata", true, "before"), ("arcata", false, "Ask @Mayor, Arcata (one)"), ("arcata", true, "after")], outbox.Said);
    }

    [Fact]
    public async Task What_was_read_before_its_mail_was_made_is_not_mailed()
    {
        await Mention("one");
        await hub.CaughtUp();
        await hub.Grains.GetGrain<IInboxGrain>(arcata.Value).MarkAllRead(long.MaxValue);
        await QueueDue();
        Assert.Empty(outbox.Sent);
    }

    [Fact]
    public async Task Whoever_lost_the_right_to_read_it_meanwhile_is_mailed_nothing_of_it()
    {
        await Mention("one");
        await Program(new GroupCommand.VacateSeat(arcata));
        await QueueDue();
        clock.Advance(TimeSpan.FromDays(1));
        await QueueDue();
        Assert.Equal([("arcata", true, "")], outbox.Said);   // that the seat has ended
        Assert.Equal(GroupNotices.SeatEnded, Assert.Single(outbox.Sent[0].Rows).Type);
    }

    [Fact]
    public async Task Whoever_never_came_in_or_has_no_address_is_not_written_to_and_is_waited_for_no_longer()
    {
        outbox.Unreachable = arcata;
        await Mention("one");
        await QueueDue();
        Assert.Empty(outbox.Sent);
        Assert.Empty(progress.Pending);
    }

    /// <summary>Between the mail and the note that it is done the host may die: then it is made again, and is the same.</summary>
    [Fact]
    public async Task A_mail_that_is_made_again_has_the_same_id_and_is_the_same_file_with_the_same_message_id()
    {
        await Mention("one");
        await Mention("two");
        await hub.CaughtUp();
        var before = progress;
        await QueueDue();
        await Deliver();
        var first = Files();
        Assert.Equal(2, first.Length);
        Assert.Equal(ReleasedId($"now/arcata/{outbox.Sent[0].Rows[0].Position}/0"), outbox.Sent[0].Id);

        progress = before;
        await QueueDue();
        await Deliver();
        Assert.Equal(first, Files());
        Assert.Equal((4, 2), (outbox.Sent.Count, outbox.Sent.Select(one => one.Id).Distinct(StringComparer.Ordinal).Count()));

        // Even where nobody knows any more that it went.
        await Forget();
        progress = before;
        await QueueDue();
        await Deliver();
        Assert.Equal(first, Files());

        var mail = await MimeMessage.LoadAsync(Path.Combine(pickup.FullName, first[0].File), Cancel);
        Assert.Equal(("arcata@league.example", "hub@league.example", "Mention"), (mail.To.Mailboxes.Single().Address, mail.From.Mailboxes.Single().Address, mail.Subject));
        Assert.Equal($"{Path.GetFileNameWithoutExtension(first[0].File)}@league.example", mail.MessageId);
        Assert.Equal("<https://hub.example/inbox/stop/x>", mail.Headers[HeaderId.ListUnsubscribe]);
        Assert.Equal("List-Unsubscribe=One-Click", mail.Headers[HeaderId.ListUnsubscribePost]);
        Assert.Equal("auto-generated", mail.Headers["Auto-Submitted"]);
        Assert.StartsWith("Ask @Mayor, Arcata (", mail.TextBody, StringComparison.Ordinal);
    }

    [SqliteFact]
    public async Task A_digest_that_is_made_again_is_the_same_and_what_came_meanwhile_waits_for_the_next()
    {
        await Do(arcata, FollowingId.Of(arcata), new FollowingCommand.Follow(SubjectId.Of(Rates.Stream)));
        await Say("one");
        await hub.CaughtUp();
        await hub.Services.GetRequiredService<IHubDatabase>().Write((connection, transaction) =>
            connection.ExecuteAsync("update inbox_notices set at = at - 172800000", transaction: transaction));   // two days
        var before = progress;
        await QueueDue();

        progress = before;
        await Say("two");
        await QueueDue();
        Assert.Equal([("arcata", true, "one"), ("arcata", true, "one")], outbox.Said);
        Assert.Equal(outbox.Sent[0].Id, outbox.Sent[1].Id);

        clock.Advance(TimeSpan.FromDays(1));
        await QueueDue();
        Assert.Equal(("arcata", true, "two"), outbox.Said.Last());
    }

    [Fact]
    public async Task A_digest_that_is_made_again_after_some_of_it_was_read_is_the_same_mail()
    {
        await Do(arcata, FollowingId.Of(arcata), new FollowingCommand.Follow(SubjectId.Of(Rates.Stream)));
        await Say("one");
        await Say("two");
        await QueueDue();
        clock.Advance(TimeSpan.FromDays(1));
        var before = progress;
        await QueueDue();
        var pending = before.Pending[arcata.Value];
        Assert.Equal(ReleasedId($"digest-{pending.DigestDue:O}/arcata/{pending.DigestAfter}/0"), outbox.Sent[0].Id);

        progress = before;
        var first = outbox.Sent[0].Rows[0];
        await hub.Grains.GetGrain<IInboxGrain>(arcata.Value).MarkRead(first.ReadKey, first.Position);
        await QueueDue();
        Assert.Equal([("arcata", true, "one, two"), ("arcata", true, "two")], outbox.Said);
        Assert.Equal(outbox.Sent[0].Id, outbox.Sent[1].Id);
    }

    [Fact]
    public async Task What_waits_is_not_forgotten_while_the_inbox_is_made_anew()
    {
        await Do(arcata, FollowingId.Of(arcata), new FollowingCommand.Follow(SubjectId.Of(Rates.Stream)));
        await Say("one");
        await QueueDue();
        clock.Advance(TimeSpan.FromDays(1));

        var reached = await hub.Services.GetRequiredService<InboxQueries>().Reached(Cancel);
        await Reach(1);
        var before = progress;
        progress = await Mailer.QueueDue(progress);
        Assert.Same(before, progress);

        await Reach(reached!.Value);
        progress = await Mailer.QueueDue(progress);
        Assert.Equal([("arcata", true, "one")], outbox.Said);

        Task Reach(long position) => hub.Services.GetRequiredService<IHubDatabase>().Write((connection, transaction) =>
            connection.ExecuteAsync("update checkpoints set position = @position where name = 'index:inbox'", new { position }, transaction));
    }

    [SqliteFact]
    public async Task What_the_league_asks_is_mailed_at_once_and_made_again_it_is_the_same_mail()
    {
        var trees = SomeBills.Number.Id;
        await See(SomeBills.Observed);
        var staff = await hub.Join("staff", "Staff", null, Duty.Staff);
        await Do(staff, PositionId.Of(trees), new PositionCommand.TakeUnderPolicy(new MotionWords(Position.Support, "", ""), "Urban forests, p. 4"));
        await Do(staff, AlertId.Of(trees), new AlertCommand.Call("Call your senator.", clock.GetUtcNow().AddDays(3), ["Arcata"], [new(arcata, "Redwood Empire")]));
        await hub.CaughtUp();
        var before = progress;
        await QueueDue();
        await Deliver();
        var first = Files();

        progress = before;
        await Forget();
        await QueueDue();
        await Deliver();
        Assert.Equal(first, Files());
        Assert.Single(first);
        Assert.Equal([false, false], outbox.Sent.Select(one => one.IsDigest));
    }

    [Theory, InlineData(1, false), InlineData(72, true)]
    public async Task What_the_league_asks_waits_for_the_digest_only_where_that_is_in_time_and_goes_to_nobody_when_it_is_late(int hours, bool waits)
    {
        var trees = SomeBills.Number.Id;
        await See(SomeBills.Observed);
        var staff = await hub.Join("staff", "Staff", null, Duty.Staff);
        await Do(staff, PositionId.Of(trees), new PositionCommand.TakeUnderPolicy(new MotionWords(Position.Support, "", ""), "Urban forests, p. 4"));
        await Choose(MailChoices.Usual with
        {
            QuietFrom = 0,
            QuietUntil = 0,
            DigestHour = (California.Local(clock.GetUtcNow()).Hour + 3) % 24,
            Ways = MailChoices.Usual.Ways.SetItem(InboxKind.Alerts, MailWay.InDigest),
        });
        await Do(staff, AlertId.Of(trees), new AlertCommand.Call("Call your senator.", clock.GetUtcNow().AddHours(hours), ["Arcata"], [new(arcata, "Redwood Empire")]));
        await hub.CaughtUp();
        var before = progress;
        await QueueDue();
        Assert.Equal(waits ? 0 : 1, outbox.Sent.Count(one => !one.IsDigest));

        (progress, var sent) = (before, outbox.Sent.Count);
        clock.Advance(TimeSpan.FromHours(hours));
        await QueueDue();
        Assert.Equal(sent, outbox.Sent.Count);
    }

    [Fact]
    public async Task The_grain_goes_on_where_it_was_after_a_restart()
    {
        await using var host = await GrainHost.Start(null, builder =>
        {
            builder.Services.AddSingleton<INoticeOutbox>(services => new RecordingOutbox(services));
            builder.Services.AddSingleton<InboxMailer>();
        });
        var mailer = host.Grains.GetGrain<IInboxMailerGrain>(IInboxMailerGrain.Key);
        var found = await host.Found("eq", "Environmental Quality");
        await host.CaughtUp();
        await mailer.QueueDue();
        var member = await host.Join("arcata", "Mayor", "Arcata", seats: (found, Role.Member));
        await host.Grains.GetGrain<IInboxGrain>(member.Value).Choose(MailChoices.Usual with { QuietFrom = 0, QuietUntil = 0, Ways = MailChoices.Usual.Ways.SetItem(InboxKind.Seats, MailWay.AtOnce) });
        await mailer.QueueDue();
        await mailer.QueueDue();
        Assert.Equal([("arcata", false, "")], ((RecordingOutbox)host.Services.GetRequiredService<INoticeOutbox>()).Said);
    }

    /// <summary>The id that both releases gave an email. An upgraded outbox knows by it what was already sent.</summary>
    private static string ReleasedId(FormattableString key) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(FormattableString.Invariant(key))))[..32];

    private InboxMailer Mailer => new(hub.Services.GetRequiredService<InboxQueries>(), hub.Grains, outbox, clock);

    private async Task QueueDue()
    {
        await hub.CaughtUp();
        progress = await Mailer.QueueDue(progress);
    }

    private Task Deliver() => new MailSender(
        new Outbox(hub.Services.GetRequiredService<StateSource>(), hub.Grains, TestClock.Shared),
        new([new QuoteWriter()]), hub.Services.GetRequiredService<SentLog>(), hub.Services.GetRequiredService<MessageIds>(),
        Options.Create(new MailSettings { PickupFolder = pickup.FullName, From = "CalCities Collab <hub@league.example>" }),
        TestClock.Shared, NullLogger<MailSender>.Instance).SendDue();

    /// <summary>The mails that were put down, with their Message-IDs.</summary>
    private ImmutableArray<(string File, string MessageId)> Files() =>
        [.. pickup.GetFiles().OrderBy(file => file.Name, StringComparer.Ordinal).Select(file => (file.Name, MimeMessage.Load(file.FullName).MessageId!))];

    private async Task Forget()
    {
        await using var connection = await hub.Services.GetRequiredService<StateSource>().Connections.OpenConnectionAsync(Cancel);
        await connection.ExecuteAsync("delete from outbox");
    }

    private async Task Choose(MailChoices choices) => Assert.True(await hub.Grains.GetGrain<IInboxGrain>(arcata.Value).Choose(choices));

    private Task Mention(string id) => Do(davis, Rates, new ThreadCommand.Post(new(id), null, null, Stance.None, $"Ask @Mayor, Arcata ({id})", [arcata]));

    private Task Say(string words) => Do(davis, Rates, new ThreadCommand.Post(new(words), null, null, Stance.None, words, []));

    private async Task See(BillObservation seen) => Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(new Actor.Program("test"), seen.Number.Id, new CommandId($"p{++sent}"), new BillCommand.Observe(seen), Cancel));

    private async Task Program(GroupCommand command) => Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(new Actor.Program("test"), eq, new CommandId($"p{++sent}"), command, Cancel));

    private async Task Do<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command) where TCommand : class, ICommand =>
        Assert.IsType<Outcome.Recorded>(
            await hub.Dispatcher.Execute(Caller.InProcess(by), to, new CommandId($"c{++sent}"), command, Cancel));
}

public sealed class SqliteInboxMailerTests() : InboxMailerContract("SQLite");

public sealed class PostgresInboxMailerTests() : InboxMailerContract("PostgreSQL");
