using CalCities.Collab.Accounts;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Members;

public sealed class FindingPeopleTests
{
    private static readonly (string Name, string[] Typed)[] Spellings =
    [
        ("Ángel", ["Ángel", "ANGEL", "A\u0301ngel"]),
        ("Ñáñez", ["Ñáñez", "nanez"]),
        ("Peña", ["pena", "San José, Peña"]),
        ("Nguyễn Đặng", ["nguyen", "dang NGUYỄN"]),
        ("O’Brien", ["O'Brien", "obrien", "o brien"]),
    ];

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task Directory_mentions_and_accounts_find_a_name_however_it_is_typed(string kind)
    {
        await using var database = await KeptDatabase.New(kind);
        await using var hub = await GrainHost.Start(database.ConnectionString);
        foreach (var (number, (name, typings)) in Spellings.Index())
        {
            var member = await hub.Join($"m-{number}", "Mayor", "San Jose");
            var named = new MemberCommand.Describe(name, "Mayor", "San Jose", Duty.None);
            await hub.Dispatcher.Execute(new Actor.Program("test"), member, new("name"), named);
            await hub.CaughtUp();
            foreach (var typed in typings)
            {
                var mentionable = await hub.Services.GetRequiredService<ThreadQueries>().Mentionable(new("eq"), Readers.AllMembers, typed);
                Assert.Equal(member, Assert.Single(mentionable).Member);
                Assert.Equal(member, Assert.Single(await hub.Services.GetRequiredService<MemberQueries>().Find(typed)).Member);
                Assert.Equal(member, Assert.Single(await hub.Services.GetRequiredService<AccountDirectory>().Find(typed)).Member);
            }
        }
    }

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task Everyone_is_read_again_only_after_a_member_has_changed(string kind)
    {
        await using var database = await KeptDatabase.New(kind);
        await using var hub = await GrainHost.Start(database.ConnectionString);
        var members = hub.Services.GetRequiredService<MemberQueries>();
        var davis = await hub.Join("davis", "Mayor", "Davis");
        var first = await members.Everyone(TestContext.Current.CancellationToken);

        await hub.Found("eq", "Environmental Quality");
        await hub.CaughtUp();
        Assert.Same(first, await members.Everyone(TestContext.Current.CancellationToken));

        var lodi = await hub.Join("lodi", "Mayor", "Lodi");
        Assert.Equal([davis, lodi], (await members.WithoutCouncil(TestContext.Current.CancellationToken)).Select(row => row.Member));
    }
}
