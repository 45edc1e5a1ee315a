namespace CalCities.Collab.Meetings;

public static class MeetingRefusals
{
    public static readonly Refusal NoSuchMeeting = new("NoSuchMeeting", "Meeting not found. Choose one from the list of meetings.");
    public static readonly Refusal OnlyPeople = new("OnlyPeople", "Sign in to take part in a meeting.");
    public static readonly Refusal AlreadyScheduled = new("AlreadyScheduled",
        "This meeting is already scheduled. Change it, or schedule another.");
    public static readonly Refusal NoSuchGroup = new("NoSuchGroup", "That group wasn’t found or has ended. Choose one from the list.");
    public static readonly Refusal NotYourMeeting = new("NotYourMeeting",
        "A meeting and its agenda are managed by the group's chair, vice chair and clerk, and league staff. Ask one of them.");
    public static readonly Refusal OnlyTheChairPresides = new("OnlyTheChairPresides",
        "Only the chair, or the clerk for the chair, can do this.");
    public static readonly Refusal ProTemByClerk = new("ProTemByClerk",
        "When neither chair nor vice chair is there, the body chooses who presides. The clerk or league staff record it.");
    public static readonly Refusal ChairIsHere = new("ChairIsHere",
        "The chair or vice chair is here and can preside. The body names someone else only when neither can.");
    public static readonly Refusal AnotherPresides = new("AnotherPresides", "Someone else is presiding. Take the chair first.");
    public static readonly Refusal OnlyChairOrClerk = new("OnlyChairOrClerk", "Only the chair, vice chair or clerk can do this.");
    public static readonly Refusal NotYourSeat = new("NotYourSeat",
        "You can act only for yourself, once you are checked in. The clerk can enter it for anyone in the room or on the phone.");
    public static readonly Refusal BadTitle = new("BadTitle", $"Enter a title of 1 to {MeetingLimits.MaxTitleLength} characters.");
    public static readonly Refusal BadPlace = new("BadPlace",
        $"Say where the meeting is: an address, a video link (https://…) or a telephone number, each up to {MeetingLimits.MaxPlaceLength} "
        + "characters.");
    public static readonly Refusal InThePast = new("InThePast", "That time has passed. Choose a later one.");
    public static readonly Refusal BadReason = new("BadReason",
        $"Give a reason of up to {MeetingLimits.MaxReasonLength} characters for the record.");
    public static readonly Refusal NoSuchItem = new("NoSuchItem", "That item isn’t on the agenda. It may have been removed.");
    public static readonly Refusal NoSuchBill = new("NoSuchBill", "Bill not found. Choose one from the list of bills.");
    public static readonly Refusal TooManyItems = new("TooManyItems", $"An agenda can have up to {MeetingLimits.MaxItems} items.");
    public static readonly Refusal BadAttachment = new("BadAttachment",
        $"Give each attachment a name and an https:// link. An item can have up to {MeetingLimits.MaxAttachments}.");
    public static readonly Refusal HasProposedMotion = new("HasProposedMotion",
        "This item has a proposed motion, so it stays an action item on the same subject until the chair takes the motion off.");
    public static readonly Refusal BillHasProposedMotion = new("BillHasProposedMotion",
        "This agenda has a proposed motion on this bill, so the bill can’t be on the consent calendar. Change that item instead.");
    public static readonly Refusal ItemDone = new("ItemDone", "That item has already been called and can't be changed.");
    public static readonly Refusal NamesNeeded = new("NamesNeeded",
        "One item of the calendar has a recusal, an exception or a majority of its own, so votes must be by name: "
        + "call the roll, or ask for unanimous consent.");
    public static readonly Refusal NotExcepted = new("NotExcepted",
        "A separate vote can be recorded only on a consent item that nobody has pulled, before the calendar is decided.");
    public static readonly Refusal NothingToPost = new("NothingToPost", "The agenda has no items yet. Add one first.");
    public static readonly Refusal CalendarDecided = new("CalendarDecided",
        "The consent calendar has been voted on. Wait for the chair to call the next item.");
    public static readonly Refusal CalendarAsItIs = new("CalendarAsItIs",
        "The consent calendar is adopted as recommended. "
        + "To move a different position, pull the item first.");
    public static readonly Refusal GoneSince = new("GoneSince",
        "That item has since moved to a later meeting, so the vote stands. It is taken up there.");
    public static readonly Refusal HiddenVote = new("HiddenVote",
        "The tally is hidden until the vote closes, so nobody can be recorded separately on one item until then. "
        + "Vote on the calendar as a whole, or ask the chair to void the vote.");
    public static readonly Refusal PulledSince = new("PulledSince",
        "An item was pulled from the consent calendar after that vote, so the vote stands. "
        + "Move what is left of the calendar again, or move to reconsider.");
    public static readonly Refusal NotConsent = new("NotConsent",
        "Only a consent item can be pulled, and only before the vote on the consent calendar.");
    public static readonly Refusal CalendarIsReconsidered = new("CalendarIsReconsidered",
        "A motion to reconsider the consent calendar is pending. Pull the item after that vote.");
    public static readonly Refusal BegunAlready = new("BegunAlready",
        "The meeting has been called to order: it can't be moved or canceled, and its roll can't be reopened. Adjourn it instead.");
    public static readonly Refusal NotSitting = new("NotSitting", "The meeting has not begun. The chair or clerk opens the roll first.");
    public static readonly Refusal HasEnded = new("HasEnded", "This meeting has ended. Its record can’t be changed.");
    public static readonly Refusal OfAnotherGroup = new("OfAnotherGroup", "Open the roll for the meeting's own group.");
    public static readonly Refusal NotNow = new("NotNow",
        "The meeting is not in session. This has to wait until the chair calls it to order or ends the recess.");
    public static readonly Refusal SeatRecused = new("SeatRecused", "You are recused from this item and can't take part in it.");
    public static readonly Refusal NoSuchSeat = new("NoSuchSeat",
        "That person is not on this meeting's roll. Choose a member from the roll.");
    public static readonly Refusal NotItsAlternate = new("NotItsAlternate",
        "Only the member or their named alternate can check in for this seat.");
    public static readonly Refusal HolderSits = new("HolderSits",
        "The member is present. An alternate can take the seat when the member steps out, leaves or is recused from the item.");
    public static readonly Refusal AlternateSits = new("AlternateSits",
        "Another alternate has the seat. Check in when they step out or leave, or ask the chair or clerk to seat you.");
    public static readonly Refusal RecusedMeanwhile = new("RecusedMeanwhile",
        "A member recused from the current item can't take the seat during it. Take the seat when the item has ended.");
    public static readonly Refusal RecusalStands = new("RecusalStands",
        "The item has ended, or a vote on it has closed, so the recusal stands. "
        + "If that vote was the last one, the chair can void it; then the recusal can be taken back.");
    public static readonly Refusal SeatedElsewhere = new("SeatedElsewhere",
        "Nobody can be checked in for two seats at once. Leave the other seat first.");
    public static readonly Refusal NotPresent = new("NotPresent", "You are not marked present. Check in first.");
    public static readonly Refusal NotSteppedOut = new("NotPresent", "The roll already shows this member as present.");
    public static readonly Refusal VotedElsewhere = new("VotedElsewhere",
        "A person who has voted for one seat can't move to another during that vote. Check in once it is closed.");
    public static readonly Refusal QuorumGone = new("QuorumGone",
        "The quorum is lost, so the vote can't be closed. Wait for members to return, or void it and vote again when there is a quorum.");
    public static readonly Refusal TookPart = new("TookPart",
        "This member has already voted, moved or seconded, so the check-in stays in the record. Mark them as having left instead.");
    public static readonly Refusal WasCounted = new("WasCounted",
        "A vote by hands or voice was taken since this check-in. Open the minutes and press Correct beside the attendance.");
    public static readonly Refusal ListFull = new("ListFull", $"The list can have up to {MeetingLimits.MaxSpeakers} speakers.");
    public static readonly Refusal OnTheListAlready = new("OnTheListAlready", "You are already on the speakers list.");
    public static readonly Refusal NoSuchSpeaker = new("NoSuchSpeaker", "That speaker is no longer on the list.");
    public static readonly Refusal NobodySpeaks = new("NobodySpeaks", "Nobody has the floor now.");
    public static readonly Refusal BadSeconds = new("BadSeconds",
        $"Speaking time can be {MeetingLimits.MinSpeechSeconds} seconds to {MeetingLimits.MaxSpeechSeconds / 60} minutes.");
    public static readonly Refusal BadName = new("BadName",
        $"Enter the speaker's name and any affiliation, each up to {MeetingLimits.MaxNameLength} characters.");
    public static readonly Refusal BadWords = new("BadWords",
        $"Enter the motion: a position, or wording of up to {MeetingLimits.MaxWordsLength} characters. "
        + "A conditional position must state its condition.");

