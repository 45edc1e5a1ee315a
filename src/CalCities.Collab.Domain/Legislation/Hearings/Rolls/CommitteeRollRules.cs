using CalCities.Collab.Bills;

namespace CalCities.Collab.Hearings;

/// <summary>
/// The rules for entering a committee's roll call by name. A <see cref="RollMark"/> is one legislator's vote. A round numbers a bill's
/// roll calls, since a bill can be reconsidered. A result can also be reported as totals only, and get its votes by name afterward.
/// </summary>
internal static class CommitteeRollRules
{
    public static Decision<HearingEvent> MarkVote(ReportContext context, HearingCommand.MarkVote c)
    {
        if (context.ValidateMayReport() is { } refusal)
            return refusal;
        if (context.State.Find(c.Bill) is not { } bill)
            return HearingRefusals.NotListed;
        if (ValidateRoll(context, bill, c.Round) is { } rollRefusal)
            return rollRefusal;

        var legislator = context.Committee!.All.FirstOrDefault(seated => seated.Key == c.Member);
        if (legislator is null || !Enum.IsDefined(c.Ballot))
            return HearingRefusals.NotOnCommittee;

        var vote = new MemberVote(legislator.Legislator, legislator.Name, c.Ballot);
        return AddMark(context, bill, new RollMark(c.Round, vote, context.IsByStaff));
    }

    /// <summary>Reports the roll call as passed, failed, or on call, which means held open for absent members.</summary>
    public static Decision<HearingEvent> ReportRoll(ReportContext context, HearingCommand.ReportRoll c)
    {
        if (context.ValidateMayReport() is { } refusal)
            return refusal;
        if (context.State.Find(c.Bill) is not { } bill)
            return HearingRefusals.NotListed;
        if (ValidateRoll(context, bill, c.Round) is { } rollRefusal)
            return rollRefusal;
        if (c.Moment is not { Kind: MomentKind.OnCall or MomentKind.Passed or MomentKind.Failed } moment)
            return HearingRefusals.UnknownMoment;

        var committee = context.Committee!;
        var votes = committee.EveryonesVote(cast: RollMark.VotesOn(bill));
        var ayes = votes.Count(vote => vote.Ballot == Ballot.Aye);
        var noes = votes.Count(vote => vote.Ballot == Ballot.No);

        // The command has the totals that its sender saw. Another reporter may have entered a vote since.
        if (moment.Ayes != ayes || moment.Noes != noes)
            return HearingRefusals.RollChanged;
        if (ayes + noes == 0)
            return HearingRefusals.NoVotesYet;

        // "Failed" with enough ayes to pass is taken for a press on the wrong button, unless it repeats a totals-only result.
        var failsWithMajority = moment.Kind == MomentKind.Failed && ayes >= committee.AyesToPass;
        if (failsWithMajority && !RoomReports.RepeatsTotalsOnlyResult(bill, moment))
            return HearingRefusals.EnoughAyes(committee.AyesToPass);
        return RoomReports.AddReport(context, bill, moment, votes);
    }

    /// <summary>If this passes, the context's Committee is not null.</summary>
    private static Refusal? ValidateRoll(ReportContext context, BillHeard bill, int round)
    {
        if (context.State.IsCancelled)
            return HearingRefusals.CalledOff;
        if (context.Committee is null)
            return HearingRefusals.MembersNotConfirmed;
        if (bill.HasOfficialResult)
            return HearingRefusals.IsOfficial;
        return bill.Round != round ? HearingRefusals.RollChanged : null;
    }

    private static Decision<HearingEvent> AddMark(ReportContext context, BillHeard bill, RollMark mark)
    {
        // This is the same legislator's vote in this roll call, if one was entered before.
        var earlierMark = bill.Marks.FirstOrDefault(earlier => mark.Replaces(earlier));
        var earlierBallot = earlierMark?.Vote.Ballot ?? Ballot.NotVoting;

        // An unchanged vote succeeds without an event, except when staff repeat what another reporter entered. That confirms it.
        var isConfirmation = context.IsByStaff && earlierMark is { IsByStaff: false } && !bill.HasReportedResult;
        if (mark.Vote.Ballot == earlierBallot && !isConfirmation)
            return Decision<HearingEvent>.Accept();

        // Once a bill has its result, votes can be entered only to add names to a result that was reported as totals.
        if (bill.HasReportedResult && !bill.LacksNames())
            return HearingRefusals.ResultIsIn;

        // Only staff can change a vote that staff entered.
        if (earlierMark is { IsByStaff: true } && !context.IsByStaff)
            return HearingRefusals.NotYours;

        var isHearingFull = context.State.EnteredVoteCount >= HearingDecider.MaxMarks || context.IsAtReportLimit;
        if (isHearingFull)
            return HearingRefusals.TooMuch;

        var marked = new HearingEvent.VoteMarked(bill.Bill, mark, context.Byline);
        var isFirstVote = !bill.HasReportedResult && OpenRoll.Of(bill) is null;
        if (!isFirstVote)
            return marked;

        var rollOpened = context.CreateReport(bill, new Moment(MomentKind.RollOpened, Ayes: null, Noes: null, Words: ""));
        return Decision<HearingEvent>.Accept(rollOpened, marked);
    }
}
