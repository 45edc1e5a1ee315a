using CalCities.Collab.Live;
using CalCities.Collab.Live.Presses;
using CalCities.Collab.Voting;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>
/// Connects the browser's queue to the meeting, and says so when a member's ballot or objection was not recorded. Where her seat has
/// another ballot that may be the later one, it asks her which she wants.
/// </summary>
public sealed partial class BallotReceiver : ScriptComponent
{
    private ElementReference root;

    /// <summary>The ballot that was refused last, and the meeting's last vote at that time.</summary>
    private (MeetingCommand.Cast Ballot, Refusal Why, int During)? refused;

    /// <summary>The objection that was refused last. It stays when the meeting moves on, which is why it was refused.</summary>
    private (int Vote, Refusal Why)? refusedObjection;

    [Parameter, EditorRequired] public required Room Room { get; set; }

    private (MeetingCommand.Cast Pressed, Ballot Standing)? InDoubt =>
        refused is var (ballot, why, _) && why == MeetingRefusals.BallotStands && IsOpen(ballot) && StandingFor(ballot) is { } standing
            ? (ballot, standing)
            : null;

    private string? MissedBallot
    {
        get
        {
            if (refused is not var (ballot, why, _))
                return null;
            var reason = why == MeetingRefusals.BallotStands && !IsOpen(ballot) ? "Your other vote counted." : why.Sentence;
            return $"Your “{MeetingWords.Of(ballot.Choice)}” on vote {ballot.Vote} was not recorded. {reason}";
        }
    }

    private string? MissedObjection => refusedObjection switch
    {
        null => null,
        var (vote, why) when why == MeetingRefusals.NoSuchVote || why == MeetingRefusals.HasEnded || why == MeetingRefusals.NotNow =>
            $"Your {ObjectionIn(vote)} came too late and was not recorded: vote {vote} had already ended. "
            + "Tell the chair, who can void that vote until other business begins. After that, move to reconsider it.",
        var (vote, why) => $"Your {ObjectionIn(vote)} in vote {vote} was not recorded. {why.Sentence}",
    };

    /// <summary>Answers a press from the browser's queue (presses.js): null to have it repeated, or else what this doesn't show.</summary>
    [JSInvokable]
    public async Task<string?> OnPress(Press press)
    {
        var outcome = await Room.Receive(press);
        if (outcome is Outcome.Unknown)
            return null;
        var refusal = (outcome as Outcome.Refused)?.Refusal;
        switch (MeetingPresses.CommandOf(press))
        {
            case MeetingCommand.Cast ballot:
                refused = refusal is null ? null : (ballot, refusal, Room.Session!.Votes.LastVote);
                break;
            case MeetingCommand.Object objection:
                refusedObjection = refusal is null ? null : (objection.Vote, refusal);
                break;
            default:
                return refusal?.Sentence ?? "";
        }

        ForgetWhatIsSettled();
        StateHasChanged();
        return "";
    }

    protected override void OnParametersSet() => ForgetWhatIsSettled();

    protected override Task OnAfterRenderAsync(bool firstRender) => StartScript("./presses.js", "deliverTo", root);

    /// <summary>Nothing is missed where the seat's ballot says the same, and a refusal is nothing to the next vote.</summary>
    private void ForgetWhatIsSettled()
    {
        if (refused is var (ballot, _, during) && (during != Room.Session!.Votes.LastVote || StandingFor(ballot)?.Choice == ballot.Choice))
            refused = null;
        // Someone else objected, or the vote was voided: either way this member gets to vote.
        if (refusedObjection is var (vote, _) && IsVotedOn(vote))
            refusedObjection = null;
    }

    private string ObjectionIn(int vote) =>
        Room.Session!.Results.Any(done => done.Vote.Vote == vote && done.Vote.Method == VoteMethod.Voice)
            ? "demand for a roll call"
            : "objection";

    private bool IsVotedOn(int vote) => (Room.Session!.Vote is { Method: VoteMethod.RollCall } open && open.Vote == vote)
        || Room.Session.Results.Any(done => done.Vote.Vote == vote && !done.Stands);

    private Ballot? StandingFor(MeetingCommand.Cast ballot) => Room.View.BallotOf(ballot.Vote, ballot.Seat);

    private bool IsOpen(MeetingCommand.Cast ballot) => Room.Session!.Vote?.Vote == ballot.Vote;

    private static string PressOf(MeetingCommand.Cast ballot, Choice choice) =>
        MeetingPresses.Ballot(ballot.Vote, ballot.Seat, ballot.Wording, choice);
}
