using CalCities.Collab.Mail;
using CalCities.Collab.Shell;
using CalCities.Collab.SignIn;

namespace CalCities.Collab.Threads.Email;

/// <summary>Why an email is no post, or waits for its author, in the words that she is told.</summary>
internal static class EmailChecks
{
    public const string NoText = "It has no text of your own. Write above the quoted email, and send it again.";

    public const string QuotesRemovedPost = "This quotes a post that has been removed. Delete that quotation, or open this page again.";

    public static string? RefusalOf(IncomingMail mail) => mail switch
    {
        { IsTooLarge: true } => "The email is larger than 35 MB. Send it again without its files, and attach them in the hub.",
        { IsEncrypted: true } => "The email is encrypted, or its digital signature can’t be opened. Send it again without either.",
        { IsRecall: true } => "A recall doesn’t take back a post. To withdraw yours, open the discussion, press More under the post, "
            + "then Withdraw. Emails that have already gone to other members stay with them.",
        { IsReaction: true } => "A reaction reaches nobody. Reply in words, or open the discussion and press Agree.",
        _ => null,
    };

    /// <summary>Anyone who has seen a reply address can write to it in its owner's name.</summary>
    public static IEnumerable<string> SenderDoubts(IncomingMail mail)
    {
        if (!mail.IsSenderVerified)
            yield return "The hub could not verify that it came from you. If you didn’t send it, discard it.";
    }

    /// <summary>Signs that a reply was not meant for the discussion.</summary>
    public static IEnumerable<string> PrivacyDoubts(IncomingMail mail, ThreadView view, EmailedPost post)
    {
        if (mail.IsMarkedPrivate)
            yield return "It is marked private or confidential.";
        if (mail.IsOnlyCopied)
            yield return "It is addressed to someone else, and the discussion was only copied.";
        if (!IsReplyTo(mail, view))
            yield return "It has another subject, and is not a reply to one of this discussion’s emails.";
        if (view.BillAndGroupChanges.Any(repair => repair.Event is ThreadEvent.Moved)
            && !mail.Subject.Contains($"[{view.Head!.GroupName}]", StringComparison.OrdinalIgnoreCase))
            yield return $"The discussion has moved to {view.Head.GroupName}.";
        if (ReplyIntent.DoubtAbout(ReplyPart.Join(post.Parts.Where(part => part.IsOwn()))) is { } doubt)
            yield return doubt;
    }

    /// <summary>Signs that the post might not say what its author wrote.</summary>
    public static IEnumerable<string> ContentDoubts(IncomingMail mail, EmailedPost post)
    {
        var written = post.Parts.Where(part => part.IsOwn() || part.IsSignature());
        if (mail.SentBy is not null)
            yield return $"It was sent on your behalf by {EmailAddress.Read(mail.SentBy) ?? "someone else"}, but would bear your name.";
        else if (ReplyIntent.IsByAssistant(ReplyPart.Join(written)))
            yield return "It reads as if someone wrote it on your behalf, but would bear your name.";
        if (post.Parts.Any(part => part.Kind == PartKind.Changed))
            yield return "You changed the quoted text. Others see your changes only if you add them to your post.";
        else if (post.Parts.Any(part => part.IsUncertain()))
            yield return "The hub can’t tell whether some of the text belongs in your post. It is left out unless you add it.";
        else if (post.Words.Length == 0 && post.Parts.Any(part => part.Kind == PartKind.Foreign))
            yield return "It holds an earlier or forwarded email, and no words of your own above that.";
        if (!post.UncertainFiles.IsEmpty)
            yield return "The hub can’t tell whether the files belong in your post.";
        foreach (var file in post.FileQuestions)
            yield return $"“{file.Name}” has {file.Parts.InWords()}, which its readers would get too. It is left out unless you choose it.";
        if (mail.HasLostStrikeOuts)
            yield return "Its strike-outs were lost. Put ~~ before and after the words that you struck.";
    }

    /// <summary>One email is one post.</summary>
    public static IEnumerable<string> OtherAddresses(IncomingMail mail, ThreadView? view)
    {
        if (view is not null && mail.Tags.Count(tag => tag != view.Head!.Group.Value) > 1)
            yield return "It was also addressed to another discussion or group, which didn’t get it. Write to each separately.";
    }

    private static bool IsReplyTo(IncomingMail mail, ThreadView view) =>
        mail.References.Any(id => id.EndsWith($".{view.Id}", StringComparison.Ordinal))
        || EmailedDiscussions.TitleOf(mail).Equals(view.Head!.Title, StringComparison.OrdinalIgnoreCase)
        || mail.Subject.Contains($"] {view.Head.Title}", StringComparison.OrdinalIgnoreCase);
}
