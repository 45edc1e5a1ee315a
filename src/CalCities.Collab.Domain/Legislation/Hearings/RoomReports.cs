using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Hearings;

/// <summary>The rules for what one person reports from the room.</summary>
internal sealed class RoomReports(HearingView state, HearingId hearing, Actor.Person by, DecisionContext context)
{
    /// <summary>The largest committee, Assembly Budget, has about 30 members.</summary>
    private const int LargestCommittee = 40;

    private readonly HearingMembers? members = HearingMembers.Of(hearing, state, LegislatureFact.In(context));
    private readonly bool isStaff = HearingRights.MayManage(by.Profile);
    private readonly Byline byline = Byline.Of(by.Profile, GroupId.Board);

    public Decision<HearingEvent> Report(HearingCommand.Report c) => ValidateReporting(c.Bill) ?? Add(state.Find(c.Bill)!, c.Moment, null);

    /// <summary>The first vote opens the roll.</summary>
    public Decision<HearingEvent> MarkVote(HearingCommand.MarkVote c)
    {
        if ((ValidateReporting(c.Bill) ?? ValidateRoll(state.Find(c.Bill)!, c.Round)) is { } refusal)
            return refusal;
        if (members!.All.FirstOrDefault(one => one.Key == c.Member) is not { } member || !Enum.IsDefined(c.Ballot))
            return HearingRefusals.NotOnCommittee;
        var (bill, mark) = (state.Find(c.Bill)!, new RollMark(c.Round, new(member.Legislator, member.Name, c.Ballot), isStaff));
        var before = bill.Marks.FirstOrDefault(mark.Replaces);
        var confirms = isStaff && before is { IsByStaff: false } && !bill.IsDone;
        if ((before?.Vote.Ballot ?? Ballot.NotVoting) == c.Ballot && !confirms)
            return Decision<HearingEvent>.Accept();
        if (bill.IsDone && !bill.LacksNames())
            return HearingRefusals.ResultIsIn;
        if (before is { IsByStaff: true } && !isStaff)
            return HearingRefusals.NotYours;
        if (state.MarkCount >= HearingDecider.MaxMarks || state.LastEntry >= HearingDecider.MaxEntries)
            return HearingRefusals.TooMuch;
        var marked = new HearingEvent.VoteMarked(c.Bill, mark, byline);
        if (bill.IsDone || OpenRoll.Of(bill) is not null)
            return marked;
        return Decision<HearingEvent>.Accept(Reported(bill, new(MomentKind.RollOpened, null, null, "")), marked);
    }

    public Decision<HearingEvent> ReportRoll(HearingCommand.ReportRoll c)
    {
        if ((ValidateReporting(c.Bill) ?? ValidateRoll(state.Find(c.Bill)!, c.Round)) is { } refusal)
            return refusal;
        if (c.Moment is not { Kind: MomentKind.OnCall or MomentKind.Passed or MomentKind.Failed } moment)
            return HearingRefusals.BadWords;
        var bill = state.Find(c.Bill)!;
        var votes = members!.Roll(RollMark.VotesOn(bill));
        var (ayes, noes) = (votes.Count(vote => vote.Ballot == Ballot.Aye), votes.Count(vote => vote.Ballot == Ballot.No));
        if (moment.Ayes != ayes || moment.Noes != noes)
            return HearingRefusals.RollChanged;
        if (ayes + noes == 0)
            return HearingRefusals.NoVotesYet;
        if (moment.Kind == MomentKind.Failed && ayes >= members.Needed)
            return HearingRefusals.EnoughAyes(members.Needed);
        return Add(bill, moment, votes);
    }

    private Refusal? ValidateReporting(BillId bill)
    {
        var today = California.Day(context.Time);
        if (HearingRights.Report.Validate(by.Profile.To(GroupId.Board)) is { } refusal)
            return refusal;
        if (hearing.Day > today)
            return HearingRefusals.NotYet;
        // A hearing may end after midnight.
        if (!isStaff && hearing.Day.AddDays(1) < today)
            return HearingRefusals.Over;
        return state.Find(bill) is null ? HearingRefusals.NotListed : null;
    }

