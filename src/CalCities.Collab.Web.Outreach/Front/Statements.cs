namespace CalCities.Collab.Front;

/// <summary>What the privacy and accessibility pages say until staff publish their own. It has to be true of every hub.</summary>
internal static class Statements
{
    public const string Privacy = """
        # What is recorded
        - Your account: name, office, city, email address, seats, and the browsers on which you are signed in.
        - If you add them: contact details, an assistant’s address, passkeys, a sign-on and devices for notifications.
        - What you do: posts, motions, attendance, votes, letters, responses to alerts, lists, searches that you save and applications.
        - What you follow, and which legislators you say you know.
        - Your drafts, private notes, email choices and what you have read. The whole text of an emailed reply, for 90 days.
        - Sign-ins, denied actions, and downloads of records and of a group’s own files.
        - At a briefing: your name, email address, organization, any license number or accommodation, questions, answers and attendance.

        Your network address is used to limit repeated requests. The hub doesn’t store it, but a server in front of the hub may.

        # Who can read it
        - Anyone: posted agendas, published minutes with their votes, resolutions, and the names of groups’ officers and of the Board.
        - Also anyone: motions that a chair puts on an agenda, votes in a meeting that is open to watch, and a certificate by its number.
        - Everyone with an account: rosters, minutes, votes by name, sent letters, and discussions for all members.
        - A group, league staff and the league’s clerk: that group’s own discussions.
        - A caucus, league staff, the league’s clerk and administrators: its [hidden seats and private meetings](/help/who-can-see).
        - League staff, administrators, the league’s clerk and your groups’ clerks: the address that you sign in with.

        Your city’s clerk and the league’s clerk can download what you did as a city official, withdrawn posts included.
        It may be a public record. Your city’s copy leaves out what you did in caucuses, and you are told of each download.

        Whoever runs the hub’s server can read its database and backups. Only secret ballots are encrypted there.

        # How long it is kept
        What you do is kept for good, also after you edit or withdraw it, or your account is closed.

        Two people together can [withhold a post or erase a file](/help/who-can-see#withhold-a-post-or-erase-a-file).
        Withheld text stays in the database, and erased files stay in earlier backups.

        # Cookies and other services
        Cookies keep you signed in, let you into a briefing, protect forms and remember your choice of light or dark.

        Your device also [keeps unsent text and ballots](/help/getting-started#what-your-device-keeps).
        They stay until you sign out, or come back after seven days. The device remembers how you last sorted each table.

        The hub has no advertising or tracking, and its pages load nothing from other sites.

        Emails pass through the league’s mail provider. Notifications, if you turn them on, pass encrypted through your browser’s maker.

        # Your choices
        You can [download your record](/me/record) and [choose your emails](/me/notices). To correct your account, [ask us](/contact).
        """;

    public const string Accessibility = """
        # What we aim for
        The hub is built to meet WCAG 2.1, level AA. Its pages are made for keyboards, screen readers, phones and text at twice the size.

        It follows your device’s light or dark setting.
        The manual says [what a screen reader announces](/help/getting-started#use-a-screen-reader).

        # How it is checked
        Automated tests check its pages. Others post, vote and follow a hearing by keyboard, with the screen reader Orca.

        Each kind of PDF that the hub writes passes veraPDF’s automatic checks for PDF/UA-1.

        It has had no outside audit, no test by people who use screen readers, and none with JAWS, NVDA, VoiceOver or TalkBack.

        # Known limits
        - Uploaded files and pictures are only as accessible as their authors made them.
        - In an agenda packet, a PDF from another program loses its tags. That packet isn’t PDF/UA, and links to the original.
        - Video and captions come from other services.
        - The hub is in English only.

        # If something is in your way
        In a meeting, the clerk can enter your motions and votes for you. For an accommodation there, see the agenda’s notices.

        For anything else, [ask us](/contact). Say which page it was and what you use to read it.
        """;
}
