using CalCities.Collab.Accounts;
using CalCities.Collab.Inbox;
using CalCities.Collab.Mail;

namespace CalCities.Collab.SignIn;

/// <summary>The mails about coming in.</summary>
public static class Mails
{
    public const string SignInKind = MailKinds.SignIn, InvitationKind = MailKinds.Invitation, SignOnKind = "sign-on";

    /// <summary>What a mail was, for those who look after mail: of one from somebody's inbox no more, since its very subject may name what only they read.</summary>
    public static string Words(string kind) => kind switch
    {
        SignInKind => "Sign-in link",
        InvitationKind => "Invitation",
        SignOnKind => "A sign-on was linked",
        MailKinds.BriefingLink => "Link to a briefing",
        MailKinds.Briefing => "About a briefing",
        AssistantMail.MailKind => "Invitation for an assistant",
        AnswerMail.MailKind => "Answer to their email",
        _ => "News from their inbox",
    };

    public static OutgoingMail SignIn(
        MemberId member, string to, string origin, IssuedEntry issued, string returnUrl, DateTimeOffset now) => new(
        member, SignInKind, to, "Your sign-in link for CalCities Collab",
        $"""
        We received a request to sign in to CalCities Collab with your email address.

        Open this link, then press the button to sign in:
        {SignInLink(member, origin, issued, returnUrl)}

        To sign in on another device, go to {origin}/signin/code and enter your email address and this code:
        {issued.Code[..4]} {issued.Code[4..]}

        {Expiry(issued, now)} If you didn't request this, ignore it. No one can sign in without it.
        """, issued.Ends, new("Sign in", SignInLink(member, origin, issued, returnUrl)));

    public static OutgoingMail SignOnLinked(MemberId member, string to, string origin, string signOnName) => new(
        member, SignOnKind, to, "A sign-on was linked to your CalCities Collab account",
        $"""
        You can now sign in to CalCities Collab with {signOnName}.

        If you did not link it, go to {origin}{SignOnLinks.Page} and press Unlink.
        Then press "Sign out everywhere" at {origin}/me, and tell league staff.
        """, DateTimeOffset.MaxValue);

    public static OutgoingMail Invitation(MemberId member, string to, string origin, IssuedEntry issued, string displayName) => new(
        member, InvitationKind, to, "You are invited to CalCities Collab",
        $"""
        CalCities Collab is where California city officials follow and debate state legislation. An account has been created for you: {displayName}.

        Open this link, then press the button to sign in:
        {origin}/invitation/{EntryToken.Of(member, issued.Secret)}

        The link works once, until {California.Day(issued.Ends)}. After that, go to {origin}/signin and request a sign-in link for this address. No password is needed.

        You will get emails from your groups whether or not you sign in. Each has a link that stops them.

        If you did not expect this, you can ignore it.
        """, issued.Ends, new("Accept the invitation", $"{origin}/invitation/{EntryToken.Of(member, issued.Secret)}"));

    private static string Expiry(IssuedEntry issued, DateTimeOffset now) => issued.Ends - now > TimeSpan.FromHours(1)
        ? $"The link and code work once, until {California.Appointment(issued.Ends)}. "
            + "Keep this email: because many links went unused, you may get no other before then."
        : "The link and code work once and expire in 30 minutes.";

    private static string SignInLink(MemberId member, string origin, IssuedEntry issued, string returnUrl) =>
        $"{origin}/signin/link/{EntryToken.Of(member, issued.Secret)}"
        + (returnUrl == "/" ? "" : $"?returnUrl={Uri.EscapeDataString(returnUrl)}");
}
