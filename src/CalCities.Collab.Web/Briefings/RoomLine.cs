using CalCities.Collab.Kernel;

namespace CalCities.Collab.Briefings;

/// <summary>What one open room page is sent: its circle's parts, the version of each poll that it may see, and its own progress.</summary>
internal sealed class RoomLine(Actor who, Circle circle, IServiceProvider services)
{
    private readonly Dictionary<int, byte[]> sentPolls = [];
    private (BriefingPlan Plan, int Minutes, int Polls, bool IsOver)? sentProgress;
    private bool isFirst = true;

    /// <summary>The events that bring the page up to this moment. Null once they are of another circle than they were.</summary>
    public async Task<List<byte[]>?> Next(RoomMoment moment)
    {
        // The first may have been drawn just before they got their place.
        if (!isFirst && moment.CircleOf(who) != circle)
            return null;
        var (news, own) = (moment.For(circle), moment.RegistrationOf(who));
        List<byte[]> events = [];
        if ((isFirst ? news.Whole.Value : news.Changes) is { Length: > 0 } shared)
            events.Add(shared);
        isFirst = false;

        foreach (var poll in news.Polls)
        {
            var allowed = BriefingSight.ShowsCounts(own, poll.Number) ? poll.Counted : poll.Uncounted;
            if (sentPolls.GetValueOrDefault(poll.Number) != allowed)
                events.Add(sentPolls[poll.Number] = allowed);
        }
        if (own is { HasPlace: true } && (moment.Plan, own.Minutes, own.PollsAnswered, moment.IsOver) is var shows && shows != sentProgress)
        {
            sentProgress = shows;
            events.Add(await RoomDrawing.EventOf<ProgressPart>(services, "progress",
                (nameof(ProgressPart.Plan), moment.Plan), (nameof(ProgressPart.Own), own), (nameof(ProgressPart.IsOver), moment.IsOver)));
        }
        return events;
    }
}
