using System.Text.Json;
using CalCities.Collab.Threads.Posts;

namespace CalCities.Collab.Threads.Writing;

// Reads the draft that the hub has saved, and hands it to the browser in the box's markup.
// A draft has a random key. Its command's id and its post's id are made from that key, so a draft that is sent twice is posted once.
public sealed partial class Composer
{
    private string startingText = "";

    /// <summary>The <see cref="BoxSettings"/> as JSON. The box is not rendered until they are loaded.</summary>
    private string? settingsJson;

    protected override async Task OnInitializedAsync()
    {
        var saved = await ReadSavedDraft();
        if (saved is not null)
            currentKey = KeyIn(saved.Command);

        var settings = new BoxSettings($"{Me}:{DraftPlace}", IsEdit: Editing is not null, await ToBoxDraft(saved));
        startingText = saved?.Text ?? Editing?.Text?.Body ?? "";
        settingsJson = JsonSerializer.Serialize(settings, JsonSerializerOptions.Web);
    }

    private async Task<Draft?> ReadSavedDraft()
    {
        var saved = await Drafts.Draft(DraftPlace) ?? NewDraftMentioningAddressee();
        if (saved is null)
            return null;

        var isAlreadyPosted = Editing is null && LatestView?.Invoke().Find(saved.Post) is not null;
        if (!isAlreadyPosted)
            return saved;

        // The page closed or the host stopped after the draft was posted, but before it was deleted.
        if (!IsPrerendering)
            await Drafts.Delete(DraftPlace, saved.Command);
        return null;
    }

    private Draft? NewDraftMentioningAddressee()
    {
        if (Addressee is not var (member, name))
            return null;
        return new Draft(
            DraftPlace, Revision: 0, DraftCommandId, TargetPostId, $"@{name} ", Stance.None, InReplyTo: null, Quote: null, [member]);
    }

    private async Task<BoxDraft> ToBoxDraft(Draft? saved)
    {
        var mentioned = await Mentioned(saved);
        var stance = saved?.Stance ?? Stance.None;
        var files = saved?.Attachments ?? [];
        return new BoxDraft(
            currentKey,
            Revision: saved?.Revision ?? 0,
            stance.ToString(),
            Mentions: [.. mentioned.Select(person => new[] { person.Name, person.Member.Value })],
            Files: [.. files.Select(BoxFile.From)],
            PostEditCount: saved?.Replaces ?? EditCount,
            CitationOf(saved));
    }

    private BoxCitation? CitationOf(Draft? saved)
    {
        if (saved?.Quote is not { } quote || LatestView?.Invoke() is not { } view)
            return null;

        return new BoxCitation(
            QuotedPostId: quote.Of.Value,
            quote.Revision,
            StartAndLength: [quote.Start, quote.Length],
            ReplyTo: saved.InReplyTo?.Value,
            AuthorName: view.Find(quote.Of)?.By.DisplayName,
            QuotedText: QuotedWords.Of(view, quote));
    }

    /// <summary>A draft's command id is "post-{key}" or "edit-{post}-{key}".</summary>
    private static string KeyIn(CommandId command) => command.Value.Split('-')[^1];
}
