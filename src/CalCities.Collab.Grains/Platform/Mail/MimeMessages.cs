using MimeKit;

namespace CalCities.Collab.Mail;

/// <summary>A mail as it travels: in seven bits, which every server on its way takes.</summary>
internal static class MimeMessages
{
    /// <exception cref="ParseException">An address is none.</exception>
    public static MimeMessage Of(MailSettings mail, string id, WrittenMail written)
    {
        var from = MailboxAddress.Parse(mail.From);
        var text = new TextPart("plain") { Text = written.Text };
        var message = new MimeMessage { Subject = written.Subject, MessageId = $"{id}@{from.Domain}", Body = text };
        if (written.Calendar is { } entry)
        {
            // Outlook takes it for an invitation only as an alternative to the text; as an attachment it is just a file.
            var calendar = new TextPart("calendar") { Text = entry.Text };
            calendar.ContentTransferEncoding = ContentEncoding.Base64;
            calendar.ContentType.Parameters["method"] = entry.Method;
            message.Body = new MultipartAlternative { text, calendar };
        }
        message.From.Add(from);
        message.To.Add(MailboxAddress.Parse(written.To));
        // A holiday's answer to a sign-in link helps nobody.
        message.Headers.Add("Auto-Submitted", "auto-generated");
        if (written.Unsubscribe is { } link)
        {
            message.Headers.Add(HeaderId.ListUnsubscribe, $"<{link}>");
            message.Headers.Add(HeaderId.ListUnsubscribePost, "List-Unsubscribe=One-Click");
        }

        message.Prepare(EncodingConstraint.SevenBit);
        return message;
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
