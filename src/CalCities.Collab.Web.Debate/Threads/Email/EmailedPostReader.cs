using System.Security.Cryptography;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Mail;
using CalCities.Collab.Papers.Binding;
using CalCities.Collab.Shell;
using CalCities.Collab.Threads.Attachments;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Threads.Email;

/// <summary>Sorts an email's text and files, by what the hub sent its author and what she has sent before.</summary>
internal sealed class EmailedPostReader(SentLog sent, IncomingLog log, FileStore store, IOptions<MailSettings> settings)
{
    /// <summary>Where its place doesn't tell, a logo is smaller than this and a photo larger.</summary>
    private const int LogoBytes = 50 * 1024;

    /// <summary>Enough to see what went wrong with an email that has hundreds of files.</summary>
    private const int MaxFiles = 20;

    /// <summary>Enough to know the signatures of a desk, a phone and a tablet.</summary>
    private const int EmailsLearnedFrom = 20;

    private enum FileOwner
    {
        Author,
        Signature,
        Uncertain,
    }

    /// <summary>Stores its files for this author and thread. Reading the same email again stores the same files.</summary>
    /// <param name="view">Null for an email that would start the thread.</param>
    public async Task<EmailedPost> Read(IncomingMail mail, Viewer author, ThreadId thread, ThreadView? view)
    {
        var earlier = await PostedBefore(mail, author.Member);
        var (emails, problems) = (await SentBefore(mail), EmailChecks.OtherAddresses(mail, view).ToList());
        var parts = Sort(mail, author.Profile, earlier, emails);
        if (view?.Head is { Title: var title } && ReplyIntent.TypedInSubject(mail.Subject, title, emails) is [_, ..] typed)
        {
            // Words beside the title may qualify her answer. Those in its place are only another title.
            if (mail.Subject.Contains(title, StringComparison.OrdinalIgnoreCase))
                parts = parts.Add(new(PartKind.Uncertain, typed));
            else
                problems.Add($"The subject “{typed}” is not part of the post.");
        }

        parts = EmailedPost.WithoutRemovedPosts(parts, view);
        var known = earlier.SelectMany(one => one.LogoHashes.Concat(one.UncertainFiles.Except(one.Attachments).Select(file => file.Hash)))
            .ToHashSet(StringComparer.Ordinal);
        var files = mail.Files.ToLookup(file => OwnerOf(file, parts, isKnown: known.Contains(HashOf(file))));
        var attached = await Save(files[FileOwner.Author], Attachment.MaxPerPost, thread, author.Member, problems);
        var uncertain = await Save(files[FileOwner.Uncertain], MaxFiles, thread, author.Member, problems);
        var posted = parts.RemoveAll(part => !part.IsPosted());
        if (posted.Sum(part => MailWords.Picture.Count(part.Text)) > files[FileOwner.Author].Count())
            problems.Add("A picture was left out, since the email doesn’t hold it as a file. Send it as an attachment.");

        // A post needs some words, and the hub's own are none.
        if (ReplyPart.Join(posted.Where(part => part.IsOwn())).Length == 0)
            parts = attached.IsEmpty ? parts.RemoveRange(posted) : parts.Add(new(PartKind.Own, NamesOf(attached)));
        var logos = files[FileOwner.Signature].Take(MaxFiles).ToList();
        return new(ReplyPart.Join(parts.Where(part => part.IsPosted())), attached,
            [.. logos.Where(file => !known.Contains(HashOf(file))).Select(file => file.Name)], [.. problems.Take(MaxFiles)])
        {
            Parts = parts,
            UncertainFiles = uncertain,
            LogoHashes = [.. logos.Select(HashOf)],
            FileQuestions = await QuestionsAbout(attached.Concat(uncertain), thread, author.Member),
        };
    }

    /// <summary>Her own words, to give back with a refusal.</summary>
    public async Task<string> WordsOf(IncomingMail mail, MemberId member) => ReplyPart.Join(
        Sort(mail, null, await PostedBefore(mail, member), await SentBefore(mail)).Where(part => part.IsOwn()));

