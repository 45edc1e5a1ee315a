using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Mail;

/// <summary>What admins see of an email: when it was queued, how often it was tried and why the last try failed, but no content.</summary>
public sealed record MailRow(string Id, string Kind, string To, DateTimeOffset Made, int Tries, string? Why, MailState State)
{
    internal const string Bounced = "Bounced: ";

    /// <summary>The hub's mail server took it, and a later one sent it back.</summary>
    public bool HasBounced => Why?.StartsWith(Bounced, StringComparison.Ordinal) == true;
}

/// <summary>How many mails wait for one reason: the daily limit or their last try's error; null if neither held them.</summary>
public sealed record WaitingMails(string? Why, int Count);

/// <summary>Where a mail is.</summary>
public enum MailState
{
    Waiting = 0,
    Sent = 1,
    /// <summary>Given up: the address doesn't take it, or a week has gone by.</summary>
    Failed = 2,
}

/// <summary>Emails that are waiting to be sent. The cluster's one sender takes them from here.</summary>
public interface IOutbox
{
    /// <summary>Puts a mail in; it is sent by itself, and again until the server takes it.</summary>
    Task Send(OutgoingMail mail);

    /// <summary>Puts them in at one moment, so that the sender sees all that belong in one email.</summary>
    Task SendAll(IReadOnlyList<OutgoingMail> mails);

    /// <summary>Gives up those that were due by a time, except links that someone is waiting for. Returns how many.</summary>
    Task<int> Discard(DateTimeOffset dueBy, string why);

    /// <summary>Those that were given up, newest first.</summary>
    Task<ImmutableArray<MailRow>> Failed(int count = 200, CancellationToken cancel = default);

    /// <summary>How many wait to be sent.</summary>
    Task<int> Waiting(CancellationToken cancel = default);

    /// <summary>Why they wait: the ten most common reasons, the most common first.</summary>
    Task<ImmutableArray<WaitingMails>> WhyWaiting(CancellationToken cancel = default);

    /// <summary>The newest mail of a kind to each member who got one.</summary>
    Task<ImmutableDictionary<MemberId, MailRow>> Newest(string kind, CancellationToken cancel = default);
}

/// <inheritdoc cref="IOutbox"/>
internal sealed class Outbox(StateSource state, IGrainFactory grains, TimeProvider clock) : IOutbox
{
    /// <summary>A mail server that is down over a long weekend is up again by then.</summary>
    public static readonly TimeSpan TryFor = TimeSpan.FromDays(7);

    /// <summary>What has become of mails is forgotten after so long.</summary>
    private static readonly TimeSpan KeepFor = TimeSpan.FromDays(90);

    private const string Columns = "id, member, kind, recipient, made, tries, why, sent, due";

    private const string DueColumns =
        "id as Id, member as Member, kind as Kind, recipient as Recipient, subject as Subject, body as Body, tries as Tries, why as Why";

    public Task Send(OutgoingMail mail) => SendAll([mail]);

    public async Task SendAll(IReadOnlyList<OutgoingMail> mails)
    {
        var now = clock.GetUtcNow();
        await using (var connection = await state.Connections.OpenConnectionAsync())
        {
            await using var transaction = await connection.BeginTransactionAsync();
            await connection.ExecuteAsync(
                """
                insert into outbox (id, member, kind, recipient, subject, body, made, until, due, tries)
                values (@id, @member, @kind, @to, '', @body, @made, @until, @due, 0)
                on conflict (id) do nothing
                """,
                mails.Select(mail => new
                {
                    id = mail.Id ?? Guid.NewGuid().ToString("N"),
                    member = mail.Member?.Value ?? "",
                    kind = mail.Kind,
                    to = mail.To,
                    body = MailCodec.Encode(mail.Message),
                    made = now.ToUnixTimeMilliseconds(),
                    due = (mail.NotBefore ?? now).ToUnixTimeMilliseconds(),
                    until = (mail.Until < now + TryFor ? mail.Until : now + TryFor).ToUnixTimeMilliseconds(),
                }), transaction);
            await transaction.CommitAsync();
        }

        await grains.GetGrain<IMailSenderGrain>(IMailSenderGrain.Key).Poke();
    }

