using CalCities.Collab.Security;

namespace CalCities.Collab.Letters;

/// <summary>Who may open the pages and files of letters.</summary>
internal sealed class LetterPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.SignedIn, WebRefusals.SignInFirst,
            "page /letters", "page /letters/{Bill}", "page /letters/{Bill}/sample", "page /letters/{Bill}/write",
            "page /letters/{Bill}/{City}/{Number}",
            "GET /letters/{bill}/{city}/{number}/letter.pdf", "GET /letters/{bill}/{city}/{number}/letter.docx",
            "GET /letterhead/{city}/{hash}"),
        // The page finds out whose letters the person writes, if any.
        new("any", Relations.SignedIn, WebRefusals.SignInFirst, "page /letterhead"),
        new("any", ActorKinds.Staff, LetterRefusals.OnlyStaff, "page /letters/{Bill}/cities", "POST /letters/{bill}/record"),
    ];
}
