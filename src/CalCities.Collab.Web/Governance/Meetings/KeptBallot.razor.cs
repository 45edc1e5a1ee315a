using System.Text.Json;
using CalCities.Collab.Kernel;
using CalCities.Collab.Live;
using CalCities.Collab.Members;
using CalCities.Collab.Voting;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace CalCities.Collab.Meetings;

/// <summary>
/// Where a member's own ballot or objection comes in from the browser: at the press, and again until it is answered. A ballot names its
/// vote and wording, and only right after the press may it take the place of another.
/// </summary>
public sealed partial class KeptBallot : ScriptComponent
{
    private const string TooLate = "It couldn't be sent for over half an hour. If the vote is still open, press your choice again.";
    private const string OtherSeat = "You no longer hold that seat.";

    private ElementReference root;

    /// <summary>The last vote in which a ballot from here was recorded: the room shows it a moment later.</summary>
    private int castIn;

    /// <summary>The ballot that was refused last, and the meeting's last vote at that time.</summary>
    private (MeetingCommand.Cast Ballot, string Why, int During)? refused;

    /// <summary>The objection that was refused last. It stays when the meeting moves on, which is why it was refused.</summary>
    private (int Vote, Refusal Why)? refusedObjection;

    [Parameter, EditorRequired] public required Room Room { get; set; }

    private string? Missed => refused is var (ballot, why, _)
        ? $"Your “{MeetingWords.Of(ballot.Choice)}” on vote {ballot.Vote} was not recorded. {why}"
        : null;

    private string? MissedObjection => refusedObjection switch
    {
        null => null,
        var (vote, why) when why == MeetingRefusals.NoSuchVote || why == MeetingRefusals.HasEnded || why == MeetingRefusals.NotNow =>
            $"Your {ObjectionIn(vote)} came too late and was not recorded: vote {vote} had already ended. "
            + "Tell the chair, who can void that vote until other business begins. After that, move to reconsider it.",
        var (vote, why) => $"Your {ObjectionIn(vote)} in vote {vote} was not recorded. {why.Sentence}",
    };

    /// <summary>Answers a press from the browser's queue (presses.js): "", or null to have it repeated. A refusal is shown here.</summary>
    [JSInvokable]
    public async Task<string?> Press(string? id, string body, string? attempt)
    {
        var isBallot = JsonElement.Parse(body).TryGetProperty("choice", out _);
        return await (isBallot ? Cast(id, body, attempt) : SendObjection(id, body)) ? "" : null;
    }

    /// <summary>True when it is answered, with yes or no.</summary>
    private async Task<bool> Cast(string? id, string body, string? attempt)
    {
        var ballot = JsonSerializer.Deserialize<MeetingCommand.Cast>(body, Kinds.Json) ?? throw new JsonException("It is no ballot.");
        var mayChange = attempt == "fresh" && (castIn == ballot.Vote || StandingFor(ballot) is not null);
        var outcome = Against(ballot, attempt) is { } against
            ? new Outcome.Refused(new("NotSent", against))
            : await Room.Execute(new(id ?? ""), ballot with { OnlyIfFirst = !mayChange });
        if (outcome is Outcome.Unknown)
            return false;
        if (outcome is Outcome.Recorded)
            castIn = ballot.Vote;
        // An id that is taken is that of this very press: a change that was recorded, and whose answer was lost.
        refused = outcome is Outcome.Refused { Refusal: var refusal } && refusal != KernelRefusals.CommandIdReused
            ? (ballot, refusal.Sentence, Room.Session!.Votes.LastVote)
            : null;
        ForgetWhatIsSettled();
        StateHasChanged();
        return true;
    }

    /// <summary>True when it is answered. An objection names its vote, so however late it is, it can't count in another.</summary>
    private async Task<bool> SendObjection(string? id, string body)
    {
        var objection = Kinds.OfTheHub.Read<MeetingCommand.Object>("meetings.object", body);
        var outcome = HasLeft(objection.Seat)
            ? new Outcome.Refused(new("NotSent", OtherSeat))
            : await Room.Execute(new(id ?? ""), objection);
        if (outcome is Outcome.Unknown)
            return false;
        refusedObjection = outcome is Outcome.Refused { Refusal: var refusal } ? (objection.Vote, refusal) : null;
        ForgetWhatIsSettled();
        StateHasChanged();
        return true;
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

    private string? Against(MeetingCommand.Cast ballot, string? attempt) =>
        attempt == "late" ? TooLate : HasLeft(ballot.Seat) ? OtherSeat : null;

    /// <summary>A clerk may act for any seat: what they pressed as a member is not entered for whoever has their seat by now.</summary>
    private bool HasLeft(MemberId seat) => Room.IsClerk && Room.Session!.Roll.SeatOf(Room.Me)?.Holder != seat;
}
