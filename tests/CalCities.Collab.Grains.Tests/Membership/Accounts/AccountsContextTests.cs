using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Testing;
using Dapper;
using Microsoft.AspNetCore.Identity;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Accounts;

public sealed class AccountsContextTests
{
    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task Every_table_and_column_that_Identity_asks_for_is_there_with_its_type_and_no_other(string kind)
    {
        await using var database = await KeptDatabase.New(kind);
        await using var hub = await GrainHost.Start(database.ConnectionString);
        await using var scope = hub.Services.CreateAsyncScope();
        var model = scope.ServiceProvider.GetRequiredService<AccountsContext>().GetService<IDesignTimeModel>().Model.GetRelationalModel();

        await using var connection = await database.Connect();
        foreach (var table in model.Tables)
        {
            var there = await connection.QueryAsync<(string Name, string Type, bool MayBeNull, bool IsKey)>(kind == "SQLite"
                ? "select name, lower(type), \"notnull\" = 0 and pk = 0, pk > 0 from pragma_table_info(@table) order by name"
                : """
                  select c.column_name::text, c.data_type::text, c.is_nullable = 'YES', exists (
                      select from information_schema.key_column_usage k join information_schema.table_constraints t using (constraint_name, table_name)
                      where k.table_name = c.table_name and k.column_name = c.column_name and t.constraint_type = 'PRIMARY KEY')
                  from information_schema.columns c where c.table_name = @table order by c.column_name collate "C"
                  """, new { table = table.Name });
            Assert.Equal(
                from column in table.Columns
                orderby column.Name
                select (column.Name, column.StoreType.ToLowerInvariant(), column.IsNullable, table.PrimaryKey!.Columns.Contains(column)), there);
        }

        Assert.Equal(["account_logins", "account_passkeys", "accounts"], from table in model.Tables orderby table.Name select table.Name);
    }

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task Sign_ons_and_passkeys_are_kept_found_and_removed_and_go_with_their_account(string kind)
    {
        await using var database = await KeptDatabase.New(kind);
        await using var hub = await GrainHost.Start(database.ConnectionString);
        var passkey = new UserPasskeyInfo([1, 2, 255], [4, 5], DateTimeOffset.UnixEpoch, 7, ["internal"], true, true, false, [6], [7]) { Name = "Phone" };
        await In(hub, async manager =>
        {
            var account = new Account { Id = "m1", Email = "clerk@davis.example" };
            Assert.True((await manager.CreateAsync(account)).Succeeded);
            Assert.True((await manager.AddLoginAsync(account, new UserLoginInfo("issuer", "42", "League"))).Succeeded);
            Assert.True((await manager.AddOrUpdatePasskeyAsync(account, passkey)).Succeeded);
        });
        await In(hub, async manager =>
        {
            Assert.Equal("m1", (await manager.FindByEmailAsync("Clerk@Davis.example"))?.Id);
            Assert.Equal("m1", (await manager.FindByLoginAsync("issuer", "42"))?.Id);
            Assert.Equal("m1", (await manager.FindByPasskeyIdAsync([1, 2, 255]))?.Id);
            var account = (await manager.FindByIdAsync("m1"))!;
            // Identity leaves the attestation and the client's data out of a list, so only a single passkey is whole.
            var listed = Assert.Single(await manager.GetPasskeysAsync(account));
            Assert.Equal(passkey.CredentialId, listed.CredentialId);
            Assert.Equal(passkey.Name, listed.Name);
            Assert.Equal(passkey.CreatedAt, listed.CreatedAt);
            Assert.Equivalent(passkey, await manager.GetPasskeyAsync(account, passkey.CredentialId), strict: true);
            Assert.True((await manager.RemovePasskeyAsync(account, passkey.CredentialId)).Succeeded);
            Assert.Null(await manager.FindByPasskeyIdAsync([1, 2, 255]));
            Assert.True((await manager.DeleteAsync(account)).Succeeded);
            Assert.Null(await manager.FindByLoginAsync("issuer", "42"));
        });
    }

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task A_passkey_that_an_earlier_release_stored_opens_whole_and_stays_whole_when_it_is_used(string kind)
    {
        const string Stored = """
            {"PublicKey":"BAU=","Name":"Phone","CreatedAt":"1970-01-01T00:00:00+00:00","SignCount":7,"Transports":["internal"],
            "IsUserVerified":true,"IsBackupEligible":true,"IsBackedUp":false,"AttestationObject":"Bg==","ClientDataJson":"Bw=="}
            """;
        byte[] id = [1, 2, 255];
        var expected = new UserPasskeyInfo(id, [4, 5], DateTimeOffset.UnixEpoch, 7, ["internal"], true, true, false, [6], [7])
        {
            Name = "Phone",
        };
        await using var database = await KeptDatabase.New(kind);
        await using var hub = await GrainHost.Start(database.ConnectionString);
        await In(hub, manager => manager.CreateAsync(new Account { Id = "m1" }));
        await hub.Services.GetRequiredService<IHubDatabase>().Write((writer, transaction) => writer.ExecuteAsync(
            "insert into account_passkeys values (@id, 'm1', @data)", new { id, data = Stored }, transaction));

        await In(hub, async manager =>
        {
            var account = (await manager.FindByPasskeyIdAsync(id))!;
            var passkey = (await manager.GetPasskeyAsync(account, id))!;
            Assert.Equivalent(expected, passkey, strict: true);

            // A sign-in saves the passkey with its new count.
            passkey.SignCount = 8;
            Assert.True((await manager.AddOrUpdatePasskeyAsync(account, passkey)).Succeeded);
        });

        expected.SignCount = 8;
        await In(hub, async manager =>
        {
            var account = (await manager.FindByIdAsync("m1"))!;
            Assert.Equivalent(expected, await manager.GetPasskeyAsync(account, id), strict: true);
        });
    }