    private Refusal? ValidateRoll(BillHeard bill, int round)
    {
        if (state.IsCancelled)
            return HearingRefusals.CalledOff;
        if (members is null)
            return HearingRefusals.NotOnCommittee;
        if (bill.IsOfficial)
            return HearingRefusals.IsOfficial;
        return bill.Round != round ? HearingRefusals.RollChanged : null;
    }

    /// <summary>A second report of the same is a repeat, and from staff a confirmation. One with names stands beside the totals.</summary>
    private Decision<HearingEvent> Add(BillHeard bill, Moment? moment, ImmutableArray<MemberVote>? votes)
    {
        if (moment is null || !Enum.IsDefined(moment.Kind) || PlainText.Line(moment.Words).Length > HearingDecider.MaxWordsLength)
            return HearingRefusals.BadWords;
        if (ValidateCount(moment) is { } wrongCount)
            return wrongCount;
        if (BillHeard.Ends(moment.Kind) && HearingResultRules.ValidateResult(state, hearing, by.Profile, context.Time) is { } tooEarly)
            return tooEarly;
        moment = moment with { Words = PlainText.Line(moment.Words) };
        if (state.LastEntry < HearingDecider.MaxEntries && bill.Last is { } totals && votes is not null && bill.LacksNames()
            && IsSameCount(totals.Moment, moment))
            return Counted(bill, moment.Words == "" ? totals.Moment : moment, votes);
        if (bill.Last is { } last && IsRepeat(bill, last.Moment, moment))
            return isStaff ? HearingResultRules.Confirm(state, last.Entry, byline) : Decision<HearingEvent>.Accept();
        if (moment.Kind == MomentKind.ReconsiderationGranted && bill.Last?.Moment.Kind != MomentKind.Failed)
            return HearingRefusals.NothingToReconsider;
        if (moment.Kind != MomentKind.ReconsiderationGranted && bill.IsDone)
            return HearingRefusals.ResultIsIn;
        if (state.LastEntry >= HearingDecider.MaxEntries)
            return HearingRefusals.TooMuch;
        return Counted(bill, moment, votes);
    }

    /// <summary>That a bill is up is news again once another was.</summary>
    private bool IsRepeat(BillHeard bill, Moment last, Moment moment) =>
        last == moment && (moment.Kind != MomentKind.ItemUp || state.UpNow == bill);

    private static bool IsSameCount(Moment one, Moment other) => (one.Kind, one.Ayes, one.Noes) == (other.Kind, other.Ayes, other.Noes);

    private HearingEvent.Reported Counted(BillHeard bill, Moment moment, ImmutableArray<MemberVote>? votes) =>
        Reported(bill, moment) with { Seats = moment.Ayes is null ? null : members?.Seats, Votes = votes };

    private Refusal? ValidateCount(Moment moment)
    {
        if (moment is { Ayes: null, Noes: null, Kind: not MomentKind.VotesSoFar })
            return null;
        if (moment is not { Ayes: >= 0 and <= HearingDecider.MaxVotes and var ayes, Noes: >= 0 and <= HearingDecider.MaxVotes })
            return HearingRefusals.VotesMissing;
        var seats = hearing.IsFloor ? District.SeatsIn(Enum.Parse<Chamber>(hearing.House)) : members?.Seats ?? LargestCommittee;
        if (ayes + moment.Noes > seats)
            return HearingRefusals.TooManyVotes(seats);
        if (moment.Kind == MomentKind.Passed && ayes <= moment.Noes)
            return HearingRefusals.TooFewAyes;
        if (members is null)
            return null;
        if (moment.Kind == MomentKind.Passed && ayes < members.Needed)
            return HearingRefusals.NoMajority(members.Needed, seats);
        // A vacant seat that the list lacks can raise the majority by one.
        return moment.Kind == MomentKind.Failed && ayes > members.Needed ? HearingRefusals.EnoughAyes(members.Needed) : null;
    }

    private HearingEvent.Reported Reported(BillHeard bill, Moment moment) => new(state.LastEntry + 1, bill.Bill, moment, isStaff, byline);
}
