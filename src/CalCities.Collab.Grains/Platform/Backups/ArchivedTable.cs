using CalCities.Collab.Kernel.Files;

namespace CalCities.Collab.Backups;

/// <summary>Which of SQLite's two files has a table.</summary>
internal enum TableHome
{
    Log = 0,
    State = 1,

    /// <summary>The log's; the state's in a database that has not been upgraded yet.</summary>
    Accounts = 2,
}

/// <summary>
/// A table as an archive holds it, in the same form from either database: PostgreSQL's text format of COPY, a line a row.
/// Rows is the condition that they meet.
/// </summary>
internal sealed record ArchivedTable(
    string Name, ImmutableArray<string> Columns, ImmutableArray<string> Blobs, string Order, string Rows = "true",
    TableHome Home = TableHome.Log)
{
    /// <summary>
    /// All that can't be made again. Left out are the indexes and their checkpoints (the hub rebuilds them from the log), the head (the
    /// last event's position), the hosts of a cluster, and what the migrations write. A policy's checkpoint stays: it must neither run
    /// again over what is done nor skip what isn't.
    /// </summary>
    public static ImmutableArray<ArchivedTable> All { get; } =
    [
        Events,
        new("texts", ["hash", "body"], ["body"], "hash"),
        Files,
        new("file_pieces", ["file", "number", "length", "body"], ["body"], "file, number",
            Rows: $"file in (select id from files where {Files.Rows})"),
        // Before the audit, which a restore would otherwise cut to its usual length.
        new("legal_hold", ["id", "since"], [], "id"),
        new("audit", ["id", "at", "actor", "action", "detail"], [], "id"),
        new("checkpoints", ["name", "version", "position"], [], "name", Rows: "name not like 'index:%'"),
        new("refused_policy_commands", ["command", "policy", "stream", "code", "sentence", "at"], [], "command"),
        new("parked_steps", ["rule", "position", "part", "stream", "due_key", "error", "at"], [], "rule, position, part"),
        new("reply_keys", ["secret", "member", "subject", "stamp"], [], "secret"),
        new("incoming_mail", ["id", "at", "member", "sender", "body"], [], "id"),
        new("sent_mail", ["reply_key", "hash", "at", "body"], [], "reply_key, hash"),
        new("message_id_key", ["id", "secret"], [], "id"),
        new("sent_notices", ["member", "channel", "position", "item", "at"], [], "member, channel, position, item"),
        new("data_protection_keys", ["name", "xml"], [], "name"),
        new("id_key", ["id", "secret"], ["secret"], "id"),
        new("paused_passkeys", ["credential_id"], ["credential_id"], "credential_id"),
        new("grain_states", ["hash", "n0", "n1", "type_hash", "type", "extension", "service", "payload", "version"], ["payload"],
            "hash, type_hash, n0, n1", Home: TableHome.State),
        new("accounts", ["id", "email", "normalized_email", "concurrency_stamp", "invited", "signed_in"], [], "id",
            Home: TableHome.Accounts),
        new("account_logins", ["login_provider", "provider_key", "provider_display_name", "user_id"], [], "login_provider, provider_key",
            Home: TableHome.Accounts),
        new("account_passkeys", ["credential_id", "user_id", "data"], ["credential_id"], "credential_id", Home: TableHome.Accounts),
        new("outbox", ["id", "member", "kind", "recipient", "subject", "body", "made", "until", "due", "tries", "sent", "why", "unsubscribe"], [], "id", Home: TableHome.State),
    ];

    public static ArchivedTable Events => new(
        "events", ["position", "stream", "version", "kind", "body", "command", "part", "fingerprint", "actor", "time"], ["fingerprint"], "position");

    /// <summary>Without the uploads that wait in a preview, whose unused columns must not outlive it.</summary>
    public static ArchivedTable Files =>
        new("files", ["id", "kind", "hash", "length", "expires"], [], "id", Rows: $"kind not like '{FileKind.PreviewPrefix}%'");

    /// <summary>Its name in the archive.</summary>
    public string Part => $"{Name}.tsv";

    public string ColumnList => string.Join(", ", Columns);

    public string Select => $"select {ColumnList} from {Name} where {Rows} order by {Order}";
}
