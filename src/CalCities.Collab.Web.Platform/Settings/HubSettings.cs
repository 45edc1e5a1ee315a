namespace CalCities.Collab.Settings;

/// <summary>Every setting of the hub: the start's checks, “check”, its page and docs/run/settings.md are made of this.</summary>
public static class HubSettings
{
    public static readonly Setting File = new(
        "Hub:Settings", "An INI file with more settings. Variables and arguments win over it.", "/etc/collab/collab.ini",
        "No file is read.");

    public static readonly Setting Address = new(
        "Hub:Address", "The address that members open. It sets the accepted host name, HTTPS and the links in emails.",
        "https://hub.example.org", "Unless AllowedHosts is set, only this computer can open the hub or the links in its emails.")
    { Form = Form.Site, IsExpected = true };

    public static readonly Setting LogFormat = new("Logs:Format", "How the log is written: a line of text or of JSON for each message.",
        "json", "Text.")
    { Form = Form.OneOf("text", "json") };

    public static ImmutableArray<Setting> All { get; } =
    [
        Address,
        File,
        new("ConnectionStrings:Hub", "The database: `Data Source=FILE` for SQLite, or a PostgreSQL connection string.",
            "Host=localhost;Database=collab;Username=collab;Password=secret", "SQLite in data/collab.db, below the current folder.")
        { IsSecret = true },
        new("urls", "Where the hub listens.", "http://127.0.0.1:5080", "http://localhost:5080") { Form = Form.Listeners },
        new("Proxy:Networks", "Proxies on other machines whose X-Forwarded headers the hub trusts.", "10.0.0.5;10.1.0.0/24",
            "Only a proxy on this machine is trusted.") { Form = Form.Networks },
        new("AllowedHosts", "More names that browsers may call the hub by.", "hub.example.org;intranet",
            "The name in Hub:Address, and this computer’s own."),
        new("Demo:Enabled", "Demonstration content, and sign-in as anyone. The hub then listens on this computer only.", "false",
            "On while neither a database nor Hub:Address is set.") { Form = Form.Switch },
        new("Demo:Small", "Fills the demonstration with a dozen bills and a few groups’ business, as tests do.", "true",
            "It has all of its content.") { Form = Form.Switch },
        new("Demo:Date", "Gives a new demonstration the real clock, for current imports or calendars. A real hub refuses it.", "today",
            "A new one starts on March 11, 2026, unless it is small.") { Form = new("today", value => value is "today") },
        new("Demo:Actors", "Simulated officials post, report and vote while the demonstration is in use. A real hub refuses it.", "false",
            "On in a demonstration.") { Form = Form.Switch },

        new("Mail:Host", "The mail server.", "smtp.example.org", "Invitations, sign-in links, notices and digests wait unsent.")
        { IsExpected = true, Needs = ["Mail:From"] },
        new("Mail:Port", "Its port: 465 is encrypted from the start, others by STARTTLS.", "465", "587") { Form = Form.Port },
        new("Mail:From", "The sender. Bounces go there too.", "hub@example.org", "No email can be sent.") { Form = Form.Sender },
        new("Mail:UserName", "The account at the mail server.", "hub@example.org", "No sign-in, or Mail:From with OAuth."),
        new("Mail:Password", "Its password.", "secret", "None is sent.") { IsSecret = true },
        new("Mail:UseTls", "Turn it off only for a mail server on this machine.", "false", "Encrypted.") { Form = Form.Switch },
        new("Mail:OAuth:TokenAddress", "Where the hub gets a token to use instead of a password.",
            "https://login.microsoftonline.com/TENANT-ID/oauth2/v2.0/token", "The password is used.")
        { Form = Form.Link, Needs = ["Mail:OAuth:ClientId", "Mail:OAuth:ClientSecret", "Mail:OAuth:Scope"] },
        new("Mail:OAuth:ClientId", "The application that asks for the token.", "collab", "No token is asked for."),
        new("Mail:OAuth:ClientSecret", "Its secret.", "secret", "No token is asked for.") { IsSecret = true },
        new("Mail:OAuth:Scope", "What the token is for.", "https://outlook.office365.com/.default", "No token is asked for."),
        new("Mail:PickupFolder", "Instead of a server: a folder where each email is left as a file.", "/var/spool/collab",
            "Mail:Host is used.") { Needs = ["Mail:From"] },
        new("Mail:PerMinute", "The most emails that the hub sends in a minute. A fifth is kept for sign-in and briefing links.", "120",
            "30 with smtp.office365.com, otherwise no limit.") { Form = Form.Number(1) },
        new("Mail:PerDay", "The most emails that the hub sends in any 24 hours. A tenth is kept for sign-in links.", "20000",
            "The limit of Microsoft 365 or Google, otherwise no limit.") { Form = Form.Number(1) },
        new("Mail:Links", "What links in emails begin with, if not Hub:Address.", "https://hub.example.org:8443", "Hub:Address."),
        new("Mail:MentionWaitSeconds", "How long the email about a post waits, so that its author can correct it.", "120", "60")
        { Form = Form.Number(0) },
        new("Mail:Inbox:Host", "The IMAP server of a mailbox that is the hub’s alone. The hub moves out every email that it has read.",
            "outlook.office365.com", "Emails can’t be answered, and bounces aren’t read.") { Needs = ["Mail:From"] },
        new("Mail:Inbox:Port", "Its port: 993 is encrypted from the start, others by STARTTLS.", "143", "993") { Form = Form.Port },
        new("Mail:Inbox:Address", "That mailbox’s address. It must also take hub+anything@example.org.", "hub@example.org",
            "The address in Mail:From.") { Form = Form.BareAddress, Needs = ["Mail:Inbox:Host"] },
        new("Mail:Inbox:UserName", "The account at the IMAP server.", "hub",
            "The first of these that you set: Mail:Inbox:Address, Mail:UserName, Mail:From."),
        new("Mail:Inbox:Password", "Its password.", "secret", "Mail:OAuth, or else Mail:Password.") { IsSecret = true },
        new("Mail:Inbox:UseTls", "Turn it off only for an IMAP server on this machine.", "false", "Encrypted.") { Form = Form.Switch },
        new("Mail:Inbox:CheckedBy", "The name that begins the Authentication-Results header which your mail server adds to every email.",
            "mx.example.org", "Microsoft’s or Google’s own. With other servers, members confirm each reply."),

        new("SignIn:Domain", "The name that passkeys are bound to. Never change it later.", "example.org",
            "The name that the browser asked for."),
        new("SignIn:Oidc:Authority", "The issuer of the league’s own sign-on (OpenID Connect).", "https://example.okta.com",
            "No such button.") { Form = Form.Link, Needs = ["SignIn:Oidc:ClientId", "SignIn:Oidc:ClientSecret", "SignIn:Oidc:Name"] },
        new("SignIn:Oidc:ClientId", "The hub’s id there.", "collab", "No such button."),
        new("SignIn:Oidc:ClientSecret", "Its secret.", "secret", "No such button.") { IsSecret = true },
        new("SignIn:Oidc:Name", "What the button calls the sign-on.", "Okta", "No such button."),

        new("Backups:Folder", "Where the hub writes a backup each night, and after meetings and elections. `off` turns that off.",
            "/var/lib/collab/backups", "backups beside the SQLite file, else data/backups. A demonstration makes none."),
        new("Backups:At", "The time of the daily backup, in California time.", "03:15", "02:30") { Form = Form.Time },
        new("Backups:Keep", "How many days of backups to keep.", "30", "14") { Form = Form.Number(1) },
        new("Backups:CopyProgram", "A program that copies a backup to another machine. It gets the file’s path.", "/usr/bin/collab-copy",
            "The hub makes no copies."),

        new("OpenStates:Address", "The zip or CSV of legislators’ offices and committees. The hub fetches it when staff ask.",
            "https://data.openstates.org/people/current/ca.csv", "The zip of Open States’ repository of people.") { Form = Form.Link },
        new("Extracts:Folder", "The folder whose zips of the Legislature’s extract are imported.", "/var/lib/collab/extracts",
            "extracts beside the SQLite file, else data/extracts."),
        new("Extracts:Address", "The zip to check every hour and download when it has changed. {day} stands for Mon, Tue and so on.",
            "https://downloads.leginfo.legislature.ca.gov/pubinfo_daily_{day}.zip", "Bills change only when someone uploads an extract.")
        { Form = Form.Link, IsExpected = true },
        new("Extracts:At", "When the Legislature’s nightly extract is expected, in California time. Hourly checks count from then.",
            "22:30", "21:45") { Form = Form.Time },

        new("Cluster:Address", "The IP address at which other hosts reach this one.", "10.0.0.11", "127.0.0.1")
        { Form = Form.IpAddress },
        new("Cluster:SiloPort", "The port for traffic between hosts. Hosts on the same machine need different ports.", "11112", "11111")
        { Form = Form.Port },

        new("Limits:WritingPerMinute", "Posts and edits that one person may send in a minute on one host.", "40", "20")
        { Form = Form.Number(1) },
        new("Limits:OrdinaryPerMinute", "Other actions, likewise.", "240", "120") { Form = Form.Number(1) },
        new("Papers:Fonts", "A folder with DejaVu Sans or Liberation Sans for PDF files, and Noto Sans for other scripts.", "/opt/fonts",
            "The hub’s own DejaVu Sans, and the system’s Noto."),
        LogFormat,
    ];

    public static Setting Named(string name) => All.Single(setting => setting.Name == name);
}
