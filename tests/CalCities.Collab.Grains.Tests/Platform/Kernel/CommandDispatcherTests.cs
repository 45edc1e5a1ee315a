using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Kernel.Notebooks;
using CalCities.Collab.Sessions;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace CalCities.Collab.Grains.Tests.Kernel;

public sealed class CommandDispatcherTests(GrainHost hub) : IClassFixture<GrainHost>
{
    private readonly OwnIds own = new();

    private NotebookId Notebook => new(own["notebook"]);

    [Fact]
    public async Task Someone_without_an_account_is_refused()
    {
        Assert.Equal(new Outcome.Refused(KernelRefusals.NoStanding), await Write(new MemberId("nobody"), "c1"));
        Assert.Equal(new Outcome.Refused(KernelRefusals.NoStanding), await Write(new MemberId("../nobody"), "c1"));
    }

    [Fact]
    public async Task A_browser_that_was_signed_out_is_refused_at_its_next_command_and_the_others_go_on()
    {
        var member = await hub.Join(own["eq-chair"], "Mayor", "Davis");
        var access = hub.Grains.GetGrain<IAccessGrain>(member.Value);
        var (phone, desk) = (await access.Begin("Chrome on Android", "link"), await access.Begin("Firefox on Windows", "passkey"));
        Assert.IsType<Outcome.Recorded>(await Send(phone, "c1"));

        await access.End(phone);

        Assert.Equal(new Outcome.Refused(KernelRefusals.SignedOut), await Send(phone, "c2"));
        Assert.IsType<Outcome.Recorded>(await Send(desk, "c3"));
        Assert.Equal(new Outcome.Refused(KernelRefusals.SignedOut), await Send("", "c4"));

        Task<Outcome> Send(string credential, string id) => hub.Dispatcher.Execute(new Caller(member, credential), Notebook, new CommandId(id), new NotebookCommand.Write("a line"));
    }

    [Fact]
    public async Task A_command_that_was_recorded_is_not_called_refused_when_its_session_ends_before_the_answer()
    {
        await using var breakable = await GrainHost.Start(configure: builder => FaultyStore.Break(builder));
        var store = (FaultyStore)breakable.Services.GetRequiredService<IEventStore>();
        var member = await breakable.Join("eq-chair", "Mayor", "Davis");
        var access = breakable.Grains.GetGrain<IAccessGrain>(member.Value);
        var phone = await access.Begin("Chrome on Android", "link");
        var appendBegun = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var sessionEnded = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        store.Gate = sessionEnded.Task;
        store.Plan = _ => appendBegun.TrySetResult() ? Fault.AfterCommit : Fault.None;

        var sending = breakable.Dispatcher.Execute(new Caller(member, phone), Notebook, new("c1"), new NotebookCommand.Write("a line"));
        await appendBegun.Task;
        await access.End(phone);
        sessionEnded.SetResult();

        Assert.Equal(new Outcome.Unknown(), await sending);
        Assert.Single(await store.ReadAfter(Notebook.Stream, 0));
    }

    [Theory]
    [InlineData("")]
    [InlineData("has space")]
    [InlineData("when:copy-when-shut:1:0")]
    [InlineData("unprintable\u0001")]
    public async Task A_command_id_that_only_the_hub_may_make_or_nobody_is_refused(string id)
    {
        var member = await hub.Join(own["eq-chair"], "Mayor", "Davis");

        Assert.Equal(new Outcome.Refused(KernelRefusals.BadCommandId), await Write(member, id));
    }

    [Fact]
    public async Task Nobody_takes_another_persons_outcome_with_their_id()
    {
        var first = await hub.Join(own["eq-chair"], "Mayor", "Davis");
        var second = await hub.Join(own["eq-member-01"], "Mayor", "Arcata");

        Assert.Equal(1, Assert.IsType<Outcome.Recorded>(await Write(first, "same")).Version);
        Assert.Equal(2, Assert.IsType<Outcome.Recorded>(await Write(second, "same")).Version);
    }

    [Theory]
    [InlineData("../etc")]
    [InlineData("")]
    [InlineData("a/b")]
    public async Task A_stream_that_can_not_be_is_refused(string key)
    {
        var member = await hub.Join(own["eq-chair"], "Mayor", "Davis");

        Assert.Equal(new Outcome.Refused(KernelRefusals.UnknownCommand), await hub.Dispatcher.Execute(member, new NotebookId(key), new("c1"), new NotebookCommand.Shut()));
    }

