using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;

namespace CalCities.Collab.Simulation;

// The motions and votes of a scripted meeting.
public sealed partial class League
{
    private static readonly ImmutableArray<VoteMethod> Methods =
        [VoteMethod.RollCall, VoteMethod.RollCall, VoteMethod.RollCall, VoteMethod.Voice, VoteMethod.HandCount];

    /// <summary>None, or two that an item can be postponed to.</summary>
    private ImmutableArray<MeetingId> laterMeetings = [];

    /// <summary>The number of a vote whose opening was undone. No other vote gets it.</summary>
    public int? SkippedVote { get; private set; }

    private void Debate(bool hasOwnBallot)
    {
        var (words, then) = (script.Next(6), script.Next(6));
        var main = new MakeMotion(Mayors[1], MotionKind.Main, Words(words));
        var stray = Stray(Slip.StrayMotion, main with { SecondedBy = Mayors[2] }, () => new WithdrawMotion(Floor.Top!.Motion));
        MoveAndSecond(main, hasOwnBallot ? null : main with { Words = Words(words + 1) }, stray);
        if (SubsidiaryMotion(then, words) is var (truly, wrongly))
        {
            MoveAndSecond(truly, hasOwnBallot ? null : wrongly);
            if (TakeVote(isSubsidiary: true, hasOwnBallot) && truly.Kind != MotionKind.Amend)
                return;
        }

        TakeVote(isSubsidiary: false, hasOwnBallot);
        ClerkEnters(new FinishItem());
    }

    private (MakeMotion Truly, MakeMotion Wrongly)? SubsidiaryMotion(int which, int words)
    {
        var refer = new MakeMotion(Mayors[2], MotionKind.Refer, new(null, "", ""));
        var (amend, postpone) = (refer with { Kind = MotionKind.Amend }, refer with { Kind = MotionKind.Postpone });
        var others = new[] { Eq, Housing, GroupId.Board }.Where(body => body != Scripted.Plan!.Group).ToList();
        var (one, other) = (words % 2, 1 - (words % 2));
        return which switch
        {
            0 when Up.Text.Resolution is null => (amend with { Words = Words(words + 2) }, amend with { Words = Words(words + 1) }),
            1 when Up.Text.Resolution is null => (refer with { RefersTo = others[one] }, refer with { RefersTo = others[other] }),
            2 or 3 when !laterMeetings.IsEmpty =>
                (postpone with { PostponesTo = laterMeetings[one] }, postpone with { PostponesTo = laterMeetings[other] }),
            _ => null,
        };
    }

    /// <param name="wrongly">The motion with other words or another destination.</param>
    private void MoveAndSecond(MakeMotion truly, MakeMotion? wrongly, Mistake? stray = null)
    {
        var (seconder, isAtOnce) = (truly.Seat == Mayors[1] ? Mayors[2] : Mayors[1], OneIn(2));
        var motion = truly with { SecondedBy = isAtOnce ? seconder : null };
        var otherMover = isAtOnce ? truly with { Seat = seconder, SecondedBy = truly.Seat } : truly with { Seat = Mayors[0] };
        ClerkEnters(motion, stray, Wrong(Slip.WrongMover, otherMover, line => [new RecordCorrection.Member(line, truly.Seat)]),
            wrongly is null || wrongly == truly ? null : Misstated(wrongly with { SecondedBy = motion.SecondedBy }));
        if (isAtOnce)
            return;
        var second = new SecondMotion(Floor.Top!.Motion, seconder);
        ClerkEnters(second,
            Wrong(Slip.WrongSeconder, second with { Seat = Mayors[0] }, line => [new RecordCorrection.Member(line, seconder)]));

        Mistake Misstated(MakeMotion wrong) => wrong.Words == truly.Words
            ? Wrong(Slip.WrongDestination, wrong, line => [new RecordCorrection.SentTo(line, truly.RefersTo, truly.PostponesTo)])
            : Wrong(Slip.WrongWords, wrong, line => [new RecordCorrection.Wording(line, truly.Words)]);
    }

