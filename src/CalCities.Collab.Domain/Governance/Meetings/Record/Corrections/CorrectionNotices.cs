using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Notices;
using static CalCities.Collab.Meetings.MeetingEvent;
using static CalCities.Collab.Notices.NoticeAction;

namespace CalCities.Collab.Meetings.Record;

/// <summary>Asks for the second officer, and tells of a correction: a member of one to her name, and the body of one to a result.</summary>
public sealed class CorrectionNotices : INoticeRules<MeetingEvent, MeetingView>
{
    public static readonly NoticeType ToConfirm = LateRecordNotices.ToConfirm with { Name = "correction-to-confirm" };
    public static readonly NoticeType Answer = ToConfirm with { Name = "correction-answered" };
    public static readonly NoticeType OfYourName = StatementNotices.Statement with { Name = "record-corrected" };
    public static readonly NoticeType RestedOnIt = MeetingNotices.BallotCorrected with { Name = "source-changed" };

    public static int Version => 3;

    public static IEnumerable<NoticeAction> When(Recorded<MeetingEvent> recorded, MeetingView view) => recorded.Event switch
    {
        CorrectionProposed { Proposal.Dispute: { } dispute } e => [AskToAnswer(view, recorded.Version, e, dispute)],
        CorrectionProposed e => [Ask(view, recorded.Version, e)],
        CorrectionDropped e =>
            [Answered(view, e.Proposal), .. NotifyProposer(view, e.Proposal, e.By, e.IsSettled ? "made" : "declined", e.Reason)],
        RecordCorrected e => Corrected(view, recorded.Version, e),
        SourceChanged e => [Rested(view, e)],
        _ => [],
    };

    private static Notify Ask(MeetingView view, long proposal, CorrectionProposed e)
    {
        var sentence = $"{e.Proposal.By.DisplayName} asks you to confirm a correction to the record of “{view.Plan!.Title}”.";
        return new(Officers(view), NoticeOf(view, ToConfirm, sentence, e.What, "correct") with { Key = KeyOf(proposal) });
    }

    /// <summary>The General Assembly has no officers of its own: the Board's lead it.</summary>
    private static Notify AskToAnswer(MeetingView view, long proposal, CorrectionProposed e, Dispute dispute)
    {
        var others = view.Plan!.Group == GroupId.Assembly ? Audiences.Clerks.Plus(Audiences.ChairsOf(GroupId.Board)) : Audiences.Clerks;
        var asked = dispute.Asked.IsEmpty ? others.Except(Audience.Of(dispute.Makers)) : Audience.Of(dispute.Asked);
        var sentence = $"{MinutesNames.AsSubject(e.Proposal.By.DisplayName)} disputes an entry in “{view.Plan.Title}”. Please answer.";
        return new(asked, NoticeOf(view, ToConfirm, sentence, $"{e.Proposal.Reason} {e.What}", "correct") with { Key = KeyOf(proposal) });
    }

    private static IEnumerable<NoticeAction> NotifyProposer(MeetingView view, long proposal, Byline by, string answer, string? reason =
        null)
    {
        if (view.State.Journal.At(proposal)?.Event is not CorrectionProposed proposed)
            return [];
        var sentence = $"{MinutesNames.AsSubject(by.DisplayName)} {answer} your correction to the record.";
        var page = proposed.Proposal.Dispute is null ? "correct" : "statement";
        var notice = NoticeOf(view, Answer, sentence, reason is null ? proposed.What : $"“{reason}” {proposed.What}", page);
        return [new Notify(Audience.Of(proposed.Proposal.Member), notice) { Item = 3 }];
    }

    private static IEnumerable<NoticeAction> Corrected(MeetingView view, long version, RecordCorrected e)
    {
        var title = view.Plan!.Title;
        if (e.Confirmed is { } confirmed)
        {
            yield return Answered(view, confirmed.Proposal);
            foreach (var answer in NotifyProposer(view, confirmed.Proposal, confirmed.By, "confirmed"))
                yield return answer;
        }

        var disputed = view.State.Journal.At(e.Confirmed?.Proposal ?? 0)?.Event as CorrectionProposed;
        var named = e.Members.Where(member => disputed?.Proposal is not { Dispute: not null } own || own.Member != member);
        foreach (var members in named.GroupBy(member => view.StatementOf(member).IsEmpty))
        {
            var (next, page) = members.Key ? ("Tell the chair if that is wrong.", "record") : ("Check your entries.", "statement");
            var notice = NoticeOf(view, OfYourName, $"The record of “{title}” was corrected where it names you. {next}", e.What, page);
            yield return new Notify(Audience.Of(members), notice) { Item = 1 };
        }

        // Each vote's own event corrects its notice. That leaves the summary, which went out at adjournment.
        if (e.Results.IsEmpty || view.State is not Meeting.Adjourned)
            yield break;
        var later = e.Rested.IsEmpty ? "" : " Later votes that rested on it stand as they were taken.";
        yield return MeetingNotices.Summary(view, claim: KeyOf(version), changes: string.Join(' ', e.Results) + later) with { Item = 2 };
    }

    private static Notify Rested(MeetingView view, SourceChanged e)
    {
        var sentence = $"A vote in “{view.Plan!.Title}” rested on an earlier result that has changed. It stands as it was taken.";
        return new(Officers(view), NoticeOf(view, RestedOnIt, sentence, e.Title, "record")) { IncludesActor = true };
    }

    private static Audience Officers(MeetingView view) => view.Session?.Roll.Presiding is { } presided
        ? Audiences.ChairsOf(view.Plan!.Group).Plus(Audience.Of(presided))
        : Audiences.ChairsOf(view.Plan!.Group);

    private static Retract Answered(MeetingView view, long proposal) => new(SubjectId.Of(view.Meeting.Stream), KeyOf(proposal));

    private static Notice NoticeOf(MeetingView view, NoticeType type, string sentence, string excerpt, string page) =>
        new(type, SubjectId.Of(view.Meeting.Stream), view.Plan!.Title, sentence, $"/meetings/{view.Meeting}/{page}")
        {
            Excerpt = Notice.Shorten(excerpt),
            Group = view.Plan.Group,
        };

    private static string KeyOf(long proposal) => FormattableString.Invariant($"correction/{proposal}");
}
