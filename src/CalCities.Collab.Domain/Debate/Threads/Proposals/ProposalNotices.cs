using CalCities.Collab.Inbox;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;
using CalCities.Collab.Notices;
using static CalCities.Collab.Notices.NoticeAction;

namespace CalCities.Collab.Threads;

/// <summary>Who is told of proposed motions, polls and briefs. No notice repeats their words, which may be taken down later.</summary>
public sealed class ProposalNotices : INoticeRules<ThreadEvent, ThreadView>
{
    public static readonly NoticeType Asked = new("proposal-or-poll", InboxKind.Threads, ThreadNotices.MayRead) { StandsAlone = true };

    public static readonly NoticeType Changed = new("proposal-changed", InboxKind.Replies, ThreadNotices.MayRead) { StandsAlone = true };

    public static readonly NoticeType Sent = new("proposal-sent", InboxKind.Threads, ThreadNotices.MayRead) { StandsAlone = true };

    public static readonly NoticeType BriefWithdrawn =
        new("brief-withdrawn", InboxKind.Replies, ThreadNotices.MayRead) { StandsAlone = true };

    public static int Version => 1;

    public static IEnumerable<NoticeAction> When(Recorded<ThreadEvent> recorded, ThreadView view)
    {
        var title = view.Head?.Title;
        return recorded.Event switch
        {
            ThreadEvent.Proposed e => [Say(ThreadNotices.Involved(view), Asked, e.Proposal,
                $"{e.By.DisplayName} proposed a motion in “{title}”. Read it and suggest changes.")],
            ThreadEvent.Reworded e => [Reworded(e.Proposal)],
            ThreadEvent.ChangeSuggested e => [Say(Audience.Of(Find(e.Proposal).Proposer), Changed, e.Proposal,
                $"{e.By.DisplayName} suggested a change to your motion in “{title}”. You can accept or decline it.")],
            ThreadEvent.ChangeAccepted e => [Decided(e.Proposal, e.Suggestion, e.By, "accepted"), Reworded(e.Proposal)],
            ThreadEvent.ChangeDeclined e => [Decided(e.Proposal, e.Suggestion, e.By, "declined")],
            ThreadEvent.ProposalWithdrawn e => [Say(Audience.Of(Find(e.Proposal).Proposer), Changed, e.Proposal,
                $"{e.By.DisplayName} removed your proposed motion from “{title}”. You can still read it there.")],
            ThreadEvent.PollOpened e => [new Tell(ThreadNotices.Involved(view),
                ThreadNotices.About(view, Asked, $"{e.By.DisplayName} started a straw poll in “{title}”.") with
                {
                    Address = $"/threads/{view.Id}#poll-{e.Poll}",
                })],
            ThreadEvent.SentToAgenda e => [Say(Behind(e.Proposal), Sent, e.Proposal,
                $"{e.By.DisplayName} sent a motion from “{title}” to the agenda.")],
            ThreadEvent.TakenOffAgenda e => [Say(Behind(e.Proposal), Sent, e.Proposal,
                $"{e.By.DisplayName} took a motion from “{title}” off the agenda. You can keep discussing it.")],
            ThreadEvent.BriefWithdrawn { Because: not null } e => [Say(Approvers(e.Proposal), BriefWithdrawn, e.Proposal,
                $"The agenda’s brief on “{title}” cited a removed post and was withdrawn. You can correct it and approve it again.")],
            _ => [],
        };

        Proposal Find(int number) => view.Proposals[number - 1];

        Audience Behind(int number) => ThreadNotices.Involved(view).Plus(Audience.Of(Find(number).Proposer));

        Audience Approvers(int number) =>
            Audiences.ChairsOf(view.Head!.Group)
                .Plus(Audience.Of(view.Submissions.Single(sent => sent.Proposal == number).Brief!.Approver));

        Tell Say(Audience to, NoticeType type, int number, string sentence) =>
            new(to, ThreadNotices.About(view, type, sentence) with { Address = $"/threads/{view.Id}#motion-{number}" });

        Tell Decided(int number, int suggestion, Byline by, string how) =>
            Say(Audience.Of(Find(number).Suggestions[suggestion - 1].Author), Changed, number,
                $"{by.DisplayName} {how} your change to a motion in “{title}”.");

        // Only those who answered the version just before, so a run of changes tells each member once.
        Tell Reworded(int number)
        {
            var proposal = Find(number);
            var outdated = proposal.Soundings.Where(one => one.Value.Version == proposal.Version - 1).Select(one => new MemberId(one.Key));
            return Say(Audience.Of(outdated), Changed, number,
                $"A motion that you answered in “{title}” has new wording. You can say whether you support it now.");
        }
    }
}
