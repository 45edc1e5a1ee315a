using System.Text.Json.Serialization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Meetings;

public closed partial record MeetingCommand
{
    [Kind("meetings.schedule")]
    public sealed record Schedule(GroupId Group, string Title, bool IsSpecial, DateTimeOffset Starts, Place Place) : MeetingCommand;

    /// <summary>Another title, time or place.</summary>
    [Kind("meetings.rearrange")]
    public sealed record Rearrange(string Title, DateTimeOffset Starts, Place Place) : MeetingCommand
    {
        /// <summary>The <see cref="Outline"/> of what its writer saw. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }

        /// <summary>What the form holds, one part on each line.</summary>
        public static string Outline(string title, DateTimeOffset starts, Place place)
        {
            string[] parts =
            [
                title, California.DateAndTime(starts), place.Address, place.Room, place.Video, place.Telephone,
                place.HasCaptions ? "Captions are provided" : "",
            ];
            return string.Join('\n', parts.Where(part => part.Length > 0));
        }
    }

    [Kind("meetings.cancel")]
    public sealed record Cancel(string Reason) : MeetingCommand;

    [Kind("meetings.add-item")]
    public sealed record AddItem(ItemText Item) : MeetingCommand
    {
        /// <summary>What brought it here, where the docket places it: an item of the same source is brought up to date instead.</summary>
        public string? Source { get; init; }
    }

    /// <summary>
    /// Adds the items that the agenda doesn't have yet, all or none: Opening before the business that is there, and Closing after it.
    /// </summary>
    [Kind("meetings.add-items")]
    public sealed record AddItems(ImmutableArray<ItemText> Opening, ImmutableArray<ItemText> Closing) : MeetingCommand
    {
        /// <summary>Both lists in order. A program may leave either out.</summary>
        public ImmutableArray<ItemText> All() => [.. Opening.IsDefault ? [] : Opening, .. Closing.IsDefault ? [] : Closing];
    }

    /// <summary>
    /// What the docket placed reads otherwise now: what it rested on stands no more. Nothing happens where it is gone from the agenda or
    /// done.
    /// </summary>
    [Kind("meetings.revise-item")]
    public sealed record ReviseItem(string Source, ItemText To) : MeetingCommand;

    [Kind("meetings.change-item")]
    public sealed record ChangeItem(int Item, ItemText To) : MeetingCommand
    {
        /// <summary><see cref="ItemText.Outline"/> as its writer saw it. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }

    /// <summary>Puts an item at another place of the agenda, from 1.</summary>
    [Kind("meetings.move-item")]
    public sealed record MoveItem(int Item, int Place) : MeetingCommand;

    [Kind("meetings.remove-item")]
    public sealed record RemoveItem(int Item) : MeetingCommand;

    /// <summary>Puts a removed item back as it was last posted, so that it keeps its number and its notice.</summary>
    [Kind("meetings.restore-item")]
    public sealed record RestoreItem(int Item) : MeetingCommand;

    /// <summary>The docket has put what has this source on another agenda; only the hub's own rule asks so.</summary>
    [Kind("meetings.remove-placed-item")]
    public sealed record RemovePlacedItem(string Source) : MeetingCommand;

    /// <summary>Puts an item that has not been called off to a later meeting of the same group.</summary>
    [Kind("meetings.table-item")]
    public sealed record TableItem(int Item, MeetingId To) : MeetingCommand;

    /// <summary>Takes over what another meeting tabled to this one; only the hub's own rule asks so.</summary>
    [Kind("meetings.take-over")]
    public sealed record TakeOver(MeetingId From, AgendaItem Item, Byline By) : MeetingCommand
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsPostponed { get; init; }
    }

    /// <summary>The vote that postponed an item to this meeting is void; only the hub's own rule asks so.</summary>
    [Kind("meetings.hand-back")]
    public sealed record HandBack(MeetingId From, int Item) : MeetingCommand
    {
        /// <summary>The proposed motions that came with it. Any that joined it here stay.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<DebatedMotion>? Motions { get; init; }

        /// <summary>Its source, in case it has left this agenda and come back under another number.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Source { get; init; }
    }

    /// <summary>A measure on the agenda has another number; by the hub's rule alone.</summary>
    [Kind("meetings.follow-measure")]
    public sealed record FollowMeasure(BillId From, BillId To) : MeetingCommand;

    /// <summary>Publishes the agenda as it stands; after a change, as the next revision.</summary>
    [Kind("meetings.post-agenda")]
    public sealed record PostAgenda : MeetingCommand
    {
        /// <summary>The chair and vice chairs, for the agenda to name. Whoever holds neither office is left out.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<MemberId>? Officers { get; init; }
    }

    /// <summary>Puts a file that was uploaded to this meeting on an item. The public gets a public one with the next posting.</summary>
    [Kind("meetings.attach-file")]
    public sealed record AttachFile(int Item, ItemFile File) : MeetingCommand;

    /// <summary>Renames a file, or says whether it is a staff report.</summary>
    [Kind("meetings.change-file")]
    public sealed record ChangeFile(int Item, string Hash, string Name, bool IsReport) : MeetingCommand;

    /// <summary>
    /// Puts an uploaded file in the place of the one with this hash. It is a staff report if that was, and public only if both are.
    /// </summary>
    [Kind("meetings.replace-file")]
    public sealed record ReplaceFile(int Item, string Hash, ItemFile File) : MeetingCommand;

    /// <summary>Moves a file to just before the one whose hash is Before, or last if that is empty. Staff reports stay first.</summary>
    [Kind("meetings.move-file")]
    public sealed record MoveFile(int Item, string Hash, string Before) : MeetingCommand;

    /// <summary>The public gets the file with the next posting.</summary>
    [Kind("meetings.make-file-public")]
    public sealed record MakeFilePublic(int Item, string Hash) : MeetingCommand;

    /// <summary>Makes a file members-only on every item and every posted agenda, at once, also after the meeting.</summary>
    [Kind("meetings.withdraw-file")]
    public sealed record WithdrawFile(string Hash) : MeetingCommand;

    /// <summary>An agenda that was posted with the file as public keeps it.</summary>
    [Kind("meetings.remove-file")]
    public sealed record RemoveFile(int Item, string Hash) : MeetingCommand;

    /// <summary>A seat's holder answers for the start that they were shown. "Not coming" sends regrets.</summary>
    [Kind("meetings.answer-invitation")]
    public sealed record AnswerInvitation(Rsvp Answer, DateTimeOffset Starts) : MeetingCommand;

    /// <summary>From a person, it asks those who haven't answered. The hub sends it by itself to all who may come.</summary>
    [Kind("meetings.send-reminder")]
    public sealed record SendReminder(DateTimeOffset Starts) : MeetingCommand;

    /// <summary>Asks the group's members, in one email, for the stances that they haven't taken in these discussions.</summary>
    [Kind("meetings.ask-for-stances")]
    public sealed record AskForStances(ImmutableArray<Threads.ThreadId> Discussions, bool IsReminder) : MeetingCommand;

    /// <summary>Excuses a seat's holder from this meeting, until its minutes are approved. It changes no quorum.</summary>
    [Kind("meetings.excuse")]
    public sealed record Excuse(MemberId Seat) : MeetingCommand;

    [Kind("meetings.undo-excuse")]
    public sealed record UndoExcuse(MemberId Seat) : MeetingCommand;
}

/// <summary>A voting member's answer to the invitation.</summary>
public enum Rsvp
{
    Undecided = 0,
    Coming = 1,
    NotComing = 2,
}
