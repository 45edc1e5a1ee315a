using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>What people typed, as it is recorded; null where it can't be.</summary>
public static class Cleaned
{
    public static string? Line(string? text, int most)
    {
        var line = PlainText.Line(text);
        return line.Length > most || PlainText.IsBlank(line) ? null : line;
    }

    public static string? Title(string? text) => Line(text, MeetingLimits.MaxTitleLength);

    public static string? Name(string? text) => Line(text, MeetingLimits.MaxNameLength);

    public static string? Reason(string? text) => Line(text, MeetingLimits.MaxReasonLength);

    /// <summary>A place that says where: at least one of its parts, the video link one that opens.</summary>
    public static Place? Place(Place? place)
    {
        if (place is null)
            return null;
        var (address, room) = (PlainText.Line(place.Address), PlainText.Line(place.Room));
        var (video, telephone) = (PlainText.Line(place.Video), PlainText.Line(place.Telephone));
        if (new[] { address, room, video, telephone }.Any(part => part.Length > MeetingLimits.MaxPlaceLength))
            return null;
        if (video.Length > 0 && !IsLink(video))
            return null;
        if (PlainText.IsBlank(address) && video.Length == 0 && PlainText.IsBlank(telephone))
            return null;
        return new(address, room, video, telephone, place.HasCaptions);
    }

    /// <summary>Words that move something: a position (a conditional one with its condition), or a text.</summary>
    public static MotionWords? Words(MotionWords? words)
    {
        if (words?.Policy is not null)
            return words.AsPolicy();
        if (words is not { Position: null })
            return words?.AsPosition(MeetingLimits.MaxWordsLength);
        var condition = PlainText.Line(words.Condition);
        if (Line(words.Text, MeetingLimits.MaxWordsLength) is not { } text || condition.Length > MeetingLimits.MaxWordsLength)
            return null;
        return words with { Condition = condition, Text = text, Resolution = null };
    }

    public static bool IsLink(string? address) => address is { Length: > 0 and <= MeetingLimits.MaxPlaceLength }
        && Uri.TryCreate(address, UriKind.Absolute, out var uri) && uri.Scheme == Uri.UriSchemeHttps && uri.UserInfo.Length == 0;
}
