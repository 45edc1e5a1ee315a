using System.Security.Cryptography;
using System.Text;

namespace CalCities.Collab.Mail;

/// <summary>An email to put into the outbox.</summary>
/// <param name="Member">Whose account it belongs to; null for a guest.</param>
/// <param name="Kind">What it is for. It sets the order of sending (<see cref="MailKinds"/>) and is all that admins learn of it.</param>
/// <param name="To">The address when it was queued.</param>
/// <param name="Message">What it is about.</param>
/// <param name="Until">When it expires unsent.</param>
public sealed record OutgoingMail(MemberId? Member, string Kind, string To, IMailMessage Message, DateTimeOffset Until)
{
    /// <summary>An email whose text is final.</summary>
    public OutgoingMail(
        MemberId? member, string kind, string to, string subject, string text, DateTimeOffset until, MailLink? button = null)
        : this(member, kind, to, new TextMail(subject, text) { Button = button }, until)
    {
    }

    /// <summary>The outbox accepts each id once. Make it with <see cref="IdOf"/>; null gets a random id.</summary>
    public string? Id { get; init; }

    /// <summary>The same id for the same key. Outboxes remember ids across upgrades, so the formula must not change.</summary>
    public static string IdOf(string key) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(key)))[..32];

    /// <summary>It waits until then; null sends it at once.</summary>
    public DateTimeOffset? NotBefore { get; init; }
}

/// <summary>The kinds of mail that have their own place in the order of sending.</summary>
public static class MailKinds
{
    /// <summary>These go ahead of all others, in this order.</summary>
    public const string SignIn = "sign-in", BriefingLink = "briefing-link", Invitation = "invitation";

    /// <summary>A confirmation, reminder or other news of a briefing.</summary>
    public const string Briefing = "briefing";

    /// <summary>It goes to every member at once and can wait, so it goes last.</summary>
    public const string Weekly = "weekly";

    /// <summary>Someone has just asked for it and is watching their mailbox.</summary>
    internal static bool IsAwaited(string kind) => kind is SignIn or BriefingLink;
}

/// <summary>What an email is about: a record with a <see cref="MailTypeAttribute"/>, which the outbox stores as JSON.</summary>
public interface IMailMessage;

/// <summary>A message that goes in one email with others that wait for the same member, so that a backlog shrinks as it grows.</summary>
public interface IBatchedMessage : IMailMessage
{
    /// <summary>Messages with the same batch go together. Null goes alone.</summary>
    string? Batch { get; }

    /// <summary>For messages of a line or two: the first that is due takes all of its batch along, due or not.</summary>
    bool TakesWholeBatch => false;

    /// <summary>One message for these, of which this is the first. The result must not be batched again.</summary>
    IMailMessage Combine(IEnumerable<IBatchedMessage> messages);
}

/// <summary>The name under which a message is stored. As with events, a changed shape needs a new name.</summary>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
public sealed class MailTypeAttribute(string name) : Attribute
{
    public string Name { get; } = name;
}

/// <summary>Plain text that is sent as it is, to the address it was queued for. Other messages need a writer.</summary>
[MailType("mail.text.v1")]
public sealed record TextMail(string Subject, string Text) : IMailMessage
{
    /// <summary>The link in its text that is shown as a button.</summary>
    public MailLink? Button { get; init; }
}
