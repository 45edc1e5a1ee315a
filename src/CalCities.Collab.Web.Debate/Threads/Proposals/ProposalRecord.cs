using System.Diagnostics;

namespace CalCities.Collab.Threads.Proposals;

/// <summary>How an exported record words what someone did with a thread's proposed motions, polls and briefs.</summary>
public static class ProposalRecord
{
    public static string Heading(ThreadEvent happened) => happened switch
    {
        ThreadEvent.Proposed e => $"Proposed motion {e.Proposal}",
        ThreadEvent.Reworded e => $"Reworded proposed motion {e.Proposal}",
        ThreadEvent.ProposalWithdrawn e => $"Withdrew proposed motion {e.Proposal}",
        ThreadEvent.ProposalRestored e => $"Restored proposed motion {e.Proposal}",
        ThreadEvent.ChangeSuggested e => $"Suggested change {e.Suggestion} to version {e.Version} of proposed motion {e.Proposal}",
        ThreadEvent.ChangeAccepted e => $"Accepted change {e.Suggestion} to proposed motion {e.Proposal}",
        ThreadEvent.ChangeDeclined e => $"Declined change {e.Suggestion} to proposed motion {e.Proposal}",
        ThreadEvent.ChangeWithdrawn e => $"Withdrew change {e.Suggestion} to proposed motion {e.Proposal}",
        ThreadEvent.Sounded { Answer: { } answer } e =>
            $"Answered “{StanceWords.Name(answer)}” to version {e.Version} of proposed motion {e.Proposal}",
        ThreadEvent.Sounded e => $"Took back the answer to proposed motion {e.Proposal}",
        ThreadEvent.PollOpened { Replaces: { } earlier } e => $"Started straw poll {e.Poll} as a correction of poll {earlier}",
        ThreadEvent.PollOpened e => $"Started straw poll {e.Poll}",
        ThreadEvent.PollAnswered { Picks.IsEmpty: true } e => $"Took back the answer to straw poll {e.Poll}",
        ThreadEvent.PollAnswered e => $"Picked choice {string.Join(" and ", e.Picks.Select(pick => pick + 1))} in straw poll {e.Poll}",
        ThreadEvent.ConditionNamed e => $"Named condition {e.Choice + 1}, which is choice {e.Choice + 1} in straw poll {e.Poll}",
        ThreadEvent.ConditionRemoved { Into: { } into } e => $"Merged condition {e.Choice + 1} into condition {into + 1}",
        ThreadEvent.ConditionRemoved e => $"Removed condition {e.Choice + 1}",
        ThreadEvent.PollSet e => $"{(e.IsOpen ? "Reopened" : "Closed")} straw poll {e.Poll}",
        ThreadEvent.PollRemoved e => $"Removed straw poll {e.Poll}",
        ThreadEvent.GroupAsked e => $"Asked the group to answer {e.Question.Noun()} {e.Question.Number} by {Kernel.California.Date(e.Due)}",
        ThreadEvent.GroupReminded e => $"Reminded the group of {e.Question.Noun()} {e.Question.Number}",
        ThreadEvent.AskingStopped e => $"Stopped asking the group about {e.Question.Noun()} {e.Question.Number}",
        ThreadEvent.SentToAgenda e => $"Sent version {e.Version} of proposed motion {e.Proposal} to the agenda",
        ThreadEvent.TakenOffAgenda e => $"Took proposed motion {e.Proposal} off the agenda",
        ThreadEvent.BriefApproved { IsPublished: true } e => $"Approved and published the brief on proposed motion {e.Proposal}",
        ThreadEvent.BriefApproved e => $"Approved the brief on proposed motion {e.Proposal}",
        ThreadEvent.BriefWithdrawn { Because: null } e => $"Withdrew the brief on proposed motion {e.Proposal}",
        ThreadEvent.BriefWithdrawn e => $"The brief on proposed motion {e.Proposal} was withdrawn with a post that it cited",
        _ => throw new UnreachableException($"{happened.GetType().Name} has no heading."),
    };

    /// <summary>The text that the person wrote or approved, if any.</summary>
    public static string? Words(ThreadEvent happened) => happened switch
    {
        ThreadEvent.Proposed e => e.Words.InWords(),
        ThreadEvent.Reworded e => e.Words.InWords(),
        ThreadEvent.ChangeSuggested e => $"{e.Words.InWords()}\n\n{e.Reason}".TrimEnd(),
        ThreadEvent.ChangeAccepted e => e.Words.InWords(),
        ThreadEvent.PollOpened e => string.Join('\n', e.Choices.Select((choice, place) => $"{place + 1}. {choice}").Prepend(e.Question)),
        ThreadEvent.ConditionNamed e => e.Text,
        ThreadEvent.SentToAgenda e => $"{e.Title}\n\n{e.Words.InWords()}",
        ThreadEvent.BriefApproved e => e.Text,
        _ => null,
    };
}
