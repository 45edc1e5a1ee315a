namespace CalCities.Collab.Threads;

public static class ThreadRefusals
{
    public static readonly Refusal OnlyPeople = new("OnlyPeople", "Sign in to start a discussion or post.");
    public static readonly Refusal AlreadyOpened = new("AlreadyOpened", "This discussion already exists. Write your post there.");
    /// <summary>Also told to those who may not read it: they shall not learn that it is there.</summary>
    public static readonly Refusal NoSuchThread = new("NoSuchThread", "This discussion doesn't exist, or you don't have access to it.");
    public static readonly Refusal NoSuchGroup = new("NoSuchGroup", "Group not found. Choose one from the list of groups.");
    public static readonly Refusal NoSuchBill = new("NoSuchBill", "Bill not found. Choose one from the list of bills.");
    public static readonly Refusal NoSeat = new("NoSeat", "Only this group's members and league staff can post here.");
    public static readonly Refusal BadTitle = new("BadTitle",
        $"A discussion needs a title of 1 to {ThreadDecider.MaxTitleLength} characters that says what it is about.");
    public static readonly Refusal NotOpen = new("NotOpen",
        "This discussion is closed. Your text is kept: ask the chair to reopen it.");
    public static readonly Refusal Full = new("Full",
        $"This discussion has reached the limit of {ThreadDecider.MaxPosts:N0} posts. Start another discussion.");
    public static readonly Refusal BadPostId = new("BadPostId", "This post has an invalid id. Reload the page and try again.");
    public static readonly Refusal PostIdTaken = new("PostIdTaken", "Another post already has this id. Send yours again as a new one.");
    public static readonly Refusal EmptyBody = new("EmptyBody", "This post is empty. Write a few words.");
    public static readonly Refusal BodyTooLong = new("BodyTooLong", $"A post can have up to {ThreadDecider.MaxBodyLength:N0} characters. Shorten it, or send it as two.");
    public static readonly Refusal UnknownParent = new("UnknownParent", "The post you are replying to is not in this discussion.");
    public static readonly Refusal ReplyToReply = new("ReplyToReply", "Replies go one level deep. Reply to the original post and quote this one.");
    public static readonly Refusal BadQuote = new("BadQuote",
        $"A quote must be 1 to {ThreadDecider.MaxQuoteLength} characters from a post in this discussion.");
    public static readonly Refusal TooManyMentions = new("TooManyMentions",
        $"A post can mention up to {ThreadDecider.MaxMentions} people.");
    public static readonly Refusal MentionCannotRead = new("MentionCannotRead",
        "Someone you mentioned can't read this discussion. Remove the mention, or choose someone from the list.");
    public static readonly Refusal MentionNotInText = new("MentionNotInText", "A mention must appear in the text with an @ before the person's name.");
    public static readonly Refusal NoSuchPost = new("NoSuchPost", "That post isn’t in this discussion.");
    public static readonly Refusal NotYours = new("NotYours", "Only its author can edit or withdraw a post.");
    public static readonly Refusal OwnPost = new("OwnPost", "You can’t agree with your own post.");
    public static readonly Refusal ChoiceStands = new("ChoiceStands",
        "You also answered on another device or tab. The answer shown stands. To change it, press the one that you want.");
    public static readonly Refusal EditedSince = new("EditedSince",
        "This post was edited before your agreement arrived. Read it again, then press again if you still agree.");
    public static readonly Refusal PostHidden = new("PostHidden", "This post is hidden. Ask the chair or staff to show it again first.");
    public static readonly Refusal PostWithdrawn = new("PostWithdrawn", "Its author has withdrawn this post.");
    public static readonly Refusal AlreadyHidden = new("AlreadyHidden", "This post is already hidden.");
    public static readonly Refusal TooManyEdits = new("TooManyEdits", $"A post can be edited up to {ThreadDecider.MaxEdits} times. Write a new one.");
    public static readonly Refusal TooManyAgreements = new("TooManyAgreements",
        $"Up to {ThreadDecider.MaxAgreements:N0} people can agree with a post. Say that you agree in a reply.");
    public static readonly Refusal OnlyTheChair = new("OnlyTheChair",
        "Only the chair or vice chair of this group can close or reopen discussions and pin posts.");
    public static readonly Refusal OnlyChairOrStaff = new("OnlyChairOrStaff", "Only the chair, the vice chair or league staff can hide or restore a post.");
    public static readonly Refusal TooManyPins = new("TooManyPins",
        $"A discussion can have up to {ThreadDecider.MaxPins} pinned posts. Unpin one first.");
    public static readonly Refusal BadReason = new("BadReason", $"Give a reason of up to {ThreadDecider.MaxReasonLength} characters. It is shown in place of the post.");
    public static readonly Refusal NoStance = new("NoStance", "Only this group's members can take a stance. Post without a stance.");
    public static readonly Refusal NotASide = new("NotASide",
        "Choose Support, If amended, Oppose or no stance. To ask a question, or to turn one into a stance, write a new post.");
    public static readonly Refusal AddressesOwnCouncil = new("AnswersFellow",
        "This replies to a member of your own council or commission, which the open-meeting law (Gov. Code 54952.2) restricts outside a noticed meeting. "
        + "Say it to the whole discussion without replying, quoting, naming or agreeing, or at a noticed meeting.");
    public static readonly Refusal AddressesOwnCouncilWarning = new("AnswersFellowWarning",
        "This replies to a member of your own council or commission. The open-meeting law (Gov. Code 54952.2) bars a majority from deliberating by messages. "
        + "Say it to the whole discussion instead, or acknowledge this and continue.");

