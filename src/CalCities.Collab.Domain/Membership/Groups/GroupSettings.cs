namespace CalCities.Collab.Groups;

/// <summary>A setting never replaces one that its sender hasn't seen. Settings are compared as the commands that set them.</summary>
internal static class GroupSettings
{
    /// <summary>Judges a command that the other rules allow. One that changes nothing overwrites nothing.</summary>
    public static Decision<GroupEvent> UnlessSavedMeanwhile(Body state, GroupCommand command, Decision<GroupEvent> decided)
    {
        if (command.Replaces is null || decided.Events.IsEmpty || state is not Body.Founded group)
            return decided;
        var saved = Edits.TextOf(Saved(group, command));
        var entered = Edits.TextOf(command with { Replaces = null });
        return Edits.WouldOverwrite(command.Replaces, saved, entered) ? Edits.SavedMeanwhile : decided;
    }

    /// <summary>Null where nothing is saved. A switch needs no check, since two people who flip it agree.</summary>
    private static GroupCommand? Saved(Body.Founded group, GroupCommand command) => command switch
    {
        GroupCommand.Rename => new GroupCommand.Rename(group.Known.Name, group.Scope),
        GroupCommand.Empower => new GroupCommand.Empower(group.Power),
        GroupCommand.SetGuard => new GroupCommand.SetGuard(group.Known.Guard),
        GroupCommand.SetRules => new GroupCommand.SetRules(group.Known.Rules),
        GroupCommand.SetEligibility => new GroupCommand.SetEligibility(group.Known.Eligibility ?? Eligibility.Everyone),
        GroupCommand.NameLobbyist => new GroupCommand.NameLobbyist(group.Lobbyist),
        GroupCommand.NameSecretary => new GroupCommand.NameSecretary(group.Known.Secretary),
        GroupCommand.Allot c => new GroupCommand.Allot(c.Appointer, group.Allotments.GetValueOrDefault(c.Appointer.Value)),
        GroupCommand.PlanTerm when group.Next is { } next => new GroupCommand.PlanTerm(next.Name, next.Begins),
        _ => null,
    };
}
