using System.Collections.Frozen;
using CalCities.Collab.Elections;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Presses;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.Actions;
using CalCities.Collab.Meetings.Floor.Chairing;
using CalCities.Collab.Meetings.Floor.RollTaking;
using CalCities.Collab.Meetings.Preparing.Agenda;

namespace CalCities.Collab.Meetings;

/// <summary>All that a meeting's page shows beside the meeting's own view. Null: it has not been read, or is not for this viewer.</summary>
/// <param name="IsBrowserConnected">False while the browser is off the line, so that all is drawn anew when it is back.</param>
internal sealed record MeetingSources(Viewer Viewer, LiveState State, bool IsBrowserConnected)
{
    public SeatNames? Roster { get; init; }

    public MeetingList? Meetings { get; init; }

    public ElectionList? Elections { get; init; }

    /// <summary>The same list for as long as none of them changes.</summary>
    public ImmutableList<MeetingView> EarlierMinutes { get; init; } = [];

    public PrivateNotes? PrivateNotes { get; init; }

    /// <summary>What those held at the time, since they change in place.</summary>
    public ImmutableDictionary<int, string>? PrivateNotesSnapshot { get; init; }
}

/// <summary>What one person sees of one meeting. <see cref="MeetingPage"/> passes it each new view, and draws it.</summary>
/// <param name="changed">Draws the page after a press.</param>
internal sealed class MeetingModel(MeetingId meeting, Func<CommandId, MeetingCommand, Task<Outcome>> execute, Action changed)
{
    private readonly MissedPresses missed = new();
    private readonly RollEntries entries = new();
    private MeetingSources? sources;

    public MeetingId Meeting => meeting;

    /// <summary>Null until the meeting is known.</summary>
    public Room? Room { get; private set; }

    /// <summary>The room as of its last change that was not a ballot or a connection. Most parts are drawn only for a new one.</summary>
    public Room? RoomIgnoringBallots { get; private set; }

    public Spoken? Spoken { get; private set; }

    public ActionRunner Actions { get; } = new(changed);

    public NotesDraft MinutesNotes { get; } = new();

    /// <summary>False if nothing that the page shows has changed, as when only guests came or went.</summary>
    public bool Show(MeetingView view, MeetingSources now, ImmutableArray<PresenceSignal> presence, DateTimeOffset time)
    {
        var connected = view.Session is { } session ? SharedRoll.Connected(session.Roll, presence) : FrozenSet<string>.Empty;
        var hasOnlyNewBallots = Room is not null && now == sources && DiffersOnlyInBallots(view, Room.View);
        if (hasOnlyNewBallots && ReferenceEquals(view, Room!.View) && ReferenceEquals(connected, Room.Connected))
            return false;

        sources = now;
        Room = new(view, now.Viewer.Member, now.Viewer.Profile, time, now.Roster?.ByMember ?? SeatNames.None, connected, execute)
        {
            Divisions = now.Roster?.Divisions ?? SeatNames.None,
            Order = now.Roster?.Order ?? FrozenDictionary<string, int>.Empty,
            Officers = now.Roster?.Officers ?? [],
            GroupMeetings = now.Meetings?.Rows ?? [],
            OpenElections = [.. (now.Elections?.Rows ?? []).Where(row => row.Meeting == meeting.Value).Select(row => row.Title)],
            EarlierMinutes = now.EarlierMinutes,
            Notes = now.PrivateNotes,
            Actions = Actions,
            Missed = missed,
            Entries = entries,
        };
        RoomIgnoringBallots = hasOnlyNewBallots ? RoomIgnoringBallots : Room;
        Spoken = Spoken.After(Spoken, Room);
        Actions.Follow(Room);
        MinutesNotes.Follow(Room);
        missed.ForgetWhatIsSettled(view);
        entries.ForgetRefusalsOnNewRollCall(Room);
        return true;
    }

    /// <summary>Notes what came of a ballot, an objection or an entry on the roll. Pass the latest view to Show first.</summary>
    public void ShowPressOutcome(AnsweredPress answered)
    {
        if (Room is null)
            return;

        missed.RecordOutcome(answered.Command, answered.Refusal, Room.View);
        entries.Note(answered);
    }

    /// <summary>True if the two views differ in nothing but ballots.</summary>
    private static bool DiffersOnlyInBallots(MeetingView view, MeetingView before) =>
        view.LastNonTallyVersion == before.LastNonTallyVersion && view.Hidden.Length == before.Hidden.Length;
}
