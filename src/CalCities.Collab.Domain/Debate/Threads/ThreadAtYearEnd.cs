namespace CalCities.Collab.Threads;

/// <summary>A discussion as a year ended, for that year's archive.</summary>
public static class ThreadAtYearEnd
{
    /// <summary>A post that was withdrawn later takes its stance with it. Null if the viewer could not have read the discussion.</summary>
    public static ThreadView? For(Viewer viewer, int year, StreamId stream, IEnumerable<Recorded<ThreadEvent>> events)
    {
        var then = ThreadView.Blank(stream);
        var hasEnded = false;
        foreach (var recorded in events)
        {
            hasEnded |= California.Day(recorded.Time).Year > year;
            if (!hasEnded || (recorded.Event is ThreadEvent.Withdrawn e && then.Find(e.Post) is not null))
                then = ThreadView.Fold(then, recorded);
        }

        return ThreadVisibility.For(viewer, then);
    }
}
