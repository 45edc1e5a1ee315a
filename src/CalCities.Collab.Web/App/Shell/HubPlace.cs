using System.Collections.Immutable;
using CalCities.Collab.Accounts;
using CalCities.Collab.Kernel;
using CalCities.Collab.Meetings;
using CalCities.Collab.Members;

namespace CalCities.Collab.Shell;

/// <summary>The lists of places, in the order of the page More.</summary>
public enum PlaceKind
{
    Main,
    League,
    Account,
    Staff,
}

/// <summary>A page that one can go to from anywhere. The side bar, the tabs, More, Your account and search all read this table.</summary>
/// <param name="About">Shown below its name in lists, and searched.</param>
internal sealed record HubPlace(PlaceKind Kind, string Name, string Path, string About)
{
    public static ImmutableArray<HubPlace> All { get; } =
    [
        new(PlaceKind.Main, "Today", "/", "What is live, to do and new") { Icon = "today", IsTab = true },
        new(PlaceKind.Main, "Discussions", "/threads", "Unread, in my groups, and all") { Icon = "thread", IsTab = true },
        new(PlaceKind.Main, "Bills", "/bills", "My bills, lists, saved searches and positions") { Icon = "bill", IsTab = true },
        new(PlaceKind.Main, "Hearings", "/hearings", "Live and upcoming in the Legislature") { Icon = "gavel" },
        new(PlaceKind.Main, "Meetings", "/meetings", "Calendar, agendas and minutes") { Icon = "calendar", IsTab = true },
        new(PlaceKind.Main, "Advocacy", "/letters", "Your city’s letters, calls and legislators") { Icon = "send" },

        new(PlaceKind.League, "Groups", "/groups", "Committees, divisions, departments and caucuses") { IsInSideBar = true },
        new(PlaceKind.League, "Directory", "/directory", "People and cities") { IsInSideBar = true },
        new(PlaceKind.League, "Briefings", "/briefings", "Webinars, recordings and certificates") { IsInSideBar = true },
        new(PlaceKind.League, "Library", "/library", "Bylaws and policies") { IsInSideBar = true },
        new(PlaceKind.League, "Legislators", "/legislators", "Offices, committees and voting records"),
        new(PlaceKind.League, "Deadlines", "/deadlines", "The Legislature’s calendar and recesses"),
        new(PlaceKind.League, "Resolutions", "/resolutions", "For the annual conference"),
        new(PlaceKind.League, "Ledger of results", "/ledger", "Signed votes and elections, and receipts"),
        new(PlaceKind.League, "News", "/news", "The league’s announcements"),
        new(PlaceKind.League, "Magazine", "/magazine", "Articles by month"),
        new(PlaceKind.League, "Priorities", "/priorities", "What the league works for this year"),
        new(PlaceKind.League, "Our positions", "/positions", "Where the league stands on bills"),
        new(PlaceKind.League, "Wins", "/delivers", "What the league has achieved"),
        new(PlaceKind.League, "Get involved", "/welcome", "The league’s public pages"),
        new(PlaceKind.League, "Who to ask", "/contact", "Contact league staff"),
        new(PlaceKind.League, "Help", "/help", "The manual"),
        new(PlaceKind.League, "Privacy", "/privacy", "What is recorded, and who can read it"),
        new(PlaceKind.League, "Accessibility", "/accessibility", "Support for people with disabilities"),

        new(PlaceKind.Account, "Your account", "/me", "Profile, contact details, passkeys and sessions"),
        new(PlaceKind.Account, "My posts", "/me/posts", "What you wrote in discussions"),
        new(PlaceKind.Account, "Your votes", "/me/votes", "How you voted in meetings"),
        new(PlaceKind.Account, "Letterhead", "/letterhead", "The picture and return address on letters")
        {
            IsFor = standing => Letters.LetterRights.SenderOf(standing) is not null,
        },
        new(PlaceKind.Account, "Email settings", "/me/notices", "Which emails you get, and your assistant"),
        new(PlaceKind.Account, "Notifications on your devices", "/me/devices", "Push alerts on your phone"),
        new(PlaceKind.Account, "Calendar and feeds", "/me/feeds", "Subscribe in Outlook, Google or Apple Calendar"),
        new(PlaceKind.Account, "Your applications", "/apply", "Apply for a seat on a committee"),
        new(PlaceKind.Account, "Appointments you make", "/appointments", "Fill seats on committees")
        {
            IsFor = standing => standing.Seats.Any(seat => seat.Role == Role.Chair),
        },
        new(PlaceKind.Account, "Give a member a code", "/codes", "Sign someone in at the meeting")
        {
            IsFor = standing => AccountRights.GiveCode.Allows(AccountRights.Anywhere(standing)),
        },
        new(PlaceKind.Account, "Roadmap for new members", "/roadmap", "First steps"),
        new(PlaceKind.Account, "Download your record", "/me/record", "What you wrote and did here"),
        new(PlaceKind.Account, "Tokens for programs", "/me/tokens", "Access to the API"),

        new(PlaceKind.Staff, "Review bills", "/admin/review", "Sort new bills into policy areas") { IsInSideBar = true, IsFor = IsStaff },
        new(PlaceKind.Staff, "Positions", "/admin/positions", "Every bill the league tracks") { IsInSideBar = true, IsFor = RunsHub },
        new(PlaceKind.Staff, "Import positions", "/admin/positions/import", "From a spreadsheet") { IsFor = IsStaff },
        new(PlaceKind.Staff, "Rosters", "/admin/rosters", "People and seats") { IsInSideBar = true, IsFor = RunsHub },
        new(PlaceKind.Staff, "Public pages and applications", "/admin/front", "News, library and filings") { IsFor = IsStaff },
        new(PlaceKind.Staff, "Standing notices", "/admin/notices", "What every agenda prints")
        {
            IsFor = standing => LetterheadRights.Edit.Allows(Relations.Of(standing)),
        },
        new(PlaceKind.Staff, "Administration", "/admin", "Accounts, imports and status") { IsInSideBar = true, IsFor = RunsHub },
    ];

    /// <summary>Its id in icons.svg; only the main places have one.</summary>
    public string? Icon { get; init; }

    /// <summary>One of a phone's tabs, beside More.</summary>
    public bool IsTab { get; init; }

    public bool IsInSideBar { get; init; }

    /// <summary>Who is offered it. Who may open it is a row of the rights table.</summary>
    public Func<Standing, bool>? IsFor { get; init; }

    public static IEnumerable<HubPlace> For(Standing? standing) =>
        All.Where(place => place.IsFor is null || (standing is not null && place.IsFor(standing)));

    private static bool IsStaff(Standing standing) => standing.Duty is Duty.Staff;

    private static bool RunsHub(Standing standing) => standing.Duty is Duty.Staff or Duty.Admin;
}
