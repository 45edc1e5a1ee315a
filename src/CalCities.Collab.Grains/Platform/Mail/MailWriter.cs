namespace CalCities.Collab.Mail;

/// <summary>An email, ready for the mail server. <see cref="MailLayout"/> makes its text and its HTML.</summary>
public sealed record WrittenMail(string To, string Subject, string Text)
{
    /// <summary>The link that stops emails like this one (RFC 8058); null for an email that its reader asked for.</summary>
    public string? Unsubscribe { get; init; }

    public MailedEntry? Calendar { get; init; }

    public string? Html { get; init; }

    /// <summary>The person whose words it holds. The sender's address stays the hub's.</summary>
    public string? Author { get; init; }

    public string? ReplyTo { get; init; }

    /// <summary>Its text in order, with members' posts told from the hub's own lines.</summary>
    internal IReadOnlyList<(string Text, bool IsPost)> Passages { get; init; } = [];

    /// <summary>What mail programs sort and group it by.</summary>
    public MailConversation? Conversation { get; init; }

    public MailedFile? Attachment { get; init; }

    /// <summary>Called once the mail server has taken it, and before the next email is written.</summary>
    public Func<Task>? OnSent { private get; init; }

    public Task MarkSent() => OnSent?.Invoke() ?? Task.CompletedTask;
}

/// <summary>A group's list (RFC 2919), and the ids of the messages that an email follows, without their domain.</summary>
public sealed record MailConversation(string ListName, string ListId, IReadOnlyList<string> References);

/// <summary>A small text file.</summary>
public sealed record MailedFile(string Name, string Text);

/// <summary>A calendar entry in a mail (RFC 6047). Method: "REQUEST" or "CANCEL", as in its text.</summary>
public sealed record MailedEntry(string Method, string Text);

/// <summary>A message as releases c5e01fa and 201dec6f stored it: the id of a member or guest, and space-separated arguments.</summary>
public sealed record LegacyMail(string Kind, string RecipientId, string[] Arguments);

/// <summary>What the sender needs of a <see cref="MailWriter{TMessage}"/>.</summary>
public interface IMailWriter
{
    Type MessageType { get; }

    Task<WrittenMail?> Write(IMailMessage message);

    IMailMessage? Upgrade(LegacyMail mail);
}

/// <summary>Writes the emails of one type of message. It is called before every attempt to send, so it checks rights as they are.</summary>
public abstract class MailWriter<TMessage> : IMailWriter where TMessage : class, IMailMessage
{
    public Type MessageType => typeof(TMessage);

    /// <summary>Null drops the email: it is no longer true, or its reader may no longer see it. An exception means "try later".</summary>
    public abstract Task<WrittenMail?> Write(TMessage message);

    /// <summary>Null if the email is not of this type.</summary>
    public virtual IMailMessage? Upgrade(LegacyMail mail) => null;

    Task<WrittenMail?> IMailWriter.Write(IMailMessage message) => Write((TMessage)message);
}
