using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Live;
using CalCities.Collab.Sessions;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Threads.Attachments;

/// <summary>The files of posts: where they are stored, and who may download them.</summary>
public static class AttachmentFiles
{
    public static string AddressOf(ThreadId thread, PostId post, Attachment file) => $"/threads/{thread}/posts/{post}/files/{file.Hash}";

    /// <summary>Stores a file whose content was recognized as this format, for a post that this member is writing in this thread.</summary>
    public static async Task<Attachment> SaveAttachment(
        this FileStore files, ThreadId thread, MemberId author, string name, FileFormat format, byte[] content, CancellationToken cancel)
    {
        var stored = Photos.WithoutPlace(format, content);
        return new(await files.Save(KindOf(thread, author, format), stored, cancel), FileNames.Safe(name, format), format, stored.Length);
    }

    /// <summary>Null if it was erased. The caller checks who may read it.</summary>
    public static Task<byte[]?> ReadAttachment(
        this FileStore files, ThreadId thread, MemberId author, Attachment file, CancellationToken cancel) =>
        files.Read(KindOf(thread, author, file.Format), file.Hash, cancel);

    /// <summary>False if a draft has waited so long that its file is gone.</summary>
    public static Task<bool> RenewAttachment(this FileStore files, ThreadId thread, MemberId author, Attachment file) =>
        files.Renew(KindOf(thread, author, file.Format), file.Hash, CancellationToken.None);

    /// <summary>Stores the files of a draft that was begun before its thread was known again, for that thread.</summary>
    public static async Task CopyAttachments(this FileStore files, Draft draft, MemberId author, ThreadId from, ThreadId to)
    {
        foreach (var file in draft.Attachments ?? [])
        {
            var content = await files.Read(KindOf(from, author, file.Format), file.Hash, CancellationToken.None)
                ?? throw new InvalidDataException($"The attachment {file.Hash} of a draft is gone.");
            await files.Save(KindOf(to, author, file.Format), content, CancellationToken.None);
        }
    }

    public static void MapAttachments(this WebApplication app) => app.MapGet("/threads/{thread}/posts/{post}/files/{hash}", Download);

    /// <summary>
    /// A program can name any hash in a post. With a kind for each thread, author and format, it finds only what its own member
    /// uploaded to that thread, and only as what it is.
    /// </summary>
    private static FileKind KindOf(ThreadId thread, MemberId author, FileFormat format) =>
        new($"{StoredCopies.KindPrefix(thread.Value)}/{author}/{FileNames.ExtensionsOf(format)[0][1..]}", Attachment.MaxBytes);

    private static async Task<IResult> Download(
        HttpContext http, string thread, string post, string hash, LiveTopics topics, FileStore files, DownloadAudit audit)
    {
        var (id, viewer) = (new ThreadId(thread), await http.Viewer());
        var seen = await topics.Read(id, viewer, http.RequestAborted);
        if (seen.View?.Find(new PostId(post)) is not { } found
            || found.Attachments.FirstOrDefault(file => string.Equals(file.Hash, hash, StringComparison.Ordinal)) is not { } named
            || !ThreadVisibility.MayDownload(viewer!, seen.View, found, named))
            return Results.NotFound();
        var stored = await files.Open(KindOf(id, found.Author, named.Format), named.Hash, http.RequestAborted);
        if (stored is null || stored.Length != named.Length)
            return Results.NotFound();
        if (seen.View.Head!.Readers == Readers.GroupOnly)
            await audit.Note(viewer!.Member, seen.View.Head.Group, AddressOf(id, found.Id, named));
        return await stored.AsDownload(http, named.Format, named.Name, mayReplace: found.Author == viewer!.Member);
    }
}
