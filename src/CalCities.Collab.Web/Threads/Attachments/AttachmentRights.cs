using System.Collections.Immutable;
using CalCities.Collab.Kernel;
using CalCities.Collab.Security;

namespace CalCities.Collab.Threads;

/// <summary>Who may ask for a post's file. Whether they get it, the thread's sight decides.</summary>
internal sealed class AttachmentRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.SignedIn, WebRefusals.SignInFirst, "GET /threads/{thread}/posts/{post}/files/{hash}"),
    ];
}