    public static readonly Refusal MayNotEditHead = new("MayNotEditHead",
        "Whoever started a discussion, the chair, the vice chair or league staff can correct it. Ask one of them.");
    public static readonly Refusal WouldRevealSeat = new("WouldRevealSeat",
        "Everyone with an account would see that you belong to this caucus. To go on, press “Take part under my name” first.");

    public static readonly Refusal StaysInGroup = new("StaysInGroup",
        "People wrote here for this group alone, so it can’t be opened to all members. Start another discussion for them.");
    public static readonly Refusal OutcomeTooLong =
        new("OutcomeTooLong", $"Describe the outcome in up to {ThreadDecider.MaxOutcomeLength} characters.");
    public static readonly Refusal OnlyChairOrStaffAnnounce = new("OnlyChairOrStaffAnnounce",
        "Only the chair, the vice chair or league staff can notify the whole group. To reach a few people, mention them.");
    public static readonly Refusal AnnounceOwnPost = new("AnnounceOwnPost",
        "You can only announce a post of your own. Write one, and link to this post in it.");
    public static readonly Refusal OnlyChairOrStaffSummarize =
        new("OnlyChairOrStaffSummarize", "Only the chair, the vice chair or league staff can write the summary.");
    public static readonly Refusal SummaryTooLong =
        new("SummaryTooLong", $"A summary can have up to {Summary.MaxLength:N0} characters. Shorten it, and cite posts for the details.");
    public static readonly Refusal SummaryChanged = new("SummaryChanged",
        "Someone changed the summary while you were writing. Your text is kept. Read theirs, then save again to replace it.");
    public static readonly Refusal TooManyCitations =
        new("TooManyCitations", $"You can cite up to {Citations.Max} posts. Remove some of them.");
    public static readonly Refusal NotYourQuestion =
        new("NotYourQuestion", "Only the person who asked, the chair, the vice chair or league staff can mark the answer.");
    public static readonly Refusal NotAQuestion =
        new("NotAQuestion", "That post is not a question. Only a post with the stance Question can have an answer marked.");
    public static readonly Refusal AnsweredMeanwhile =
        new("AnsweredMeanwhile", "Another post was just marked as the answer. To replace it, press More, then Answers a question.");
    public static readonly Refusal AnswersItself = new("AnswersItself", "A question can’t be its own answer. Choose another post.");

    public static Refusal CitesUnknownPost(int number) =>
        new("CitesUnknownPost", $"This discussion has no post #{number}. Correct the number, or leave out the # if you don’t mean a post.");

    public static Refusal CitesRemovedPost(int number, PostState state) => new("CitesRemovedPost",
        $"Post #{number} is {(state == PostState.Hidden ? "hidden" : "withdrawn")}. Remove its number and its words from your text.");

    public static Refusal Recused(string item) => new("RecusedFromItem",
        $"You are recused from “{item}” in the meeting that is under way, so you can’t take part in its discussion. "
        + "You can write here again once the chair has finished that item.");
}