    public static readonly Refusal VotesOnNothing = new("VotesOnNothing",
        "This group shares information and takes no votes. Bring it up in a policy committee.");
    public static readonly Refusal TakesNoPositions = new("TakesNoPositions",
        "This group takes no positions on bills. Write out the motion instead.");
    public static readonly Refusal NoSuchMotion = new("NoSuchMotion", "That motion is no longer pending.");
    public static readonly Refusal NoSuchVote = new("NoSuchVote", "That vote is no longer open. Check what is on the floor now.");
    public static readonly Refusal WordingChanged = new("WordingChanged",
        "The wording changed after this ballot was opened. Read the new wording, then vote.");
    public static readonly Refusal BallotStands = new("BallotStands",
        "Another vote was recorded for this seat meanwhile, and it stands. To change it, choose again.");
    public static readonly Refusal NotByHands = new("NotByHands", "Only a show of hands is entered as a count.");
    public static readonly Refusal HandsDontFit = new("HandsDontFit", "The count must be between zero and the number of members present.");
    public static readonly Refusal HandsMissing = new("HandsMissing", "Enter the count of hands first.");
    public static readonly Refusal CalledOnce = new("CalledOnce",
        "A member is recorded as not voting only after two calls. "
        + "First mark that they did not answer, and call them again after the others.");
    public static readonly Refusal VotedAlready = new("VotedAlready",
        "That member has voted, so the ballot stands. "
        + "They can change it until the vote is closed, or the clerk can enter the vote they call out.");

