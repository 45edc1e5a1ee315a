namespace CalCities.Collab.Threads;

/// <summary>The rules of correcting a thread's title and who reads it.</summary>
internal static class HeadRules
{
    public static Decision<ThreadEvent> Retitle(ThreadBook book, ThreadCommand.Retitle c, Actor.Person by)
    {
        if (Forbidden(book, by) is { } refusal)
            return refusal;
        var title = PlainText.Line(c.Title);
        if (!PlainText.Fits(title, ThreadDecider.MaxTitleLength))
            return ThreadRefusals.BadTitle;
        if (title == book.About.Title)
            return Decision<ThreadEvent>.Accept();
        return new ThreadEvent.Retitled(ThreadDecider.BylineOf(book, by), title);
    }

    /// <summary>What people wrote for their group alone never reaches more readers.</summary>
    public static Decision<ThreadEvent> SetReaders(ThreadBook book, ThreadCommand.SetReaders c, Actor.Person by)
    {
        if (Forbidden(book, by) is { } refusal)
            return refusal;
        if (c.Readers == book.About.Readers)
            return Decision<ThreadEvent>.Accept();
        if (c.Readers != Readers.GroupOnly && !(c.Readers == Readers.AllMembers && book.MayUndoGroupOnly))
            return ThreadRefusals.StaysInGroup;
        return new ThreadEvent.ReadersSet(ThreadDecider.BylineOf(book, by), c.Readers);
    }

    public static Refusal? Forbidden(ThreadBook book, Actor.Person by) =>
        ThreadRights.EditHead.Validate(ThreadRights.RolesOf(by.Member, by.Profile, book.About.Group, book.OpenedBy));
}
