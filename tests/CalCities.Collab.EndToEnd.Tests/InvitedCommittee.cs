using System.Globalization;
using CalCities.Collab.Accounts;
using CalCities.Collab.Api;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab;

/// <summary>A committee of five in a hub that is no demonstration, three of them from one five-seat council. All were invited.</summary>
internal sealed class InvitedCommittee
{
    public static readonly GroupId Eq = new("eq");
    public static readonly ThreadId Rates = new("rates");
    public static readonly MeetingId June = new("june");
    public static readonly MemberId Chair = new("chair"), Mayor = new("mayor");
    public static readonly MemberId[] Council = [new("davis-1"), new("davis-2"), new("davis-3")];

    private readonly Dictionary<MemberId, HubSession> sessions = [];

    /// <summary>The clock that its host runs on.</summary>
    public TimeProvider Clock { get; init; } = TestClock.Shared;

    public static string AddressOf(MemberId member) => $"{member}@city.example";

    /// <summary>Writes it into the database before the host starts. The chair and two council members are signed in.</summary>
    public async Task Gather(HubDatabase database, Uri host, Func<GrainHost, Task>? more = null)
    {
        await using var hub = await GrainHost.Start(database.ConnectionString, builder =>
        {
            builder.AddInboxMailer<NoOutbox>();
            builder.Services.AddSingleton(Clock);
        }, ("Cluster:SiloPort", HostProcess.FreePort().ToString(CultureInfo.InvariantCulture)));
        var (program, davis) = (new Actor.Program("test"), CityId.OfName("Davis"));
        await hub.Found(Eq.Value, "Environmental Quality");
        await hub.Dispatcher.Execute(program, davis, new("city"), new CityCommand.Register("Davis", "Yolo", new("sacramento-valley")));
        await hub.Dispatcher.Execute(program, davis, new("size"), new CityCommand.SizeBody(LocalBody.Council, 5));
        await hub.Join(Chair.Value, "Mayor", "Arcata", seats: (Eq, Role.Chair));
        await hub.Join(Mayor.Value, "Mayor", "Biggs", seats: (Eq, Role.Member));
        foreach (var member in Council)
        {
            await hub.Join(member.Value, "Council Member", "Davis", seats: (Eq, Role.Member));
            await hub.Dispatcher.Execute(program, member, new("sit"), new MemberCommand.Sit(new(davis, LocalBody.Council)));
        }

        foreach (var member in Council.Concat([Chair, Mayor]))
        {
            await hub.Services.GetRequiredService<IAccountBook>().Save([(member, AddressOf(member))]);
            await hub.Services.GetRequiredService<AccountDirectory>().NoteInvited(member, Clock.GetUtcNow());
        }

        foreach (var member in new[] { Chair, Council[0], Council[1] })
            sessions[member] = HubSession.With(host, await hub.Cookies(member));
        await hub.CaughtUp();
        await hub.Grains.GetGrain<IInboxMailerGrain>(IInboxMailerGrain.Key).QueueDue();
        if (more is not null)
            await more(hub);
    }

    public HubSession SessionOf(MemberId member) => sessions[member];

    /// <summary>The chair starts the discussion <see cref="Rates"/>.</summary>
    public async Task Ask()
    {
        await Do(Chair, Rates.Stream, new ThreadCommand.Open(Eq, null, "We need your numbers", Readers.GroupOnly));
        await Do(Chair, Rates.Stream, new ThreadCommand.Post(new("ask"), null, null, Stance.None, "What do bins cost you?", []));
    }

    public Task Poll() => Do(Chair, Rates.Stream, new ThreadCommand.OpenPoll("Who pays?", PollKind.OneChoice, ["The city", "The county"]));

    public Task Schedule() => Do(Chair, June.Stream,
        new MeetingCommand.Schedule(Eq, "June meeting", false, Clock.GetUtcNow().AddDays(7), new("City hall", "", "", "", true)));

    /// <summary>The scheduled meeting adopts a motion by roll call, and adjourns.</summary>
    public async Task Decide()
    {
        await Do(Chair, June.Stream, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Bins", null, null, [])));
        await Do(Chair, June.Stream, new MeetingCommand.PostAgenda());
        await Do(Chair, June.Stream, new MeetingCommand.OpenRoll(Eq));
        foreach (var member in sessions.Keys)
            await Do(member, June.Stream, new MeetingCommand.CheckIn(member, member, false));
        await Do(Chair, June.Stream, new MeetingCommand.CallToOrder());
        await Do(Chair, June.Stream, new MeetingCommand.CallItem(1));
        await Do(Council[0], June.Stream, new MeetingCommand.MakeMotion(Council[0], MotionKind.Main, new(null, "", "buy bins together")));
        await Do(Council[1], June.Stream, new MeetingCommand.SecondMotion(1, Council[1]));
        await Do(Chair, June.Stream, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        foreach (var member in sessions.Keys)
            await Do(member, June.Stream, new MeetingCommand.Cast(1, member, Choice.Yes, 1));
        await Do(Chair, June.Stream, new MeetingCommand.CloseVote(1));
        await Do(Chair, June.Stream, new MeetingCommand.Adjourn());
    }

    private async Task Do(MemberId by, StreamId to, ICommand command)
    {
        await using var client = await sessions[by].Connect(default);
        var answer = await client.Execute(to, Guid.NewGuid().ToString("N"), command, default);
        Assert.True(answer.Outcome is ExecuteAnswer.Recorded, answer.ToString());
    }
}
