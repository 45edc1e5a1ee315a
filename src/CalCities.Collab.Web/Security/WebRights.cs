using System.Collections.Immutable;
using CalCities.Collab.Alerts;
using CalCities.Collab.Bills;
using CalCities.Collab.Kernel;
using CalCities.Collab.Letters;
using CalCities.Collab.Rosters;

namespace CalCities.Collab.Security;

/// <summary>Who may ask for which address: "page /bills" for pages, "POST /signout" for the rest. What they get there, the rights of what they name decide.</summary>
internal sealed class WebRights : IRights
{
    /// <summary>Signed in, with or without standing: what needs standing says so on its own page.</summary>
    private const ActorKinds SignedIn = Relations.Everyone | ActorKinds.Suspended;

    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.Anyone | ActorKinds.ApiToken, WebRefusals.NotFound,
            "GET file", "GET /{**path:file}", "any /health/live", "any /health/ready", "page /not-found", "page /error"),
        new("any", Relations.Anyone, WebRefusals.NotFound,
            "page /agendas/{Id}", "page /signin", "page /access", "POST /signin/demo", "POST /signout", "GET /_framework/opaque-redirect", "any /_blazor/disconnect/"),
        new("any", SignedIn, WebRefusals.SignInFirst,
            "page /", "page /bills", "page /bills/new", "GET /bills/{bill}/files/{hash}", "page /alerts/{Bill}", "page /bills/{Id}", "page /bills/{Id}/text/{Print}", "page /bills/{Id}/compare/{From}/{To}", "page /hearings", "page /hearings/letters", "page /hearings/letters/{Committee}", "page /hearings/{Id}", "page /groups", "page /groups/{Slug}", "page /threads/new", "page /threads/{Id}", "page /meetings", "page /meetings/new", "page /meetings/{Id}", "page /meetings/{Id}/screen", "page /meetings/{Id}/record", "page /meetings/{Id}/sheets", "GET /meetings/{id}/votes.csv", "GET /meetings/{id}/minutes.docx", "GET /meetings/{id}/minutes.pdf", "GET /meetings/{id}/results.pdf",
            "page /directory", "page /cities/{Slug}", "page /people/{Id}", "page /design",
            "page /letters", "page /letters/{Bill}", "page /letters/{Bill}/sample", "page /letters/{Bill}/{City}/{Number}", "GET /letters/{bill}/{city}/{number}/letter.pdf", "GET /letters/{bill}/{city}/{number}/letter.docx",
            "any /_blazor", "any /_blazor/negotiate", "any /_blazor/initializers/"),
        new("any", ActorKinds.Staff, LetterRefusals.OnlyStaff, "POST /letters/{bill}/record", "page /letters/{Bill}/cities"),
        new("any", ActorKinds.Staff, AlertRefusals.OnlyStaff, "page /alerts/{Bill}/answers"),
        new("any", ActorKinds.Staff, BillRefusals.OnlyStaff, "POST /bills/{bill}/versions"),
        new("any", ActorKinds.Staff | ActorKinds.Admin, RosterRefusals.OnlyStaff,
            "page /admin/rosters", "GET /admin/rosters/export", "POST /admin/rosters/preview", "POST /admin/rosters/table", "POST /admin/rosters/apply", "POST /admin/rosters/undo",
            "POST /admin/league"),
        new("any", SignedIn | ActorKinds.ApiToken, WebRefusals.SignInFirst,
            "any /hubs/live", "any /hubs/live/negotiate", "hub Follow", "hub FollowTally", "hub Execute", "hub Signal"),
    ];
}
