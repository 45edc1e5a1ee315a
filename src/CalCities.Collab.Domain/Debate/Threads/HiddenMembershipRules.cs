using CalCities.Collab.Groups;

namespace CalCities.Collab.Threads;

/// <summary>Only a caucus's members write in its discussions, so taking part where outsiders read reveals a hidden seat.</summary>
internal static class HiddenMembershipRules
{
    /// <summary>Refuses what would show a hidden member's name to everyone with an account, until she has agreed to it.</summary>
    public static Refusal? Validate(DiscussionThread state, ThreadCommand command, Actor.Person by, DecisionContext context)
    {
        if (command.TakesBack || Destination(state, command) is not (var group, Readers.AllMembers))
            return null;
        var mustAsk = context.GetFact<GroupFact>(group.Stream)?.Privacy.MustConfirmRevealing(by.Member, new(context.To.Key)) == true;
        return mustAsk ? ThreadRefusals.WouldRevealSeat : null;
    }

    /// <summary>The discussion's group and readers once the command has been carried out.</summary>
    private static (GroupId Group, Readers Readers) Destination(DiscussionThread state, ThreadCommand command)
    {
        if (command is ThreadCommand.Open open)
            return (open.Group, open.Readers);
        var about = ThreadDecider.BookOf(state).About;
        return command switch
        {
            ThreadCommand.SetReaders c => (about.Group, c.Readers),
            ThreadCommand.Move c => (c.Group, about.Readers),
            _ => (about.Group, about.Readers),
        };
    }
}
