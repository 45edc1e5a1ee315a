using System.Globalization;
using CalCities.Collab.Meetings.Floor.Motions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor.Actions;

/// <summary>Opening, counting, closing and voiding a vote.</summary>
internal static class VoteActions
{
    private static readonly VoteMethod[] Methods =
        [VoteMethod.RollCall, VoteMethod.Voice, VoteMethod.HandCount, VoteMethod.UnanimousConsent];

    public static IEnumerable<MeetingAction> Of(Room room)
    {
        var session = room.Session!;
        List<MeetingAction?> actions = [];
        if (room.Role.CanTakeChairsSteps && session.Vote is null)
            actions.AddRange([.. Ways(room), WithOtherMajority(room)]);
        if (room.Role.CanKeepRoll && session.Vote is null)
            actions.Add(FromPaper(room));
        if (session.Vote is { } vote)
            actions.AddRange(While(room, vote));
        if (room.Role.CanTakeChairsSteps)
            actions.AddRange([Void(room), .. Abandon(room)]);
        return actions.OfType<MeetingAction>();
    }

    /// <summary>The ways to put the pending motion to a vote, the body's usual one first.</summary>
    public static IEnumerable<MeetingAction> Ways(Room room) => Methods
        .OrderBy(method => room.Session!.Rules.IsInformal && method == VoteMethod.RollCall)
        .Select(method => Open(room, method, MotionNeeds.Of(room.Session!)));

    public static MeetingAction Close(Room room, BallotBox vote) =>
        new(vote.Hands is { } hands ? $"Close the vote: {MeetingWords.Of(hands)}" : "Close the vote",
            new MeetingCommand.CloseVote(vote.Vote))
        {
            IsWaiting = room.Validate(Act.CloseVote) is not null,
        };

    public static MeetingAction Count(BallotBox vote)
    {
        var (yes, no) = (Hands("Yes", vote.Hands?.Yes), Hands("No", vote.Hands?.No));
        var abstain = Hands("Abstaining", vote.Hands?.Abstain) with { IsOptional = true };
        var name = vote.Hands is null ? "Enter the count" : "Change the count";
        return new MeetingAction(name) { Button = "Save the count", Subject = (vote.Vote, vote.Hands) }.Asking(
            [yes, no, abstain],
            answers => new MeetingCommand.EnterHands(vote.Vote, answers.Number(yes), answers.Number(no), answers.Number(abstain)));

        static ActionField Hands(string label, int? counted) =>
            new(label, FieldKind.Number) { Initial = counted is { } count ? ActionField.ValueOf(count) : "" };
    }

    public static MeetingAction[] OfVoice(BallotBox vote) =>
    [
        new("The ayes have it", new MeetingCommand.DeclareVoiceVote(vote.Vote, AyesHaveIt: true)),
        new("The noes have it", new MeetingCommand.DeclareVoiceVote(vote.Vote, AyesHaveIt: false)),
        new("Call the roll instead", new MeetingCommand.OrderRollCall(vote.Vote)),
    ];

    /// <summary>Until the vote is closed, each of them can still vote.</summary>
    public static MeetingAction? RecordSilent(Room room)
    {
        if (room.Session!.Vote is not { Method: VoteMethod.RollCall, TakenOnPaper: null } vote || room.Session.IsVotePaused)
            return null;
        if (room.View.Awaited is not [var first, ..] silent)
            return null;
        var name = silent.Length == 1 ? $"Record {room.NameOf(first)} as not voting" : $"Record {silent.Length} members as not voting";
        return new(name, new MeetingCommand.MarkAllSilent(vote.Vote, silent));
    }

    /// <summary>What ends a vote that has lost its quorum.</summary>
    public static MeetingAction[] Abandon(Room room) => room.Session is not { HasLostQuorumInVote: true, Vote.Vote: var vote } ? [] :
    [
        new("Void the vote and recess", new MeetingCommand.AbandonVote(vote, Adjourns: false))
        {
            Done = "The vote is void, and the meeting is in recess. Resume when there is a quorum, then vote again.",
        },
        new("Void the vote and adjourn", new MeetingCommand.AbandonVote(vote, Adjourns: true))
        {
            Note = "This ends the meeting.",
            Button = "Yes, adjourn",
        },
    ];

    /// <summary>Null for whoever asked, and for those who can't be the second person.</summary>
    public static MeetingAction? AgreeToVoid(Room room, VoidProposal proposal)
    {
        if (proposal.Member == room.Me || !VoidRights.MayAgree(new(room.Me, room.Profile), room.Plan.Group, room.Session!))
            return null;
        return new(FormattableString.Invariant($"Agree to void vote {proposal.Vote}"), new MeetingCommand.AgreeToVoid(proposal.Vote))
        {
            Note = "Its ballots won’t count, and the motion is pending again. The record says that you agreed.",
            Button = "Yes, void the vote",
        };
    }

    public static MeetingAction? Objection(Room room, BallotBox vote) =>
        room.Role.CanEnterForMembers && vote.Method is VoteMethod.Voice or VoteMethod.UnanimousConsent
            ? new MeetingAction("A member objects") { Button = "Call the roll", Keywords = "demand a roll call" }
                .OfMember(room, [], (seat, _) => new MeetingCommand.Object(vote.Vote, seat))
            : null;