    public async Task<int> Discard(DateTimeOffset dueBy, string why)
    {
        await using var connection = await state.Connections.OpenConnectionAsync();
        return await connection.ExecuteAsync(
            "update outbox set due = null, body = '', why = @why where due <= @by and made <= @by and kind not in (@SignIn, @BriefingLink)",
            new { why, by = dueBy.ToUnixTimeMilliseconds(), MailKinds.SignIn, MailKinds.BriefingLink });
    }

    public async Task<ImmutableArray<MailRow>> Failed(int count = 200, CancellationToken cancel = default)
    {
        await using var connection = await state.Connections.OpenConnectionAsync(cancel);
        var rows = await connection.QueryAsync<Row>(
            $"select {Columns} from outbox where due is null and (sent is null or why like @bounced) order by made desc limit @count",
            new { count, bounced = $"{MailRow.Bounced}%" });
        return [.. rows.Select(row => row.ToMailRow())];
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

    public async Task<ImmutableDictionary<MemberId, MailRow>> Newest(string kind, CancellationToken cancel = default)
    {
        await using var connection = await state.Connections.OpenConnectionAsync(cancel);
        var rows = await connection.QueryAsync<Row>(
            $"select {Columns} from outbox where kind = @kind and member <> '' order by made", new { kind });
        return rows.GroupBy(row => new MemberId(row.Member)).ToImmutableDictionary(mails => mails.Key, mails => mails.Last().ToMailRow());
    }

    /// <summary>Those that are due now: by <see cref="MailKinds"/>, then the least tried, then the first to expire.</summary>
    internal async Task<ImmutableArray<DueMail>> Due(int count, bool skipsBriefingLinks)
    {
        var now = clock.GetUtcNow().ToUnixTimeMilliseconds();
        await using var connection = await state.Connections.OpenConnectionAsync();
        return [.. await connection.QueryAsync<DueMail>(
            $"""
            select {DueColumns}
            from outbox where due is not null and due <= @now and until > @now {(skipsBriefingLinks ? "and kind <> @BriefingLink" : "")}
            order by case kind when @SignIn then 0 when @BriefingLink then 1 when @Invitation then 2 when @Weekly then 4 else 3 end,
                tries, until, due
            limit @count
            """,
            new { now, count, MailKinds.SignIn, MailKinds.BriefingLink, MailKinds.Invitation, MailKinds.Weekly })];
    }

    /// <summary>Counts what the mail server took, bounced or not. A row that went inside another's email has no tries.</summary>
    internal async Task<DailyBudget> Budget(int? limit)
    {
        if (limit is null)
            return new(limit, 0, 0);
        await using var connection = await state.Connections.OpenConnectionAsync();
        var (all, links) = await connection.QuerySingleAsync<(long, long)>(
            "select count(*), count(case when kind = @BriefingLink then 1 end) from outbox where sent > @since and tries > 0",
            new { since = (clock.GetUtcNow() - DailyBudget.Window).ToUnixTimeMilliseconds(), MailKinds.BriefingLink });
        return new(limit, (int)all, (int)links);
    }

    /// <summary>Notes the reason on each due email that the budget holds back.</summary>
    internal Task NoteHeld(DailyBudget budget)
    {
        const string Reason =
            "case kind when @SignIn then @forSignIn when @BriefingLink then @forLinks when @Weekly then @forWeekly else @forOthers end";
        return Write($"update outbox set why = {Reason} where due <= @now and {Reason} <> coalesce(why, '')", new
        {
            now = clock.GetUtcNow().ToUnixTimeMilliseconds(),
            MailKinds.SignIn,
            MailKinds.BriefingLink,
            MailKinds.Weekly,
            forWeekly = budget.Validate(MailKinds.Weekly),
            forSignIn = budget.Validate(MailKinds.SignIn),
            forLinks = budget.Validate(MailKinds.BriefingLink),
            forOthers = budget.Validate(MailKinds.Invitation),
        });
    }

    /// <summary>Those that are due to one member, the first queued first.</summary>
    internal async Task<ImmutableArray<DueMail>> DueTo(string member, bool includeLater = false)
    {
        await using var connection = await state.Connections.OpenConnectionAsync();
        return [.. await connection.QueryAsync<DueMail>(
            $"""
            select {DueColumns} from outbox
            where due is not null {(includeLater ? "" : "and due <= @now")} and until > @now and member = @member order by made, due
            """,
            new { now = clock.GetUtcNow().ToUnixTimeMilliseconds(), member })];
    }

    /// <summary>One email now stands for others too. Their rows stay, so that they aren't queued again.</summary>
    internal Task Merge(DueMail mail, IMailMessage combined, string[] others) => Write(
        $"""
        update outbox set body = case when id = @id then @body else '' end, due = case when id = @id then due end,
            sent = case when id <> @id then @now end, tries = case when id = @id then tries else 0 end
        where {Dialect.Among(state.IsPostgres, "id", "@ids")}
        """,
        new
        {
            id = mail.Id,
            ids = others.Append(mail.Id).ToArray(),
            body = MailCodec.Encode(combined),
            now = clock.GetUtcNow().ToUnixTimeMilliseconds(),
        });

    internal async Task<bool> IsWaiting(string id)
    {
        await using var connection = await state.Connections.OpenConnectionAsync();
        return await connection.ExecuteScalarAsync<long>("select count(*) from outbox where id = @id and due is not null", new { id }) > 0;
    }

    /// <summary>A later server returned an email that had gone. False if the hub sent none with this id.</summary>
    internal async Task<bool> MarkBounced(string id, string why)
    {
        await using var connection = await state.Connections.OpenConnectionAsync();
        return await connection.ExecuteAsync(
            "update outbox set why = @why where id = @id and due is null", new { id, why = MailRow.Bounced + why }) > 0;
    }

    /// <summary>Also erases the message, which may hold a secret.</summary>
    internal Task MarkSent(DueMail mail) => Write(
        "update outbox set due = null, body = '', sent = @now, tries = tries + 1, why = null where id = @id",
        new { id = mail.Id, now = clock.GetUtcNow().ToUnixTimeMilliseconds() });

    internal Task RetryAfter(DueMail mail, string why, TimeSpan pause) => Write(
        "update outbox set due = @due, tries = tries + 1, why = @why where id = @id",
        new { id = mail.Id, why, due = (clock.GetUtcNow() + pause).ToUnixTimeMilliseconds() });

    internal Task GiveUp(DueMail mail, string why) =>
        Write("update outbox set due = null, body = '', tries = tries + 1, why = @why where id = @id", new { id = mail.Id, why });

    /// <summary>For an email with nothing left to say, which is not a failure that an admin should look into.</summary>
    internal Task Drop(DueMail mail) => Write("delete from outbox where id = @id", new { id = mail.Id });

    /// <summary>Gives up on expired emails.</summary>
    internal async Task Expire(string why)
    {
        var now = clock.GetUtcNow();
        await Write(
            "update outbox set due = null, body = '', why = coalesce(why, @why) where due is not null and until <= @now",
            new { why, now = now.ToUnixTimeMilliseconds() });
    }

    internal Task DeleteOldRows() =>
        Write("delete from outbox where made < @before", new { before = (clock.GetUtcNow() - KeepFor).ToUnixTimeMilliseconds() });

    /// <summary>When the mail server last took an email; null if it never has.</summary>
    internal async Task<DateTimeOffset?> LastSent()
    {
        await using var connection = await state.Connections.OpenConnectionAsync();
        var sent = await connection.ExecuteScalarAsync<long?>("select max(sent) from outbox where sent is not null");
        return sent is { } time ? DateTimeOffset.FromUnixTimeMilliseconds(time) : null;
    }

    private async Task Write(string sql, object values)
    {
        await using var connection = await state.Connections.OpenConnectionAsync();
        await connection.ExecuteAsync(sql, values);
    }

    private sealed record Row(
        string Id, string Member, string Kind, string Recipient, long Made, long Tries, string? Why, long? Sent, long? Due)
    {
        private Row() : this("", "", "", "", 0, 0, null, null, null) { }

        public MailRow ToMailRow() => new(Id, Kind, Recipient, DateTimeOffset.FromUnixTimeMilliseconds(Made), (int)Tries, Why, this switch
        {
            { Due: not null } => MailState.Waiting,
            { Sent: not null } when Why?.StartsWith(MailRow.Bounced, StringComparison.Ordinal) != true => MailState.Sent,
            _ => MailState.Failed,
        });
    }
}

/// <summary>A row of the outbox, as the sender takes it. Member and Subject are read only for a <see cref="LegacyMail"/>.</summary>
internal sealed record DueMail(
    string Id, string Member, string Kind, string Recipient, string Subject, string Body, long Tries, string? Why);
