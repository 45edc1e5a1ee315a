using System.Diagnostics;
using CalCities.Collab.Bills;

namespace CalCities.Collab.Changes;

/// <summary>A bill's changes in words, the same on Today and in the report.</summary>
public static class ChangeWords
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

    /// <summary>What there is to say beside its kind, in plain words; may be empty.</summary>
    public static string Details(BillNews news, BillView bill)
    {
        var prints = BillChanges.PrintsOf(news, bill);
        return news.Kind switch
        {
            BillNewsKind.Replaced when prints is var (before, now) => Subjects(before, now),
            BillNewsKind.Amended when prints is var (before, now) && now.HasWordsOf(before) => "No change to the text.",
            BillNewsKind.Amended => news.Words.Split(' ') is [_, "Assembly" or "Senate"] words ? $"In the {words[1]}." : "",
            BillNewsKind.Introduced => "",
            _ when IsAction(news, bill) => Action(news, bill, without: $"{Of(news.Kind)}."),
            _ => news.Words,
        };
    }

    /// <summary>The whole change. A step of the history says itself what kind it is.</summary>
    public static string Sentence(BillNews news, BillView bill)
    {
        if (IsAction(news, bill))
            return Action(news, bill, without: "");
        // So does the outcome of a hearing.
        if (news is { Committee: not null, Hearing: null })
            return news.Words;
        var details = Details(news, bill);
        return details.StartsWith("In the ", StringComparison.Ordinal)
            ? $"{Of(news.Kind)} in{details["In".Length..]}"
            : $"{Of(news.Kind)}. {details}".TrimEnd();
    }

    /// <summary>The two versions of an amendment, if the hub has both texts and they differ.</summary>
    public static (BillPrint Before, BillPrint Now)? Comparable(BillNews news, BillView bill) =>
        BillChanges.PrintsOf(news, bill) is ({ Text.Length: > 0 } before, { Text.Length: > 0 } now) && !now.HasWordsOf(before)
            ? (before, now)
            : null;

    /// <summary>The words of news are the start of a long action's.</summary>
    private static bool IsAction(BillNews news, BillView bill) =>
        news.Kind is not (BillNewsKind.Amended or BillNewsKind.Replaced or BillNewsKind.Introduced)
        && bill.History.Any(action => action.Date == news.Day && action.Comparable().StartsWith(news.Words, StringComparison.Ordinal));

    /// <summary>In plain words, with the committee that acted, and without an opening that has been said already.</summary>
    private static string Action(BillNews news, BillView bill, string without)
    {
        var plain = PlainActions.Of(news.Words);
        var rest = plain.StartsWith(without, StringComparison.Ordinal) ? plain[without.Length..].TrimStart() : plain;
        var isReport = news.Kind
            is BillNewsKind.PassedCommittee or BillNewsKind.FailedInCommittee or BillNewsKind.HeldInCommittee or BillNewsKind.OnSuspense;
        return isReport && news.Committee is { } code && bill.Committees.TryGetValue(code, out var committee)
            ? $"{committee.House} {committee.Name} Committee{(rest == "" ? "." : $": {rest}")}"
            : rest;
    }

    private static string Subjects(BillPrint before, BillPrint now) => before.Subject.Length > 0 && now.Subject.Length > 0
        && before.Subject != now.Subject
            ? $"It was “{before.Subject.TrimEnd('.')}” and became “{now.Subject.TrimEnd('.')}”."
            : $"It related to {BillText.TopicOf(before.Relating)} and now relates to {BillText.TopicOf(now.Relating)}.";
}