    private static IEnumerable<MeetingAction?> While(Room room, BallotBox vote)
    {
        yield return Objection(room, vote);
        if (room.Role.CanKeepRoll && vote.Method == VoteMethod.HandCount)
            yield return Count(vote);
        if (vote.Method != VoteMethod.Voice && (room.Role.CanTakeChairsSteps || (room.Role.CanKeepRoll && vote.TakenOnPaper is not null)))
            yield return Close(room, vote);
        if (room.Role.Kind == RoleKind.Clerk && vote.Method == VoteMethod.UnanimousConsent)
        {
            yield return new MeetingAction("A member asks for more time")
                .OfMember(room, [], (seat, _) => new MeetingCommand.AskMoreTime(vote.Vote, seat));
        }

        if (!room.Role.CanTakeChairsSteps)
            yield break;
        yield return RecordSilent(room);
        foreach (var declared in vote.Method == VoteMethod.Voice ? OfVoice(vote) : [])
            yield return declared;
        foreach (var seconds in vote.Method == VoteMethod.RollCall ? [60, 180] : Array.Empty<int>())
            yield return new($"Remind members to vote in {MeetingWords.Minutes(seconds)}", new MeetingCommand.RemindIn(vote.Vote, seconds));
    }

    private static MeetingAction Open(Room room, VoteMethod method, Threshold? needs)
    {
        var name = method switch
        {
            VoteMethod.RollCall => "Open the roll call",
            VoteMethod.UnanimousConsent => "Ask for unanimous consent",
            _ => MeetingWords.Of(method),
        };
        var open = ActionTable.OfChair(room, Parliamentarian.ActOf(method), name, Opening(room.Session!, method, needs));
        if (open.Against is not null || method != VoteMethod.Voice || needs is null)
            return open;
        return open with { Against = new("NeedsCount", "This body's rule", $"it needs {needs.Words}. Open a roll call.", Yields: false) };
    }

    private static MeetingCommand.OpenVote Opening(Session session, VoteMethod method, Threshold? needs) =>
        new(session.Top?.Motion ?? 0, method) { After = session.Votes.LastVote, Needs = needs };

    /// <summary>For a body whose bylaws ask more of some motions than of others.</summary>
    private static MeetingAction? WithOtherMajority(Room room)
    {
        var session = room.Session!;
        if (room.Validate(Act.OpenRollCall) is not null || MotionNeeds.Field(session) is not { } needs)
            return null;

        var counted = Methods.Where(method => method != VoteMethod.Voice && room.Validate(Parliamentarian.ActOf(method)) is null);
        var how = ActionField.OneOf("How to vote", counted, MeetingWords.Of) with { Initial = nameof(VoteMethod.RollCall) };
        return new MeetingAction("Vote with a different majority")
        {
            Button = "Open the vote",
            Keywords = "two thirds needs",
            Subject = session.Top?.Motion,
        }.Asking(
            [needs, how], answers => Opening(session, answers.Choice<VoteMethod>(how), MotionNeeds.Chosen(session, answers.Number(needs))));
    }

    private static MeetingAction? FromPaper(Room room)
    {
        if (room.Session is not { Top: { } motion, Roll.Presiding: not null } session || room.Validate(Act.OpenRollCall) is not null)
            return null;

        var invariant = CultureInfo.InvariantCulture;
        ActionField day = new("Taken on", FieldKind.Date)
        {
            Initial = California.Day(room.Now).ToString("yyyy-MM-dd", invariant),
            Refusal = MeetingRefusals.BadPaperTime,
        };
        ActionField time = new("Time (Pacific)", FieldKind.Time) { Initial = California.TimeOf(room.Now).ToString("HH:mm", invariant) };
        var needs = MotionNeeds.Field(session);
        ImmutableArray<ActionField> fields = needs is null ? [day, time] : [day, time, needs];
        return new MeetingAction("Enter a vote that was taken on paper")
        {
            Note = $"This is the vote on “{MotionText.Of(motion.Words)}”. First make sure that the roll shows who was there.",
            Button = "Open it from paper",
            Subject = motion.Motion,
        }.Asking(fields, answers => new MeetingCommand.OpenVote(motion.Motion, VoteMethod.RollCall)
        {
            TakenOnPaper = California.At(DateOnly.Parse(answers[day], invariant), TimeOnly.Parse(answers[time], invariant)),
            Needs = needs is null ? null : MotionNeeds.Chosen(session, answers.Number(needs)),
        });
    }

    /// <summary>The open vote, or the last one until other business begins.</summary>
    private static MeetingAction? Void(Room room)
    {
        var session = room.Session!;
        var last = session.Business.BeforeVote is not null && session.Results is [.., { Voided: null } done] ? done : null;
        if ((session.Vote ?? last?.Vote)?.Vote is not { } vote || VoidProposal.WaitingIn(session)?.Member == room.Me)
            return null;

        var why = ActionField.Reason("Why?");
        var back = session.Vote is null && last is { IsAdopted: true, Motion.To: { } to } ? $" The item comes back from {to.Name}." : "";
        var effect = $"Its ballots don’t count, and the motion is pending again.{back}";
        var asksFirst = VoidRules.NeedsSecondPerson(room.View.State, room.Me) && VoidProposal.WaitingIn(session) is null;
        return new MeetingAction(FormattableString.Invariant($"Void vote {vote}"))
        {
            Note = asksFirst ? $"You have seen the tally, so a member or the clerk must agree. {effect}" : effect,
            Button = asksFirst ? "Ask to void the vote" : "Void the vote",
            Keywords = "mistake wrong cancel undo again redo",
        }.Asking([why], answers => new MeetingCommand.VoidVote(vote, answers[why]));
    }
}
