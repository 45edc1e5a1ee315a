using CalCities.Collab.Threads.Posts;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>What a meeting has done on an item, as lines for its discussion.</summary>
internal static class ItemEvents
{
    /// <summary>The lines follow the votes as they stand now, so one that is voided or corrected doesn't keep its first result.</summary>
    public static ImmutableArray<PostInsert> Of(MeetingView view, int item)
    {
        var session = view.Session!;
        List<PostInsert> lines = [];
        if (view.CalledAt(item) is { } called)
            lines.Add(new(called, "The item was called", Address: ""));

        foreach (var done in session.Results.Where(done => done.Motion.IsOn(item)))
        {
            lines.Add(Opened(done.Vote));
            lines.Add(new(view.ClosedAt(done.Vote.Vote) ?? done.Vote.Opened, ResultWords.HeadlineOf(done).Words, Address: ""));
        }

        if (session is { Vote: { } open, Top: { } motion } && motion.IsOn(item))
            lines.Add(Opened(open));
        return [.. lines];
    }

    private static PostInsert Opened(BallotBox vote) => new(vote.Opened, "The vote opened", Address: "");
}
