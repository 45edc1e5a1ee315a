using CalCities.Collab.Following;

namespace CalCities.Collab.Notices;

/// <summary>What a notice rule asks of the inbox. An event's actions are carried out in order.</summary>
public closed record NoticeAction
{
    /// <summary>For an action that makes way for a newer type of notice: it is skipped for events from before that type began.</summary>
    public NoticeType? OnlyWith { get; init; }

    /// <summary>
    /// Gives each member of the audience the notice. A member gets one notice per event and item: the first. The second takes its place
    /// if the first is retracted from that member.
    /// </summary>
    public sealed record Notify(Audience To, Notice Notice) : NoticeAction
    {
        /// <summary>Numbers the separate things that one event tells. Emails are identified by it, so it must not change.</summary>
        public int Item { get; init; }

        /// <summary>Normally nobody is told of what they did themselves.</summary>
        public bool IncludesActor { get; init; }

        /// <summary>Set for news that later events may repeat.</summary>
        public ToldOnce? Once { get; init; }

        /// <summary>
        /// Set for a fact that may turn out wrong: what the notice says of the matter that its subject and key name, in any fixed form.
        /// The same claim again tells nothing. Another one corrects it for everyone who was told, also if they have left the audience.
        /// Audiences that get different words need different keys. With <see cref="Once"/>, that decides what is news to the audience.
        /// </summary>
        public string? Claim { get; init; }

        /// <summary>The earlier claim was true in its time, so this one is not called a correction.</summary>
        public bool IsUpdate { get; init; }
    }

    /// <summary>
    /// The notices under a key were wrong, and nothing takes their place yet. Everyone who was told is told so. Give them a
    /// <see cref="Notify.Claim"/>, or the withdrawal is never emailed or pushed.
    /// </summary>
    public sealed record Withdraw(SubjectId Subject, string Key) : NoticeAction
    {
        /// <summary>The claims that updates had replaced were wrong too. One of them may be the last that a channel sent.</summary>
        public bool IncludesEarlier { get; init; }
    }

    /// <summary>
    /// Puts a notice on a named list for <see cref="NotifySaved"/>, until a time. It replaces the list's notice of the same subject.
    /// Its type must be <see cref="NoticeType.IsEmailOnly"/>.
    /// </summary>
    public sealed record Save(string List, Notice Notice, DateTimeOffset Until) : NoticeAction;

    /// <summary>Gives each member of the audience, the actor too, the notices that are on a list at the time of the event.</summary>
    public sealed record NotifySaved(Audience To, string List) : NoticeAction;

    /// <summary>Replaces the excerpt of the notices under a key.</summary>
    public sealed record Revise(SubjectId Subject, string Key, string Excerpt) : NoticeAction;

    /// <summary>Gives all of a subject's notices its new title, also where their sentences quote it, and its new readers.</summary>
    public sealed record Relabel(SubjectId Subject, string Title, bool IsForGroupOnly) : NoticeAction
    {
        /// <summary>Set where the subject has moved to another group.</summary>
        public Groups.GroupId? Group { get; init; }
    }

    /// <summary>Takes back the notices under a key: from some members, or from all, and then the same news can be told again.</summary>
    public sealed record Retract(SubjectId Subject, string Key, Audience? From = null) : NoticeAction;

    /// <summary>Earlier events' notices under a key stay in the inbox, but are no longer emailed or pushed.</summary>
    public sealed record Expire(SubjectId Subject, string Key) : NoticeAction
    {
        /// <summary>Notices of this type are still sent.</summary>
        public NoticeType? Except { get; init; }
    }

    /// <summary>
    /// A member has done what the earlier notices under a key ask, so they count as read. Unlike retracted ones, they are still corrected.
    /// </summary>
    public sealed record Done(SubjectId Subject, string Key, Members.MemberId By) : NoticeAction;

    /// <summary>Shows notices again that were retracted from all, and tells again those that were withdrawn.</summary>
    public sealed record Restore(SubjectId Subject, string Key) : NoticeAction;

    public sealed record Join(Audience.Named Audience, Audience Who) : NoticeAction;

    /// <summary>Takes some members, or all, out of an audience and those below it.</summary>
    public sealed record Leave(Audience.Named Audience, Audience? Who = null) : NoticeAction
    {
        /// <summary>Does nothing if this notice was told once already: the event only repeats itself.</summary>
        public Notice? UnlessTold { get; init; }
    }
}

/// <summary>
/// News is told once under its notice's key, even if nobody was in the audience. Scope separates audiences that remember different things.
/// </summary>
public sealed record ToldOnce(string Scope = "")
{
    /// <summary>For a matter that several sources report under their own keys: only a change of its state is news.</summary>
    public NoticeTopic? Topic { get; init; }

    /// <summary>Another matter that the reader learns of from this notice.</summary>
    public NoticeTopic? Implies { get; init; }
}

/// <summary>
/// A matter and its state: "hearing/2026-01-14/CX10" is "set". A source that doesn't know the path's last part leaves it out. Its report
/// then matches any path below it, until one of those replaces it.
/// </summary>
public sealed record NoticeTopic(string Path, string State);
