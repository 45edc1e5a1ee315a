using CalCities.Collab.Notices;

namespace CalCities.Collab.Inbox;

/// <summary>How a member hears of a kind by mail; the inbox itself shows all.</summary>
[GenerateSerializer, Alias("inbox.mail-way")]
public enum MailWay
{
    /// <summary>As soon as it happens, outside quiet hours.</summary>
    AtOnce = 0,
    /// <summary>With all else once a day.</summary>
    InDigest = 1,
    Never = 2,
}

/// <summary>
/// A member's choices of mails. Kinds that aren't chosen go the usual way; hours are 0 to 23 in California. Quiet hours go from one to another, over midnight
/// mostly; the same hour twice means none.
/// </summary>
[GenerateSerializer, Immutable, Alias("inbox.mail-choices")]
public sealed record MailChoices(ImmutableDictionary<InboxKind, MailWay> Ways, bool HasDigest, int DigestHour, int QuietFrom, int QuietUntil)
{
    public static MailChoices Usual { get; } = new(ImmutableDictionary<InboxKind, MailWay>.Empty, HasDigest: true, DigestHour: 7, QuietFrom: 21, QuietUntil: 7);

    /// <summary>The address of someone who gets the member's meeting invitations and may answer them.</summary>
    [Id(5)]
    public string? Assistant { get; init; }

    /// <summary>Whose hearings the weekly email lists in full: "mine", "league" or "area:" and a group. It may be null.</summary>
    [Id(6)]
    public string? WeeklyHearings { get; init; }

    /// <summary>
    /// The caucuses that emails and the calendar may name, each with the hash of the address for which the member chose that. The choice
    /// doesn't follow her to another mailbox.
    /// </summary>
    [Id(7)]
    public ImmutableDictionary<string, string>? NamedCaucuses { get; init; }

    /// <summary>Null until the member turns the weekly email on or off. Ask <see cref="GetsWeekly"/>.</summary>
    [Id(8)]
    public bool? WantsWeekly { get; init; }

    public bool IsAcceptable =>
        DigestHour is >= 0 and < 24 && QuietFrom is >= 0 and < 24 && QuietUntil is >= 0 and < 24
        && Ways is not null && Ways.All(way => Enum.IsDefined(way.Key) && Enum.IsDefined(way.Value));

    public MailWay WayOf(InboxKind kind) => Ways.GetValueOrDefault(kind, kind switch
    {
        InboxKind.Meetings or InboxKind.Mentions or InboxKind.Replies or InboxKind.Alerts or InboxKind.Applications => MailWay.AtOnce,
        InboxKind.HearingResults => DefaultForHearingResults(),
        _ => MailWay.InDigest,
    });

    /// <summary>Everyone does by default, except those who chose the least mail and didn't ask for the week's hearings.</summary>
    public bool GetsWeekly() => WantsWeekly ?? (WeeklyHearings is not null || !ChoseLeast());

    private bool ChoseLeast() => !HasDigest && MailPreset.Least.Ways.All(way => WayOf(way.Key) == way.Value);

    /// <summary>For someone who turned bills off or chose the least mail, hearing results go the way of other news of bills.</summary>
    private MailWay DefaultForHearingResults()
    {
        var bills = WayOf(InboxKind.Bills);
        return ChoseLeast() || bills == MailWay.Never ? bills : MailWay.AtOnce;
    }

    /// <summary>How this row goes: at once only what needs the member now, so of meetings those of a body that they sit in, and what would be too late in the digest.</summary>
    public MailWay WayOf(InboxRow row, bool sits, GroupMail? chosen = null)
    {
        if (row.Type.IsFleeting)
            return MailWay.Never;
        var way = (sits ? WayBySeat(row.Type, chosen) : null) ?? WayOf(row.Kind);
        // A digest can neither be answered nor change a calendar.
        if (way is MailWay.InDigest && (row.Type.IsBatched || (sits && row.Type.CalendarEffect != CalendarEffect.None)))
            return MailWay.AtOnce;
        if (way is MailWay.AtOnce && row.Kind is InboxKind.Meetings && !sits)
            way = MailWay.InDigest;
        return way is not MailWay.InDigest ? way : !HasDigest ? MailWay.Never : row.Due <= MailTimes.InDigest(row.At, this) ? MailWay.AtOnce : way;
    }

