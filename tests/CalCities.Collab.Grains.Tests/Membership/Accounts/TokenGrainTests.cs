using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Sessions;
using CalCities.Collab.Testing;
using Dapper;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Accounts;

public sealed class TokenGrainTests(GrainHost shared) : IClassFixture<GrainHost>
{
    private readonly string chair = new OwnIds()["eq-chair"];
    private GrainHost hub = shared;

    [Fact]
    public async Task A_token_ends_by_itself_on_its_day()
    {
        var clock = new LaterClock();
        await using var later = await GrainHost.Start(configure: builder => builder.Services.AddSingleton<TimeProvider>(clock));
        hub = later;
        var token = await Make("Minutes", mayWrite: true);
        var credential = await Admit(token);

        clock.Later = TimeSpan.FromDays(30) + TimeSpan.FromMinutes(1);

        Assert.Equal(CredentialState.Ended, await StateOf(credential));
        Assert.Null(await Grain.Admit(token.Id, token.Secret));
        Assert.Empty(await Grain.Tokens());
    }

    [Fact]
    public async Task A_tokens_secret_is_shown_once_and_opens_what_its_scope_says()
    {
        var (read, write) = (await Make("Agenda screen", mayWrite: false), await Make("Minutes", mayWrite: true));

        Assert.Equal((CredentialState.ReadToken, CredentialState.WriteToken),
            (await StateOf(await Admit(read)), await StateOf(await Admit(write))));
        var listed = await Grain.Tokens();
        Assert.Equal(["Minutes", "Agenda screen"], listed.Select(token => token.Name), StringComparer.Ordinal);
        Assert.All(listed, token => Assert.DoesNotContain(read.Secret, token.ToString(), StringComparison.Ordinal));
        Assert.All(listed, token => Assert.NotNull(token.Used));
    }

    [Fact]
    public async Task Nothing_else_opens_it()
    {
        var token = await Make("Minutes", mayWrite: true);
        var other = await Make("Other", mayWrite: true);

        Assert.Null(await Grain.Admit(token.Id, other.Secret));
        Assert.Null(await Grain.Admit(token.Id, token.Secret[..^1]));
        Assert.Null(await Grain.Admit(token.Id, ""));
        Assert.Null(await Grain.Admit("0000000000000000", token.Secret));
        Assert.Null(await hub.Grains.GetGrain<ITokenGrain>("rt-chair").Admit(token.Id, token.Secret));
        Assert.Equal(CredentialState.Ended, await StateOf("token:0000000000000000"));
        Assert.Equal(CredentialState.Ended, await StateOf("token:"));
        Assert.Equal(CredentialState.Ended, await hub.Grains.GetGrain<IAccessGrain>("rt-chair").StateOf($"token:{token.Id}"));
    }

    [Fact]
    public async Task Ending_one_ends_it_at_once_and_leaves_the_others()
    {
        var (first, second) = (await Make("First", mayWrite: true), await Make("Second", mayWrite: true));
        var credential = await Admit(first);

        await Grain.End(first.Id);

        Assert.Equal(CredentialState.Ended, await StateOf(credential));
        Assert.Null(await Grain.Admit(first.Id, first.Secret));
        Assert.Equal(CredentialState.WriteToken, await StateOf(await Admit(second)));
        await Grain.End(first.Id);
        Assert.Equal(["Second"], (await Grain.Tokens()).Select(token => token.Name), StringComparer.Ordinal);
    }

    [Fact]
    public async Task Signing_out_everywhere_ends_the_tokens_and_the_feeds_addresses_and_ending_the_other_devices_ends_neither()
    {
        var (access, feeds) = (hub.Grains.GetGrain<IAccessGrain>(chair), hub.Grains.GetGrain<IFeedKeyGrain>(chair));
        var credential = await Admit(await Make("Minutes", mayWrite: true));
        await feeds.Change("a key");

        await access.EndOthers(await access.Begin("Chrome on Android", "link"));
        Assert.Equal((1, CredentialState.WriteToken, "a key"),
            ((await access.Sessions()).Length, await StateOf(credential), await feeds.Key()));

        await access.EndOthers(null);
        Assert.Equal((0, CredentialState.Ended, null), ((await access.Sessions()).Length, await StateOf(credential), await feeds.Key()));
        Assert.Empty(await Grain.Tokens());
    }

