using CalCities.Collab.Live;
using CalCities.Collab.Records;

namespace CalCities.Collab.Accounts;

/// <summary>
/// Records that someone has left office, or takes that back. One command decides it, and the hub's policies finish it even after a
/// crash. Sessions are not events, so they end here. Those that a crash leaves give no rights, and the step can be taken again.
/// </summary>
internal sealed class LeavingOffice(
    ICommandDispatcher dispatcher, IGrainFactory grains, LiveTopics topics, RecordQueries records, SignOuts signOuts, IAudit audit)
{
    public async Task<Outcome> Record(MemberId member, MemberCommand.LeaveOffice command, CommandId id, Caller caller, Viewer by)
    {
        var outcome = await dispatcher.Execute(caller, member, id, (MemberCommand)command);
        // A form that is sent again after an undo is answered as before, and must sign nobody out.
        if (outcome is not Outcome.Recorded recorded || !await HasLeft(member, by))
            return outcome;
        await signOuts.Everywhere(member);
        await audit.Note(by.Member.Value, "left office", member.Value);
        await WaitForPolicies(recorded);
        return outcome;
    }

    public async Task<Outcome> Undo(MemberId member, CommandId id, Caller caller, Viewer by)
    {
        var hadLeft = await HasLeft(member, by);
        var outcome = await dispatcher.Execute(caller, member, id, (MemberCommand)new MemberCommand.UndoLeaving());
        if (outcome is not Outcome.Recorded recorded || !hadLeft || await HasLeft(member, by))
            return outcome;
        await audit.Note(by.Member.Value, "left office undone", member.Value);
        await WaitForPolicies(recorded);
        return outcome;
    }

    private async Task<bool> HasLeft(MemberId member, Viewer by) => (await topics.Read(member, by)).View is { HasLeft: true };

    /// <summary>The second wait is for the lists to show what the policies recorded.</summary>
    private async Task WaitForPolicies(Outcome.Recorded recorded)
    {
        var runner = grains.GetGrain<IFeedRunner>(IFeedRunner.Key);
        await runner.WaitFor(recorded.Position);
        await runner.WaitFor(await records.Head());
    }
}
