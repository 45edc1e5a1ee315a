using CalCities.Collab.BillNumbers;
using CalCities.Collab.Following;
using CalCities.Collab.Inbox;
using CalCities.Collab.Notices;
using static CalCities.Collab.Notices.NoticeAction;

namespace CalCities.Collab.Hearings;

/// <summary>Tells a bill's outcome whenever it changes, whichever source changed it.</summary>
public sealed class ResultNotices : INoticeRules<HearingEvent, HearingView>
{
    /// <summary>Its subject is the hearing, so that a member's results are one entry of the inbox and one email.</summary>
    public static readonly NoticeType Result = new("hearing-result", InboxKind.HearingResults, NoticeType.AnyMember)
    {
        IsPushed = true,
        IsSentTogether = true,
        WaitsForEdits = true,
    };

    /// <summary>For those who follow the committee but not the bill.</summary>
    public static readonly NoticeType OfCommittee =
        new("committee-result", InboxKind.Bills, NoticeType.AnyMember) { IsSentTogether = true };

    public static int Version => 1;

    public static IEnumerable<NoticeAction> When(Recorded<HearingEvent> recorded, HearingView view) => view.Bills
        .Where(bill => bill.LatestNews?.Version == recorded.Version)
        .SelectMany((bill, item) => For(new(recorded.Stream.Key), view, bill, item));

    /// <summary>The bill whose result a notice tells; null for other notices.</summary>
    public static BillId? BillOf(Notice notice) =>
        (notice.Type == Result || notice.Type == OfCommittee) && notice.Key.Split('/') is [_, var bill, ..] ? new BillId(bill) : null;

    private static NoticeAction[] For(HearingId hearing, HearingView view, BillHeard bill, int item)
    {
        var (subject, key, committeeKey) = (SubjectId.Of(hearing.Stream), $"result/{bill.Bill}", $"committee/{bill.Bill}");
        if (bill.LatestNews is not { Outcome: { } outcome } told)
            return [.. new[] { key, committeeKey }.Select(one => new Withdraw(subject, one) { IncludesEarlier = true })];

        var title = HearingNotices.TitleOf(hearing, view);
        var source = outcome.Certainty == Certainty.Official ? "The official result of" : "Confirmed by league staff, from";
        var changes = told.Wrong is { } wrong ? Difference(outcome, wrong) : "";
        var sentence = $"{bill.Number}: {outcome.InWords()}.";
        var notice = new Notice(Result, subject, $"Results of the {title}", sentence, $"/hearings/{hearing}#bill-{bill.Bill}")
        {
            Excerpt = Notice.Shorten($"{source} the {title}.{changes}"),
            Key = key,
        };
        var followers = Audiences.FollowersOf(bill.Bill.Stream);
        var claim = FormattableString.Invariant($"{sentence} {told.NameCorrections}");
        var tell = new Notify(followers, notice) { Item = item, Claim = claim, IsUpdate = told.IsUpdate };
        var others = Audiences.FollowersOf(SubjectId.OfCommittee(hearing.Committee)).Except(followers);
        return [tell, tell with { To = others, Notice = notice with { Type = OfCommittee, Key = committeeKey } }];
    }

    private static string Difference(HearingOutcome outcome, HearingOutcome wrong) => (outcome with { Votes = [] }).Contradicts(wrong)
        ? $" It replaces “{wrong.InWords()}”."
        : string.Concat(outcome.VotesThatDiffer(wrong).Select(vote => $" {vote.Name} {vote.Ballot.AsVerb()}."));
}
