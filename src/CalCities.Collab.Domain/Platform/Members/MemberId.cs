using CalCities.Collab.Kernel;

namespace CalCities.Collab.Members;

/// <summary>One person's account in the hub; on a demonstration hub the persona's slug.</summary>
[GenerateSerializer, Immutable, Alias("members.id")]
public readonly record struct MemberId(string Value)
    : IAggregateId<MemberCommand, MemberEvent>, IViewedId<MemberSight, MemberView, MemberEvent>, IFactId<MemberFact>
{
    /// <summary>Stands for the hub itself where it reads a view to sign or publish it. No account can have this id.</summary>
    public static MemberId AnyMember { get; } = new("(any member)");

    public StreamId Stream => new("member", Value);

    /// <summary>The id of someone who joins by this e-mail address, after so many others who did and have another now: the same for the same address, and nothing of it can be read.</summary>
    public static MemberId OfEmail(string email, int others = 0) =>
        new($"m-{Convert.ToHexStringLower(System.Security.Cryptography.SHA256.HashData(System.Text.Encoding.UTF8.GetBytes($"{email.Trim().ToLowerInvariant()}{(others == 0 ? "" : $" {others}")}")))[..20]}");

    public override string ToString() => Value;
}
