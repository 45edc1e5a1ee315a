using System.Text.Json;
using CalCities.Collab.Threads.Posts;

namespace CalCities.Collab.Threads.Writing;

// Reads the draft that the hub has saved, and hands it to the browser's writing box in the markup.
// A draft has a random key. Its command's id and its post's id are made from that key, so a draft that is sent twice is posted once.
public sealed partial class Composer
{
    private string startingText = "";

    /// <summary>The <see cref="BoxSettings"/> as JSON. The box is not rendered until they are loaded.</summary>
    private string? settingsJson;

    protected override async Task OnInitializedAsync()
    {
        var draft = await ReadSavedDraft() ?? DraftWithStartingMention();
        if (draft is not null)
            currentKey = KeyIn(draft.Command);

        // One browser can hold the drafts of several people and threads.
        var storageKey = $"{Me}:{DraftName}";
        var settings = new BoxSettings(storageKey, IsEdit: Editing is not null, await ToBoxDraft(draft));
        startingText = draft?.Text ?? Editing?.Text?.Body ?? "";
        settingsJson = JsonSerializer.Serialize(settings, JsonSerializerOptions.Web);
    }

    /// <summary>Null if there is none. A draft that turns out to be posted already is deleted instead.</summary>
    private async Task<Draft?> ReadSavedDraft()
    {
        var saved = await Drafts.Draft(DraftName);
        if (saved is null)
            return null;

        var isAlreadyPosted = Editing is null && LatestView?.Invoke().Find(saved.Post) is not null;
        if (!isAlreadyPosted)
            return saved;

        // The page closed or the host stopped after the draft was posted, but before it was deleted.
        if (!IsPrerendering)
            await Drafts.Delete(DraftName, saved.Command);
        return null;
    }

    /// <summary>A discussion that is started from a person's page begins with a mention of that person.</summary>
    private Draft? DraftWithStartingMention()
    {
        if (Addressee is not var (member, name))
            return null;
        return new Draft(
            DraftName, Revision: 0, DraftCommandId, DraftPostId, $"@{name} ", Stance.None, InReplyTo: null, Quote: null, [member]);
    }

    private async Task<BoxDraft> ToBoxDraft(Draft? saved)
    {
        var mentioned = await Mentioned(saved);
        var stance = saved?.Stance ?? Stance.None;
        var files = saved?.Attachments ?? [];

        // A draft of an edit remembers how often its post had been edited, so that she is warned of later edits from elsewhere.
        var editCountWhenBegun = saved?.Replaces ?? EditCount;
        return new BoxDraft(
            currentKey,
            Revision: saved?.Revision ?? 0,
            stance.ToString(),
            Mentions: [.. mentioned.Select(person => new[] { person.Name, person.Member.Value })],
            Files: [.. files.Select(BoxFile.From)],
            editCountWhenBegun,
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
