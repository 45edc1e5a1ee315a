using System.Text.Json;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Sessions;
using CalCities.Collab.Threads.Posts;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace CalCities.Collab.Threads.Writing;

/// <summary>
/// The box in which a post is written or edited. The browser owns the draft (writing-box.js), and sends it here to be saved, previewed
/// or posted. Calls from the browser may arrive out of order or exceed the limits, so they are always checked.
/// </summary>
public sealed partial class Composer : ScriptComponent
{
    private const int MaxSearchLength = 60;
    private const int MinLengthToSearchAllMembers = 3;

    /// <summary>The formatting buttons. A kind is both the format's name in formatting.js and the id of its icon.</summary>
    private static readonly (string Kind, string Name)[] Formats = [("bold", "Bold"), ("list", "Bulleted list"), ("link", "Link")];

    /// <summary>This suffix keeps element ids unique on a page with several boxes.</summary>
    private readonly string elementIdSuffix = Guid.NewGuid().ToString("N")[..8];

    private ElementReference root;

    /// <summary>The random key of the draft that the browser sent last. The command's id and a new post's id are made from it.</summary>
    private string currentKey = NewKey();

    /// <summary>What the box starts with: its text, and the settings for writing-box.js as JSON. Null until the draft has loaded.</summary>
    private (string Text, string Settings)? start;

    private Task<bool>? scriptStart;

    private CommandId DraftCommandId => new(Editing is null ? $"post-{currentKey}" : $"edit-{Editing.Id}-{currentKey}");
    private int? LatestRevision => Editing?.Revisions.Length - 1;

    /// <summary>The id of the post that the draft edits or will become.</summary>
    private PostId TargetPostId => Editing?.Id ?? new PostId(currentKey);

    [Parameter, EditorRequired] public required ThreadId Thread { get; set; }
    [Parameter, EditorRequired] public required GroupId Group { get; set; }
    [Parameter, EditorRequired] public required Readers Readers { get; set; }
    [Parameter, EditorRequired] public required MemberId Me { get; set; }

    /// <summary>Sends a draft as a new post or, given a post's id, as an edit of that post.</summary>
    [Parameter, EditorRequired] public required Func<Draft, PostId?, Task<Outcome>> Send { get; set; }

    /// <summary>Called as she types.</summary>
    [Parameter, EditorRequired] public required Action Writing { get; set; }

    /// <summary>The post whose text is being replaced; null for a new post.</summary>
    [Parameter] public PostView? Editing { get; set; }

    /// <summary>The mark that the checkbox offers: Question for a new post, or the writer's new stance for an edit.</summary>
    [Parameter] public Stance CheckBoxStance { get; set; } = Stance.Question;

    /// <summary>True in a closed discussion. The box then shows only while it holds a text.</summary>
    [Parameter] public bool IsClosed { get; set; }

    /// <summary>True in the form that starts a discussion.</summary>
    [Parameter] public bool IsFirst { get; set; }

    /// <summary>The person whose @mention a new draft starts with.</summary>
    [Parameter] public Mention? Addressee { get; set; }

    /// <summary>Called when she cancels an edit.</summary>
    [Parameter] public Action? Close { get; set; }

    /// <summary>Returns the thread as the writer sees it, to look up a quoted post or to check whether a draft was posted.</summary>
    [Parameter] public Func<ThreadView>? LatestView { get; set; }

    [Inject] private IGrainFactory Grains { get; set; } = null!;
    [Inject] private ThreadQueries Queries { get; set; } = null!;
    [Inject] private TimeProvider Clock { get; set; } = null!;
    [Inject] private ILogger<Composer> Logger { get; set; } = null!;

    private IDraftsAndMarksGrain Drafts => Grains.GetGrain<IDraftsAndMarksGrain>(Me.Value);

    /// <summary>The name under which the draft is saved. A thread has one draft for a new post, and one for each edited post.</summary>
    private string DraftPlace => Editing is null ? $"{Thread}" : $"{Thread}/{Editing.Id}";

    private (string Box, string Button) Labels => (Editing, IsFirst) switch
    {
        (not null, _) => ("New text of your post", "Save"),
        (_, true) => ("First post", "Start the discussion"),
        _ => ("Write to the group", "Post"),
    };

    /// <summary>Who would read the post. A queued press carries the audience that the writer saw when she pressed.</summary>
    private string Audience => $"{Group} {Readers}";

    private string ElementId(string name) => $"{name}-{elementIdSuffix}";

    private async Task CancelEdit()
    {
        // The draft is deleted on the server first, and then in the browser.
        await Drafts.Delete(DraftPlace, DraftCommandId);
        await CallScript("forget");
        Close?.Invoke();
    }