    [Fact]
    public async Task A_seat_that_a_group_fills_becomes_the_members_standing()
    {
        var group = await hub.Found(own["eq"], "Environmental Quality");
        var member = await hub.Join(own["eq-chair"], "Mayor", "Davis", Duty.None, (group, Role.Chair));
        var fact = await hub.Grains.GetGrain<IMemberGrain>(member.Value).GetFact();

        var profile = Assert.IsType<MemberFact>(fact.Fact).Profile;
        Assert.Equal(("Mayor, Davis", Role.Chair), (profile.DisplayName, profile.RoleIn(group)));
    }

    [Fact]
    public async Task Whoever_sends_too_much_in_a_minute_is_refused_and_nothing_of_it_is_recorded_and_others_are_not_refused()
    {
        await using var slow = await GrainHost.Start(settings: ("Limits:OrdinaryPerMinute", "2"));
        var member = await slow.Join("eq-chair", "Mayor", "Davis");
        var other = await slow.Join("eq-member-01", "Mayor", "Arcata");
        Task<Outcome> Send(MemberId by, string id) => slow.Dispatcher.Execute(by, Notebook, new(id), new NotebookCommand.Write("a line"));

        Assert.IsType<Outcome.Recorded>(await Send(member, "c1"));
        Assert.IsType<Outcome.Recorded>(await Send(member, "c2"));
        Assert.Equal(new Outcome.Refused(KernelRefusals.TooFast), await Send(member, "c3"));
        Assert.Equal(2, (await slow.Grains.GetGrain<INotebookGrain>(Notebook.Value).GetFact()).Version);
        Assert.IsType<Outcome.Recorded>(await Send(other, "c1"));
    }

    [Fact]
    public void A_person_spends_a_minutes_tokens_and_gets_them_back_evenly()
    {
        var clock = new FakeTimeProvider();
        var buckets = new TokenBuckets(Options.Create(new Limits { WritingPerMinute = 20 }), clock);
        var member = new MemberId("eq-chair");

        Assert.All(Enumerable.Range(0, 20), _ => Assert.True(buckets.TryTake(member, Pace.Writing)));
        Assert.False(buckets.TryTake(member, Pace.Writing));
        Assert.True(buckets.TryTake(member, Pace.Ordinary));
        Assert.True(buckets.TryTake(new MemberId("eq-vice-chair"), Pace.Writing));
        clock.Advance(TimeSpan.FromSeconds(2.9));
        Assert.False(buckets.TryTake(member, Pace.Writing));
        clock.Advance(TimeSpan.FromSeconds(0.2));
        Assert.True(buckets.TryTake(member, Pace.Writing));
        Assert.False(buckets.TryTake(member, Pace.Writing));
    }

    [Fact]
    public async Task A_guest_is_refused_for_a_bad_command_id_or_for_sending_too_much_and_other_guests_are_not()
    {
        var buckets = new TokenBuckets(Options.Create(new Limits { OrdinaryPerMinute = 1 }), new FakeTimeProvider());
        var dispatcher = ActivatorUtilities.CreateInstance<CommandDispatcher>(hub.Services, buckets);

        Assert.Equal(new Outcome.Refused(KernelRefusals.BadCommandId), await Send("guest.ana", "when:copy-when-shut:1:0"));
        Assert.IsType<Outcome.Recorded>(await Send("guest.ana", "c1"));
        Assert.Equal(new Outcome.Refused(KernelRefusals.TooFast), await Send("guest.ana", "c2"));
        Assert.Equal(2, Assert.IsType<Outcome.Recorded>(await Send("guest.ben", "c1")).Version);

        Task<Outcome> Send(string guest, string id) =>
            dispatcher.Execute<NotebookCommand>(new Actor.Guest(guest, Notebook.Stream), new(id), new NotebookCommand.Write("a line"));
    }

    private Task<Outcome> Write(MemberId member, string id) => hub.Dispatcher.Execute(member, Notebook, new(id), new NotebookCommand.Write("a line"));
}
