using CalCities.Collab.Accounts;
using CalCities.Collab.Briefings;
using CalCities.Collab.Mail;
using CalCities.Collab.Members;
using CalCities.Collab.Shell;

namespace CalCities.Collab.SignIn;

/// <summary>The mails about coming in, in plain text.</summary>
internal static class Mails
{
    public const string SignInKind = MailKinds.SignIn, InvitationKind = MailKinds.Invitation, SignOnKind = "sign-on";

    /// <summary>What a mail was, for those who look after mail: of one from somebody's inbox no more, since its very subject may name what only they read.</summary>
    public static string Words(string kind) => kind switch
    {
        SignInKind => "Sign-in link",
        InvitationKind => "Invitation",
        SignOnKind => "A sign-on was linked",
        MailKinds.BriefingLink => "Link to a briefing",
        BriefingMails.Kind => "About a briefing",
        _ => "News from their inbox",
    };

    public static OutgoingMail SignIn(MemberId member, string to, string origin, IssuedEntry issued, string returnUrl) => new(
        member, SignInKind, to, "Your sign-in link for CalCities Collab",
        $"""
        You, or someone with your address, asked to sign in to CalCities Collab.

        Open this link and press the button on its page:
        {origin}/signin/link/{EntryToken.Of(member, issued.Secret)}{(returnUrl == "/" ? "" : $"?returnUrl={Uri.EscapeDataString(returnUrl)}")}

        To sign in on another device, go to {origin}/signin/code there and type your address and this code:
        {issued.Code[..4]} {issued.Code[4..]}

        Link and code work once, for 30 minutes. If you did not ask for this, do nothing: no one can sign in without this email.
        """, issued.Ends);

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
        CalCities Collab is where city officials of California follow the Legislature's bills and debate them with each other. There is an account for you: {displayName}.

        Open this link and press the button on its page:
        {origin}/invitation/{EntryToken.Of(member, issued.Secret)}

        The link works once, until {Pacific.Day(issued.Ends)}. After that, go to {origin}/signin and ask for a sign-in link with this address: there is no password.

        If you did not expect this, you can ignore it.
        """, issued.Ends);
}