    /// <summary>True if the motion really carries.</summary>
    private bool TakeVote(bool isSubsidiary, bool allowsOwnBallot)
    {
        var voters = Mayors.Where(mayor => present.ContainsKey(mayor) && mayor != recused).ToList();
        var (method, ayes) = (Methods[script.Next(Methods.Length)], 1 + script.Next(voters.Count));
        var (carries, noes) = (2 * ayes > voters.Count, voters.Count - ayes);
        // The hub takes no more hands than members, and nothing is corrected during a vote.
        if (method == VoteMethod.HandCount && Floor.Attending < voters.Count)
            CorrectAll();
        var open = new OpenVote(Floor.Top!.Motion, method);
        ClerkEnters(open, new Mistake(Slip.WrongMethod, enterTruly =>
        {
            EnterAndUndo(open with { Method = method == VoteMethod.RollCall ? VoteMethod.Voice : VoteMethod.RollCall });
            SkippedVote = Scripted.State.Journal.LastVote;
            enterTruly();
        }));

        var vote = Floor.Vote!.Vote;
        if (method == VoteMethod.RollCall)
            CallTheRoll(vote, voters, ayes, allowsOwnBallot);
        if (method == VoteMethod.HandCount)
        {
            ClerkEnters(new EnterHands(vote, ayes, noes, 0),
                Wrong(Slip.WrongHands, new EnterHands(vote, ayes - 1, noes + 1, 0), _ =>
                    [new RecordCorrection.Hands(vote, ayes, noes, 0)]));
        }

        Close(vote, method, carries);
        // The body goes on from what it really decided, so the clerk can't enter its next step under another result.
        if (isSubsidiary && Floor.Results[^1].IsAdopted != carries)
            CorrectAll();
        return carries;
    }

    private void Close(int vote, VoteMethod method, bool carries)
    {
        var voided = new Mistake(Slip.StrayVoid, enterTruly =>
        {
            enterTruly();
            EnterAndUndo(new VoidVote(vote, "A slip"));
        });
        if (method != VoteMethod.Voice)
        {
            ClerkEnters(new CloseVote(vote), voided);
            return;
        }

        ClerkEnters(new DeclareVoiceVote(vote, carries), voided,
            Wrong(Slip.WrongVoiceResult, new DeclareVoiceVote(vote, !carries), _ => [new RecordCorrection.VoiceResult(vote, carries)]));
    }

    /// <summary>The first so many vote Yes. Whoever is on the roll by mistake is entered as Yes too.</summary>
    private void CallTheRoll(int vote, List<MemberId> voters, int ayes, bool allowsOwnBallot)
    {
        var (wording, mistaken) = (Floor.Top!.Wording, owed.OfType<RecordCorrection.OtherMember>().SingleOrDefault());
        foreach (var (place, voter) in voters.Index())
        {
            var (choice, opposite) = place < ayes ? (Choice.Yes, Choice.No) : (Choice.No, Choice.Yes);
            if (allowsOwnBallot && voter == Mayors[1])
            {
                Must(scripted.Stream, new Cast(vote, voter, choice, wording), Person(voter));
                continue;
            }

            var ballot = new EnterBallot(vote, voter == mistaken?.Meant ? mistaken.Seat : voter, choice, wording, Replaces: false);
            var (fix, isOnTheRoll) = (new RecordCorrection.Ballot(vote, voter, choice), Floor.TakesPart(Floor.Roll.Find(ballot.Seat)!));
            if (!isOnTheRoll)
                owed.Add(fix);
            ClerkEnters(() => isOnTheRoll ? ballot : null, Wrong(Slip.WrongBallot, ballot with { Choice = opposite }, _ => [fix]),
                Wrong(Slip.MissedBallot, new MarkAllSilent(vote, [voter]), _ => [fix]));
        }

        foreach (var seat in Floor.Taking.Select(seat => seat.Holder).Except(voters).Where(seat => seat != mistaken?.Seat).ToList())
            Enter(new EnterBallot(vote, seat, Choice.Yes, wording, Replaces: false));
    }
}
