using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Record;

/// <summary>What is true, where the record says otherwise. A line names a step of the <see cref="Journal"/>.</summary>
public closed record RecordCorrection
{
    /// <summary>Nobody attended in this seat.</summary>
    [Kind("facts.absent")]
    public sealed record Absent(MemberId Seat) : RecordCorrection;

    /// <summary>Who attended in a seat, and when. Without times: from before the call to order, and to the end.</summary>
    [Kind("facts.attended")]
    public sealed record Attended(MemberId Seat, MemberId Occupant, bool IsRemote, DateTimeOffset? Arrived, DateTimeOffset? Left)
        : RecordCorrection;

    /// <summary>All that was entered for one seat belongs to the holder of another, who is recorded as absent.</summary>
    [Kind("facts.other-member")]
    public sealed record OtherMember(MemberId Seat, MemberId Meant) : RecordCorrection;

    /// <summary>Who made a motion, seconded it, pulled an item, raised a point, nominated, stepped out or was recused.</summary>
    [Kind("facts.member")]
    public sealed record Member(long Line, MemberId Seat) : RecordCorrection;

    /// <summary>Who was nominated. The second, the answer and the votes go with the nomination.</summary>
    [Kind("facts.nominee")]
    public sealed record Nominee(long Line, MemberId Meant) : RecordCorrection;

    /// <summary>Whether a nominee accepted.</summary>
    [Kind("facts.nominees-answer")]
    public sealed record NomineesAnswer(long Line, bool Accepts) : RecordCorrection;

    /// <summary>The words and position of a motion or a friendly amendment.</summary>
    [Kind("facts.wording")]
    public sealed record Wording(long Line, MotionWords Words) : RecordCorrection;

    /// <summary>A spoken ballot. Null: the member didn't vote.</summary>
    [Kind("facts.ballot")]
    public sealed record Ballot(int Vote, MemberId Seat, Choice? Choice) : RecordCorrection;

    [Kind("facts.hands")]
    public sealed record Hands(int Vote, int Yes, int No, int Abstain) : RecordCorrection;

    [Kind("facts.voice-result")]
    public sealed record VoiceResult(int Vote, bool AyesHaveIt) : RecordCorrection;

    /// <summary>What follows the call of an item was about this one, or this one was pulled from the consent calendar.</summary>
    [Kind("facts.other-item")]
    public sealed record OtherItem(long Line, int Item) : RecordCorrection;

    /// <summary>The body that a motion to refer names, or the meeting that a motion to postpone names.</summary>
    [Kind("facts.sent-to")]
    public sealed record SentTo(long Line, GroupId? Group, MeetingId? Meeting) : RecordCorrection;

    /// <summary>The member was recused from the item for this interest. Null: she was not recused from it.</summary>
    [Kind("facts.recusal")]
    public sealed record Recusal(MemberId Seat, int Item, string? Interest) : RecordCorrection;

    /// <summary>Who called the meeting to order, took the chair, or was named chair pro tem.</summary>
    [Kind("facts.presided")]
    public sealed record Presided(long Line, MemberId Seat) : RecordCorrection;

    /// <summary>How an item ended that no vote decided.</summary>
    [Kind("facts.ending")]
    public sealed record Ending(long Line, ItemEnding How, string Direction) : RecordCorrection;

    /// <summary>The subject of a closed session or its report, by the line of its beginning or its end.</summary>
    [Kind("facts.closed-session")]
    public sealed record ClosedSession(long Line, string Words) : RecordCorrection;

    /// <summary>Another day for the call to order moves the whole meeting to that day.</summary>
    [Kind("facts.time")]
    public sealed record Time(long Line, DateTimeOffset At) : RecordCorrection;

    /// <summary>The step leaves the record, with whatever depends on it.</summary>
    [Kind("facts.never-happened")]
    public sealed record NeverHappened(long Line) : RecordCorrection;

    /// <summary>The vote was taken, and doesn't count. Its item waits for the body again.</summary>
    [Kind("facts.void")]
    public sealed record Void(int Vote) : RecordCorrection;

    /// <summary>A member says that an entry is wrong, in a way that only an officer can turn into a correction.</summary>
    [Kind("facts.not-right")]
    public sealed record NotRight : RecordCorrection;
}
