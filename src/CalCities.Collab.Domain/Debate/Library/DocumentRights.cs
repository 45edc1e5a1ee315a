using System.Collections.Immutable;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Library;

/// <summary>Staff add editions, and anyone reads all of them.</summary>
public sealed class DocumentRights : IRights
{
    public static readonly Right Add = new("any", ActorKinds.Staff, DocumentRefusals.OnlyStaff, "library.add-edition");

    public static readonly Right See = new("any", Relations.Anyone, KernelRefusals.NoStanding, "see document");

    public static ImmutableArray<Right> Rows { get; } = [Add, See];
}