    private async Task<List<EmailedPost>> PostedBefore(IncomingMail mail, MemberId member) =>
    [
        .. from kept in await log.Latest<EmailedPost>(member, EmailsLearnedFrom)
           where kept.Id != mail.Id && kept.Content.Review is null or { State: ReviewState.Posted }
           select kept.Content,
    ];

    private async Task<List<SentText>> SentBefore(IncomingMail mail) =>
        [.. (await Task.WhenAll(mail.Tags.Where(ReplyKeys.IsKey).Select(sent.With))).SelectMany(emails => emails)];

    private ImmutableArray<ReplyPart> Sort(IncomingMail mail, Profile? profile, List<EmailedPost> earlier, List<SentText> emails)
    {
        var author = new ReplyAuthor($"{mail.FromName} {profile?.Name}", profile?.Office ?? "", profile?.City ?? "", mail.From);
        foreach (var post in earlier)
            author.Learn(post.Parts, post.Words);
        return ReplySorter.Sort(mail.Text, author, emails, settings.Value.Sender ?? "");
    }

    /// <param name="problems">Gets a sentence for each file that can't be attached.</param>
    private async Task<ImmutableArray<Attachment>> Save(
        IEnumerable<IncomingFile> files, int most, ThreadId thread, MemberId author, List<string> problems)
    {
        List<Attachment> saved = [];
        foreach (var (name, content, _) in files.DistinctBy(HashOf, StringComparer.Ordinal))
        {
            var (format, refusal) = FileFormats.Recognize(content, name);
            var why = content.Length > Attachment.MaxBytes ? $"It is larger than {FileFormats.SizeOf(Attachment.MaxBytes)}."
                : refusal?.Sentence ?? (saved.Count == most ? AttachmentRefusals.TooManyAttachments.Sentence : null);
            why ??= (await FailedRedactions.In(format!.Value, content, CancellationToken.None))?.Sentence;
            if (why is null)
                saved.Add(await store.SaveAttachment(thread, author, name, format!.Value, content, CancellationToken.None));
            else
                problems.Add($"“{name}” was not attached. {why}");
        }

        return [.. saved];
    }

    private async Task<ImmutableArray<FileQuestion>> QuestionsAbout(IEnumerable<Attachment> files, ThreadId thread, MemberId author)
    {
        List<FileQuestion> questions = [];
        foreach (var file in files)
        {
            var hidden = await HiddenContent.In(
                file.Format, file.Hash, () => store.ReadAttachment(thread, author, file, CancellationToken.None), CancellationToken.None);
            if (hidden != HiddenParts.None)
                questions.Add(new(file.Name, file.Hash, hidden));
        }

        return [.. questions];
    }

    /// <summary>A picture belongs to the text around it. Nothing tells her attachments from those of an email that she forwards.</summary>
    private static FileOwner OwnerOf(IncomingFile file, ImmutableArray<ReplyPart> parts, bool isKnown)
    {
        var around = parts.FirstOrDefault(part => part.Text.Contains($"[cid:{file.ContentId}]", StringComparison.Ordinal));
        var mayBeLogo = file.ContentId is not null && (isKnown || file.Content.Length < LogoBytes);
        if (around is not null)
        {
            if (around.IsPosted())
                return FileOwner.Author;
            return mayBeLogo && (around.IsSignature() || around.Kind == PartKind.Foreign) ? FileOwner.Signature : FileOwner.Uncertain;
        }

        if (mayBeLogo && !parts.Any(part => part.IsPosted() && part.Text.Contains($"[image: {file.Name}]", StringComparison.Ordinal)))
            return FileOwner.Signature;
        return parts.Any(part => part.Kind is PartKind.Foreign or PartKind.Uncertain) ? FileOwner.Uncertain : FileOwner.Author;
    }

    private static string NamesOf(ImmutableArray<Attachment> files) => string.Join('\n', files.Select(file => file.Name));

    private static string HashOf(IncomingFile file) => Convert.ToHexStringLower(SHA256.HashData(file.Content));
}
