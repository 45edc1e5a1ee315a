using System.Collections.Immutable;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Members;
using Dapper;

namespace CalCities.Collab.Mail;

/// <summary>
/// A mail to a member, in plain text. Kind says what it is for ("sign-in", "invitation"); after Until nobody needs it any more. Without a subject, Text says what
/// it is about, and <see cref="IMailAuthor"/> writes it when it goes.
/// </summary>
public sealed record OutgoingMail(MemberId Member, string Kind, string To, string Subject, string Text, DateTimeOffset Until)
{
    /// <summary>Names the mail: one that is put in again under the same id is the same mail. Small letters and digits; null makes one up.</summary>
    public string? Id { get; init; }

    /// <summary>Where one press stops mails like it (RFC 8058); null for mails that one asked for.</summary>
    public string? Unsubscribe { get; init; }

    /// <summary>It waits until then; null sends it at once.</summary>
    public DateTimeOffset? NotBefore { get; init; }

    /// <summary>An entry that goes with it. The outbox keeps none: only what an <see cref="IMailAuthor"/> writes can have one.</summary>
    public MailedEntry? Calendar { get; init; }
}

/// <summary>The kinds of mail that go ahead of all others, in this order.</summary>
public static class MailKinds
{
    public const string SignIn = "sign-in", BriefingLink = "briefing-link", Invitation = "invitation";

    /// <summary>Someone has just asked for it and is watching their mailbox.</summary>
    internal static bool IsAwaited(string kind) => kind is SignIn or BriefingLink;
}

/// <summary>A mail that went, waits or failed, without its subject and text, which may tell of what only its member reads: when it was asked for, how often it was tried, and what the last try met.</summary>
public sealed record MailRow(string Id, MemberId Member, string Kind, string To, DateTimeOffset Made, int Tries, string? Why, MailState State);

/// <summary>How many mails wait for one reason: what their last try met, or null for those that were not tried yet.</summary>
public sealed record WaitingMails(string? Why, int Count);

/// <summary>A calendar entry in a mail (RFC 6047). Method: "REQUEST" or "CANCEL", as in its text.</summary>
public sealed record MailedEntry(string Method, string Text);

/// <summary>Where a mail is.</summary>
public enum MailState
{
    Waiting = 0,
    Sent = 1,
    /// <summary>Given up: the address doesn't take it, or a week has gone by.</summary>
    Failed = 2,
}

/// <summary>Writes mails each time that they are tried: what they tell may be gone by then, or not be for their reader any more.</summary>
public interface IMailAuthor
{
    /// <summary>The mail as it reads now; null: there is nothing left to tell.</summary>
    Task<OutgoingMail?> Write(MemberId member, string kind, string about);
}

/// <summary>Mails that are to be sent, kept with the accounts; one sender of the cluster takes them from there.</summary>
public interface IOutbox
{
    /// <summary>Puts a mail in; it is sent by itself, and again until the server takes it.</summary>
    Task Send(OutgoingMail mail);

    /// <summary>Those that were given up, newest first.</summary>
    Task<ImmutableArray<MailRow>> Failed(int count = 200, CancellationToken cancel = default);

    /// <summary>How many wait to be sent.</summary>
    Task<int> Waiting(CancellationToken cancel = default);

    /// <summary>Why they wait: the ten most common reasons, the most common first.</summary>
    Task<ImmutableArray<WaitingMails>> WhyWaiting(CancellationToken cancel = default);

    /// <summary>The newest mail of a kind to each of these members; those who got none are missing.</summary>
    Task<ImmutableDictionary<MemberId, MailRow>> Newest(string kind, IReadOnlyCollection<MemberId> members, CancellationToken cancel = default);
}

/// <inheritdoc cref="IOutbox"/>
internal sealed class Outbox(StateSource state, IGrainFactory grains, TimeProvider clock) : IOutbox
{
    /// <summary>A mail server that is down over a long weekend is up again by then.</summary>
    public static readonly TimeSpan TryFor = TimeSpan.FromDays(7);

    /// <summary>What has become of mails is forgotten after so long.</summary>
    private static readonly TimeSpan KeepFor = TimeSpan.FromDays(90);

    private const string Columns = "id, member, kind, recipient, made, tries, why, sent, due";

    public async Task Send(OutgoingMail mail)
    {
        var now = clock.GetUtcNow();
        await using (var connection = await state.Connections.OpenConnectionAsync())
        {
            await connection.ExecuteAsync(
                """
                insert into outbox (id, member, kind, recipient, subject, body, made, until, due, tries, unsubscribe)
                values (@id, @member, @kind, @to, @subject, @text, @made, @until, @due, 0, @unsubscribe)
                on conflict (id) do nothing
                """,
                new
                {
                    id = mail.Id ?? Guid.NewGuid().ToString("N"),
                    member = mail.Member.Value,
                    kind = mail.Kind,
                    to = mail.To,
                    subject = mail.Subject,
                    text = mail.Text,
                    unsubscribe = mail.Unsubscribe,
                    made = now.ToUnixTimeMilliseconds(),
                    due = (mail.NotBefore ?? now).ToUnixTimeMilliseconds(),
                    until = (mail.Until < now + TryFor ? mail.Until : now + TryFor).ToUnixTimeMilliseconds(),
                });
        }

        await grains.GetGrain<IMailSenderGrain>(IMailSenderGrain.Key).Poke();
    }

