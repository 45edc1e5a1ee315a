using CalCities.Collab.Kernel.Log;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Mail;

internal static class LegacyOutbox
{
    /// <summary>Leaves an email waiting in the form in which releases c5e01fa and 201dec6f stored it, and wakes the sender.</summary>
    public static async Task QueueLegacy(this WholeHost host, string recipientId, string kind, string to, string subject, string body)
    {
        var cancel = Xunit.TestContext.Current.CancellationToken;
        var file = host.Services.GetRequiredService<HubDatabaseSetting>().StateFile;
        await using var connection = new SqliteConnection($"Data Source={file};Pooling=False");
        await connection.OpenAsync(cancel);
        await using var insert = connection.CreateCommand();
        insert.CommandText = """
            insert into outbox (id, member, kind, recipient, subject, body, made, until, due, tries)
            values (lower(hex(randomblob(16))), @member, @kind, @to, @subject, @body, unixepoch() * 1000, unixepoch() * 2000, 0, 0)
            """;
        foreach (var (name, value) in new[] { ("member", recipientId), ("kind", kind), ("to", to), ("subject", subject), ("body", body) })
            insert.Parameters.AddWithValue(name, value);
        await insert.ExecuteNonQueryAsync(cancel);
        await host.Grains.GetGrain<IMailSenderGrain>(IMailSenderGrain.Key).Poke();
    }
}
