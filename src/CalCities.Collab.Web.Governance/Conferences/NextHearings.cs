using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Conferences;

/// <summary>A resolution on the agenda of a meeting that is still to end.</summary>
public sealed record NextHearing(ConferenceId Conference, int Number, MeetingRow Meeting);

public sealed record NextHearings(IReadOnlyList<NextHearing> All)
{
    /// <summary>Agendas that aren't posted are read as the hub itself. Only the meeting's time is shown from them.</summary>
    private static readonly Actor.Program Reader = new("resolutions");

    public static async Task<NextHearings> Of(GroupId body, MeetingQueries meetings, LiveTopics topics, CancellationToken cancel)
    {
        List<NextHearing> found = [];
        var rows = (await meetings.Of(body, cancel)).Rows;
        foreach (var row in rows.Where(row => row.Stage is not (MeetingStage.Adjourned or MeetingStage.Cancelled)))
        {
            var meeting = await topics.ReadAs(row.Meeting, Reader, cancel);
            found.AddRange((meeting.Plan?.Items ?? []).Select(item => item.Text.Resolution).OfType<ResolutionText>()
                .Select(text => new NextHearing(text.Conference, text.Number, row)));
        }

        return new(found);
    }

    /// <summary>The latest meeting, since a postponed item also stays on the agenda that it came from.</summary>
    public MeetingRow? Find(ConferenceId conference, int number) =>
        All.Where(one => (one.Conference, one.Number) == (conference, number)).Select(one => one.Meeting).MaxBy(row => row.Starts);
}