    [Fact]
    public async Task What_could_not_be_ended_while_the_storage_was_away_is_ended_by_pressing_again()
    {
        var (access, feeds) = (hub.Grains.GetGrain<IAccessGrain>(chair), hub.Grains.GetGrain<IFeedKeyGrain>(chair));
        var (credential, token) = (await access.Begin("Chrome on Android", "link"), await Make("Minutes", mayWrite: true));
        await feeds.Change("a key");
        await using var storage = await hub.Services.GetRequiredService<StateSource>().Connections.OpenConnectionAsync(TestContext.Current.CancellationToken);

        foreach (var end in new[] { () => access.End(credential), () => Grain.End(token.Id), feeds.End })
        {
            await storage.ExecuteAsync("create trigger away before update on grain_states begin select raise(abort, 'The storage is away.'); end");
            await Assert.ThrowsAnyAsync<Exception>(end);
            await storage.ExecuteAsync("drop trigger away");
            await end();
        }

        await hub.Grains.GetGrain<IManagementGrain>(0).ForceActivationCollection(TimeSpan.Zero);
        Assert.Equal((CredentialState.Ended, null, null),
            (await StateOf(credential), await Grain.Admit(token.Id, token.Secret), await feeds.Key()));
    }

    [Fact]
    public async Task It_is_kept_hashed_over_a_restart_of_its_grain()
    {
        var token = await Make("Minutes", mayWrite: true);
        await hub.Grains.GetGrain<IManagementGrain>(0).ForceActivationCollection(TimeSpan.Zero);

        Assert.Equal(CredentialState.WriteToken, await StateOf(await Admit(token)));
    }

    [Fact]
    public async Task A_person_has_twenty_at_most()
    {
        for (var i = 0; i < ITokenGrain.MaxTokens; i++)
            await Make($"Program {i}", mayWrite: false);

        Assert.Equal(new MadeToken(null, TokenRefusals.TooMany), await Grain.Make("One more", false, TestClock.Now.AddDays(1)));

        await Grain.End((await Grain.Tokens())[0].Id);
        Assert.NotNull((await Grain.Make("In its place", false, TestClock.Now.AddDays(1))).Secret);
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData("  ", 1)]
    [InlineData("1234567890123456789012345678901234567890123456789012345678901", 1)]
    public async Task It_needs_a_name(string name, int days) =>
        Assert.Equal(new MadeToken(null, TokenRefusals.NoName), await Grain.Make(name, false, TestClock.Now.AddDays(days)));

    [Theory]
    [InlineData(-1)]
    [InlineData(0)]
    [InlineData(367)]
    public async Task It_ends_within_a_year(int days) =>
        Assert.Equal(new MadeToken(null, TokenRefusals.BadEnd), await Grain.Make("Minutes", false, TestClock.Now.AddDays(days)));

    [Fact]
    public async Task The_dispatcher_takes_no_command_by_a_token_that_reads()
    {
        await hub.Join(chair, "Mayor", "Davis");
        var read = await Admit(await Make("Agenda screen", mayWrite: false));
        var command = new GroupCommand.VacateSeat(new MemberId("x"));

        Assert.Equal(new Outcome.Refused(KernelRefusals.TokenReadsOnly), await hub.Dispatcher.Execute(
            new Caller(new MemberId(chair), read), new GroupId("eq"), new("c1"), command, TestContext.Current.CancellationToken));
    }

    private ITokenGrain Grain => hub.Grains.GetGrain<ITokenGrain>(chair);

    private async Task<TokenText> Make(string name, bool mayWrite)
    {
        var made = await Grain.Make(name, mayWrite, TestClock.Now.AddDays(30));
        Assert.True(TokenText.TryParse(made.Secret, out var token), made.Refusal?.Sentence);
        return token;
    }

    private async Task<string> Admit(TokenText token) => Assert.IsType<string>(await Grain.Admit(token.Id, token.Secret));

    private Task<CredentialState> StateOf(string credential) => hub.Grains.GetGrain<IAccessGrain>(chair).StateOf(credential);
}
