using System.Text.Json.Serialization;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Referrals;

/// <summary>
/// Everything that can have happened to a bill's referral. Kinds are added, never changed. Number is the bill's ("SB 594"), and Name the
/// group's at that time.
/// </summary>
public closed record ReferralEvent
{
    [Kind("referrals.referred.v1")]
    public sealed record Referred(string Number, GroupId Committee, string Name, Byline By) : ReferralEvent;

    [Kind("referrals.referral-taken-back.v1")]
    public sealed record ReferralTakenBack(GroupId Committee, Byline By) : ReferralEvent;

    /// <summary>Also when the day changes. Officers: who led the group then, and is told.</summary>
    [Kind("referrals.asked.v1")]
    public sealed record Asked(string Number, GroupId Group, string Name, DateOnly Due, ImmutableArray<MemberId> Officers, Byline By)
        : ReferralEvent;

    [Kind("referrals.request-taken-back.v1")]
    public sealed record RequestTakenBack(GroupId Group, Byline By) : ReferralEvent;

    /// <summary>It takes the place of the group's earlier view. ForBoard: the committees had voted.</summary>
    [Kind("referrals.view-sent.v1")]
    public sealed record ViewSent(
        string Number, GroupId Group, string Name, ViewStance Stance, string Reasons, string Print, CitedMotion? Motion, bool ForBoard,
        Byline By) : ReferralEvent, ISigned;

    [Kind("referrals.view-withdrawn.v1")]
    public sealed record ViewWithdrawn(GroupId Group, Byline By) : ReferralEvent, ISigned;

    /// <summary>The vote that the group's view names was voided or reconsidered, or it stands again.</summary>
    [Kind("referrals.motion-checked.v1")]
    public sealed record MotionChecked(GroupId Group, bool Stands) : ReferralEvent;

    /// <summary>Name: the committee's. An empty text removes the answer.</summary>
    [Kind("referrals.answered.v1")]
    public sealed record Answered(GroupId Committee, string Name, GroupId Group, string Text, Byline By) : ReferralEvent, ISigned;

    /// <summary>It takes the place of the author's earlier comment to that committee.</summary>
    [Kind("referrals.commented.v1")]
    public sealed record Commented(GroupId Committee, MemberId Author, string Text, Byline By) : ReferralEvent, ISigned;

    [Kind("referrals.comment-withdrawn.v1")]
    public sealed record CommentWithdrawn(GroupId Committee, MemberId Author, Byline By) : ReferralEvent, ISigned;

    [Kind("referrals.comment-hidden.v1")]
    public sealed record CommentHidden(GroupId Committee, MemberId Author, string Reason, Byline By) : ReferralEvent, ISigned;

    [Kind("referrals.comment-unhidden.v1")]
    public sealed record CommentUnhidden(GroupId Committee, MemberId Author, Byline By) : ReferralEvent, ISigned;

    /// <summary>Only notices are made from it. Pages read decisions from the position.</summary>
    [Kind("referrals.outcome-told.v1")]
    public sealed record OutcomeTold(BodyDecision Decision) : ReferralEvent;

    /// <summary>The decision with this number no longer stands.</summary>
    [Kind("referrals.outcome-retracted.v1")]
    public sealed record OutcomeRetracted(long Said) : ReferralEvent;
}

/// <summary>A motion that a group adopted, in the words of its meeting's record, and the day of that meeting.</summary>
public sealed record CitedMotion(MeetingVote Vote, DateOnly Day, string Text)
{
    /// <summary>The vote was taken on paper, and entered afterward.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsFromPaper { get; init; }

    public static CitedMotion Of(MeetingId id, MeetingFact meeting, AdoptedMotion motion) =>
        new(new(id, motion.Vote), California.Day(meeting.Starts), motion.Text) { IsFromPaper = motion.IsFromPaper };
}
