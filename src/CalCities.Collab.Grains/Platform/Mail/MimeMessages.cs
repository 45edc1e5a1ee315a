using MimeKit;

namespace CalCities.Collab.Mail;

/// <summary>A mail as it travels: in seven bits, which every server on its way takes.</summary>
internal static class MimeMessages
{
    /// <summary>Repeats the id in Message-ID, which Amazon SES replaces and Microsoft 365 may. A bounce returns it.</summary>
    public const string IdHeader = "X-Collab-Id";

    /// <exception cref="ParseException">An address is none.</exception>
    public static MimeMessage Of(MailSettings mail, string id, WrittenMail written)
    {
        var from = MailboxAddress.Parse(mail.From);
        var message = new MimeMessage { Subject = written.Subject, MessageId = $"{id}@{from.Domain}", Body = BodyOf(written) };
        message.From.Add(written.Author is { } author ? new MailboxAddress($"{author} via CalCities Collab", from.Address) : from);
        message.To.Add(MailboxAddress.Parse(written.To));
        if (written.ReplyTo is { } replies)
            message.ReplyTo.Add(new MailboxAddress(written.Conversation?.ListName, replies));
        message.Headers.Add(IdHeader, id);
        // Out-of-office replies and reactions help nobody. Exchange goes by its own two headers.
        message.Headers.Add("Auto-Submitted", "auto-generated");
        message.Headers.Add("X-Auto-Response-Suppress", "OOF, AutoReply");
        message.Headers.Add("X-MS-Reactions", "disallow");
        if (written.Conversation is { } conversation)
        {
            message.Headers.Add(HeaderId.ListId, $"<{conversation.ListId}.{from.Domain}>");
            message.References.AddRange(conversation.References.Select(earlier => $"{earlier}@{from.Domain}"));
            message.InReplyTo = message.References[0];
        }

        if (written.Unsubscribe is { } link)
        {
            message.Headers.Add(HeaderId.ListUnsubscribe, $"<{link}>");
            message.Headers.Add(HeaderId.ListUnsubscribePost, "List-Unsubscribe=One-Click");
        }

        message.Prepare(EncodingConstraint.SevenBit);
        return message;
    }

    private static MimeEntity BodyOf(WrittenMail written)
    {
        var forms = new MultipartAlternative { new TextPart("plain") { Text = written.Text } };
        if (written.Html is { } html)
            forms.Add(new TextPart("html") { Text = html });
        // Outlook takes it for an invitation only as an alternative to the text; as an attachment it is just a file.
        if (written.Calendar is { } entry)
        {
            forms.Add(new TextPart("calendar") { Text = entry.Text, ContentTransferEncoding = ContentEncoding.Base64 });
            forms[^1].ContentType.Parameters["method"] = entry.Method;
        }

        var body = forms is [var only] ? only : forms;
        return written.Attachment is not { } file
            ? body
            : new Multipart("mixed") { body, new TextPart("plain") { Text = file.Text, FileName = file.Name, IsAttachment = true } };
    }

    /// <summary>Writes it as a file for another program to send; written again it is the same file, and never there in part.</summary>
    /// <exception cref="MailSetupException">The folder takes no file.</exception>
    public static async Task SaveToFolder(MailSettings mail, string id, WrittenMail written, CancellationToken cancel)
    {
        using var message = Of(mail, id, written);
        var asOnTheWire = FormatOptions.Default.Clone();
        asOnTheWire.NewLineFormat = NewLineFormat.Dos;
        await InFolder(mail, id, async part =>
        {
            await message.WriteToAsync(asOnTheWire, part, cancel);
            File.Move(part, Path.ChangeExtension(part, "eml"), overwrite: true);
        });
    }

    /// <summary>Gives the path of a file in the pickup folder that no other program sends yet.</summary>
    /// <exception cref="MailSetupException">The folder takes no file.</exception>
    public static async Task InFolder(MailSettings mail, string name, Func<string, Task> write)
    {
        try
        {
            await write(Path.Combine(Directory.CreateDirectory(mail.PickupFolder).FullName, $"{name}.part"));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new MailSetupException("The hub can’t write into its folder for mail. Check Mail:PickupFolder.", failure.Message);
        }
    }
}
