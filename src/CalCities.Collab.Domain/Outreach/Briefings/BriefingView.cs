using CalCities.Collab.Voting;

namespace CalCities.Collab.Briefings;

/// <summary>By: who asked, for moderators.</summary>
public sealed record Question(int Number, string Words, string By, int Votes, string Topic, string Answer, bool IsHidden);

/// <summary>The last minute in which anyone was counted as present, and those around the last gap. Minutes count from 1970.</summary>
public sealed record CountedMinutes(long Last, long BeforeGap, long AfterGap)
{
    public CountedMinutes With(long minute) => minute > Last + 1 ? new(minute, Last, minute) : this with { Last = Math.Max(Last, minute) };
}

public enum BriefingPhase
{
    Coming,
    /// <summary>The hour before it, from which the video can be opened.</summary>
    Soon,
    Live,
    Over,
    CalledOff,
}

/// <summary>
/// A briefing, for deciding and, through its visibility rule, for pages. All that is one person's own is in their registration; the rest
/// are counts. No plan before it is announced.
/// </summary>
public sealed record BriefingView : IView<BriefingView, BriefingEvent>
{
    /// <summary>The room stays open for a briefing that runs late, unless its moderator ends it.</summary>
    private static readonly TimeSpan Overtime = TimeSpan.FromMinutes(30);

    public BriefingPlan? Plan { get; init; }

    public Change Changed { get; init; } = new(0, default);

    public string? CalledOffFor { get; init; }

    public bool HasEnded { get; init; }

    public ImmutableSortedDictionary<string, Registration> People { get; init; } = ByName<Registration>();

    /// <summary>Confirmed places by partner; "" for those who named none.</summary>
    public ImmutableSortedDictionary<string, int> Taken { get; init; } = ByName<int>();

    /// <summary>The turns of those who wait.</summary>
    public ImmutableSortedSet<long> Waiting { get; init; } = [];

    public ImmutableArray<Question> Questions { get; init; } = [];

    /// <summary>A poll has no counts for someone who may not see them yet.</summary>
    public ImmutableArray<Poll> Polls { get; init; } = [];

    public ImmutableArray<SharedLink> Links { get; init; } = [];

    public string Speaking { get; init; } = "";

    public Recap? Recap { get; init; }

    /// <summary>Removed drafts count too, so that no poll's number is used twice.</summary>
    public int PollsAdded { get; init; }

    public CountedMinutes Counted { get; init; } = new(0, 0, 0);

    public int Confirmed => Taken.Values.Sum();

    public static BriefingView Blank(StreamId stream) => new();

    public static BriefingView Fold(BriefingView view, Recorded<BriefingEvent> recorded) =>
        view.After(recorded.Event, new(recorded.Version, recorded.Time));

    public Registration? Find(AttendeeId attendee) => People.GetValueOrDefault(attendee.Value);

    public Registration? Of(Actor? who) => AttendeeId.Of(who) is { } attendee ? Find(attendee) : null;

    public Poll? FindPoll(int number) => Polls.FirstOrDefault(poll => poll.Number == number);

    /// <summary>From 1.</summary>
    public int PlaceInLine(Registration one) => Waiting.IndexOf(one.Registered.Version) + 1;

    public BriefingPhase PhaseAt(DateTimeOffset time)
    {
        if (CalledOffFor is not null)
            return BriefingPhase.CalledOff;
        if (HasEnded || time >= Plan!.Ends + Overtime)
            return BriefingPhase.Over;
        if (time >= Plan.Starts)
            return BriefingPhase.Live;
        return time >= Plan.Starts.AddHours(-1) ? BriefingPhase.Soon : BriefingPhase.Coming;
    }