    public static readonly Refusal NotLastMotion = new("NotLastMotion",
        "Another motion was made after that one. The latest motion is taken up first.");
    public static readonly Refusal OnlyToBreakATie = new("OnlyToBreakATie",
        "Under this body's rules, the presiding officer votes only to break a tie.");

    public static readonly Refusal NeedsLess = new("NeedsLess",
        "A motion can't need fewer votes than the body's rule requires. Choose that rule or a larger majority.");
    public static readonly Refusal VotedSince = new("VotedSince",
        "Another vote has just closed. Check its result, then put the motion to a vote.");
    public static readonly Refusal NotConsidered = new("NotConsidered",
        "The body voted not to take up this item. To take it up anyway, it must first suspend the rules between items.");
    public static readonly Refusal AnotherItemIsUp = new("AnotherItemIsUp", "The meeting has moved to another item. Check the agenda.");
    public static readonly Refusal WindowWaits = new("WindowWaits", "A member asked for more time. Resume the time for objections first.");
    public static readonly Refusal AskedForTimeAlready = new("AskedForTimeAlready",
        "A member can ask for more time only once in a vote. Object instead, and the roll will be called.");
    public static readonly Refusal BadReminder = new("BadReminder",
        $"Set the reminder for {MeetingLimits.MinSpeechSeconds} seconds to {MeetingLimits.MaxSpeechSeconds / 60} minutes from now.");
    public static readonly Refusal NoSuchLaterMeeting = new("NoSuchLaterMeeting",
        "Choose a later meeting of this group that has not begun. If there is none, schedule one first.");
    public static readonly Refusal NoSuchBody = new("NoSuchBody",
        "An item can be referred only to another voting group. Choose one from the list.");
    public static readonly Refusal SentOn = new("SentOn",
        "The body has referred or postponed this item. To take it up anyway, void that vote or suspend the rules between items.");
    public static readonly Refusal NotAwaitingCorrections = new("NotAwaitingCorrections",
        "These minutes were not approved as corrected, so there is nothing to finish. Correct them until a later meeting approves them.");
    public static readonly Refusal OnlyByTabling = new("OnlyByTabling", "An item comes from another meeting when it is tabled there.");
    public static readonly Refusal OnlyByDocket = new("OnlyByDocket",
        "This item follows the recommendation it came from. Change the item itself instead.");
    public static readonly Refusal PaperByClerk = new("PaperByClerk",
        "A vote taken on paper is entered from the sheet by the clerk, the chair or the vice chair.");
    public static readonly Refusal PaperIsARollCall = new("PaperIsARollCall",
        "A vote taken on paper is recorded by name. Enter it as a roll call.");
    public static readonly Refusal BadPaperTime = new("BadPaperTime",
        "Enter when the paper vote was taken. That is the day of the meeting, at a time that has passed.");
    public static readonly Refusal OnlyTheClerkCorrects = new("OnlyTheClerkCorrects",
        "The group’s clerk or secretary corrects the minutes. Tell them what to change.");
    public static readonly Refusal OnlyTheHub = new("OnlyTheHub",
        "The hub records this automatically when a later meeting adopts the minutes.");
    public static readonly Refusal NoMinutesYet = new("NoMinutesYet",
        "This meeting has no minutes: it has not begun, or was canceled. Minutes are approved after it has ended.");
    public static readonly Refusal TooManyCorrections = new("TooManyCorrections",
        $"A meeting’s minutes can have up to {MeetingLimits.MaxCorrections} corrections.");
    public static readonly Refusal MinutesApproved = new("MinutesApproved",
        "These minutes are approved and can’t be edited. "
        + "To amend them, add an item to a later agenda, and choose them under “Approves the minutes of”.");
    public static readonly Refusal BusinessDone = new("BusinessDone",
        "The meeting has taken up business, so its opening can't be undone. Recess or adjourn it instead.");
    public static readonly Refusal QuorumIsBack = new("QuorumIsBack",
        "There is a quorum again, so the vote continues. Close it when everyone is accounted for.");
    public static readonly Refusal OnlyByRoster = new("OnlyByRoster",
        "The roll follows the group's roster automatically. Change the seat on the group's page.");
    public static readonly Refusal SeatHasVoted = new("SeatHasVoted",
        "This seat's previous holder voted on this motion, and that ballot stands. The new member takes part starting with the next vote.");
    public static readonly Refusal NoSuchMinutes = new("NoSuchMinutes",
        "Those minutes weren’t found. Choose a meeting of this group that has ended.");
    public static readonly Refusal NotTheseMinutes = new("NotTheseMinutes",
        "Minutes are approved under their own agenda item. Call that item first.");