    public async Task<ImmutableArray<MailRow>> Failed(int count = 200, CancellationToken cancel = default)
    {
        await using var connection = await state.Connections.OpenConnectionAsync(cancel);
        return Rows(await connection.QueryAsync<Row>($"select {Columns} from outbox where due is null and sent is null order by made desc limit @count", new { count }));
    }

    public async Task<int> Waiting(CancellationToken cancel = default)
    {
        await using var connection = await state.Connections.OpenConnectionAsync(cancel);
        return (int)await connection.ExecuteScalarAsync<long>("select count(*) from outbox where due is not null");
    }

    public async Task<ImmutableArray<WaitingMails>> WhyWaiting(CancellationToken cancel = default)
    {
        await using var connection = await state.Connections.OpenConnectionAsync(cancel);
        var reasons = await connection.QueryAsync<(string? Why, long Count)>(
            "select why, count(*) from outbox where due is not null group by why order by count(*) desc, min(made) limit 10");
        return [.. reasons.Select(reason => new WaitingMails(reason.Why, (int)reason.Count))];
    }

    public async Task<ImmutableDictionary<MemberId, MailRow>> Newest(string kind, IReadOnlyCollection<MemberId> members, CancellationToken cancel = default)
    {
        await using var connection = await state.Connections.OpenConnectionAsync(cancel);
        var rows = Rows(await connection.QueryAsync<Row>(
            $"select {Columns} from outbox where kind = @kind and {Dialect.Among(state.IsPostgres, "member", "@ids")} order by made", new { kind, ids = members.Select(member => member.Value).ToArray() }));
        return rows.GroupBy(row => row.Member).ToImmutableDictionary(mails => mails.Key, mails => mails.Last());
    }

    /// <summary>Those that are due now: by <see cref="MailKinds"/>, then the least tried, then the first to expire.</summary>
    internal async Task<ImmutableArray<DueMail>> Due(int count)
    {
        var now = clock.GetUtcNow().ToUnixTimeMilliseconds();
        await using var connection = await state.Connections.OpenConnectionAsync();
        return [.. await connection.QueryAsync<DueMail>(
            """
            select id as Id, member as Member, kind as Kind, recipient as Recipient, subject as Subject, body as Body, until as Until,
                tries as Tries, unsubscribe as Unsubscribe
            from outbox where due is not null and due <= @now and until > @now
            order by case kind when @SignIn then 0 when @BriefingLink then 1 when @Invitation then 2 else 3 end, tries, until, due
            limit @count
            """,
            new { now, count, MailKinds.SignIn, MailKinds.BriefingLink, MailKinds.Invitation })];
    }

    /// <summary>It has gone: its text, which may hold a secret, goes too.</summary>
    internal Task Sent(DueMail mail) => Write(
        "update outbox set due = null, body = '', sent = @now, tries = tries + 1, why = null where id = @id", new { id = mail.Id, now = clock.GetUtcNow().ToUnixTimeMilliseconds() });

    /// <summary>It has not gone: tried again after a pause, or given up (null) and its text blanked.</summary>
    internal Task Missed(DueMail mail, string why, TimeSpan? pause) => pause is { } wait
        ? Write("update outbox set due = @due, tries = tries + 1, why = @why where id = @id", new { id = mail.Id, why, due = (clock.GetUtcNow() + wait).ToUnixTimeMilliseconds() })
        : Write("update outbox set due = null, body = '', tries = tries + 1, why = @why where id = @id", new { id = mail.Id, why });

    /// <summary>There is nothing left to tell: that is no failure for an admin to look into.</summary>
    internal Task Drop(DueMail mail) => Write("delete from outbox where id = @id", new { id = mail.Id });

    /// <summary>Gives up what nobody needs any more, and forgets what is long over.</summary>
    internal async Task Tidy(string why)
    {
        var now = clock.GetUtcNow();
        await Write("update outbox set due = null, body = '', why = coalesce(why, @why) where due is not null and until <= @now", new { why, now = now.ToUnixTimeMilliseconds() });
        await Write("delete from outbox where made < @before", new { before = (now - KeepFor).ToUnixTimeMilliseconds() });
    }

    private async Task Write(string sql, object values)
    {
        await using var connection = await state.Connections.OpenConnectionAsync();
        await connection.ExecuteAsync(sql, values);
    }

    private static ImmutableArray<MailRow> Rows(IEnumerable<Row> rows) =>
    [
        .. from row in rows
           select new MailRow(row.Id, new MemberId(row.Member), row.Kind, row.Recipient, DateTimeOffset.FromUnixTimeMilliseconds(row.Made), (int)row.Tries, row.Why,
               row.Sent is not null ? MailState.Sent : row.Due is not null ? MailState.Waiting : MailState.Failed),
    ];

    private sealed record Row(string Id, string Member, string Kind, string Recipient, long Made, long Tries, string? Why, long? Sent, long? Due)
    {
        private Row() : this("", "", "", "", 0, 0, null, null, null) { }
    }
}

/// <summary>A mail with its text, as the sender takes it; Until in milliseconds of 1970.</summary>
internal sealed record DueMail(
    string Id, string Member, string Kind, string Recipient, string Subject, string Body, long Until, long Tries, string? Unsubscribe)
{
    public MailedEntry? Calendar { get; init; }
}
