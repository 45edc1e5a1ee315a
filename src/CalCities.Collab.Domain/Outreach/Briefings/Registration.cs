using System.Collections.Immutable;

namespace CalCities.Collab.Briefings;

[GenerateSerializer, Alias("briefings.booking")]
public enum Booking
{
    Confirmed = 0,
    Waiting = 1,
    Canceled = 2,
}

/// <summary>The version and time of the event that last changed what a calendar shows.</summary>
[GenerateSerializer, Immutable, Alias("briefings.change")]
public sealed record Change(long Version, DateTimeOffset At);

/// <summary>One person's whole part in a briefing. Registered.Version is their turn on the waiting list.</summary>
[GenerateSerializer, Immutable, Alias("briefings.registration")]
public sealed record Registration(AttendeeId Attendee, Particulars Particulars, Booking Booking, Change Registered, Change Changed)
{
    /// <summary>That of the particulars, kept since each newcomer is compared with everyone.</summary>
    [Id(0)] public string Likeness { get; init; } = "";

    [Id(1)] public bool Moderates { get; init; }

    [Id(2)] public int QuestionsAsked { get; init; }

    [Id(3)] public ImmutableArray<int> VotedFor { get; init; } = [];

    /// <summary>The choice by poll.</summary>
    [Id(4)] public ImmutableSortedDictionary<int, int> PollAnswers { get; init; } = ImmutableSortedDictionary<int, int>.Empty;

    [Id(5)] public int Minutes { get; init; }

    [Id(6)] public long LastMinute { get; init; }

    [Id(7)] public bool AreMinutesCorrected { get; init; }

    /// <summary>Canceled because the member was suspended, not by anyone's choice.</summary>
    [Id(8)] public bool IsReleased { get; init; }

    /// <summary>How many polls they answered, where staff have entered that afterward.</summary>
    [Id(9)] public int? CorrectedPolls { get; init; }

    /// <summary>Null until their certificate is first opened.</summary>
    [Id(10)] public string? CertificateNumber { get; init; }

    public bool HasPlace => Booking == Booking.Confirmed;

    public bool HasAttended => HasPlace && Minutes > 0;

    public int PollsAnswered => CorrectedPolls ?? PollAnswers.Count;
}