    /// <summary>The box shows nothing of the thread, so it isn't rendered again for others' posts.</summary>
    public override Task SetParametersAsync(ParameterView parameters)
    {
        var before = (CheckBoxStance, Editing, Group, Readers, IsClosed);
        parameters.SetParameterProperties(this);
        var isUnchanged = before == (CheckBoxStance, Editing, Group, Readers, IsClosed);
        return isUnchanged ? Task.CompletedTask : base.SetParametersAsync(ParameterView.Empty);
    }

    protected override async Task OnInitializedAsync()
    {
        var saved = await ReadSavedDraft();
        if (saved is not null)
            currentKey = KeyIn(saved.Command);

        var mentioned = await Mentioned(saved);
        var settings = new
        {
            place = $"{Me}:{DraftPlace}",
            isEdit = Editing is not null,
            maxPosted = ThreadDecider.MaxBodyLength,
            maxSaved = IDraftsAndMarksGrain.MaxTextLength,
            maxFiles = Attachment.MaxPerPost,
            saved = new
            {
                key = currentKey,
                revision = saved?.Revision ?? 0,
                stance = (saved?.Stance ?? Stance.None).ToString(),
                known = mentioned.Select(person => new[] { person.Name, person.Member.Value }),
                files = (saved?.Attachments ?? []).Select(Describe),
                replaces = saved?.Replaces ?? LatestRevision,
                citation = CitationOf(saved),
            },
        };
        var text = saved?.Text ?? Editing?.Text?.Body ?? "";
        start = (text, JsonSerializer.Serialize(settings));
    }

    protected override Task OnAfterRenderAsync(bool firstRender)
    {
        // The box has no element until its saved draft is read.
        if (root.Id is null)
            return Task.CompletedTask;

        scriptStart ??= StartScript("./composer.js", function: "connect", root);
        return scriptStart;
    }

    private async Task<Draft?> ReadSavedDraft()
    {
        var saved = await Drafts.Draft(DraftPlace) ?? NewDraftMentioningAddressee();
        if (saved is null)
            return null;

        var isAlreadyPosted = LatestView?.Invoke().Find(saved.Post) is not null;
        if (!isAlreadyPosted)
            return saved;

        // The page closed or the host stopped after the draft was posted, but before it was deleted.
        if (!IsPrerendering)
            await Drafts.Delete(DraftPlace, saved.Command);
        return null;
    }

    /// <summary>A saved draft's quote, in the shape that writing-box.js expects. Null if there is no quote.</summary>
    private object? CitationOf(Draft? saved)
    {
        if (saved?.Quote is not { } quote || LatestView?.Invoke() is not { } view)
            return null;

        return new
        {
            post = quote.Of.Value,
            revision = quote.Revision,
            range = new[] { quote.Start, quote.Length },
            replyTo = saved.InReplyTo?.Value,
            by = view.Find(quote.Of)?.By.DisplayName,
            words = QuotedWords.Of(view, quote),
        };
    }

    /// <summary>The people who are mentioned already, in the post that is edited or in the draft.</summary>
    private async Task<Mention[]> Mentioned(Draft? draft)
    {
        var inPost = Editing?.Text?.Mentions ?? [];
        var names = await Queries.Names(draft?.Mentions ?? []);
        return [.. inPost, .. names.Select(person => new Mention(person.Key, Name: person.Value))];
    }

    /// <summary>Finds people whose name contains the text: first the thread's readers, then other members if there is room.</summary>
    [JSInvokable]
    public async Task<NameToMention[]> Suggest(string? text)
    {
        if (text is not { Length: <= MaxSearchLength })
            return [];

        // The group may come from the browser, and the answer would show its roster, so her right to write is checked.
        var profile = await Presence.ProfileOf(Grains, Me);
        if (profile is null || !ThreadRights.MayWrite(profile, Group))
            return [];

        var readers = await Queries.Mentionable(Group, Readers, text);
        var others = text.Length < MinLengthToSearchAllMembers ? [] : await Queries.Mentionable(Group, Readers.AllMembers, text);
        var people = readers.Union(others).Take(ThreadQueries.MaxMentionable);
        return [.. people.Select(person => new NameToMention(person.Member.Value, person.Name) { CannotRead = !readers.Contains(person) })];
    }

    [JSInvokable]
    public void OnTyping() => Writing();

    private static string NewKey() => Guid.NewGuid().ToString("N")[..20];

    /// <summary>A draft's command id is "post-{key}" or "edit-{post}-{key}".</summary>
    private static string KeyIn(CommandId command) => command.Value.Split('-')[^1];

    private Draft? NewDraftMentioningAddressee()
    {
        if (Addressee is not var (member, name))
            return null;
        return new Draft(
            DraftPlace, Revision: 0, DraftCommandId, TargetPostId, $"@{name} ", Stance.None, InReplyTo: null, Quote: null, [member]);
    }
}

/// <summary>A person in the list under the writing box.</summary>
public sealed record NameToMention(string Id, string Name)
{
    public bool CannotRead { get; init; }
}
