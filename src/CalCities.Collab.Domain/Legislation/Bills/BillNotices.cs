using System.Globalization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Following;
using CalCities.Collab.Hearings;
using CalCities.Collab.Inbox;
using CalCities.Collab.Notices;
using static CalCities.Collab.Notices.NoticeAction;

namespace CalCities.Collab.Bills;

/// <summary>
/// Tells a bill's changes to those who follow it or the committee that has it. The bill's history, the Legislature's lists and staff all
/// report its hearings, so the rules for both kinds of event stand together.
/// </summary>
public sealed class BillNotices : INoticeRules<BillEvent>, INoticeRules<HearingEvent>
{
    public static readonly NoticeType Changed = new("bill-changed", InboxKind.Bills, NoticeType.AnyMember) { CoversWholeLog = true };

    /// <summary>A gut-and-amend, for those who follow the bill itself.</summary>
    public static readonly NoticeType Replaced = Changed with { Name = "bill-replaced", IsPushed = true };

    /// <summary>New text, for the members of a group that has the bill on its agenda.</summary>
    public static readonly NoticeType ChangedOnAgenda = new("bill-on-agenda-changed", InboxKind.Bills, NoticeType.AnyMember);

    public static int Version => 5;

    public static IEnumerable<NoticeAction> When(Recorded<BillEvent> recorded)
    {
        var (bill, today) = (new BillId(recorded.Stream.Key), California.Day(recorded.Time));
        var news = recorded.Event.News;
        if (recorded.Event is BillEvent.Printed { IsReplacement: true })
        {
            // After a gut-and-amend, earlier letters no longer apply.
            yield return new Leave(Audiences.WritersOn(bill)) { UnlessTold = About(bill, news[0]) };
            yield return new Leave(Audiences.SendersOn(bill)) { UnlessTold = About(bill, news[0]) };
        }

        // What staff enter by hand is news however long ago it happened.
        var isByHand = recorded.Actor.Member is not null;
        var atHearings = (recorded.Event as BillEvent.HistoryTold)?.AtHearings ?? [];
        foreach (var tell in news.SelectMany((one, item) => NotifyFollowers(bill, one, item)))
        {
            var isNews = (isByHand || news[tell.Item].IsNewOn(today)) && !atHearings.Contains(news[tell.Item].Key, StringComparer.Ordinal);
            yield return isNews ? tell with { Claim = tell.Notice.Key } : tell with { To = Audience.Nobody };
        }

        foreach (var retracted in recorded.Event is BillEvent.NewsRetracted e ? e.Retracted : [])
        {
            // A coming hearing's own event says that it is off, or on again.
            var isToldByHearing = retracted.Hearing >= today && retracted.Committee is not null;
            var subject = SubjectId.Of(bill.Stream);
            yield return isToldByHearing ? new Retract(subject, retracted.Key) : new Withdraw(subject, retracted.Key);
        }
    }

    public static IEnumerable<NoticeAction> When(Recorded<HearingEvent> recorded)
    {
        var hearing = new HearingId(recorded.Stream.Key);
        if (hearing.IsFloor || hearing.Day < California.Day(recorded.Time))
            return [];
        return recorded.Event switch
        {
            HearingEvent.Listed e => e.Bills.SelectMany((bill, item) => Listed(hearing, bill, item)),
            HearingEvent.Rearranged e => e.Bills.SelectMany((bill, item) => NotifyFollowers(bill, Rearranged(hearing, e), item)),
            _ => [],
        };
    }

    private static IEnumerable<Notify> Listed(HearingId hearing, ListedBill bill, int item)
    {
        var day = InWords(hearing.Day);
        var movedTo = bill.Now == HearingStatus.Moved ? bill.MovedTo : null;
        var (kind, words) = bill.Now switch
        {
            HearingStatus.Set => (BillNewsKind.HearingSet, $"Set for hearing {day}."),
            HearingStatus.Postponed => (BillNewsKind.HearingPostponed, $"{day} hearing postponed."),
            HearingStatus.Moved => (BillNewsKind.HearingMoved, $"{day} hearing moved{(movedTo is { } to ? $" to {InWords(to)}" : "")}."),
            HearingStatus.Gone => (BillNewsKind.HearingGone, $"{day} hearing no longer scheduled."),
            _ => (BillNewsKind.HearingCanceled, $"{day} hearing canceled."),
        };
        var news = new BillNews("", kind, words, hearing.Committee) { Hearing = hearing.Day };
        return NotifyFollowers(bill.Bill, news, item, implies: TopicOf(news with { Kind = BillNewsKind.HearingSet, Hearing = movedTo }));
    }