    /// <summary>How a notice of one of the member's groups goes, by what they chose for the group. Null leaves it to its kind.</summary>
    public MailWay? WayBySeat(NoticeType type, GroupMail? chosen)
    {
        if (chosen is null)
            return type.IsHighlight && !Ways.ContainsKey(type.Kind) ? MailWay.AtOnce : null;
        if (type.IsForCalendar)
            return chosen == GroupMail.Nothing && type.CalendarEffect == CalendarEffect.None ? MailWay.Never : null;
        if (!type.IsHighlight && type.Kind != InboxKind.Threads)
            return null;
        return chosen switch
        {
            GroupMail.EveryPost => MailWay.AtOnce,
            GroupMail.Highlights => type.IsHighlight ? MailWay.AtOnce : null,
            GroupMail.Digest => MailWay.InDigest,
            _ => MailWay.Never,
        };
    }

    /// <summary>Whether this row goes to the member's devices now. What falls in quiet hours would be old when they end.</summary>
    public bool Pushes(InboxRow row, DateTimeOffset now) =>
        (row.Type.IsPushed || row.IsFollowUp) && !(row.Due <= now)
        && WayOf(row.Kind) != MailWay.Never && MailTimes.AtOnce(now, this) == now;

    /// <summary>One click turns a kind off, and nothing else.</summary>
    public MailChoices Without(InboxKind kind) => this with { Ways = Ways.SetItem(kind, MailWay.Never) };
}

/// <summary>When mails may go, in California's time.</summary>
public static class MailTimes
{
    /// <summary>A quarter of an hour, with the usual wait of a minute.</summary>
    private const int WaitsPerBatch = 15;

    /// <summary>When a post's email may go. Batched posts of one period are due at its end, so that they go as one email.</summary>
    /// <param name="wait">How long its author has to correct it.</param>
    public static DateTimeOffset AfterEdits(InboxRow row, TimeSpan wait)
    {
        var (due, period) = (row.At + wait, wait.Ticks * WaitsPerBatch);
        return row.Type.IsBatched && period > 0 ? due.AddTicks(period - (due.UtcTicks % period)) : due;
    }

    /// <summary>When what happened then is mailed at once: then, or when the quiet hours end.</summary>
    public static DateTimeOffset AtOnce(DateTimeOffset happened, MailChoices choices)
    {
        var hour = California.Local(happened).Hour;
        var isQuiet = choices.QuietFrom < choices.QuietUntil
            ? hour >= choices.QuietFrom && hour < choices.QuietUntil
            : choices.QuietFrom > choices.QuietUntil && (hour >= choices.QuietFrom || hour < choices.QuietUntil);
        return isQuiet ? Next(happened, choices.QuietUntil) : happened;
    }

    /// <summary>When the digest goes that tells of what happened then: at the chosen hour after it.</summary>
    public static DateTimeOffset InDigest(DateTimeOffset happened, MailChoices choices) => Next(happened, choices.DigestHour);

    /// <summary>The last digest until now that tells of what happened then; where none was due yet, the first that will.</summary>
    public static DateTimeOffset LastDigest(DateTimeOffset happened, DateTimeOffset now, MailChoices choices)
    {
        var due = InDigest(happened, choices);
        while (InDigest(due, choices) is var next && next <= now)
            due = next;
        return due;
    }

    /// <summary>The next time that clocks in California strike this hour; where the change to summer skips it, the hour after.</summary>
    private static DateTimeOffset Next(DateTimeOffset after, int hour)
    {
        for (var day = California.Day(after); ; day = day.AddDays(1))
        {
            if (California.At(day, new TimeOnly(hour, 0)) is var at && at > after)
                return at;
        }
    }
}
