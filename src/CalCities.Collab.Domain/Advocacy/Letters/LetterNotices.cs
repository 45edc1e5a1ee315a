using System.Globalization;
using CalCities.Collab.Notices;
using CalCities.Collab.Voting;
using static CalCities.Collab.Notices.NoticeAction;

namespace CalCities.Collab.Letters;

/// <summary>Notes who wrote on a bill and what their city asked, for the bill's outcome, and which cities need no more reminders.</summary>
public sealed class LetterNotices : INoticeRules<LetterEvent, CityLetters>
{
    /// <summary>A city's own position is numbered like one of its letters, which count from 1.</summary>
    private const int OwnPosition = 0;

    public static int Version => 2;

    public static IEnumerable<NoticeAction> When(Recorded<LetterEvent> recorded, CityLetters view)
    {
        var (id, actor) = (view.Id, Audience.Of(recorded.Actor.Member));
        // These notices tell of what a city asked.
        if (id.City == CityLettersId.League)
            return [];
        var dropOwnPosition = new Leave(Audiences.WritersOn(id.Bill), WritersOf(id, OwnPosition).Link());
        return recorded.Event switch
        {
            LetterEvent.StoodApart e => [dropOwnPosition, .. Ask(id, OwnPosition, e.Words), .. TakePart(id, OwnPosition, actor)],
            LetterEvent.Rejoined => [dropOwnPosition],
            LetterEvent.Begun e => Ask(id, e.Letter, e.Words),
            LetterEvent.Finished e => TakePart(id, e.Letter, actor),
            LetterEvent.Sent e => [.. TakePart(id, e.Letter, actor), .. StopReminders(view, e.Letter)],
            LetterEvent.Unsent e => [new Leave(SendersOf(view, e.Letter))],
            _ => [],
        };
    }

    private static NoticeAction[] Ask(CityLettersId id, int letter, MotionWords words) =>
        words.Position is { } position ? [new Join(Audiences.WritersOn(id.Bill, position), WritersOf(id, letter).Link())] : [];

    /// <summary>Only the last letter that someone worked on counts as theirs.</summary>
    private static NoticeAction[] TakePart(CityLettersId id, int letter, Audience member) =>
    [
        new Join(Audiences.ParticipantsIn(id.Bill), member),
        new Leave(new($"letter-writers/{id.Bill}"), member),
        new Join(WritersOf(id, letter), member),
    ];

    private static NoticeAction[] StopReminders(CityLetters view, int letter)
    {
        var (officials, to) = (Audiences.OfficialsOf(view.Id.City), view.Find(letter)!.To);
        return [new Join(SendersOf(view, letter), officials.Link()), .. LetterRequests.End(view.Id.Bill, to.Body(), officials)];
    }

    private static Audience.Named WritersOf(CityLettersId id, int letter) =>
        new(string.Create(CultureInfo.InvariantCulture, $"letter-writers/{id.Bill}/{id.City}/{letter}"));

    private static Audience.Named SendersOf(CityLetters view, int letter) => Audiences.SendersOn(view.Id.Bill)
        .Below(string.Create(CultureInfo.InvariantCulture, $"{view.Find(letter)!.To.Code}/{view.Id.City}/{letter}"));
}
