using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>Items for an agenda, and a sentence for each thing that a clerk might expect among them and won't find.</summary>
public sealed record ProposedItems(MeetingCommand.AddItems Command, ImmutableArray<string> LeftOut);

/// <summary>
/// The items that most agendas have: a standard set, or those of the last agenda. "Earlier" is always the group's meetings before the one
/// being prepared, the latest first, without those that were canceled.
/// </summary>
public static class RecurringItems
{
    private static readonly ImmutableArray<ItemText> StandardOpening =
        [Item(ItemKind.Informational, "Welcome and introductions"), Item(ItemKind.PublicComment, "Public comment")];

    private static readonly ImmutableArray<ItemText> StandardClosing =
        [Item(ItemKind.Informational, "Staff update"), Item(ItemKind.Informational, "Next meeting")];

    public static ProposedItems Standard(IReadOnlyList<MeetingView> earlier, DateTimeOffset now)
    {
        var held = HeldOrComing(earlier, now);
        return new(new([.. StandardOpening, .. MinutesDue(held, ItemKind.Action)], StandardClosing), [.. MinutesNotReady(held)]);
    }

    /// <summary>The latest agenda with items of its own. A special meeting's is used only if there is no regular one.</summary>
    public static MeetingView? LastAgenda(IReadOnlyList<MeetingView> earlier) =>
        earlier.Where(view => view.Plan!.Items.Any(item => !IsFromDocket(item))).OrderBy(view => view.Plan!.IsSpecial).FirstOrDefault();

    /// <summary>What recurs on that agenda or was left unfinished, without attachments, and with the minutes that are due now.</summary>
    public static ProposedItems Copy(MeetingView last, IReadOnlyList<MeetingView> earlier, DateTimeOffset now)
    {
        var (held, items, leftOut) = (HeldOrComing(earlier, now), new List<ItemText>(), new List<string>());
        var (minutes, afterBusiness) = (last.Plan!.Items.FirstOrDefault(IsMinutes), 0);
        foreach (var item in last.Plan.Items.Where(item => item == minutes || !IsMinutes(item)))
        {
            if (item == minutes)
            {
                items.AddRange(MinutesDue(held, item.Text.Kind));
                continue;
            }

            var reason = WhyNotCopied(last, item) ?? DealtWithSince(last, earlier, item);
            if (reason is null)
                items.Add(ConsentItems.OffCalendarIfLacking(item).Text with { Attachments = [], Files = null, Print = null });
            else
                leftOut.Add($"“{item.Text.Title}” {reason}.");
            if (reason is not null || item.Text.Bill is not null)
                afterBusiness = items.Count;
        }

        var opening = afterBusiness > 0 ? afterBusiness : items.TakeWhile(text => !StandardClosing.Any(end => AreSame(end, text))).Count();
        if (minutes is null)
        {
            // An agenda without minutes, such as a group's first, gets them after its welcome and public comment.
            var due = MinutesDue(held, ItemKind.Action).ToArray();
            items.InsertRange(items.Take(opening).TakeWhile(text => StandardOpening.Any(first => AreSame(first, text))).Count(), due);
            opening += due.Length;
        }

        return new(new([.. items.Take(opening)], [.. items.Skip(opening)]), [.. leftOut, .. MinutesNotReady(held)]);
    }

    /// <summary>
    /// For each wanted item, the agenda's item that stands for it, or null. No item stands for two, and equal titles are paired first.
    /// </summary>
    public static ImmutableArray<AgendaItem?> Match(MeetingPlan plan, ImmutableArray<ItemText> wanted)
    {
        var (free, found) = (plan.Items.ToList(), new AgendaItem?[wanted.Length]);
        Pair((one, other) => AreSame(one, other) && HaveSameTitle(one, other));
        Pair(AreSame);
        return [.. found];

        void Pair(Func<ItemText, ItemText, bool> fit)
        {
            foreach (var (index, text) in wanted.Index().Where(one => found[one.Index] is null))
            {
                found[index] = free.Find(item => fit(item.Text, text));
                free.RemoveAll(item => item == found[index]);
            }
        }
    }

    /// <summary>A sentence for each wanted item that is not added because the agenda has it under another title.</summary>
    public static IEnumerable<string> UnderOtherTitles(MeetingPlan plan, ImmutableArray<ItemText> wanted) =>
        from pair in wanted.Zip(Match(plan, wanted))
        where pair.Second is not null && !HaveSameTitle(pair.First, pair.Second.Text)
        select $"“{pair.First.Title}” is already on this agenda as “{pair.Second!.Text.Title}”.";

