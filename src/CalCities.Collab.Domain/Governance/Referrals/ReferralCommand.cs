using System.Text.Json.Serialization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Referrals;

/// <summary>Everything that can be asked of a bill's referral.</summary>
public closed record ReferralCommand : ICommand
{
    ImmutableArray<StreamId> ICommand.NeedsFor(StreamId to)
    {
        var (bill, position) = (new BillId(to.Key).Stream, new PositionId(to.Key).Stream);
        return this switch
        {
            Refer c => [bill, position, c.Committee.Stream],
            Ask c => [bill, position, .. c.Groups.IsDefault ? [] : c.Groups.Select(group => group.Stream)],
            SendView { Motion: { } motion } c => [bill, position, c.Group.Stream, motion.Meeting.Stream],
            SendView c => [bill, position, c.Group.Stream],
            WithdrawView c => [c.Group.Stream],
            Comment => [bill, position],
            CheckMotions c => [c.Meeting.Stream],
            CheckOutcome => [position],
            _ => [],
        };
    }

    Pace ICommand.Pace => this is SendView or Answer or Comment ? Pace.Writing : Pace.Ordinary;

    /// <summary>What a council member writes here is part of the one conversation on the bill, as a post in its thread is.</summary>
    ConversationTopic? ICommand.ConversationTopicIn(StreamId to, Fact? told) => this switch
    {
        SendView c => new ConversationTopic(c.Group, to.Key),
        Answer c => new ConversationTopic(c.Committee, to.Key),
        Comment c => new ConversationTopic(c.Committee, to.Key),
        _ => null,
    };

    [Kind("referrals.refer")]
    public sealed record Refer(GroupId Committee) : ReferralCommand;

    [Kind("referrals.take-back-referral")]
    public sealed record TakeBackReferral(GroupId Committee) : ReferralCommand;

    /// <summary>Staff ask groups for their views by the end of a day. A group that is already asked gets the new day.</summary>
    [Kind("referrals.ask")]
    public sealed record Ask(ImmutableArray<GroupId> Groups, DateOnly Due) : ReferralCommand;

    [Kind("referrals.take-back-request")]
    public sealed record TakeBackRequest(GroupId Group) : ReferralCommand;

    /// <summary>An officer sends the group's view.</summary>
    /// <param name="Print">The version of the bill that it is about; empty where the hub has none.</param>
    /// <param name="Motion">The vote that adopted it; null for a view of the officers.</param>
    /// <param name="Replaces">The number of the group's view that the sender saw; 0 where there was none.</param>
    /// <param name="ForBoard">The sender knows that the committees have voted.</param>
    [Kind("referrals.send-view")]
    public sealed record SendView(
        GroupId Group, ViewStance Stance, string Reasons, string Print, MeetingVote? Motion, long Replaces, bool ForBoard)
        : ReferralCommand;

    /// <summary>View: the number of the view that the officer saw.</summary>
    [Kind("referrals.withdraw-view")]
    public sealed record WithdrawView(GroupId Group, long View) : ReferralCommand;

    /// <summary>A committee's chair answers the view with this number, or corrects the answer. An empty text removes it.</summary>
    [Kind("referrals.answer")]
    public sealed record Answer(GroupId Committee, GroupId Group, long View, string Text) : ReferralCommand
    {
        /// <summary>The answer that its writer saw. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }

    /// <summary>A member has one comment for each committee: sending another corrects it.</summary>
    [Kind("referrals.comment")]
    public sealed record Comment(GroupId Committee, string Text) : ReferralCommand
    {
        /// <summary>The comment that its writer saw. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }

    [Kind("referrals.withdraw-comment")]
    public sealed record WithdrawComment(GroupId Committee) : ReferralCommand;

    [Kind("referrals.hide-comment")]
    public sealed record HideComment(GroupId Committee, MemberId Author, string Reason) : ReferralCommand;

    [Kind("referrals.unhide-comment")]
    public sealed record UnhideComment(GroupId Committee, MemberId Author) : ReferralCommand;

    /// <summary>Records whether the votes of this meeting that views name still stand; by the hub's rule alone.</summary>
    [Kind("referrals.check-motions")]
    public sealed record CheckMotions(MeetingId Meeting) : ReferralCommand;

    /// <summary>Records which decisions on the bill the groups are told of; by the hub's rule alone.</summary>
    [Kind("referrals.check-outcome")]
    public sealed record CheckOutcome : ReferralCommand;
}

/// <summary>Where a group stands on a bill. It is advice, so it has none of the words of the league's positions.</summary>
public enum ViewStance
{
    For = 1,
    IfAmended = 2,
    Against = 3,
}

/// <summary>One vote of a meeting, by its number there.</summary>
public sealed record MeetingVote(MeetingId Meeting, int Vote);
