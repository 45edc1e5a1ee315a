using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Hearings;

/// <summary>
/// The rules for what one person reports from a hearing's room. A <see cref="Moment"/> is what happened, such as a bill coming up or
/// passing. A <see cref="RollMark"/> is one legislator's vote. A round numbers a bill's roll calls, since a bill can be reconsidered.
/// </summary>
internal sealed class RoomReports(HearingView state, HearingId hearing, Actor.Person by, DecisionContext context)
{
    /// <summary>The largest committee, Assembly Budget, has about 30 members.</summary>
    private const int MaxCommitteeSeats = 40;

    /// <summary>The committee's members. Null if the hub has no confirmed list of them.</summary>
    private readonly HearingMembers? members = HearingMembers.Of(hearing, state, LegislatureFact.In(context));

    private readonly bool isStaff = HearingRights.MayManage(by.Profile);

    // A hearing belongs to no group of the league, so bylines and rights are those that a person has league-wide, as before the Board.
    private readonly Byline byline = Byline.Of(by.Profile, GroupId.Board);

    private bool IsAtEntryLimit => state.LastEntry >= HearingDecider.MaxEntries;

    public Decision<HearingEvent> Report(HearingCommand.Report c)
    {
        if (ValidateReporter() is { } refusal)
            return refusal;
        if (state.Find(c.Bill) is not { } bill)
            return HearingRefusals.NotListed;
        return AddReport(bill, c.Moment, votes: null);
    }

    /// <summary>Enters one legislator's vote in a roll call.</summary>
    public Decision<HearingEvent> MarkVote(HearingCommand.MarkVote c)
    {
        if (ValidateReporter() is { } refusal)
            return refusal;
        if (state.Find(c.Bill) is not { } bill)
            return HearingRefusals.NotListed;
        if (ValidateRoll(bill, c.Round) is { } rollRefusal)
            return rollRefusal;
        var legislator = members!.All.FirstOrDefault(member => member.Key == c.Member);
        if (legislator is null || !Enum.IsDefined(c.Ballot))
            return HearingRefusals.NotOnCommittee;

        var vote = new MemberVote(legislator.Legislator, legislator.Name, c.Ballot);
        var mark = new RollMark(c.Round, vote, isStaff);
        var earlierMark = bill.Marks.FirstOrDefault(earlier => mark.Replaces(earlier));
        var earlierBallot = earlierMark?.Vote.Ballot ?? Ballot.NotVoting;

        // An unchanged vote is recorded only when staff repeat what a member entered, because that confirms it.
        var isConfirmation = isStaff && earlierMark is { IsByStaff: false } && !bill.IsDone;
        if (c.Ballot == earlierBallot && !isConfirmation)
            return Decision<HearingEvent>.Accept();

        // Once a bill has its result, votes can be entered only to add names to a result that was reported as totals.
        if (bill.IsDone && !bill.LacksNames())
            return HearingRefusals.ResultIsIn;
        if (earlierMark is { IsByStaff: true } && !isStaff)
            return HearingRefusals.NotYours;
        if (state.MarkCount >= HearingDecider.MaxMarks || IsAtEntryLimit)
            return HearingRefusals.TooMuch;

        var marked = new HearingEvent.VoteMarked(c.Bill, mark, byline);
        var isFirstVote = !bill.IsDone && OpenRoll.Of(bill) is null;
        if (!isFirstVote)
            return marked;

        var rollOpened = CreateReport(bill, new Moment(MomentKind.RollOpened, Ayes: null, Noes: null, Words: ""));
        return Decision<HearingEvent>.Accept(rollOpened, marked);
    }

    /// <summary>Reports a roll call that was entered by name as passed, failed, or on call (held open for absent members).</summary>
    public Decision<HearingEvent> ReportRoll(HearingCommand.ReportRoll c)
    {
        if (ValidateReporter() is { } refusal)
            return refusal;
        if (state.Find(c.Bill) is not { } bill)
            return HearingRefusals.NotListed;
        if (ValidateRoll(bill, c.Round) is { } rollRefusal)
            return rollRefusal;
        if (c.Moment is not { Kind: MomentKind.OnCall or MomentKind.Passed or MomentKind.Failed } moment)
            return HearingRefusals.BadWords;

        var votes = members!.Roll(RollMark.VotesOn(bill));
        var ayes = votes.Count(vote => vote.Ballot == Ballot.Aye);
        var noes = votes.Count(vote => vote.Ballot == Ballot.No);

        // The command has the totals that its sender saw. Another reporter may have entered a vote since.
        if (moment.Ayes != ayes || moment.Noes != noes)
            return HearingRefusals.RollChanged;
        if (ayes + noes == 0)
            return HearingRefusals.NoVotesYet;

        // A roll by name is counted against the confirmed list, so unlike totals in ValidateCount it gets no margin for a vacant seat.
        if (moment.Kind == MomentKind.Failed && ayes >= members.Needed)
            return HearingRefusals.EnoughAyes(members.Needed);
        return AddReport(bill, moment, votes);
    }

