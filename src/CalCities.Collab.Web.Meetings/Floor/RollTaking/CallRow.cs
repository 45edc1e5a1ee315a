using CalCities.Collab.Design.Seats;
using CalCities.Collab.Meetings.Floor.Panels;

namespace CalCities.Collab.Meetings.Floor.RollTaking;

/// <summary>Where a seat stands in a roll call. roll-call.js reads these names from the rows.</summary>
internal enum CallState
{
    FirstCall,
    SecondCall,

    /// <summary>It has a ballot that the clerk may replace, or may have one: a hidden tally doesn't tell.</summary>
    Entered,

    /// <summary>It needs no entry: the member voted on a device, is marked as silent, or votes only in a tie.</summary>
    Settled,

    /// <summary>Absent or recused.</summary>
    Out,
}

/// <summary>A row of the clerk's grid. Equal rows are not drawn again.</summary>
internal sealed record CallRow(MemberId Seat, string Name, CallState State, Choice? Choice, string Note)
{
    /// <summary>The last entry for this row that the hub has answered.</summary>
    public string? LastAnsweredPressId { get; init; }

    public bool IsRefused { get; init; }

    /// <summary>A remote member who is awaited and has the meeting's page open.</summary>
    public bool CanVoteOnDevice { get; init; }

    /// <summary>Its vote and its note, as the row says them.</summary>
    public string Status => Choice is { } cast ? $"{MeetingWords.Of(cast)}{(Note.Length > 0 ? ", " : "")}{Note}" : Note;

    /// <summary>The note below its name. A ballot has its mark, so only one that was entered needs a word.</summary>
    public string ShownNote => Choice is null || IsRefused ? Status : State == CallState.Entered ? "entered" : "";

    /// <summary>Null for a seat that takes no part in the vote.</summary>
    public SeatKind? Mark => (Choice, State) switch
    {
        (null, CallState.Out) => null,
        (null, CallState.Entered) => SeatKind.Voted,
        _ => Choice.ToSeat(),
    };

    /// <summary>Entered: what this page entered for the seat, which is all it knows of a ballot while the tally is hidden.</summary>
    public static CallRow Of(Room room, MeetingSeat seat, bool isAwaited, Choice? entered)
    {
        var (session, vote, holder) = (room.Session!, room.Session!.Vote!, seat.Holder);
        var row = new CallRow(holder, room.NameOf(seat), CallState.Settled, Choice: null, Note: "");
        var ballot = room.View.BallotOf(vote.Vote, holder);
        if (session.IsOut(seat))
            return row with { State = CallState.Out, Note = "recused" };
        if (!seat.IsPresent)
            return row with { State = CallState.Out, Choice = ballot?.Choice, Note = SharedRoll.Where(seat, room) };
        if (isAwaited && vote.Unanswered.Contains(holder))
            return row with { State = CallState.SecondCall, Note = "second call" };
        if (isAwaited && seat.IsRemote && room.IsConnected(seat))
            return row with { State = CallState.FirstCall, Note = "remote", CanVoteOnDevice = true };
        if (isAwaited)
            return row with { State = CallState.FirstCall, Note = seat.IsRemote ? "offline" : "" };
        if (ballot is { IsEntered: true })
            return row with { State = CallState.Entered, Choice = ballot.Choice };
        if (ballot is not null)
            return row with { Choice = ballot.Choice, Note = seat.Occupant == room.Me ? "your vote" : "phone" };
        if (vote.Silent.TryGetValue(holder.Value, out var silence))
            return row with { Note = silence == Silence.NotVoting ? "not voting" : "unreachable" };
        if (room.View.IsTallyHidden && entered is not null)
            return row with { State = CallState.Entered, Choice = entered, Note = "your entry" };
        if (Teller.OnlyBreaksTies(session, vote, seat))
            return row with { Note = "only in a tie" };
        return room.View.IsTallyHidden
            ? row with { State = CallState.Entered, Note = "accounted for" }
            : row with { Note = "seat has voted" };
    }
}
