using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Records;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Meetings;

/// <summary>A committee of three on a whole host, in session, with a motion that is ready for its vote.</summary>
internal sealed class SittingBody(WholeHost host)
{
    private readonly string id = $"b{Guid.NewGuid():N}"[..12];

    public GroupId Group => new(id);

    public MeetingId Meeting => new(id);

    public MemberId Chair => new($"{id}-chair");

    public MemberId Ana => new($"{id}-ana");

    public MemberId Ben => new($"{id}-ben");

    /// <summary>Has no seat in it.</summary>
    public MemberId Guest => new($"{id}-guest");

    public static async Task<SittingBody> On(WholeHost host, TallyPolicy tally = TallyPolicy.Live, bool voice = false)
    {
        var body = new SittingBody(host);
        await body.Sit(tally, voice);
        return body;
    }

    public Task OpenVote() => Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));

    public Task Vote(MemberId member, Choice choice) => Do(member, new MeetingCommand.Cast(1, member, choice, 1));

    public Task Do(MemberId by, MeetingCommand command) => Do(by, Meeting, command);

    public async Task Do<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand =>
        Assert.IsType<Outcome.Recorded>(await host.Dispatcher.Execute(Caller.InProcess(by), to, new($"{Guid.NewGuid():N}"), command));

    public async Task CaughtUp() => await host.CaughtUp(await host.Services.GetRequiredService<RecordQueries>().Head(default));

    private async Task Sit(TallyPolicy tally, bool voice)
    {
        await host.Do(Group, new GroupCommand.Found($"Committee {id}", GroupKind.PolicyCommittee, ""));
        await host.Do(Group, new GroupCommand.SetRules(BodyRules.OfTheLeague with { Tally = tally, AllowsVoiceVote = voice }));
        await host.Join(Chair.Value, "Mayor", "Davis", Duty.None, (Group, Role.Chair));
        await host.Join(Ana.Value, "Mayor", "Arcata", Duty.None, (Group, Role.Member));
        await host.Join(Ben.Value, "Mayor", "Biggs", Duty.None, (Group, Role.Member));
        await host.Join(Guest.Value, "Mayor", "Colusa");
        await CaughtUp();
        var (words, starts) = (new MotionWords(null, "", "plant more trees"), TestClock.Now.AddDays(7));
        await Do(Chair, new MeetingCommand.Schedule(Group, "June meeting", false, starts, new Place("City hall", "", "", "", true)));
        await Do(Chair, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Trees", null, null, [])));
        await Do(Chair, new MeetingCommand.PostAgenda());
        await Do(Chair, new MeetingCommand.OpenRoll(Group));
        foreach (var member in new[] { Chair, Ana, Ben })
            await Do(member, new MeetingCommand.CheckIn(member, member, false));
        await Do(Chair, new MeetingCommand.CallToOrder());
        await Do(Chair, new MeetingCommand.CallItem(1));
        await Do(Ana, new MeetingCommand.MakeMotion(Ana, MotionKind.Main, words));
        await Do(Ben, new MeetingCommand.SecondMotion(1, Ben));
    }
}
