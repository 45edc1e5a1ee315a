using System.Text.Json.Serialization;

namespace CalCities.Collab.Meetings.Floor.RollTaking;

/// <summary>What the clerk can enter for a name that is called.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<CalledAnswer>))]
public enum CalledAnswer
{
    Yes,
    No,
    Abstain,
    NoAnswer,
    NotVoting,
    Unreachable,
}

/// <summary>
/// One key or press in the grid, bound in the browser to the vote, wording and seat that it showed (roll-call.js). Its id is its
/// command's, so it can be sent again.
/// </summary>
public sealed record RollEntry(string Id, int Vote, int Wording, string Seat, CalledAnswer Answer)
{
    /// <summary>The row showed an entered ballot, which this one may replace.</summary>
    public bool Replaces { get; init; }

    /// <summary>It takes that answer out.</summary>
    public bool Removes { get; init; }

    /// <summary>The id of the entry that it undoes, if any.</summary>
    public string? Undoes { get; init; }

    /// <inheritdoc cref="PressKnowledge.Seen"/>
    public long Seen { get; init; }

    /// <inheritdoc cref="PressKnowledge.Earlier"/>
    public string[]? Earlier { get; init; }

    internal MemberId Holder => new(Seat);

    internal Choice? Ballot => Answer switch
    {
        CalledAnswer.Yes => Choice.Yes,
        CalledAnswer.No => Choice.No,
        CalledAnswer.Abstain => Choice.Abstain,
        _ => null,
    };

    internal string Words => Undoes is null ? WordsOf(Answer) : "Undo";

    internal static string WordsOf(CalledAnswer answer) => answer switch
    {
        CalledAnswer.NoAnswer => "No answer",
        CalledAnswer.NotVoting => "Not voting",
        _ => answer.ToString(),
    };

    internal MeetingCommand ToCommand()
    {
        if (Ballot is { } choice && Removes)
            return new MeetingCommand.TakeOutBallot(Vote, Holder, choice);
        if (Ballot is { } entered)
            return new MeetingCommand.EnterBallot(Vote, Holder, entered, Wording, Replaces) { Knew = new(Seen, [.. Earlier ?? []]) };
        if (Removes)
            return new MeetingCommand.TakeBackSilence(Vote, Holder);
        if (Answer == CalledAnswer.NoAnswer)
            return new MeetingCommand.CallAgain(Vote, Holder);
        return new MeetingCommand.MarkSilent(Vote, Holder, Answer == CalledAnswer.NotVoting ? Silence.NotVoting : Silence.Unreachable);
    }
}
