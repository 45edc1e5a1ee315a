using System.Text.Json.Serialization;
using CalCities.Collab.Meetings.Floor;

namespace CalCities.Collab.Meetings.Record;

/// <summary>What a proposed correction holds when a member proposed it from their statement.</summary>
/// <param name="Entry">The key of the entry.</param>
/// <param name="Words">The entry as it read then.</param>
/// <param name="Items">The items that it bears on; empty for all.</param>
/// <param name="Makers">Whoever entered or confirmed the entry. None of them answers.</param>
/// <param name="Asked">The group's other officers. If there are none, the league's clerk is asked.</param>
public sealed record Dispute(string Entry, string Words, MemberSays Says, ImmutableArray<int> Items, ImmutableArray<MemberId> Makers,
    ImmutableArray<MemberId> Asked)
{
    /// <summary>The number of the same dispute, if a correction had settled it and another brought the entry back.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? Reopens { get; init; }

    public bool BearsOn(VoteDone done) => Items.IsEmpty || Items.Any(done.Motion.IsOn);

    public static string WordsOf(MemberSays says) => says switch
    {
        MemberSays.VotedYes => "I voted Yes.",
        MemberSays.VotedNo => "I voted No.",
        MemberSays.Abstained => "I abstained.",
        MemberSays.DidNotVote => "I didn’t vote.",
        MemberSays.WasAbsent => "I wasn’t at the meeting.",
        MemberSays.NeverHappened => "That didn’t happen.",
        _ => "Something else is wrong.",
    };
}

/// <summary>What a member says is true, in place of an entry.</summary>
public enum MemberSays
{
    VotedYes = 0,
    VotedNo = 1,
    Abstained = 2,
    DidNotVote = 3,
    WasAbsent = 4,
    NeverHappened = 5,
    SomethingElse = 6,
}
