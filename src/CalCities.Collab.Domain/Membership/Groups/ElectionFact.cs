using CalCities.Collab.Meetings;

namespace CalCities.Collab.Groups;

/// <summary>What an election belongs to, and what its group has to know of it.</summary>
public sealed record ElectionFact(GroupId Group, MeetingId? Meeting) : Fact
{
    /// <summary>The offices that it fills, also under the titles that they had on a ballot.</summary>
    public ImmutableArray<ElectiveOffice> Offices { get; init; } = [];

    /// <summary>Until it has ended: who is nominated and hasn't withdrawn.</summary>
    public ImmutableArray<MemberId> Nominees { get; init; } = [];

    /// <summary>Voting has opened, or someone is elected.</summary>
    public bool HasBegun { get; init; }

    public bool HasEnded { get; init; }

    /// <summary>Once it has ended: who was voted on and not elected.</summary>
    public ImmutableArray<Candidacy> Defeats { get; init; } = [];

    /// <summary>Once it has ended: who was elected by a vote that is enough to overturn a defeat.</summary>
    public ImmutableArray<Candidacy> Wins { get; init; } = [];

    public override ImmutableArray<StreamId> Parents() => Meeting is { } meeting ? [Group.Stream, meeting.Stream] : [Group.Stream];
}
