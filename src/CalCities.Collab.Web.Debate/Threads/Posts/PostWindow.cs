namespace CalCities.Collab.Threads.Posts;

/// <summary>The part of a list of posts that is on the page: the places from <see cref="From"/> up to <see cref="To"/>.</summary>
internal sealed class PostWindow(int from, int to, int count)
{
    /// <summary>Posts shown at first: three screens.</summary>
    public const int MaxInitialPosts = 60;

    /// <summary>Posts that come with one press.</summary>
    public const int Step = 50;

    /// <summary>Posts on the page at most: what a slow phone lays out at once.</summary>
    public const int AtMost = 200;

    public int From { get; private set; } = from;

    public int To { get; private set; } = to;

    /// <summary>The length of the whole list.</summary>
    public int Count { get; private set; } = count;

    /// <summary>How many posts come after the window.</summary>
    public int LaterCount => Count - To;

    public static PostWindow AtStart(int count) => new(0, Math.Min(count, MaxInitialPosts), count);

    public static PostWindow AtEnd(int count, int length) => new(Math.Max(0, count - length), count, count);

    /// <summary>A window at the list's end takes in new posts. It drops old ones only for a reader who sees that end.</summary>
    public void TakeInNewPosts(int count, bool isEndInSight)
    {
        if (To > count || (To == Count && (isEndInSight || count - From <= AtMost)))
            (From, To) = (Math.Clamp(From, count - AtMost, count), count);
        Count = count;
    }

    public void ShowEarlier()
    {
        From = Math.Max(0, From - Step);
        To = Math.Min(To, From + AtMost);
    }

    public void ShowLater()
    {
        To = Math.Min(Count, To + Step);
        From = Math.Max(From, To - AtMost);
    }

    public void Include(int place)
    {
        if (place >= From && place < To)
            return;
        From = Math.Max(0, place - (MaxInitialPosts / 3));
        To = Math.Min(Count, From + MaxInitialPosts);
    }
}
