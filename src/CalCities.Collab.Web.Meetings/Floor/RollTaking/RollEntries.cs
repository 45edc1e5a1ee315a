using CalCities.Collab.Live.Presses;

namespace CalCities.Collab.Meetings.Floor.RollTaking;

/// <summary>An entry on a roll call that the hub refused.</summary>
/// <param name="Words">What was entered, such as "Yes" or "Undo".</param>
internal sealed record RefusedEntry(int Vote, MemberId Seat, string Words, string Why);

/// <summary>The outcomes of what the clerk entered on this page during roll calls, for <see cref="CallingRoll"/> to show.</summary>
public sealed class RollEntries
{
    /// <summary>
    /// The id of each seat's last answered press. It is put on the row, so that roll-call.js stops showing it as waiting.
    /// </summary>
    private readonly Dictionary<(int VoteNumber, MemberId Seat), string?> lastPressIds = [];

    /// <summary>While the tally is hidden, the page knows a seat's ballot only from having entered it.</summary>
    private readonly Dictionary<(int VoteNumber, MemberId Seat), Choice?> enteredChoices = [];

    private readonly List<RefusedEntry> refused = [];
    private int currentVoteNumber;

    /// <summary>A refusal outlasts its vote, so that the clerk sees an entry that arrived after the close.</summary>
    internal IReadOnlyList<RefusedEntry> Refused => refused;

    /// <summary>Notes the outcome of a press. A press that isn't an entry on the roll is ignored.</summary>
    public void Note(AnsweredPress answered)
    {
        if (Describe(answered.Command) is not { } entry)
            return;

        var (vote, seat, words) = entry;
        lastPressIds[(vote, seat)] = answered.Press.Id;
        refused.RemoveAll(earlier => earlier.Vote == vote && earlier.Seat == seat);

        if (answered.Refusal is null)
        {
            // A ballot sets the seat's choice, and any other entry clears the choice.
            var ballot = answered.Command as MeetingCommand.EnterBallot;
            enteredChoices[(vote, seat)] = ballot?.Choice;
        }
        else
        {
            // NothingToUndo means that the entry itself was refused, so its undo needs no message.
            if (answered.Refusal == PressRefusals.NothingToUndo)
                return;

            var shownWords = answered.Press.Undoes is null ? words : "Undo";
            refused.Add(new RefusedEntry(vote, seat, shownWords, Why: answered.Refusal.Sentence));
        }
    }

    public void ForgetRefusalsOnNewRollCall(Room room)
    {
        if (room.RollCallToEnter is not { } rollCall || rollCall.Vote == currentVoteNumber)
            return;

        currentVoteNumber = rollCall.Vote;
        refused.Clear();
    }

    internal void DismissRefusals() => refused.Clear();

    /// <summary>The rows of the clerk's grid, in the order of the roll.</summary>
    internal List<CallRow> Rows(Room room, int vote)
    {
        var seatsStillToCall = room.View.Awaited.ToHashSet();
        return [.. SharedRoll.Of(room).Seats.Select(seat => Row(room, vote, seat, isAwaited: seatsStillToCall.Contains(seat.Holder)))];
    }

    private CallRow Row(Room room, int vote, MeetingSeat seat, bool isAwaited)
    {
        var key = (vote, seat.Holder);
        var row = CallRow.Of(room, seat, isAwaited, enteredChoices.GetValueOrDefault(key));
        row = row with { LastAnsweredPressId = lastPressIds.GetValueOrDefault(key) };

        var refusedEntry = refused.Find(entry => entry.Vote == vote && entry.Seat == seat.Holder);
        return refusedEntry is null ? row : row with { IsRefused = true, Note = $"{refusedEntry.Words} not recorded" };
    }

    private static (int VoteNumber, MemberId Seat, string Words)? Describe(ICommand command) => command switch
    {
        MeetingCommand.EnterBallot entry => (entry.Vote, entry.Seat, MeetingWords.Of(entry.Choice)),
        MeetingCommand.CallAgain entry => (entry.Vote, entry.Seat, "No answer"),
        MeetingCommand.MarkSilent entry => (entry.Vote, entry.Seat, "Not voting"),
        MeetingCommand.TakeOutBallot entry => (entry.Vote, entry.Seat, "Undo"),
        MeetingCommand.TakeBackSilence entry => (entry.Vote, entry.Seat, "Undo"),
        _ => null,
    };
}
