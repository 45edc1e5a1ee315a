using System.Diagnostics;
using CalCities.Collab.Bills;

namespace CalCities.Collab.Changes;

/// <summary>A bill's changes in words, the same on Today and in the report.</summary>
internal static class ChangeWords
{
    public static string Of(BillNewsKind kind) => kind switch
    {
        BillNewsKind.Replaced => "Amended, with a new subject",
        BillNewsKind.Amended => "Amended",
        BillNewsKind.Signed => "Signed",
        BillNewsKind.Vetoed => "Vetoed",
        BillNewsKind.Chaptered => "Chaptered",
        BillNewsKind.Adopted => "Adopted",
        BillNewsKind.NotAdopted => "Not adopted",
        BillNewsKind.Died => "Died",
        BillNewsKind.PositionTaken => "The league took a position",
        BillNewsKind.HearingSet => "Hearing set",
        BillNewsKind.HearingMoved => "Hearing moved",
        BillNewsKind.HearingPostponed => "Hearing postponed",
        BillNewsKind.HearingCanceled => "Hearing canceled",
        BillNewsKind.HearingGone => "Hearing no longer scheduled",
        BillNewsKind.HearingRearranged => "Hearing has a new time or room",
        BillNewsKind.PassedHouse => "Passed on the floor",
        BillNewsKind.FailedOnFloor => "Failed on the floor",
        BillNewsKind.PassedCommittee => "Passed in committee",
        BillNewsKind.FailedInCommittee => "Failed in committee",
        BillNewsKind.HeldInCommittee => "Held in committee",
        BillNewsKind.OnSuspense => "On the suspense file",
        BillNewsKind.Enrolled => "Enrolled",
        BillNewsKind.Introduced => "Introduced",
        BillNewsKind.Step => "Latest step",
        _ => throw new UnreachableException($"No words for {kind}."),
    };

    /// <summary>What there is to say beside its kind, mostly in the Legislature's own words; may be empty.</summary>
    public static string Details(BillNews news, BillView bill)
    {
        var prints = BillChanges.PrintsOf(news, bill);
        return news.Kind switch
        {
            BillNewsKind.Replaced when prints is var (before, now) => Subjects(before, now),
            BillNewsKind.Amended when prints is var (before, now) && now.HasWordsOf(before) => "No change to the text.",
            BillNewsKind.Amended => news.Words.Split(' ') is [_, "Assembly" or "Senate"] words ? $"In the {words[1]}." : "",
            BillNewsKind.Introduced => "",
            BillNewsKind.PassedCommittee or BillNewsKind.FailedInCommittee or BillNewsKind.HeldInCommittee or BillNewsKind.OnSuspense
                when news.Committee is { } code && bill.Committees.TryGetValue(code, out var committee) =>
                $"{committee.House} {committee.Name}. {news.Words}",
            _ => news.Words,
        };
    }

    /// <summary>The two versions of an amendment, if the hub has both texts and they differ.</summary>
    public static (BillPrint Before, BillPrint Now)? Comparable(BillNews news, BillView bill) =>
        BillChanges.PrintsOf(news, bill) is ({ Text.Length: > 0 } before, { Text.Length: > 0 } now) && !now.HasWordsOf(before)
            ? (before, now)
            : null;

    private static string Subjects(BillPrint before, BillPrint now) => before.Subject.Length > 0 && now.Subject.Length > 0
        && before.Subject != now.Subject
            ? $"It was “{before.Subject.TrimEnd('.')}” and became “{now.Subject.TrimEnd('.')}”."
            : $"It related to {BillText.TopicOf(before.Relating)} and now relates to {BillText.TopicOf(now.Relating)}.";
}