    private static BillNews Rearranged(HearingId hearing, HearingEvent.Rearranged e)
    {
        var sittings = e.When.Select(sitting => string.Join(", ", new[] { sitting.Time, sitting.Room }.Where(part => part.Length > 0)));
        var words = $"{InWords(hearing.Day)} hearing, now: {string.Join("; ", sittings)}.";
        return new("", BillNewsKind.HearingRearranged, words, hearing.Committee);
    }

    /// <summary>A committee's followers have a scope of their own: they never heard of a hearing told without its committee.</summary>
    private static IEnumerable<Notify> NotifyFollowers(BillId bill, BillNews news, int item, NoticeTopic? implies = null)
    {
        var followers = Audiences.FollowersOf(bill.Stream);
        var once = new ToldOnce { Topic = TopicOf(news), Implies = implies };
        var tell = new Notify(followers, About(bill, news)) { Item = item, IncludesActor = true, Once = once };
        yield return news.Kind == BillNewsKind.Replaced ? tell with { Notice = tell.Notice with { Type = Replaced } } : tell;
        if (news.Kind is BillNewsKind.Amended or BillNewsKind.Replaced)
        {
            var (seats, notice) = (Audiences.AgendasWith(bill).Linked().Except(followers), tell.Notice with { Type = ChangedOnAgenda });
            yield return tell with { To = seats, Notice = notice, Once = once with { Scope = "agenda" } };
        }

        if (news.Committee is { } code)
        {
            var ofCommittee = Audiences.FollowersOf(SubjectId.OfCommittee(code)).Except(followers);
            yield return tell with { To = ofCommittee, Once = once with { Scope = "committee" } };
        }
    }

    /// <summary>Two committees may hear a bill on one day. A hearing that is off is off, in whatever words.</summary>
    private static NoticeTopic? TopicOf(BillNews news)
    {
        if (news.Hearing is not { } day)
            return null;
        var path = string.Create(CultureInfo.InvariantCulture, $"hearing/{day:yyyy-MM-dd}");
        return new(news.Committee is null ? path : $"{path}/{news.Committee}", news.Kind == BillNewsKind.HearingSet ? "set" : "off");
    }

    private static Notice About(BillId bill, BillNews news)
    {
        var number = bill.Number?.ToString() ?? bill.Value;
        var address = news.Kind == BillNewsKind.Amended ? $"/bills/{bill}/changes" : $"/bills/{bill}";
        return new(Changed, SubjectId.Of(bill.Stream), number, Sentence(number, news.Kind), address)
        {
            Excerpt = news.Words,
            Key = news.Key,
        };
    }

    private static string Sentence(string bill, BillNewsKind kind) => kind switch
    {
        BillNewsKind.Amended => $"{bill} was amended. See what changed.",
        BillNewsKind.Replaced => $"{bill} was amended into a different bill (a “gut and amend”). Read the new text.",
        BillNewsKind.HearingSet => $"{bill} was set for a hearing. Check when letters are due.",
        BillNewsKind.HearingPostponed => $"The hearing on {bill} was postponed. Watch for a new date.",
        BillNewsKind.HearingCanceled => $"The hearing on {bill} was canceled. Watch for a new date.",
        BillNewsKind.HearingMoved => $"The hearing on {bill} was moved. Check the new date.",
        BillNewsKind.HearingGone => $"The hearing on {bill} is no longer scheduled. Watch for a new date.",
        BillNewsKind.HearingRearranged => $"The hearing on {bill} has a new time or room. Check before you go.",
        BillNewsKind.OnSuspense => $"{bill} went to the suspense file. Watch for the committee’s decision.",
        BillNewsKind.PassedCommittee => $"{bill} passed in committee. See where it goes next.",
        BillNewsKind.FailedInCommittee => $"{bill} failed in committee.",
        BillNewsKind.HeldInCommittee => $"{bill} was held in committee.",
        BillNewsKind.PassedHouse => $"{bill} passed on the floor. See where it goes next.",
        BillNewsKind.Enrolled => $"{bill} was enrolled. Read the text that passed.",
        BillNewsKind.Chaptered => $"{bill} was chaptered. Read the final text.",
        BillNewsKind.Vetoed => $"{bill} was vetoed.",
        BillNewsKind.Died => $"{bill} died.",
        BillNewsKind.Adopted => $"{bill} was adopted.",
        BillNewsKind.NotAdopted => $"{bill} was not adopted.",
        _ => $"{bill} has changed. See where it stands.",
    };

    private static string InWords(DateOnly day) => day.ToString("MMMM d", CultureInfo.InvariantCulture);
}
