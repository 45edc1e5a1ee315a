using CalCities.Collab.Papers;
using CalCities.Collab.Threads;
using CalCities.Collab.Threads.Proposals;
using CalCities.Collab.Voting;
using static System.FormattableString;

namespace CalCities.Collab.Records;

/// <summary>All of an archived discussion but its posts.</summary>
/// <param name="view">The only source of texts, since it leaves out what was withheld.</param>
/// <param name="then">The source of stances and answers, which members may have changed since the year ended.</param>
internal sealed class ArchivedOverview(ThreadView view, ThreadView then, int year)
{
    private static readonly Stance[] Sides = [Stance.For, Stance.IfAmended, Stance.Against];

    /// <summary>What was done to the discussion, and what is left out of it.</summary>
    public IEnumerable<PaperPart> History()
    {
        foreach (var repair in then.BillAndGroupChanges)
        {
            var change = repair.Event switch
            {
                ThreadEvent.Moved e => $"Moved to {e.GroupName} by {e.By.DisplayName}",
                ThreadEvent.BillSet { BillNumber: { } number } e => $"Tied to {number} by {e.By.DisplayName}",
                _ => "Untied from its bill",
            };
            yield return PaperPart.Plain($"{change} on {California.Date(repair.Time)}.");
        }

        if (then.Closing is { } closing)
        {
            var why = closing.DuplicateOf is null ? "" : " as a duplicate";
            yield return PaperPart.Plain($"Closed{why} by {closing.By.DisplayName} on {California.Date(closing.At)}.");
        }

        var removed = view.Posts.Count(post => IsOfYear(post.At) && post is not { State: PostState.Standing, Text: not null });
        if (removed > 0)
            yield return PaperPart.Plain($"Left out: {Plural.Of(removed, "post")}, withdrawn, hidden or withheld.");
    }

    /// <summary>What people said without a post.</summary>
    public IEnumerable<PaperPart> Contents() => [.. Texts(), .. Stances(), .. Conditions(), .. Motions(), .. Polls()];

    private static string NamesOf(IEnumerable<Byline> people) =>
        string.Join("; ", people.Select(by => by.DisplayName).Order(SearchText.Alphabetical));

    /// <summary>"Support (2): Mayor, Davis; Mayor, Ojai".</summary>
    private static PaperPart.Paragraph Answer(string label, IEnumerable<Byline> people)
    {
        var all = people.ToList();
        return PaperPart.Labeled(Invariant($"{label} ({all.Count})"), all.Count == 0 ? "Nobody" : NamesOf(all));
    }

    private bool IsOfYear(DateTimeOffset time) => California.Day(time).Year == year;

    private bool IsByEndOfYear(DateTimeOffset time) => California.Day(time).Year <= year;

    private IEnumerable<PaperPart> Texts()
    {
        if (view.Closing is { Outcome.Length: > 0 } closing && IsByEndOfYear(closing.At))
            yield return PaperPart.Labeled("Outcome", closing.Outcome);
        if (view.Summary is { IsWithheld: false, Text.Length: > 0 } summary && IsByEndOfYear(summary.At))
            yield return PaperPart.Labeled($"Summary by {summary.By.DisplayName}", summary.Text);
    }

    private IEnumerable<PaperPart> Stances()
    {
        if (StanceTally.Of(then).Total == 0)
            yield break;
        yield return new PaperPart.Heading(1, "Stances");
        foreach (var side in Sides)
            yield return Answer(StanceWords.Name(side), from held in then.Stances.Values where held.Stance == side select held.By);
    }

    private IEnumerable<PaperPart> Conditions()
    {
        var conditions = ConditionCount.Of(then, [.. then.Stances.Keys.Select(member => new MemberId(member))]).All;
        if (conditions.IsEmpty || StrawPoll.ConditionsIn(view.Polls) is not { } now)
            yield break;
        yield return new PaperPart.Heading(1, "Conditions");
        foreach (var condition in conditions)
        {
            var text = now.Poll.Choices[condition.Choice] is { Length: > 0 } kept ? kept : "It was later merged or removed.";
            yield return PaperPart.Labeled(Invariant($"Condition {condition.Number}, named by {condition.Author.By.DisplayName}"), text);
            yield return Answer("Needed by", condition.NeededBy);
        }
    }

    private IEnumerable<PaperPart> Motions()
    {
        foreach (var proposal in view.Proposals.Where(view.IsShown))
        {
            if (then.Proposals.FirstOrDefault(one => one.Number == proposal.Number) is not { } before)
                continue;
            yield return new PaperPart.Heading(1, $"Motion proposed by {proposal.By.DisplayName}");
            yield return PaperPart.Plain(proposal.Wordings[before.Version - 1].Words.InWords());
            foreach (var answer in Enum.GetValues<ProposalAnswer>().Where(one => before.Answered(one).Any()))
                yield return Answer(StanceWords.Name(answer), before.Answered(answer).Select(sounding => sounding.By));
            foreach (var part in Drafting(proposal, before).Concat(Agenda(proposal)))
                yield return part;
        }
    }

    private static IEnumerable<PaperPart> Drafting(Proposal proposal, Proposal before)
    {
        foreach (var wording in proposal.Wordings.Take(before.Version - 1))
            yield return PaperPart.Labeled($"Earlier wording of {California.Date(wording.At)}", wording.Words.InWords());
        foreach (var (suggestion, state) in proposal.Suggestions.Zip(before.Suggestions.Select(one => one.State)))
        {
            if (suggestion.State == SuggestionState.Withdrawn)
                continue;
            var label = $"Change suggested by {suggestion.By.DisplayName} ({state.ToString().ToLowerInvariant()})";
            var reason = suggestion.Reason == "" ? "" : $" Reason: {suggestion.Reason}";
            yield return PaperPart.Labeled(label, suggestion.Words.InWords() + reason);
        }
    }

    private IEnumerable<PaperPart> Agenda(Proposal proposal)
    {
        if (view.Submissions.FirstOrDefault(one => one.Proposal == proposal.Number) is not { } sent || !IsByEndOfYear(sent.At))
            yield break;
        yield return PaperPart.Labeled($"Sent to the agenda by {sent.By.DisplayName} on {California.Date(sent.At)}", sent.Title);
        if (sent.Brief is { IsWithdrawn: false, Text.Length: > 0 } brief && IsByEndOfYear(brief.At))
            yield return PaperPart.Labeled($"Brief approved by {brief.By.DisplayName}", brief.Text);
    }

    private IEnumerable<PaperPart> Polls()
    {
        foreach (var (poll, before) in view.Polls.Zip(then.Polls))
        {
            if (poll.IsRemoved || poll.Poll.Kind == PollKind.Conditions)
                continue;
            yield return new PaperPart.Heading(1, $"Straw poll by {poll.By.DisplayName}");
            yield return PaperPart.Plain(poll.Poll.Words);
            foreach (var choice in poll.OpenChoices)
            {
                var people = from answer in before.Answers.Values where answer.Picks.Contains(choice) select answer.By;
                yield return Answer(PollWords.Choice(poll.Poll, choice), people);
            }
        }
    }
}