    /// <summary><see cref="NotPresent"/>, said to someone who acts for that member.</summary>
    public static Refusal NotPresentFor(string name) => new(NotPresent.Code, $"{name} is not present. Check them in on the roll first.");

    /// <summary><see cref="SeatRecused"/>, said to someone who acts for that member.</summary>
    public static Refusal RecusedFor(string name) => new(SeatRecused.Code, $"{name} is recused from this item and can't take part in it.");

    /// <summary><see cref="OnTheListAlready"/>, said to someone who acts for that member.</summary>
    public static Refusal OnTheListFor(string name) => new(OnTheListAlready.Code, $"{name} is already on the speakers list.");

    /// <summary>The window for objections is still open.</summary>
    public static Refusal ConsentStillOpen(int seconds) => new("ConsentStillOpen",
        seconds == 1 ? "Objections can be made for one more second." : $"Objections can be made for {seconds} more seconds.");

    /// <summary>Who is present and has neither ballot nor a word why.</summary>
    public static Refusal Unaccounted(string names) => new("Unaccounted",
        $"Not yet accounted for: {names}. Call them; then enter their vote, or say that they are not voting or can't be reached.");

    /// <summary>What a button was pressed on is not before the body any more.</summary>
    public static Refusal MovedOn(string how) => new("MovedOn", $"{how}, so nothing was done. Check the page and try again.");
}