    [Fact]
    public async Task On_SQLite_the_context_writes_by_the_logs_writer_and_by_nothing_else()
    {
        await using var hub = await GrainHost.Start();
        await using var scope = hub.Services.CreateAsyncScope();
        var manager = scope.ServiceProvider.GetRequiredService<UserManager<Account>>();
        var log = hub.Services.GetRequiredService<IHubDatabase>();
        // A temporary trigger is one connection's own.
        await log.Write((writer, transaction) => writer.ExecuteAsync(
            "create temp trigger marks after insert on accounts begin update accounts set invited = 1 where id = new.id; end",
            transaction: transaction));

        Assert.True((await manager.CreateAsync(new Account { Id = "m1" })).Succeeded);
        await hub.Services.GetRequiredService<IAccountBook>().Save([(new("m2"), "clerk@davis.example")]);

        Assert.Equal(["m1", "m2"], await log.Read(reader => reader.QueryAsync<string>("select id from accounts where invited = 1")));
        var context = scope.ServiceProvider.GetRequiredService<AccountsContext>();
        await Assert.ThrowsAsync<SqliteException>(() => context.Users.ExecuteDeleteAsync());
    }

    [Fact]
    public async Task A_save_that_fails_leaves_the_context_and_the_log_their_connections()
    {
        await using var hub = await GrainHost.Start();
        await In(hub, async manager =>
        {
            Assert.True((await manager.CreateAsync(new Account { Id = "m1", Email = "clerk@davis.example" })).Succeeded);
            var same = new Account { Id = "m2", Email = "clerk@davis.example" };
            await Assert.ThrowsAsync<DbUpdateException>(() => manager.CreateAsync(same));
            Assert.Equal("m1", (await manager.FindByEmailAsync("clerk@davis.example"))?.Id);
        });
        await hub.Found("eq", "Environmental Quality");
    }

    private static async Task In(GrainHost hub, Func<UserManager<Account>, Task> work)
    {
        await using var scope = hub.Services.CreateAsyncScope();
        await work(scope.ServiceProvider.GetRequiredService<UserManager<Account>>());
    }
}
