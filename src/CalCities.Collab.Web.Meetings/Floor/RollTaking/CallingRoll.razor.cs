using CalCities.Collab.Live;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace CalCities.Collab.Meetings.Floor.RollTaking;

/// <summary>
/// Takes the entries that the browser has queued, in their order. It stays on the page between votes, so that an entry which arrives
/// after the close is refused in view of the clerk.
/// </summary>
public sealed partial class CallingRoll : ScriptComponent
{
    /// <summary>The names that fit on a laptop. A longer roll scrolls, and has a search.</summary>
    internal const int InSight = 45;

    private static readonly Refusal OwnVoteStays = new("OwnVoteStays", "Your own vote can only be changed. Enter the right one.");

    /// <summary>Whether each answered entry was recorded. A batch whose answer was lost comes again, and is not decided twice.</summary>
    private readonly Dictionary<string, bool> answered = new(StringComparer.Ordinal);

    private readonly Dictionary<(int Vote, MemberId Seat), string> lastAnswered = [];
    private readonly Dictionary<(int Vote, MemberId Seat), Choice?> entered = [];
    private readonly List<(RollEntry Entry, string Why)> refused = [];
    private ElementReference root;
    private bool isEntering, isNotLoaded;
    private int shown;

    [Parameter, EditorRequired] public required Room Room { get; set; }

    private BallotBox? Called => Room.RollCallToEnter;

    /// <summary>A clerk begins at the first name. A chair, whose members may all vote on their phones, begins with a tap on one.</summary>
    internal static bool BeginsAtOnce(Room room) =>
        room.RollCallToEnter is { } vote && (room.Role.IsClerkOrSecretary || vote.TakenOnPaper is not null);

    /// <summary>How many of the first entries are answered, with yes or no. The browser sends the rest again.</summary>
    [JSInvokable]
    public async Task<int> Enter(RollEntry[] entries)
    {
        if (isEntering)
            return 0;
        isEntering = true;
        try
        {
            var count = 0;
            while (count < entries.Length && await Answer(entries[count]))
                count++;
            return count;
        }
        finally
        {
            isEntering = false;
        }
    }

    protected override void OnParametersSet()
    {
        if (Called is not { } vote || vote.Vote == shown)
            return;
        shown = vote.Vote;
        refused.Clear();
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        try
        {
            await StartScript("./roll-call.js", "start", root, new { topic = Room.View.Meeting.Stream.ToString() });
        }
        catch (JSException)
        {
            isNotLoaded = true;
            StateHasChanged();
        }
    }

    private static CalledAnswer[] AnswersIn(BallotBox vote) =>
    [
        CalledAnswer.Yes, CalledAnswer.No, CalledAnswer.Abstain,
        vote.TakenOnPaper is null ? CalledAnswer.NoAnswer : CalledAnswer.NotVoting,
    ];

    private async Task<bool> Answer(RollEntry entry)
    {
        if (answered.ContainsKey(entry.Id))
            return true;
        var undoesNothing = entry.Undoes is { } undone && !answered.GetValueOrDefault(undone, true);
        var outcome = undoesNothing ? null
            : TakesOutOwn(entry) ? new Outcome.Refused(OwnVoteStays)
            : await Room.Execute(new(entry.Id), entry.ToCommand());
        var refusal = (outcome as Outcome.Refused)?.Refusal;
        if (outcome is Outcome.Unknown || refusal == KernelRefusals.TooFast)
            return false;

        answered[entry.Id] = outcome is Outcome.Recorded;
        lastAnswered[(entry.Vote, entry.Holder)] = entry.Id;
        refused.RemoveAll(one => (one.Entry.Vote, one.Entry.Seat) == (entry.Vote, entry.Seat));
        if (outcome is Outcome.Recorded)
            entered[(entry.Vote, entry.Holder)] = entry.Removes ? null : entry.Ballot;
        if (refusal is not null)
            refused.Add((entry, refusal.Sentence));
        StateHasChanged();
        return true;
    }

    private bool TakesOutOwn(RollEntry entry) =>
        entry is { Removes: true, Ballot: not null } && Called is { TakenOnPaper: null }
        && Room.Session!.Roll.SeatOf(Room.Me)?.Holder == entry.Holder;

    private List<CallRow> Rows(BallotBox vote)
    {
        var awaited = Room.View.Awaited.ToHashSet();
        var missed = refused.Where(one => one.Entry.Vote == vote.Vote).ToDictionary(one => one.Entry.Holder, one => one.Entry.Words);
        return [.. SharedRoll.Of(Room).Seats.Select(RowOf)];

        CallRow RowOf(MeetingSeat seat)
        {
            var key = (vote.Vote, seat.Holder);
            var row = CallRow.Of(Room, seat, awaited.Contains(seat.Holder), entered.GetValueOrDefault(key));
            row = row with { Answered = lastAnswered.GetValueOrDefault(key) };
            return missed.TryGetValue(seat.Holder, out var words) ? row with { IsRefused = true, Note = $"{words} not recorded" } : row;
        }
    }

    private string Named(IEnumerable<RollEntry> entries) =>
        string.Join("; ", entries.Select(entry => $"{entry.Words} for {Room.NameOf(entry.Holder)}"));
}