    internal BriefingView After(BriefingEvent happened, Change now) => happened switch
    {
        BriefingEvent.Announced e => this with { Plan = e.Plan, Changed = now },
        BriefingEvent.Renamed e => Renaming.Apply(this, e),
        BriefingEvent.CalledOff e => this with { CalledOffFor = e.Reason, Changed = now },
        BriefingEvent.Registered e => Register(e, now),
        BriefingEvent.Described e => With(e.Attendee, one => one with { Particulars = e.Particulars, Likeness = e.Particulars.Likeness }),
        BriefingEvent.Canceled e => Book(Find(e.Attendee)! with { Booking = Booking.Canceled, Changed = now, Moderates = false }),
        BriefingEvent.Released e => After(new BriefingEvent.Canceled(e.Attendee), now)
            .With(e.Attendee, one => one with { IsReleased = true }),
        BriefingEvent.MovedUp e => Book(Find(e.Attendee)! with { Booking = Booking.Confirmed, Changed = now }),
        BriefingEvent.Reached => this,
        BriefingEvent.ModeratorSet e => With(e.Attendee, one => one with { Moderates = e.Moderates }),
        BriefingEvent.Asked e => Ask(Find(e.Attendee)!, e.Words),
        BriefingEvent.VotedUp e => With(e.Attendee, one => one with { VotedFor = one.VotedFor.Add(e.Question) })
            .With(Questions[e.Question - 1] with { Votes = Questions[e.Question - 1].Votes + 1 }),
        BriefingEvent.Handled e => With(Questions[e.Question - 1] with { Topic = e.Topic, Answer = e.Answer, IsHidden = e.IsHidden }),
        BriefingEvent.PollAdded e => Add(Poll.Of(PollsAdded + 1, e.Words, e.Choices)),
        BriefingEvent.PollEdited e => With(Poll.Of(e.Poll, e.Words, e.Choices)),
        BriefingEvent.PollRemoved e => this with { Polls = Polls.RemoveAll(poll => poll.Number == e.Poll) },
        BriefingEvent.PollSet e => With(FindPoll(e.Poll)! with { IsOpen = e.IsOpen }),
        BriefingEvent.PollAnswered e => Answer(FindPoll(e.Poll)!, e),
        BriefingEvent.FloorGiven e => this with { Speaking = e.Speaker },
        BriefingEvent.Shared e => this with { Links = Links.RemoveAll(link => link.Address == e.Link.Address).Add(e.Link) },
        BriefingEvent.Unshared e => this with { Links = Links.RemoveAll(link => link.Address == e.Address) },
        BriefingEvent.Attended e => e.Attendees.Aggregate(this with { Counted = Counted.With(e.Minute) },
            (view, attendee) => view.With(attendee, one => one with { Minutes = one.Minutes + 1, LastMinute = e.Minute })),
        BriefingEvent.OutageCredited e => e.Attendees.Aggregate(this, (view, attendee) =>
            view.With(attendee, one => one with { Minutes = one.Minutes + e.Minutes, LastMinute = e.LastMinute })),
        BriefingEvent.MinutesCorrected e => With(e.Attendee, one => one with { Minutes = e.Minutes, AreMinutesCorrected = true }),
        BriefingEvent.PollsCorrected e => With(e.Attendee, one => one with { CorrectedPolls = e.Polls }),
        BriefingEvent.CertificateIssued e => With(e.Attendee, one => one with { CertificateNumber = e.Number }),
        BriefingEvent.Ended => this with { HasEnded = true },
        BriefingEvent.RecapPublished e => this with { Recap = e.Recap },
    };

    private static ImmutableSortedDictionary<string, T> ByName<T>() => ImmutableSortedDictionary.Create<string, T>(StringComparer.Ordinal);

    /// <summary>Who registers again keeps their votes, which are still counted.</summary>
    private BriefingView Register(BriefingEvent.Registered e, Change now)
    {
        var booking = e.HasPlace ? Booking.Confirmed : Booking.Waiting;
        var one = Find(e.Attendee) is { } before
            ? before with { Particulars = e.Particulars, Booking = booking, Registered = now, Changed = now }
            : new(e.Attendee, e.Particulars, booking, now, now);
        return Book(one with { Likeness = e.Particulars.Likeness, IsReleased = false });
    }

    private BriefingView Book(Registration one)
    {
        var (partner, turn) = (one.Particulars.Partner, one.Registered.Version);
        var more = (one.HasPlace ? 1 : 0) - (Find(one.Attendee) is { HasPlace: true } ? 1 : 0);
        return this with
        {
            People = People.SetItem(one.Attendee.Value, one),
            Taken = Taken.SetItem(partner, Taken.GetValueOrDefault(partner) + more),
            Waiting = one.Booking == Booking.Waiting ? Waiting.Add(turn) : Waiting.Remove(turn),
        };
    }

    private BriefingView Ask(Registration by, string words)
    {
        var question = new Question(Questions.Length + 1, words, $"{by.Particulars.Name}, {by.Particulars.Organization}", 0, "", "", false);
        return With(by.Attendee, one => one with { QuestionsAsked = one.QuestionsAsked + 1 }) with { Questions = Questions.Add(question) };
    }

    private BriefingView Add(Poll poll) => this with { Polls = Polls.Add(poll), PollsAdded = poll.Number };

    private BriefingView Answer(Poll poll, BriefingEvent.PollAnswered e)
    {
        var hasAnswered = Find(e.Attendee)!.PollAnswers.TryGetValue(e.Poll, out var before);
        return With(poll.Recounted(hasAnswered ? [before] : [], [e.Choice]))
            .With(e.Attendee, one => one with { PollAnswers = one.PollAnswers.SetItem(e.Poll, e.Choice) });
    }

    private BriefingView With(AttendeeId attendee, Func<Registration, Registration> change) =>
        this with { People = People.SetItem(attendee.Value, change(People[attendee.Value])) };

    private BriefingView With(Question question) => this with { Questions = Questions.SetItem(question.Number - 1, question) };

    private BriefingView With(Poll poll) => this with { Polls = [.. Polls.Select(one => one.Number == poll.Number ? poll : one)] };
}
