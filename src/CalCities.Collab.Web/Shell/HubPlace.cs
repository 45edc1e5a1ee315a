using CalCities.Collab.Accounts;
using CalCities.Collab.LeagueYears;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Shell;

/// <summary>Where a place is listed. Search finds all of them.</summary>
public enum PlaceKind
{
    /// <summary>The side bar, and a phone's tabs.</summary>
    Main,

    /// <summary>More.</summary>
    League,

    /// <summary>More, and Your account.</summary>
    Personal,

    /// <summary>Your account.</summary>
    Account,

    /// <summary>More, for staff.</summary>
    Staff,

    /// <summary>Linked from the pages where it is used.</summary>
    Unlisted,

    /// <summary>Something to do, with a button on its own page.</summary>
    Action,
}

/// <summary>A page that one can go to from anywhere. The side bar, the tabs, More, Your account and search all read this table.</summary>
/// <param name="About">Shown below its name in lists, and searched.</param>
internal sealed record HubPlace(PlaceKind Kind, string Name, string Path, string About)
{
    public static ImmutableArray<HubPlace> All { get; } =
    [
        new(PlaceKind.Main, "Today", "/", "What is live, what needs you, and what is next") { Icon = "today" },
        new(PlaceKind.Main, "Discussions", "/threads", "Unread, in my groups, and all") { Icon = "thread" },
        new(PlaceKind.Main, "Bills", "/bills", "My bills, lists, saved searches and positions") { Icon = "bill" },
        new(PlaceKind.Main, "Hearings", "/hearings", "Live and upcoming in the Legislature") { Icon = "gavel" },
        new(PlaceKind.Main, "Meetings", "/meetings", "Calendar, agendas and minutes") { Icon = "calendar" },

        new(PlaceKind.League, "Groups", "/groups", "Join a caucus, division or department"),
        new(PlaceKind.League, "Letters", "/letters", "Your city’s letters on bills, and samples"),
        new(PlaceKind.League, "Directory", "/directory", "People and cities"),
        new(PlaceKind.League, "This week at the league", "/week", "Positions, bills and what to do: the weekly email"),
        new(PlaceKind.League, "Legislators", "/legislators", "Offices, committees and voting records"),
        new(PlaceKind.League, "Briefings", "/briefings", "Webinars, recordings and certificates"),
        new(PlaceKind.League, "Library", "/library", "Bylaws and policies"),
        new(PlaceKind.League, "Resolutions", "/resolutions", "For the annual conference"),
        new(PlaceKind.League, "News", "/news", "The league’s announcements"),
        new(PlaceKind.League, "About the league", "/welcome", "Its priorities, wins and magazine"),
        new(PlaceKind.League, "Who to ask", "/contact", "Contact league staff"),

        new(PlaceKind.Personal, "Your account", "/me", "Contact details, sign-in, calendar and phone"),
        new(PlaceKind.Personal, "Email settings", "/me/notices", "Which emails you get, and your assistant"),
        new(PlaceKind.Personal, "Your votes", "/me/votes", "How you voted in meetings"),
        new(PlaceKind.Personal, "Apply for a seat", "/apply", "Your applications to committees"),
        new(PlaceKind.Personal, "Appointments you make", "/appointments", "Fill seats on committees")
        {
            IsFor = profile => profile.Seats.Any(seat => seat.Role == Role.Chair),
        },
        new(PlaceKind.Personal, "Give a member a code", "/codes", "Sign someone in at the meeting")
        {
            IsFor = profile => AccountRights.GiveCode.Allows(AccountRights.Anywhere(profile)),
        },

        new(PlaceKind.Account, "Notifications on your devices", "/me/devices", "Push alerts on your phone"),
        new(PlaceKind.Account, "Calendar and feeds", "/me/feeds", "Subscribe in Outlook, Google or Apple Calendar"),
        new(PlaceKind.Account, "Roadmap for new members", "/roadmap", "First steps"),
        new(PlaceKind.Account, "Download your record", "/me/record", "What you wrote and did here"),
        new(PlaceKind.Account, "Ledger of results", "/ledger", "Signed votes and elections, and receipts"),
        new(PlaceKind.Account, "Tokens for programs", "/me/tokens", "Access to the API"),

        new(PlaceKind.Unlisted, "Inbox", "/inbox", "What needs you, and notices"),
        new(PlaceKind.Unlisted, "My discussions", "/threads?show=mine", "My posts, and where I was mentioned"),
        new(PlaceKind.Unlisted, "Saved searches", "/search/saved", "Hear of new bills on a subject"),
        new(PlaceKind.Unlisted, "Deadlines", "/deadlines", "The Legislature’s calendar and recesses"),
        new(PlaceKind.Unlisted, "Letterhead", "/letterhead", "The picture and return address on letters") { IsFor = SendsLetters },
        new(PlaceKind.Unlisted, "Your city’s year", "/year", "Its seats, attendance, posts, letters and calls")
        {
            IsFor = profile => YearRights.CityOf(profile) is not null,
        },
        new(PlaceKind.Unlisted, "Magazine", "/magazine", "Articles by month"),
        new(PlaceKind.Unlisted, "Priorities", "/priorities", "What the league works for this year"),
        new(PlaceKind.Unlisted, "Our positions", "/positions", "Where the league stands on bills"),
        new(PlaceKind.Unlisted, "Wins", "/delivers", "What the league has achieved"),
        new(PlaceKind.Unlisted, "Help", "/help", "The manual"),
        new(PlaceKind.Unlisted, "Privacy", "/privacy", "What is recorded, and who can read it"),
        new(PlaceKind.Unlisted, "Accessibility", "/accessibility", "Support for people with disabilities"),

        new(PlaceKind.Action, "Start a discussion", "/threads/new", "Ask a question or write a new post")
        {
            IsFor = Threads.ThreadRights.MayWriteSomewhere,
        },
        new(PlaceKind.Action, "Schedule a meeting", "/meetings/new", "A new meeting of your group")
        {
            IsFor = MeetingRights.MayKeepSomewhere,
        },
        new(PlaceKind.Action, "Write a letter", "/letters#ready", "Start from the league’s sample") { IsFor = SendsLetters },
        new(PlaceKind.Action, "Make a list of bills", "/bills/desk?do=new", "A new list, for you or your city"),
        new(PlaceKind.Action, "Report to the council", "/bills/desk/report", "What changed for your bills, as Word or PDF"),

        new(PlaceKind.Staff, "Review bills", "/admin/review", "Sort new bills into policy areas") { IsInSideBar = true, IsFor = IsStaff },
        new(PlaceKind.Staff, "Positions", "/admin/positions", "Every bill the league tracks") { IsInSideBar = true, IsFor = RunsHub },
        new(PlaceKind.Staff, "Import positions", "/admin/positions/import", "From a spreadsheet") { IsFor = IsStaff },
        new(PlaceKind.Staff, "Rosters", "/admin/rosters", "People and seats") { IsInSideBar = true, IsFor = RunsHub },
        new(PlaceKind.Staff, "Public pages and applications", "/admin/front", "News, library and filings") { IsFor = IsStaff },
        new(PlaceKind.Staff, "Erase a file", "/files", "An upload that should never have been made")
        {
            IsFor = StoredFiles.StoredFileRights.MayConfirm,
        },
        new(PlaceKind.Staff, "Weekly email", "/admin/week", "Add a paragraph and preview it") { IsFor = IsStaff },
        new(PlaceKind.Staff, "The league’s year", "/admin/year", "Wins and losses, every city’s figures, and the archive")
        {
            IsFor = YearRights.MaySeeLeague,
        },
        new(PlaceKind.Staff, "Standing notices", "/admin/notices", "What every agenda prints")
        {
            IsFor = profile => LetterheadRights.Edit.Allows(Relations.Of(profile)),
        },
        new(PlaceKind.Staff, "Administration", "/admin", "Accounts, imports and status") { IsInSideBar = true, IsFor = RunsHub },
    ];

    /// <summary>Its id in icons.svg; only the main places have one.</summary>
    public string? Icon { get; init; }

    /// <summary>True for the desks that staff use every day.</summary>
    public bool IsInSideBar { get; init; }

    /// <summary>Who is offered it. Who may open it is a row of the rights table.</summary>
    public Func<Profile, bool>? IsFor { get; init; }

    public static IEnumerable<HubPlace> For(Profile? profile) =>
        All.Where(place => place.IsFor is null || (profile is not null && place.IsFor(profile)));

    private static bool SendsLetters(Profile profile) => Letters.LetterRights.SenderOf(profile) is not null;

    private static bool IsStaff(Profile profile) => profile.Duty is Duty.Staff;

    private static bool RunsHub(Profile profile) => profile.Duty is Duty.Staff or Duty.Admin;
}
