using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Papers.Binding;
using CalCities.Collab.Security;
using CalCities.Collab.Shell;
using CalCities.Collab.Threads.Attachments;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;

namespace CalCities.Collab.Threads.Writing;

// The files of a new post. Each is checked and stored when it is chosen, and then belongs to the draft in the browser.
public sealed partial class Composer
{
    private const string NotArrived = "The upload failed. Check your connection, then attach it again.";

    private static readonly string FileLimits =
        $"{FileFormats.Wanted}. Up to {Attachment.MaxPerPost} files of {Uploads.SizeOf(Attachment.MaxBytes)} each.";

    private ImmutableArray<string> notAttached = [];
    private ImmutableArray<UnansweredFile> unanswered = [];
    private string fileNews = "";
    private int uploads;

    [Inject] private FileStore Files { get; set; } = null!;

    private async Task Attach(InputFileChangeEventArgs chosen)
    {
        ClearUploadMessages();
        if (chosen.FileCount > Attachment.MaxPerPost)
        {
            notAttached = [$"Nothing was attached. {AttachmentRefusals.TooManyAttachments.Sentence}"];
            return;
        }

        uploads++;
        try
        {
            foreach (var file in chosen.GetMultipleFiles(Attachment.MaxPerPost))
            {
                var name = PlainText.Line(file.Name);
                fileNews = $"Attaching {name} …";
                if (await Upload(file) is { } why)
                    RefuseFile(name, why);
            }
        }
        finally
        {
            uploads--;
        }
    }

    private void ClearUploadMessages()
    {
        notAttached = [];
        fileNews = "";
    }

    private void RefuseFile(string name, string why)
    {
        fileNews = "";
        notAttached = notAttached.Add($"“{name}” was not attached. {why}");
    }

    /// <summary>Why it was refused; null if it is attached, or if the writer is asked about it.</summary>
    private async Task<string?> Upload(IBrowserFile file)
    {
        if (file.Size > Attachment.MaxBytes)
            return FileFormatRefusals.TooLarge(file.Size, Attachment.MaxBytes).Sentence;
        if (file.Size <= 0)
            return FileFormatRefusals.Empty.Sentence;
        StateHasChanged();
        try
        {
            if (!await Drafts.CountUpload())
                return "You have attached too many files in a short time. Wait ten minutes, then attach it again.";
            var content = new byte[file.Size];
            await using (var stream = file.OpenReadStream(Attachment.MaxBytes, CancellationToken.None))
                await stream.ReadExactlyAsync(content, CancellationToken.None);
            var (format, refusal) = FileFormats.Recognize(content, file.Name);
            if (format is null)
                return refusal!.Sentence;
            if (await FailedRedactions.In(format.Value, content, CancellationToken.None) is { } covered)
                return covered.Sentence;
            var hidden = await HiddenContent.In(format.Value, content, CancellationToken.None);
            if (hidden == HiddenParts.None)
                return await AddToDraft(file.Name, format.Value, content);
            var hash = await Files.Save(UnansweredFile.KindOf(Me), content, CancellationToken.None);
            var asked = new UnansweredFile(new(PlainText.Line(file.Name), hash, hidden), format.Value);
            unanswered = unanswered.RemoveAll(earlier => earlier.Question.Hash == hash).Add(asked);
            fileNews = "";
            return null;
        }
        catch (Exception failure) // A lost connection, an unreadable file or a full disk must not end the page on which someone writes.
        {
            Logger.LogWarning(failure, "A file could not be attached.");
            return NotArrived;
        }
    }

    /// <summary>Why it was not attached; null if it was.</summary>
    private async Task<string?> AddToDraft(string name, FileFormat format, byte[] content)
    {
        var stored = await Files.SaveAttachment(Thread, Me, name, format, content, CancellationToken.None);
        await (scriptConnected ?? Task.CompletedTask);
        if (!await CallScript("attach", BoxFile.From(stored)))
            return NotArrived;
        fileNews = $"Attached {PlainText.Line(name)}.";
        return null;
    }

    private async Task AttachAsItIs(UnansweredFile file)
    {
        if (!unanswered.Contains(file))
            return;
        var content = await Files.Read(UnansweredFile.KindOf(Me), file.Question.Hash, CancellationToken.None);
        var why = content is null ? "It waited too long. Attach it again." : await AddToDraft(file.Question.Name, file.Format, content);
        if (why is not null)
            RefuseFile(file.Question.Name, why);
        await Forget(file);
    }

    private Task LeaveOut(UnansweredFile file)
    {
        fileNews = $"{file.Question.Name} is left out.";
        return Forget(file);
    }

    /// <summary>The pressed button goes with its question, so the focus returns to Attach.</summary>
    private async Task Forget(UnansweredFile file)
    {
        unanswered = unanswered.Remove(file);
        await CallScript("focusFiles");
        await Files.Discard(UnansweredFile.KindOf(Me), file.Question.Hash);
    }

    /// <summary>Why a post must wait for a file that was chosen; null if none is left.</summary>
    private string? UnfinishedUpload()
    {
        if (uploads > 0)
            return "A file is still being attached. When it is listed, press Post again.";
        if (unanswered is [var waiting, ..])
            return $"First say whether to attach “{waiting.Question.Name}”. Then press Post again.";
        return null;
    }

    /// <summary>Why the post can't go out with its files now; null if it can.</summary>
    private async Task<string?> AttachmentRefusal(Draft draft)
    {
        foreach (var file in draft.Attachments ?? [])
        {
            try
            {
                if (!await Files.RenewAttachment(Thread, Me, file))
                    return $"“{file.Name}” was attached too long ago and has expired. Remove it and attach it again.";
            }
            catch (Exception failure) // The database is away; the text stays in the box.
            {
                Logger.LogWarning(failure, "An attached file could not be looked up.");
                return WebRefusals.NotReached.Sentence;
            }
        }

        return null;
    }
}
