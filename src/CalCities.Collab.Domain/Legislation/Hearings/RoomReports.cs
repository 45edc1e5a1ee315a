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

    /// <summary>The legislators on the committee. Null if the hub has no confirmed list of them.</summary>
    private readonly HearingMembers? committee = HearingMembers.Of(hearing, state, LegislatureFact.In(context));

    private readonly bool isStaff = HearingRights.MayManage(by.Profile);

    // A hearing belongs to no group of the league. The Board's id gives a person's league-wide byline and rights.
    private readonly Byline byline = Byline.Of(by.Profile, GroupId.Board);

    private bool IsAtReportLimit => state.LastReportNumber >= HearingDecider.MaxEntries;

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
        var legislator = committee!.All.FirstOrDefault(seated => seated.Key == c.Member);
        if (legislator is null || !Enum.IsDefined(c.Ballot))
            return HearingRefusals.NotOnCommittee;

        var vote = new MemberVote(legislator.Legislator, legislator.Name, c.Ballot);
        var mark = new RollMark(c.Round, vote, isStaff);
        var earlierMark = bill.Marks.FirstOrDefault(earlier => mark.Replaces(earlier));
        var isUnchanged = c.Ballot == (earlierMark?.Vote.Ballot ?? Ballot.NotVoting);

        // An unchanged vote is recorded only when staff repeat what another reporter entered, because that confirms it.
        var isConfirmation = isStaff && earlierMark is { IsByStaff: false } && !bill.HasReportedResult;
        if (isUnchanged && !isConfirmation)
            return Decision<HearingEvent>.Accept();

        // Once a bill has its result, votes can be entered only to add names to a result that was reported as totals.
        if (bill.HasReportedResult && !bill.LacksNames())
            return HearingRefusals.ResultIsIn;
        if (earlierMark is { IsByStaff: true } && !isStaff)
            return HearingRefusals.NotYours;
        if (state.EnteredVoteCount >= HearingDecider.MaxMarks || IsAtReportLimit)
            return HearingRefusals.TooMuch;

        var marked = new HearingEvent.VoteMarked(c.Bill, mark, byline);
        var isFirstVote = !bill.HasReportedResult && OpenRoll.Of(bill) is null;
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

        // No page sends any other kind of moment with a roll.
        if (c.Moment is not { Kind: MomentKind.OnCall or MomentKind.Passed or MomentKind.Failed } moment)
            return HearingRefusals.BadWords;

        var votes = committee!.EveryonesVote(cast: RollMark.VotesOn(bill));
        var ayes = votes.Count(vote => vote.Ballot == Ballot.Aye);
        var noes = votes.Count(vote => vote.Ballot == Ballot.No);

        // The command has the totals that its sender saw. Another reporter may have entered a vote since.
        if (moment.Ayes != ayes || moment.Noes != noes)
            return HearingRefusals.RollChanged;
        if (ayes + noes == 0)
            return HearingRefusals.NoVotesYet;

        // The sheet shows the reporter how many ayes pass the bill, so "Failed" with that many is taken for a wrong button.
        if (moment.Kind == MomentKind.Failed && ayes >= committee.AyesToPass)
            return HearingRefusals.EnoughAyes(committee.AyesToPass);
        return AddReport(bill, moment, votes);
    }

    private Refusal? ValidateReporter()
    {
        var today = California.Day(context.Time);
        if (HearingRights.Report.Validate(by.Profile.To(GroupId.Board)) is { } refusal)
            return refusal;
        if (hearing.Day > today)
            return HearingRefusals.NotYet;

        // A hearing may end after midnight, so reporters who aren't staff can still report on the next day.
        var lastDayForOthers = hearing.Day.AddDays(1);
        if (!isStaff && today > lastDayForOthers)
            return HearingRefusals.Over;
        return null;
    }

    /// <summary>Passes only if the committee's legislators are known.</summary>
    private Refusal? ValidateRoll(BillHeard bill, int round)
    {
        if (state.IsCancelled)
            return HearingRefusals.CalledOff;
        if (committee is null)
            return HearingRefusals.NotOnCommittee;
        if (bill.HasOfficialResult)
            return HearingRefusals.IsOfficial;
        return bill.Round != round ? HearingRefusals.RollChanged : null;
    }

    private Decision<HearingEvent> AddReport(BillHeard bill, Moment? submitted, ImmutableArray<MemberVote>? votes)
    {
        if (submitted is null || !Enum.IsDefined(submitted.Kind))
            return HearingRefusals.BadWords;
        var moment = submitted with { Words = PlainText.Line(submitted.Words) };
        if (ValidateMoment(moment) is { } refusal)
            return refusal;

        if (bill.LastReport is { } last)
        {
            // A result that was reported as totals can be reported again with names, unless the hearing has no room for more reports.
            var addsNames = votes is not null && bill.LacksNames() && IsSameCount(last.Moment, moment);
            if (addsNames && !IsAtReportLimit)
            {
                var hasNewWords = moment.Words != "";
                return CreateFullReport(bill, hasNewWords ? moment : last.Moment, votes);
            }

            // A repeated report changes nothing, except that a repeat by staff confirms the first report.
            if (IsRepeat(bill, last.Moment, moment))
                return isStaff ? HearingResultRules.Confirm(state, last.Number, byline) : Decision<HearingEvent>.Accept();
        }

        var isReconsideration = moment.Kind == MomentKind.ReconsiderationGranted;
        if (isReconsideration && bill.LastReport?.Moment.Kind != MomentKind.Failed)
            return HearingRefusals.NothingToReconsider;
        if (!isReconsideration && bill.HasReportedResult)
            return HearingRefusals.ResultIsIn;
        if (IsAtReportLimit)
            return HearingRefusals.TooMuch;
        return CreateFullReport(bill, moment, votes);
    }

    private Refusal? ValidateMoment(Moment moment)
    {
        if (moment.Words.Length > HearingDecider.MaxWordsLength)
            return HearingRefusals.BadWords;
        if (ValidateCount(moment) is { } wrongCount)
            return wrongCount;
        if (BillHeard.IsResult(moment.Kind))
            return HearingResultRules.ValidateResult(state, hearing, by.Profile, context.Time);
        return null;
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
        if (committee is null)
            return null;

        if (moment.Kind == MomentKind.Passed && ayes < committee.AyesToPass)
            return HearingRefusals.NoMajority(committee.AyesToPass, seats);

        // The list may lack a vacant seat, which counts too. With 7 legislators listed, 4 ayes pass, but with an eighth seat
        // it takes 5. So totals that fail with exactly the listed majority are accepted.
        if (moment.Kind == MomentKind.Failed && ayes > committee.AyesToPass)
            return HearingRefusals.EnoughAyes(committee.AyesToPass);
        return null;
    }

    private static bool IsPossibleCount(int votes) => votes is >= 0 and <= HearingDecider.MaxVotes;

    private int CountSeats()
    {
        if (hearing.IsFloor)
            return District.SeatsIn(Enum.Parse<Chamber>(hearing.House));
        return committee?.Seats ?? MaxCommitteeSeats;
    }

    /// <summary>A report with totals also records the committee's size, and the votes by name if they are known.</summary>
    private HearingEvent.Reported CreateFullReport(BillHeard bill, Moment moment, ImmutableArray<MemberVote>? votes)
    {
        var seats = moment.Ayes is null ? null : committee?.Seats;
        return CreateReport(bill, moment) with { Seats = seats, Votes = votes };
    }

    private HearingEvent.Reported CreateReport(BillHeard bill, Moment moment) =>
        new(Entry: state.LastReportNumber + 1, bill.Bill, moment, IsConfirmed: isStaff, byline);
}
