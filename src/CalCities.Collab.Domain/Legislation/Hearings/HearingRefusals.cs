namespace CalCities.Collab.Hearings;

public static class HearingRefusals
{
    public static readonly Refusal NoSuchHearing = new("NoSuchHearing", "Hearing not found. Choose one from the list of hearings.");
    public static readonly Refusal OnlyTheHub = new("OnlyTheHub", "These details come from the Legislature's records. Staff can correct them on the hearing's page.");
    public static readonly Refusal OnlyStaff = new("OnlyStaff", "League staff keep the list of hearings. Tell them what is missing or wrong.");
    public static readonly Refusal OnlyMembers = new("OnlyMembers", "Only group members and league staff can report from hearings. Ask your city clerk if you should have a seat.");
    public static readonly Refusal NotYours = new("NotYours", "Someone else reported this. Ask league staff to take it back if it is wrong.");
    public static readonly Refusal NoSuchBill = new("NoSuchBill", "Bill not found. Check its number.");
    public static readonly Refusal NotListed = new("NotListed", "This bill is not on the hearing's list. Ask league staff to add it.");
    public static readonly Refusal InThePast = new("InThePast", "That day has passed, so its list can't be changed. Staff can still report what happened.");
    public static readonly Refusal NotYet = new("NotYet", "This hearing has not begun. You can report on the day of the hearing.");
    public static readonly Refusal NotUnderWay = new("NotUnderWay",
        "This hearing has not begun, so there is no result yet. If it has, report “Item is up” first; before the scheduled hour, " +
        "league staff must confirm that.");
    public static readonly Refusal CalledOff = new("CalledOff", "This hearing was canceled. If it is being held, tell league staff.");
    public static readonly Refusal Over = new("Over", "This hearing was days ago. Tell league staff what is missing, and they will add it.");
    public static readonly Refusal BadWords = new("BadWords",
        $"That can't be saved. Text is limited to {HearingDecider.MaxWordsLength} characters, and letters must be due before the hearing.");
    public static readonly Refusal WordsTooLong = new("WordsTooLong",
        $"The details can have up to {HearingDecider.MaxWordsLength} characters. Shorten them, and report it again.");
    public static readonly Refusal UnknownMoment = new("UnknownMoment", "Choose what happened, such as “Passed” or “Failed”.");
    public static readonly Refusal DayMissing = new("DayMissing", "Enter the later date it was moved to.");
    public static readonly Refusal BadTotals = new("VotesMissing", $"Give the ayes and the noes as they were called, each from 0 to {HearingDecider.MaxVotes}.");
    public static readonly Refusal TooFewAyes = new("TooFewAyes",
        "A motion needs more ayes than noes to pass. Are the two counts swapped? Correct them, or go back and report “Failed”.");
    public static readonly Refusal UnclearTime = new("UnclearTime",
        "Which time do you mean? Write it like “9:30 a.m.” or “1:30 p.m.”, or in words, like “Upon adjournment of Session”.");
    public static readonly Refusal ResultIsIn = new("ResultIsIn",
        "This bill’s result has already been reported. If it is wrong, take it back first.");
    public static readonly Refusal NothingMarked = new("NothingMarked", "Nothing is marked. Press a result beside a bill, then confirm.");
    public static readonly Refusal BadMarks = new("BadMarks", "The marks can’t be read. Reload the sheet, and mark one result a bill.");
    public static readonly Refusal ResultChanged = new("ResultChanged",
        "Nothing was reported, because someone changed the result of a bill that you marked. Check the sheet, then confirm again.");
    public static readonly Refusal NothingToReconsider = new("NothingToReconsider", "Reconsideration is granted only after a bill fails. Report that it failed first.");
    public static readonly Refusal NoSuchEntry = new("NoSuchEntry", "That report was removed. Check the list again.");
    public static readonly Refusal NoSuchCommittee = new("NoSuchCommittee", "The Legislature has no committee with this code. Choose one from the list of committees.");
    public static readonly Refusal BadRule = new("BadRule",
        "Choose a day from the list. For the source, enter a link that begins with https://, or leave it empty.");
    public static readonly Refusal TooMuch = new("TooMuch",
        $"A hearing can have up to {HearingDecider.MaxBills} bills, {HearingDecider.MaxEntries} reports and "
        + $"{HearingDecider.MaxMarks} votes by name. Tell league staff.");
    public static readonly Refusal NotOnCommittee = new("NotOnCommittee",
        "The hub doesn’t list this member on the committee. Report the totals, or ask league staff to correct the members.");
    public static readonly Refusal MembersNotConfirmed = new("MembersNotConfirmed",
        "This committee’s members aren’t confirmed. Report the totals, or ask league staff to check its members.");
    public static readonly Refusal RollChanged = new("RollChanged", "The roll changed before this arrived. Check it, and press again.");
    public static readonly Refusal NoVotesYet = new("NoVotesYet", "No vote is entered yet. Press Aye or No beside each member first.");
    public static readonly Refusal IsOfficial = new("IsOfficial", "The official result is in, so there is nothing more to enter.");
    public static readonly Refusal ReporterNotOnStaff = new("ReporterNotOnStaff", "Choose a reporter from league staff.");
    public static readonly Refusal BadVideo = new("BadVideo",
        $"Paste a link that begins with https:// and has at most {HearingDecider.MaxLinkLength} characters, or leave it empty.");

    private const string IfCountIsRight = "If it is right, report the result without a count. Staff can correct the list of members.";

    public static Refusal TooManyVotes(int seats) =>
        new("TooManyVotes", FormattableString.Invariant($"At most {seats} members can vote here. Check the count. {IfCountIsRight}"));

    public static Refusal NoMajority(int needed, int seats) => new("NoMajority", FormattableString.Invariant(
        $"A bill needs {needed} ayes in this committee of {seats}. Is it on call, or did it fail? Check the count. {IfCountIsRight}"));

    public static Refusal EnoughAyes(int needed) => new("EnoughAyes",
        FormattableString.Invariant($"A bill passes this committee with {needed} ayes. Did it pass? Check the count. {IfCountIsRight}"));
}
