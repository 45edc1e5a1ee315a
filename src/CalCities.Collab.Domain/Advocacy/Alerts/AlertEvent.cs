using System.Text.Json.Serialization;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Hearings;
using CalCities.Collab.Legislators;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Alerts;

/// <summary>Everything that can have happened to the action alerts on a measure. Kinds are added, never changed: the log keeps them for ever.</summary>
public closed record AlertEvent
{
    /// <summary>Which of the measure's alerts it happened to.</summary>
    public int AlertNumber() => this switch
    {
        Called e => e.Alert,
        Reworded e => e.Alert,
        DeadlineSet e => e.Alert,
        CallReported e => e.Alert,
        CallTakenBack e => e.Alert,
        Voted e => e.Alert,
        Answered e => e.Alert,
        AnswerTakenBack e => e.Alert,
        Ended e => e.Alert,
        Reopened e => e.Alert,
    };

    /// <summary>Whether its actor says what they did, or takes that back.</summary>
    public bool IsAnswer() => this is Answered or AnswerTakenBack or CallReported or CallTakenBack;

    /// <summary>Number as it reads ("AB 831"); Words: the position in force that it speaks for; To and Members: who is asked, as chosen and one by one.</summary>
    [Kind("alerts.called.v1")]
    public sealed record Called(int Alert, string Number, MotionWords Words, string Ask, DateTimeOffset Due, ImmutableArray<string> To, ImmutableArray<AskedMember> Members, Byline By) : AlertEvent
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public CallScript? Script { get; init; }

        /// <summary>Staff's own subject for its page and email.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Subject { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public RequestedLetter? Letter { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public HearingId? Hearing { get; init; }

        /// <summary>Where the bill was then.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public BillStage? Stage { get; init; }

        public string InWords => Collab.Alerts.Alert.InWords(Due, Ask);
    }

    [Kind("alerts.reworded.v1")]
    public sealed record Reworded(int Alert, string Ask, string Points, Byline By) : AlertEvent
    {
        /// <summary>Null where it stays as it was, and empty where it is removed.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Subject { get; init; }
    }

    [Kind("alerts.deadline-set.v1")]
    public sealed record DeadlineSet(int Alert, DateTimeOffset Due, Byline By) : AlertEvent;

    /// <summary>It also answers the alert with Called.</summary>
    [Kind("alerts.call-reported.v1")]
    public sealed record CallReported(int Alert, LegislatorId Legislator, Heard Heard, string Note, Byline By) : AlertEvent, ISigned
    {
        /// <summary>The id of their city, where its name doesn't tell it.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public CityId? Home { get; init; }

        /// <summary>The position that they spoke for, where their city had recorded another than the alert's.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public MotionWords? Own { get; init; }
    }

    /// <param name="IsUnanswered">That call was the member's only answer to the alert.</param>
    [Kind("alerts.call-taken-back.v1")]
    public sealed record CallTakenBack(int Alert, LegislatorId Legislator, bool IsUnanswered) : AlertEvent;

    /// <param name="Changed">The legislators whose vote is new, or another than was recorded before.</param>
    [Kind("alerts.voted.v1")]
    public sealed record Voted(int Alert, CallResult Result, ImmutableArray<LegislatorId> Changed) : AlertEvent;

    [Kind("alerts.answered.v1")]
    public sealed record Answered(int Alert, AlertAnswer Done, Byline By) : AlertEvent, ISigned
    {
        /// <inheritdoc cref="CallReported.Own"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public MotionWords? Own { get; init; }

        /// <inheritdoc cref="CallReported.Home"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public CityId? Home { get; init; }
    }

    [Kind("alerts.answer-taken-back.v1")]
    public sealed record AnswerTakenBack(int Alert, Byline By) : AlertEvent, ISigned
    {
        /// <inheritdoc cref="CallReported.Home"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public CityId? Home { get; init; }
    }

    /// <summary>By: null where the hub's own rule ended it.</summary>
    [Kind("alerts.ended.v1")]
    public sealed record Ended(int Alert, AlertEnd Why, Byline? By) : AlertEvent
    {
        /// <summary>The hearing whose result ended it.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public HearingId? Hearing { get; init; }
    }

    /// <summary>The result that had ended it was taken back.</summary>
    [Kind("alerts.reopened.v1")]
    public sealed record Reopened(int Alert) : AlertEvent;
}

/// <summary>Why nobody is asked any more.</summary>
public enum AlertEnd
{
    Withdrawn = 0,
    /// <summary>The position that it spoke for is not in force any more, or its body would not reaffirm it.</summary>
    PositionChanged = 1,
    /// <summary>The measure qualified for the ballot: the league asks nobody to act on it (Gov. Code 54964).</summary>
    OnBallot = 2,
    /// <summary>The measure was chaptered, vetoed or died, or its session ended.</summary>
    MeasureEnded = 3,
    /// <summary>The measure was made another one ("gut and amend"): nobody is asked to act on what it was about.</summary>
    Replaced = 4,
    /// <summary>The vote that the calls were about has been taken.</summary>
    Voted = 5,
    /// <summary>The measure goes on under another number.</summary>
    Renumbered = 6,
    /// <summary>A hearing's result settled what it was about.</summary>
    Decided = 7,
    /// <summary>The bill left that committee or floor, or stopped.</summary>
    MovedOn = 8,
}
