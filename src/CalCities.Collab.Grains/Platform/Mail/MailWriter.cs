namespace CalCities.Collab.Mail;

/// <summary>An email in plain text, ready for the mail server.</summary>
public sealed record WrittenMail(string To, string Subject, string Text)
{
    /// <summary>The link that stops emails like this one (RFC 8058); null for an email that its reader asked for.</summary>
    public string? Unsubscribe { get; init; }

    public MailedEntry? Calendar { get; init; }
}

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
