using CalCities.Collab.Meetings.Preparing.Packets;
using CalCities.Collab.Papers;
using CalCities.Collab.Voting;
using static CalCities.Collab.Papers.PaperPart;

namespace CalCities.Collab.Meetings.Preparing.Agenda;

/// <summary>An agenda as a paper: the group, the time and place, and each item under its number.</summary>
internal static class AgendaPaper
{
    public const string OnConsent =
        "Consent items are adopted in one motion, unless a member pulls one. That motion adopts each item’s recommendation as written.";

    /// <summary>The last posted agenda, with the time and place as they are now. It holds nothing that the public may not read.</summary>
    public static Paper Posted(MeetingFact meeting, ILookup<int, string> notes)
    {
        var posted = meeting.Postings[^1];
        var revision = meeting.Revision > 1 ? FormattableString.Invariant($"Revision {meeting.Revision}. ") : "";
        var announced = AgendaChange.WhenAndWhere(posted.Starts, posted.Place);
        List<PaperPart> parts =
            [.. Opening(posted.Letterhead, meeting.GroupName, meeting.IsSpecial, meeting.Starts, meeting.Place ?? posted.Place)];
        if (MeetingWords.Officers(posted) is { Length: > 0 } officers)
            parts.Add(Labeled("Officers", officers));
        if (meeting.IsCancelled)
            parts.Add(Bold("This meeting is canceled."));
        else if (posted.Starts != meeting.Starts || posted.Place != meeting.Place)
            parts.Add(Bold($"The time or place has changed. The posted agenda said: {announced}."));
        parts.Add(Plain($"{revision}Agenda {MeetingWords.Notice(meeting)}"));
        var business = Business(Items(meeting.Published, notes), posted.Letterhead);
        return new($"Agenda: {meeting.Title}", [.. parts, .. business, .. Certificate(posted)]);
    }

    /// <summary>The agenda as it is being written, numbered as the next posting will be.</summary>
    public static Paper Draft(MeetingPlan plan, Letterhead? letterhead, ILookup<int, string> notes) => new($"Draft agenda: {plan.Title}",
    [
        .. Opening(letterhead, plan.GroupName, plan.IsSpecial, plan.Starts, plan.Place),
        Bold(plan.Revision == 0 ? "This agenda has not been posted." : "This is a working copy, not the posted agenda."),
        .. Business(Items(plan.Items, notes), letterhead),
    ]);

    /// <summary>The standing notices, each under its heading.</summary>
    public static IEnumerable<PaperPart> Notices(Letterhead? text) =>
    [
        .. Notice("Open meetings", text?.OpenMeetings),
        .. Notice("How to comment", text?.Comment),
        .. Notice("Accommodations", text?.Accommodations),
    ];

    /// <summary>Who posted it and when. An agenda of an earlier release never said so.</summary>
    public static IEnumerable<PaperPart> Certificate(PostedAgenda posted) => posted.Letterhead is null
        ? []
        : [new Heading(1, "Posting"), Plain($"Posted on the league’s website on {California.DateAndTime(posted.At)} by {posted.By}.")];

    private static IEnumerable<PaperPart> Notice(string heading, string? words) =>
        string.IsNullOrEmpty(words) ? [] : [new Heading(1, heading), .. MeetingWords.Paragraphs(words).Select(Plain)];

    private static IEnumerable<PaperPart> Opening(Letterhead? letterhead, string group, bool isSpecial, DateTimeOffset starts, Place place)
    {
        if (letterhead is not null)
            yield return Bold(letterhead.League);
        yield return Bold(group);
        yield return Plain(MeetingWords.KindOfMeeting(isSpecial));
        yield return Labeled("When", $"{California.Day(starts).DayOfWeek}, {California.Appointment(starts)}");
        if (string.Join(", ", new[] { place.Room, place.Address }.Where(part => part.Length > 0)) is { Length: > 0 } where)
            yield return Labeled("Where", where);
        if (place.Video.Length > 0)
            yield return Labeled("Video", place.Video, place.Video);
        if (place.Telephone.Length > 0)
            yield return Labeled("Telephone", place.Telephone);
        if (place.HasCaptions)
            yield return Plain("Captions are provided.");
    }

    private static IEnumerable<PaperPart> Business(IEnumerable<PaperPart> items, Letterhead? letterhead) => letterhead is null
        ? items
        : [new Heading(1, "Call to order and roll call"), .. items, new Heading(1, "Adjournment"), .. Notices(letterhead)];

    private static IEnumerable<PaperPart> Items(ImmutableArray<AgendaItem> items, ILookup<int, string> notes) =>
        items.IsEmpty ? [Plain("No items yet.")] : items.SelectMany((item, index) =>
            Item(item, index + 1, isFirstOnConsent: item == items.FirstOrDefault(first => first.Text.Kind == ItemKind.Consent))
                .Concat(notes[item.Item].Select(Bold)));

    private static IEnumerable<PaperPart> Item(AgendaItem item, int number, bool isFirstOnConsent)
    {
        var bill = item.Text.Bill?.Number is { } of ? $" · {of} ({of.SessionName()})" : "";
        yield return new Heading(1, FormattableString.Invariant($"{number}. {item.Text.Title}"));
        if (MeetingWords.KindLine(item.Text, bill) is { Length: > 0 } kind)
            yield return Plain(kind + (isFirstOnConsent ? $". {OnConsent}" : ""));
        if (MeetingWords.PresenterAndTime(item.Text) is { Length: > 0 } presented)
            yield return Plain(presented);
        foreach (var paragraph in MeetingWords.Paragraphs(item.Text.Description))
            yield return Plain(paragraph);
        if (item.Text.Referral is { } referral)
            yield return Plain(MeetingWords.Of(referral));
        if (item.Text.Recommends is { } words)
            yield return Labeled(MeetingWords.WhoRecommends(item, staff: "Staff recommends"), words.InWords());
        if (MeetingWords.OnConsent(item) is { } effect)
            yield return Plain(effect);
        if (item.Text.Recommends?.Policy is { Action: PolicyAction.Amend } amended)
            yield return Labeled("In place of", amended.Was);
        foreach (var motion in item.Text.Motions())
            yield return Labeled("Proposed motion", motion.Words.InWords());
        foreach (var file in item.Text.PublicFiles())
            yield return Labeled(file.IsReport ? "Staff report" : "Attachment", file.Name);
        foreach (var note in ItemFiles.WithdrawnFrom(item))
            yield return Plain(note);
        foreach (var attachment in item.Text.Attachments)
            yield return Labeled(attachment.Name, attachment.Address, attachment.Address);
    }
}
