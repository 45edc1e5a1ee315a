using CalCities.Collab.Articles;
using CalCities.Collab.Bills;
using CalCities.Collab.Following;
using CalCities.Collab.Letters;
using CalCities.Collab.Meetings;
using CalCities.Collab.Members;
using CalCities.Collab.Positions;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Demo;

/// <summary>The steps of each tour, from what has happened so far. The last is never done: it says what one has achieved.</summary>
internal static class TourSteps
{
    public static readonly BillId Followed = new("202520260SB594"), Opposed = new("202520260AB306"), Advised = new("202520260SB569");
    public static readonly ArticleId Homelessness = new("2026-homelessness");
    public static readonly ThreadId Debate = new("sb594-landfills");

    public static TourStep[] OfCouncil(MemberId me, FollowingView? following, ThreadView? debate, CityLetters? letters) =>
    [
        new(following?.Follows(SubjectId.Of(Followed.Stream)) is true, Tour.Council.Start,
            "Press “Follow” to hear when SB 594 moves."),
        new(debate?.Posts.Any(post => post.Author == me || post.Agreements.Any(one => one.Member == me)) is true, $"/threads/{Debate}",
            "Your committee is debating it. Press “Agree” under a post, or write your own."),
        new(letters is { Letters.IsEmpty: false }, $"/bills/{Opposed}",
            "The league already opposes another bill, AB 306. Press “Write our city’s letter”."),
        new(false, "/roadmap", "Your letter is started. Your roadmap shows what else a newcomer can do."),
    ];

    public static TourStep[] OfStaff(PositionView? position, ArticleView? priority) =>
    [
        new(position?.Summary is not null, Tour.Staff.Start,
            "In the Staff menu, choose “Write the plain summary” and say what SB 569 does."),
        new(position?.InForce is not null, Tour.Staff.Start,
            "In the Staff menu, choose “Recommend, or take a position”, and take one under existing policy."),
        new(priority?.Text?.Priority?.Bills.Contains(Advised) is true, ArticleWords.EditOf(Homelessness),
            "Add SB 569 to the homelessness priority’s bills, and publish."),
        new(false, $"/priorities/{Homelessness}", "The public now sees the bill and your position under this priority."),
    ];

    /// <summary>
    /// The chair's bar says what to press, so these say only what is going on. Whatever she skips counts as done. Visited: the pages that
    /// she has opened.
    /// </summary>
    public static TourStep[] OfChair(MeetingView? view, IReadOnlySet<string> visited)
    {
        if (view is null or { State: Meeting.Cancelled })
            return [new(false, Tour.Chair.Start, "Press “Start a practice meeting”."), new(false, Tour.Chair.Start, "")];
        var (room, wall, phone) = (PracticePages.Room(view.Meeting), PracticePages.Wall(view.Meeting), PracticePages.Phone(view.Meeting));
        var (session, isOver) = (view.Session, view.State is Meeting.Adjourned);
        var isVoted = isOver || session?.Business.IsFinished(PracticeAgenda.ActionItem) == true
            || session?.Results.Any(done => done.Motion.IsOn(PracticeAgenda.ActionItem)) == true;
        var isAmended = isVoted || session?.Business.Motions.Any(motion => motion.Kind == MotionKind.Amend) == true;
        var isVoting = isVoted || (isAmended && session!.Vote is not null);
        return
        [
            InRoom(isOver || session is { Phase: not Phase.RollOpen },
                "The gold bar below always has your next button and the words to say. Follow it to call the meeting to order."),
            InRoom(isVoted || session?.Item == PracticeAgenda.ActionItem, "Follow the bar through the welcome and the consent calendar."),
            InRoom(isAmended, "Follow the bar to a motion, then recognize the member who asks to speak on it."),
            new(isVoting || visited.Contains(wall), wall, "A member has moved an amendment. The whole room can read it.")
            {
                Link = "See the wall",
            },
            InRoom(isVoting, "Follow the bar to open the vote on the amendment."),
            new(isVoted || visited.Contains(phone), phone, "The vote is now on every member’s phone.") { Link = "See a phone" },
            InRoom(isOver, "Follow the bar through the votes on the amendment and the motion, then adjourn."),
            new(false, PracticePages.Minutes(view.Meeting), "You chaired a meeting, and the hub wrote its minutes.")
            {
                Link = "See the minutes",
            },
        ];

        TourStep InRoom(bool isDone, string words) => new(isDone, room, words) { Link = "Back to the meeting" };
    }
}
