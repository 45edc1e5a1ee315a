using CalCities.Collab.Elections;
using CalCities.Collab.Following;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Notices;
using static CalCities.Collab.Notices.NoticeAction;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>What can't wait for a member's statement: an answer that was entered for her, and a vote that waits for her.</summary>
public sealed class FloorElectionNotices : INoticeRules<MeetingEvent, MeetingView>
{
    public static int Version => 1;

    public static IEnumerable<NoticeAction> When(Recorded<MeetingEvent> recorded, MeetingView view) => recorded.Event switch
    {
        MeetingEvent.NominationAnswered e => [Answered(view, e)],
        MeetingEvent.VoteOpened { Voters: not null } when CandidateVoteRules.Missing(view.State).ToList() is [_, ..] missing =>
            [Awaited(view, missing)],
        _ => [],
    };

    private static Notify Answered(MeetingView view, MeetingEvent.NominationAnswered e)
    {
        var sentence = $"It was entered that you {(e.Accepts ? "accept" : "decline")} your nomination for {OfficeIn(view)}.";
        var notice = NoticeOf(view, ElectionNotices.InYourName, sentence, "If that isn’t right, tell the chair at once.");
        return new(Audience.Of(e.Member), notice with { Address = StatementNotices.AddressOf(view.Meeting) });
    }

    private static Notify Awaited(MeetingView view, List<MemberId> missing)
    {
        var until = California.Appointment(view.Session!.Vote!.Opened.AddMinutes(SecondVoteRules.LeastMinutes));
        var excerpt = $"You could vote in the earlier one, and are marked as away. Check in to vote. It waits for you until {until}.";
        return new(Audience.Of(missing), NoticeOf(view, ElectionNotices.Repeated, $"Another vote for {OfficeIn(view)} is open.", excerpt));
    }

    private static string OfficeIn(MeetingView view) => view.Session!.Business.Election!.Office.Title;

    private static Notice NoticeOf(MeetingView view, NoticeType type, string sentence, string excerpt) =>
        new(type, SubjectId.Of(view.Meeting.Stream), view.Plan!.Title, sentence, $"/meetings/{view.Meeting}")
        {
            Excerpt = excerpt,
            Group = view.Plan.Group,
        };
}
