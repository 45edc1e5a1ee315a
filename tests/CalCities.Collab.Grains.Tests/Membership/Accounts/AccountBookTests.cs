using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Accounts;

public sealed class AccountBookTests
{
    private static readonly MemberId One = new("m-1"), Two = new("m-2");

    private static CancellationToken Ending => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task An_account_outlasts_its_keys_and_one_that_is_forgotten_leaves_its_address_free(string kind)
    {
        await using var database = await KeptDatabase.New(kind);
        var book = new AccountBook(database.Tables);
        await book.Save([(One, "mayor@davis.example"), (Two, "clerk@davis.example")], Ending);

        await book.ForgetKeys([One, Two], Ending);
        await book.Forget([One], Ending);

        Assert.Equal([Two], (await book.EmailsOf([One, Two], Ending)).Keys);
        await book.Save([(Two, "mayor@davis.example")], Ending);
    }

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task Addresses_are_found_without_regard_to_case_and_change_all_together_or_not_at_all(string kind)
    {
        await using var database = await KeptDatabase.New(kind);
        var book = new AccountBook(database.Tables);

        await book.Save([(One, " Mayor@Davis.example "), (Two, "clerk@davis.example")], Ending);
        Assert.Equal([("Mayor@Davis.example", One)], from pair in await book.MembersOf(["mayor@davis.EXAMPLE", "nobody@davis.example"], Ending) select (pair.Key, pair.Value));
        Assert.Equal(One, (await book.MembersOf(["mayor@davis.example"], Ending))["MAYOR@davis.example"]);
        Assert.Equal([(Two, "clerk@davis.example")], from pair in await book.EmailsOf([Two, new("m-3")], Ending) select (pair.Key, pair.Value));

        await book.Save([(One, "clerk@davis.example"), (Two, "mayor@davis.example")], Ending);
        Assert.Equal(Two, (await book.MembersOf(["mayor@davis.example"], Ending))["mayor@davis.example"]);

        await Assert.ThrowsAsync<AddressTakenException>(() => book.Save([(new("m-3"), "new@davis.example"), (new("m-4"), "CLERK@davis.example")], Ending));
        Assert.Empty(await book.EmailsOf([new("m-3"), new("m-4")], Ending));
        Assert.Equal(One, (await book.MembersOf(["clerk@davis.example"], Ending))["clerk@davis.example"]);
    }

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task A_corrected_address_has_not_been_invited(string kind)
    {
        await using var database = await KeptDatabase.New(kind);
        await using var hub = await GrainHost.Start(database.ConnectionString);
        var (book, directory) = (hub.Services.GetRequiredService<IAccountBook>(), hub.Services.GetRequiredService<AccountDirectory>());
        await book.Save([(One, "mayor@dvais.example"), (Two, "clerk@davis.example")], Ending);
        await directory.NoteInvited(One, TestClock.Now);
        await directory.NoteInvited(Two, TestClock.Now);

        await book.Save([(One, "mayor@davis.example"), (Two, "Clerk@davis.example")], Ending);

        Assert.Equal([One], await directory.NotInvited(10, Ending));
    }

    [Fact]
    public async Task Each_who_joins_by_an_address_that_others_had_before_is_another()
    {
        await using var database = await KeptDatabase.New("SQLite");
        var book = new AccountBook(database.Tables);
        List<MemberId> joined = [];
        for (var i = 0; i < 3; i++)
        {
            joined.Add((await book.NewMembersOf(["clerk@davis.example"], Ending))["clerk@davis.example"]);
            await book.Save([(joined[^1], $"former-{i}@davis.example")], Ending);
        }

        Assert.Equal(3, joined.Distinct().Count());
    }

    [Fact]
    public async Task A_new_id_is_the_same_each_time_and_after_a_restore_but_another_hub_cannot_work_it_out()
    {
        await using KeptDatabase own = await KeptDatabase.New("SQLite"), other = await KeptDatabase.New("SQLite");
        await using var restored = await KeptDatabase.New("PostgreSQL");
        var backup = $"{own.Setting.File}.backup";

        var id = await NewId(own);
        await own.Keeper.BackUp(backup, Ending);
        await restored.Keeper.Restore(backup, Ending);

        Assert.Equal([id, id], [await NewId(own), await NewId(restored)]);
        Assert.Distinct([id, await NewId(other), MemberId.OfEmail(IdKey.Unkeyed, "clerk@davis.example")]);

        static async Task<MemberId> NewId(KeptDatabase database) =>
            (await new AccountBook(database.Tables).NewMembersOf(["clerk@davis.example"], Ending))["clerk@davis.example"];
    }

    [Fact]
    public async Task Members_whom_an_earlier_release_named_by_a_plain_hash_keep_their_ids_when_their_address_returns()
    {
        await using var hub = await GrainHost.Start();
        var book = hub.Services.GetRequiredService<IAccountBook>();
        string[] plainIds = ["m-bc3dc627fde099dd5c1a", "m-1ea545c880a9fe12ab67"];
        foreach (var (others, stored) in plainIds.Index())
        {
            var member = await hub.Join(stored, "City Clerk", "Davis");
            Assert.Equal(member, (await book.NewMembersOf(["Clerk@davis.example"], Ending))["Clerk@davis.example"]);
            await book.Save([(member, $"former-{others}@davis.example")], Ending);
        }
    }

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task A_roster_of_10000_people_is_kept_and_found(string kind)
    {
        await using var database = await KeptDatabase.New(kind);
        var book = new AccountBook(database.Tables);
        var people = Enumerable.Range(0, 10_000).Select(i => (new MemberId($"m-{i}"), $"official-{i}@city.example")).ToList();

        await book.Save(people, Ending);
        var found = await book.MembersOf([.. people.Select(person => person.Item2)], Ending);
        await book.Save(people, Ending);

        Assert.Equal(10_000, found.Count);
        Assert.Equal(10_000, (await book.EmailsOf([.. people.Select(person => person.Item1)], Ending)).Count);
    }
}
