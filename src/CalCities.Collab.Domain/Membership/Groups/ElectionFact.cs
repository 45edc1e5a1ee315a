using System.Collections.Immutable;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.Elections;

/// <summary>What an election belongs to, and what its group has to know of it.</summary>
[GenerateSerializer, Immutable, Alias("elections.fact")]
public sealed record ElectionFact(GroupId Group, MeetingId? Meeting) : Fact
{
    /// <summary>The offices that it fills, also under the titles that they had on a ballot.</summary>
    [Id(2)]
    public ImmutableArray<ElectiveOffice> Offices { get; init; } = [];

    /// <summary>Voting has opened, or someone is elected.</summary>
    [Id(3)]
    public bool HasBegun { get; init; }

    [Id(4)]
    public bool HasEnded { get; init; }

    /// <summary>Once it has ended: who was voted on and not elected.</summary>
    [Id(5)]
    public ImmutableArray<Candidacy> Defeats { get; init; } = [];

    /// <summary>Once it has ended: who was elected by a vote that is enough to overturn a defeat.</summary>
    [Id(6)]
    public ImmutableArray<Candidacy> Wins { get; init; } = [];

    public override ImmutableArray<StreamId> Parents() => Meeting is { } meeting ? [Group.Stream, meeting.Stream] : [Group.Stream];
}