    private Refusal? ValidateReporter()
    {
        var today = California.Day(context.Time);
        if (HearingRights.Report.Validate(by.Profile.To(GroupId.Board)) is { } refusal)
            return refusal;
        if (hearing.Day > today)
            return HearingRefusals.NotYet;

        // A hearing may end after midnight, so members can still report on the next day.
        var lastDayForMembers = hearing.Day.AddDays(1);
        if (!isStaff && today > lastDayForMembers)
            return HearingRefusals.Over;
        return null;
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

    private Decision<HearingEvent> AddReport(BillHeard bill, Moment? submitted, ImmutableArray<MemberVote>? votes)
    {
        if (submitted is null || !Enum.IsDefined(submitted.Kind))
            return HearingRefusals.BadWords;
        var moment = submitted with { Words = PlainText.Line(submitted.Words) };
        if (moment.Words.Length > HearingDecider.MaxWordsLength)
            return HearingRefusals.BadWords;
        if (ValidateCount(moment) is { } wrongCount)
            return wrongCount;
        var isResult = BillHeard.Ends(moment.Kind);
        if (isResult && HearingResultRules.ValidateResult(state, hearing, by.Profile, context.Time) is { } tooEarly)
            return tooEarly;

        if (bill.LastReport is { } last)
        {
            // A result that was reported as totals can be reported again with names. At the limit, it is treated as any other report.
            var addsNames = votes is not null && bill.LacksNames() && IsSameCount(last.Moment, moment);
            if (addsNames && !IsAtEntryLimit)
            {
                var hasNewWords = moment.Words != "";
                return CreateCountedReport(bill, hasNewWords ? moment : last.Moment, votes);
            }

            // A repeated report changes nothing, except that a repeat by staff confirms the first report.
            if (IsRepeat(bill, last.Moment, moment))
                return isStaff ? HearingResultRules.Confirm(state, last.Entry, byline) : Decision<HearingEvent>.Accept();
        }

        var isReconsideration = moment.Kind == MomentKind.ReconsiderationGranted;
        if (isReconsideration && bill.LastReport?.Moment.Kind != MomentKind.Failed)
            return HearingRefusals.NothingToReconsider;
        if (!isReconsideration && bill.IsDone)
            return HearingRefusals.ResultIsIn;
        if (IsAtEntryLimit)
            return HearingRefusals.TooMuch;
        return CreateCountedReport(bill, moment, votes);
    }

    /// <summary>A second report that a bill is up isn't a repeat if another bill was up in between.</summary>
    private bool IsRepeat(BillHeard bill, Moment last, Moment moment)
    {
        if (last != moment)
            return false;
        return moment.Kind != MomentKind.ItemUp || state.UpNow == bill;
    }

    private static bool IsSameCount(Moment one, Moment other) =>
        one.Kind == other.Kind && one.Ayes == other.Ayes && one.Noes == other.Noes;

    private Refusal? ValidateCount(Moment moment)
    {
        var hasCount = moment.Ayes is not null || moment.Noes is not null;
        if (!hasCount && moment.Kind != MomentKind.VotesSoFar)
            return null;
        if (moment is not { Ayes: { } ayes, Noes: { } noes })
            return HearingRefusals.VotesMissing;
        if (!IsPossibleCount(ayes) || !IsPossibleCount(noes))
            return HearingRefusals.VotesMissing;

        var seats = CountSeats();
        if (ayes + noes > seats)
            return HearingRefusals.TooManyVotes(seats);
        if (moment.Kind == MomentKind.Passed && ayes <= noes)
            return HearingRefusals.TooFewAyes;
        if (members is null)
            return null;

        // Needed is a majority of the committee's seats.
        if (moment.Kind == MomentKind.Passed && ayes < members.Needed)
            return HearingRefusals.NoMajority(members.Needed, seats);

        // A vacant seat that the list lacks can raise the majority by one, so a bill may fail with exactly the ayes needed.
        if (moment.Kind == MomentKind.Failed && ayes > members.Needed)
            return HearingRefusals.EnoughAyes(members.Needed);
        return null;
    }

    private static bool IsPossibleCount(int votes) => votes is >= 0 and <= HearingDecider.MaxVotes;

    private int CountSeats()
    {
        if (hearing.IsFloor)
            return District.SeatsIn(Enum.Parse<Chamber>(hearing.House));
        return members?.Seats ?? MaxCommitteeSeats;
    }

    private HearingEvent.Reported CreateCountedReport(BillHeard bill, Moment moment, ImmutableArray<MemberVote>? votes)
    {
        var seats = moment.Ayes is null ? null : members?.Seats;
        return CreateReport(bill, moment) with { Seats = seats, Votes = votes };
    }

    private HearingEvent.Reported CreateReport(BillHeard bill, Moment moment) =>
        new(Entry: state.LastEntry + 1, bill.Bill, moment, IsConfirmed: isStaff, byline);
}
