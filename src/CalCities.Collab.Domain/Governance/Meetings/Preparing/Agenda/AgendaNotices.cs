using CalCities.Collab.BillNumbers;
using CalCities.Collab.Following;
using CalCities.Collab.Inbox;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Notices;
using static CalCities.Collab.Notices.NoticeAction;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>Ties a meeting to its bills and discussions: members are asked for stances, and hear of amendments until it is over.</summary>
public sealed class AgendaNotices : INoticeRules<MeetingEvent, MeetingView>
{
    public static readonly NoticeType StancesAsked = new("stances-requested", InboxKind.Meetings, Votes)
    {
        StandsAlone = true,
        IsHighlight = true,
        WaitsForEdits = true,
    };

    /// <summary>Every seat gets it, and its email goes only to those who lack a stance when it is written.</summary>
    public static readonly NoticeType StancesReminder =
        StancesAsked with { Name = "stances-reminder", IsEmailOnly = true, WaitsForEdits = false };

    private const string Key = "stances";

    public static int Version => 1;

    public static IEnumerable<NoticeAction> When(Recorded<MeetingEvent> recorded, MeetingView view) => recorded.Event switch
    {
        MeetingEvent.StancesRequested e => Ask(view, view.Plan!, e.IsReminder),
        MeetingEvent.ItemAdded e => Follow(view, e.Item),
        MeetingEvent.ItemTakenOver e => Follow(view, e.Item),
        MeetingEvent.ItemChanged e => [.. Unfollow(view), .. Follow(view, e.Item)],
        MeetingEvent.ItemRemoved or MeetingEvent.ItemTabled or MeetingEvent.Cancelled or MeetingEvent.Adjourned => Unfollow(view),
        MeetingEvent.VoteClosed e => EndRequests(view, e.Vote),
        _ => [],
    };

    private static IEnumerable<NoticeAction> Ask(MeetingView view, MeetingPlan plan, bool isReminder)
    {
        var sentence = $"Where do you stand on the items for “{plan.Title}”?";
        var notice = new Notice(StancesAsked, SubjectOf(view), plan.Title, sentence, $"/meetings/{view.Meeting}")
        {
            Excerpt = $"{plan.GroupName}, {California.Appointment(plan.Starts)}",
            Key = Key,
            Group = plan.Group,
            Due = plan.Starts,
        };

        // The new email covers all that an earlier one would.
        yield return isReminder ? new Expire(SubjectOf(view), Key) : new Retract(SubjectOf(view), Key);
        yield return new Notify(Audiences.UnmutedSeatsOf(plan.Group),
            isReminder ? notice with { Type = StancesReminder, Sentence = $"Reminder: {sentence}" } : notice);
    }

    private static IEnumerable<NoticeAction> Follow(MeetingView view, AgendaItem item) =>
        item.Text.Bill is { } bill ? [new Join(FollowersBy(view, bill), Audiences.SeatsOf(view.Plan!.Group).Link())] : [];

    private static IEnumerable<NoticeAction> Unfollow(MeetingView view)
    {
        var left = view.State.HasEnded ? [] : view.Plan!.Items.Select(item => item.Text.Bill).OfType<BillId>().ToList();
        var ever = view.State.Journal.Steps.Select(step => BillOf(step.Event)).OfType<BillId>();
        foreach (var bill in ever.Except(left))
            yield return new Leave(FollowersBy(view, bill));
        if (left.Count == 0 && !view.Plan!.Absences.Discussions.IsEmpty)
            yield return new Retract(SubjectOf(view), Key);
    }

    private static IEnumerable<NoticeAction> EndRequests(MeetingView view, int vote)
    {
        if (view.Session?.Votes.ResultOf(vote) is not { IsAdopted: true, Motion: { Item: { } item } motion })
            return [];
        return from proposed in view.Plan!.Subject(item)?.Text.Motions() ?? []
               where Parliamentarian.Disposes(view.Session, motion.Kind) && motion.Words.Settles(proposed.Words)
               let question = FormattableString.Invariant($"motion-{proposed.Proposal}")
               from key in new[] { RequestKeys.Asked(question), RequestKeys.Reminded(question) }
               select new Retract(SubjectId.Of(proposed.Thread.Stream), key);
    }

    private static BillId? BillOf(MeetingEvent happened) => happened switch
    {
        MeetingEvent.ItemAdded e => e.Item.Text.Bill,
        MeetingEvent.ItemChanged e => e.Item.Text.Bill,
        MeetingEvent.ItemTakenOver e => e.Item.Text.Bill,
        _ => null,
    };

    private static Audience.Named FollowersBy(MeetingView view, BillId bill) => Audiences.AgendasWith(bill).Below(view.Meeting.Value);

    private static SubjectId SubjectOf(MeetingView view) => SubjectId.Of(view.Meeting.Stream);

    private static bool Votes(Profile profile, Notice notice) => notice.Group is { } group && AbsenceRights.Votes(profile, group);
}
