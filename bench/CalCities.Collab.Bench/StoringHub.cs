using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace CalCities.Collab.Bench;

/// <summary>A SignalR hub that commits each post to SQLite, as durably as ours, before it sends it to all. It checks nothing.</summary>
internal sealed class StoringHub(SqliteCommand insert) : Hub
{
    private static readonly Lock Writing = new();

    public static async Task<int> Serve(string port)
    {
        await using var database = new SqliteConnection("Data Source=posts.db;Pooling=False");
        await database.OpenAsync();
        await using var insert = database.CreateCommand();
        insert.CommandText = "pragma journal_mode = wal; pragma synchronous = full; create table posts (id integer primary key, body text)";
        await insert.ExecuteNonQueryAsync();
        insert.CommandText = "insert into posts (body) values (@body)";
        insert.Parameters.Add("body", SqliteType.Text);

        var builder = WebApplication.CreateBuilder();
        builder.Logging.ClearProviders();
        builder.Services.AddSingleton(insert).AddSignalR();
        var app = builder.Build();
        app.MapHub<StoringHub>("/hub");
        await app.RunAsync($"http://127.0.0.1:{port}");
        return 0;
    }

    public Task Post(string body)
    {
        Commit(body);
        return Clients.All.SendAsync("Posted", body);
    }

    private void Commit(string body)
    {
        lock (Writing)
        {
            insert.Parameters[0].Value = body;
            insert.ExecuteNonQuery();
        }
    }
}
