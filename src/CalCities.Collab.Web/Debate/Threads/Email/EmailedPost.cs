using System.Collections.Immutable;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Mail;
using CalCities.Collab.Members;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Threads;

/// <summary>An email as a post. The hub keeps it for its author, who can restore what was trimmed.</summary>
/// <param name="Original">The email's whole text.</param>
/// <param name="Logos">The names of the pictures that were taken for part of a signature or of quoted history.</param>
/// <param name="Problems">What its author must be told was left out.</param>
internal sealed record EmailedPost(
    string Words, string Original, ImmutableArray<Attachment> Attachments, ImmutableArray<string> Logos, ImmutableArray<string> Problems)
{
    /// <summary>Of a picture whose place in the text is unknown, a logo is smaller than this and a photo larger.</summary>
    private const int LogoBytes = 50 * 1024;

    /// <summary>Enough to see what went wrong with an email that has hundreds of files.</summary>
    private const int MaxListed = 20;

    /// <summary>Set for the first post of a discussion that waits for its sender to confirm.</summary>
    public ProposedDiscussion? Starts { get; init; }

    public static PostId IdOf(string mailId) => new(StoredCopies.EmailPrefix + mailId);

    /// <summary>Stores its files for this author and thread. Reading the same email again stores the same files.</summary>
    public static async Task<EmailedPost> Of(IncomingMail mail, ThreadId thread, MemberId author, FileStore store)
    {
        var text = ReplyText.Of(mail.Text, mail.FromName);
        var files = mail.Files.ToLookup(file => IsLogo(file, mail, text));
        List<Attachment> attached = [];
        List<string> problems = [];
        if (text.MayHaveAnswersInHistory)
            problems.Add("If you typed comments into the earlier email below your reply, they were left out with it.");
        foreach (var file in files[false])
        {
            var (format, refusal) = FileFormats.Recognize(file.Content, file.Name);
            var why = file.Content.Length > Attachment.MaxBytes ? $"It is larger than {FileFormats.SizeOf(Attachment.MaxBytes)}."
                : refusal?.Sentence ?? (attached.Count == Attachment.MaxPerPost ? AttachmentRefusals.TooManyAttachments.Sentence : null);
            if (why is null)
                attached.Add(await store.SaveAttachment(thread, author, file.Name, format!.Value, file.Content, CancellationToken.None));
            else
                problems.Add($"“{file.Name}” was not attached. {why}");
        }

        // A post needs some words.
        var words = text.Words.Length > 0 ? text.Words : string.Join('\n', attached.Select(file => file.Name));
        return new(words, mail.Text, [.. attached],
            [.. files[true].Take(MaxListed).Select(file => file.Name)], [.. problems.Take(MaxListed)]);
    }

    /// <summary>As on the page, an answer to a reply stands beside it and quotes it.</summary>
    public ThreadCommand.Post AsCommand(string mailId, PostView? answered)
    {
        var quote = answered?.InReplyTo is null ? null : Composer.QuoteOf(answered, marked: null);
        return new(IdOf(mailId), answered?.InReplyTo ?? answered?.Id, quote, Stance.None, Words, [])
        {
            Attachments = Attachments.IsEmpty ? null : Attachments,
            IsByEmail = true,
        };
    }

    private static bool IsLogo(IncomingFile file, IncomingMail mail, ReplyText text)
    {
        if (file.ContentId is not { } id)
            return false;
        var hasPlace = mail.Text.Contains($"[cid:{id}]", StringComparison.Ordinal);
        return hasPlace ? !text.Pictures.Contains(id, StringComparer.Ordinal) : file.Content.Length < LogoBytes;
    }
}

/// <summary>It can be confirmed until then, while its sender's link stamp is the same.</summary>
internal sealed record ProposedDiscussion(GroupId Group, string Title, string Stamp, DateTimeOffset Until);
