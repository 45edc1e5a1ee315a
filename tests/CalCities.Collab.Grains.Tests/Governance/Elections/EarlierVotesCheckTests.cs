using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Elections;

public sealed class EarlierVotesCheckTests
{
    [Fact]
    public async Task A_new_election_learns_who_could_vote_in_the_one_that_was_lost()
    {
        await using var kept = await KeptDatabase.New("SQLite");
        await using var hub = await GrainHost.Start(kept.ConnectionString);
        var caucus = await hub.Found("caucus", "Caucus", GroupKind.Caucus);
        var chair = await hub.Join("chair", "Mayor", "Ojai", Duty.None, (caucus, Role.Chair));
        var loser = await hub.Join("loser", "Mayor", "Lodi", Duty.None, (caucus, Role.Member));
        var opponent = await hub.Join("opponent", "Mayor", "Davis", Duty.None, (caucus, Role.Member));
        var tired = await hub.Join("tired", "Mayor", "Chico", Duty.None, (caucus, Role.Member));
        var (meeting, first, second) = (new MeetingId("annual"), new ElectionId("first"), new ElectionId("second"));
        var plan = new ElectionCommand.Plan(new(
            caucus, "Officers", [new("Treasurer", 1, Role.Member)], null, false, ElectionMethod.Plurality, TieBreak.Lot, false, 1, false,
            null, meeting, []));
        var sent = 0;
        var hall = new Place("1400 K Street, Sacramento", "", "", "", true);
        await InMeeting(chair, new MeetingCommand.Schedule(caucus, "Annual meeting", false, TestClock.Now.AddDays(7), hall));
        await InMeeting(chair, new MeetingCommand.AddItem(new(ItemKind.Action, "Election of officers", null, null, [])));
        await InMeeting(chair, new MeetingCommand.PostAgenda());
        await InMeeting(chair, new MeetingCommand.OpenRoll(caucus));
        foreach (var member in new[] { chair, loser, opponent, tired })
            await InMeeting(member, new MeetingCommand.CheckIn(member, member, false));
        await InMeeting(chair, new MeetingCommand.CallToOrder());
        await Do(first, chair, plan);
        await Do(first, loser, new ElectionCommand.Nominate(0, loser, false));
        await Do(first, opponent, new ElectionCommand.Nominate(0, opponent, false));
        await hub.CaughtUp();
        await Do(first, chair, new ElectionCommand.Open(1, null, [chair.Value, loser.Value, opponent.Value, tired.Value]));
        await Do(first, opponent, new ElectionCommand.Cast(1, [[2]], null));
        await Do(first, chair, new ElectionCommand.Close(1));
        await Do(first, chair, new ElectionCommand.Declare(1));
        await hub.CaughtUp();

        await InMeeting(chair, new MeetingCommand.Leave(opponent));
        await InMeeting(tired, new MeetingCommand.Leave(tired));
        await Do(second, chair, plan);
        await Do(second, loser, new ElectionCommand.Nominate(0, loser, false));
        await Do(second, chair, new ElectionCommand.Open(1, null, [chair.Value, loser.Value]));

        var round = (await hub.Grains.GetGrain<IElectionGrain>(second.Value).Committed()).Current!;
        Assert.Equal(["chair", "loser", "opponent"], round.Electors);
        Assert.Equal(new Outcome.Refused(ElectionRefusals.HeldOpen), await Send(second, chair, new ElectionCommand.Close(1)));

        CommandId NextId() => new(FormattableString.Invariant($"step-{++sent}"));

        Task<Outcome> Send(ElectionId to, MemberId by, ElectionCommand command) =>
            hub.Dispatcher.Execute(by, to, NextId(), command, TestContext.Current.CancellationToken);

        async Task Do(ElectionId to, MemberId by, ElectionCommand command) => Assert.IsType<Outcome.Recorded>(await Send(to, by, command));

        async Task InMeeting(MemberId by, MeetingCommand command) =>
            Assert.IsType<Outcome.Recorded>(
                await hub.Dispatcher.Execute(by, meeting, NextId(), command, TestContext.Current.CancellationToken));
    }
}