    private static bool AreSame(ItemText one, ItemText other)
    {
        if (one.Recommends?.Approves is { } minutes && other.Recommends?.Approves is { } others)
            return minutes == others;
        if (one.Bill is not null || other.Bill is not null)
            return one.Bill == other.Bill;
        return (one.Kind, other.Kind) is (ItemKind.PublicComment, ItemKind.PublicComment) || HaveSameTitle(one, other);
    }

    private static bool HaveSameTitle(ItemText one, ItemText other) =>
        string.Equals(PlainText.Line(one.Title), PlainText.Line(other.Title), StringComparison.OrdinalIgnoreCase);

    /// <summary>The rest of a sentence that begins with the item's title; null for an item that is copied.</summary>
    private static string? WhyNotCopied(MeetingView last, AgendaItem item)
    {
        if (IsFromDocket(item))
            return "came from the docket, which brings it back if it is unfinished";
        if (last.State is not Meeting.Adjourned(var plan, var session))
            return item.Text is { Bill: null, Recommends: null } ? null : "is business for that meeting";
        return HowDealtWith(plan, session, item);
    }

    /// <summary>The same for a bill that a meeting has dealt with since that agenda, such as a special one.</summary>
    private static string? DealtWithSince(MeetingView last, IReadOnlyList<MeetingView> earlier, AgendaItem item) =>
        (from later in earlier.TakeWhile(view => view.Meeting != last.Meeting)
         where item.Text.Bill is not null && later.Session is not null
         from other in later.Plan!.Items
         where other.Text.Bill == item.Text.Bill && other.Text.Kind is ItemKind.Action or ItemKind.Consent
         let how = HowDealtWith(later.Plan!, later.Session!, other)
         where how is not null
         select $"{how} at “{later.Plan!.Title}”").FirstOrDefault();

    private static string? HowDealtWith(MeetingPlan plan, Session session, AgendaItem item)
    {
        if (session.SentOn(item.Item)?.To is { } to)
            return $"was {(to.Meeting is null ? "referred" : "postponed")} to {to.Name}";
        var wasOnConsent = session.Results.Any(done => done is { Stands: true, IsAdopted: true } && done.Motion.Covers.Contains(item.Item));
        if (wasOnConsent || Decisions.IsDecided(session, item.Item))
            return "was decided";
        return item.Text.Bill is not null && DocketItemRules.IsSettled(plan, session, item) ? "was finished" : null;
    }

    /// <summary>The unapproved minutes since the last regular meeting, and those that one of these meetings didn't get to.</summary>
    private static IEnumerable<ItemText> MinutesDue(MeetingView[] earlier, ItemKind kind)
    {
        var recent = SinceLastRegular(earlier).Where(view => view.State is Meeting.Adjourned).ToArray();
        var upcoming = earlier.Where(view => view.State is not Meeting.Adjourned).ToArray();
        return from view in Enumerable.Reverse(earlier)
               where view is { State: Meeting.Adjourned, Plan.Minutes.Approved: null }
               where recent.Any(held => held.Meeting == view.Meeting || Lists(held, view)) && !upcoming.Any(other => Lists(other, view))
               let day = California.Date(ActionMinutes.Began(view))
               let words = new MotionWords(null, "", $"Approve the minutes of {day}") { Approves = view.Meeting }
               select Item(kind, $"Minutes of {day}") with { Recommends = words };

        static bool Lists(MeetingView agenda, MeetingView held) =>
            agenda.Plan!.Items.Any(item => item.Text.Recommends?.Approves == held.Meeting);
    }

    private static IEnumerable<string> MinutesNotReady(MeetingView[] earlier) =>
        from view in SinceLastRegular(earlier)
        where view.State is not Meeting.Adjourned
        select $"“{view.Plan!.Title}” has no minutes yet. Press again after that meeting to add their approval.";

    /// <summary>Without meetings whose roll was never opened, and whose votes can no longer be entered from paper.</summary>
    private static MeetingView[] HeldOrComing(IReadOnlyList<MeetingView> earlier, DateTimeOffset now) =>
        [.. earlier.Where(view => view.Session is not null || view.Plan!.Starts > now.AddDays(-MeetingLimits.MaxPaperDays))];

    private static IEnumerable<MeetingView> SinceLastRegular(MeetingView[] earlier) =>
        earlier.Take(earlier.TakeWhile(view => view.Plan!.IsSpecial).Count() + 1);

    private static bool IsMinutes(AgendaItem item) => item.Text.Recommends?.Approves is not null;

    private static bool IsFromDocket(AgendaItem item) => item.IsForMotions || !item.Sources().IsEmpty || item.Text.Referral is not null;

    private static ItemText Item(ItemKind kind, string title) => new(kind, title, null, null, []);
}
