using System.Text.Json.Serialization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;
using CalCities.Collab.Legislators;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Alerts;

/// <summary>Everything that can be asked of the action alerts on a measure.</summary>
public closed record AlertCommand : ICommand
{
    ImmutableArray<StreamId> ICommand.NeedsFor(StreamId to) => this switch
    {
        Call c => [new BillId(to.Key).Stream, PositionId.Of(new(to.Key)).Stream, .. StreamOf(c.Hearing)],
        Review c => [new BillId(to.Key).Stream, PositionId.Of(new(to.Key)).Stream, .. StreamOf(c.Hearing)],
        SetDeadline c => StreamOf(c.Hearing),
        Answer or ReportCall => [new BillId(to.Key).Stream],
        NoteVote => [LegislatureId.California.Stream],
        _ => [],
    };

    Pace ICommand.Pace => this is Call ? Pace.Writing : Pace.Ordinary;

    private static ImmutableArray<StreamId> StreamOf(HearingId? hearing) => hearing is { IsWellFormed: true } id ? [id.Stream] : [];

    /// <summary>Asks these people to act until an instant. To: what staff chose them by ("Sacramento Valley", "Davis").</summary>
    [Kind("alerts.call")]
    public sealed record Call(string Ask, DateTimeOffset Due, ImmutableArray<string> To, ImmutableArray<AskedMember> Members) : AlertCommand
    {
        /// <summary>Set where each is asked to call their own legislators.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public CallScript? Script { get; init; }

        /// <summary>Staff's own subject for its page and email.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Subject { get; init; }

        /// <summary>Set where each city is asked for a letter.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public RequestedLetter? Letter { get; init; }

        /// <summary>The hearing at which that body votes, if one is set.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public HearingId? Hearing { get; init; }
    }

    /// <summary>Corrects what an open alert asks, and its talking points if it has a script.</summary>
    [Kind("alerts.reword")]
    public sealed record Reword(int Alert, string Ask, string Points) : AlertCommand
    {
        /// <summary>Null leaves the subject as it is, and empty removes it.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Subject { get; init; }

        /// <summary>The <see cref="Alerts.Alert.Wording"/> that its writer saw. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }

    /// <summary>Corrects an open alert's deadline. Everyone who was asked is told.</summary>
    [Kind("alerts.set-deadline")]
    public sealed record SetDeadline(int Alert, DateTimeOffset Due) : AlertCommand
    {
        /// <inheritdoc cref="Call.Hearing"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public HearingId? Hearing { get; init; }

        /// <summary>The deadline that its writer saw, in words. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }

    /// <summary>"I called", with what they heard. The latest report on a legislator counts.</summary>
    [Kind("alerts.report-call")]
    public sealed record ReportCall(int Alert, LegislatorId Legislator, Heard Heard, string Note) : AlertCommand;

    [Kind("alerts.take-back-call")]
    public sealed record TakeBackCall(int Alert, LegislatorId Legislator) : AlertCommand;

    /// <summary>The Legislature has voted on the bill. By the hub's rule alone.</summary>
    [Kind("alerts.note-vote")]
    public sealed record NoteVote(RollCall RollCall) : AlertCommand;

    /// <summary>What the member did; the latest word counts.</summary>
    [Kind("alerts.answer")]
    public sealed record Answer(int Alert, AlertAnswer Done) : AlertCommand;

    [Kind("alerts.take-back-answer")]
    public sealed record TakeBackAnswer(int Alert) : AlertCommand;

    [Kind("alerts.withdraw")]
    public sealed record Withdraw(int Alert) : AlertCommand;

    /// <summary>The measure or its position has moved: what no longer speaks for it ends. By the hub's rule alone.</summary>
    [Kind("alerts.review")]
    public sealed record Review(bool HasEnded) : AlertCommand
    {
        /// <summary>The hearing whose result has changed, if that is the occasion.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public HearingId? Hearing { get; init; }
    }
}

/// <summary>Who is to get the letter that an alert asks for.</summary>
/// <param name="Body">As in <see cref="CityRequest.Body"/>.</param>
/// <param name="To">As it reads in a sentence: "the Senate Housing Committee".</param>
public sealed record RequestedLetter(string Body, string To);

/// <summary>Someone who is asked, and the division that their city belongs to; empty for the league's own people.</summary>
public sealed record AskedMember(MemberId Member, string Division)
{
    /// <summary>Whom they are asked to call; null in an alert without a script.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<CallTarget>? Calls { get; init; }
}

/// <summary>What someone did who was asked to act.</summary>
public enum AlertAnswer
{
    /// <summary>The city sent a letter that was not written in the hub.</summary>
    LetterSent = 0,
    Called = 1,
    Met = 2,
    Cannot = 3,
}
