using System.Text.Json;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Sessions;
using CalCities.Collab.Threads.Posts;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace CalCities.Collab.Threads.Writing;

/// <summary>
/// Where a post is written or edited. The draft belongs to the browser (writing-box.js), which hands it over to be saved, previewed or
/// posted. What comes from the browser is never trusted to be in order or in bounds.
/// </summary>
public sealed partial class Composer : ScriptComponent
{
    /// <summary>The kinds are those of formatting.js, and the ids of their icons.</summary>
    private static readonly (string Kind, string Name)[] Formats = [("bold", "Bold"), ("list", "Bulleted list"), ("link", "Link")];

    private readonly string id = Guid.NewGuid().ToString("N")[..8];
    private ElementReference root;

    /// <summary>The key of the draft that the browser handed over last.</summary>
    private string key = NewKey();

    /// <summary>What the box starts with: the saved draft's text, and the rest as JSON. Null while it is read.</summary>
    private (string Text, string Settings)? start;

    private Task<bool>? scriptStart;

    private CommandId Command => new($"{(Editing is null ? "post" : $"edit-{Editing.Id}")}-{key}");
    private int? LatestRevision => Editing?.Revisions.Length - 1;
    private PostId DraftsPost => Editing?.Id ?? new PostId(key);

    [Parameter, EditorRequired] public required ThreadId Thread { get; set; }
    [Parameter, EditorRequired] public required GroupId Group { get; set; }
    [Parameter, EditorRequired] public required Readers Readers { get; set; }
    [Parameter, EditorRequired] public required MemberId Me { get; set; }

    /// <summary>Sends a draft: as a new post, or in the place of the post given.</summary>
    [Parameter, EditorRequired] public required Func<Draft, PostId?, Task<Outcome>> Send { get; set; }

    /// <summary>Called as she types.</summary>
    [Parameter, EditorRequired] public required Action Writing { get; set; }

    /// <summary>The post whose text is being replaced; null for a new post.</summary>
    [Parameter] public PostView? Editing { get; set; }

    /// <summary>What a check box offers to mark the post with: a new one as a question, an edited one with a new stance.</summary>
    [Parameter] public Stance OfferedMark { get; set; } = Stance.Question;

    /// <summary>True in a closed discussion. The box then shows only while it holds a text.</summary>
    [Parameter] public bool IsClosed { get; set; }

    /// <summary>True in the form that starts a discussion.</summary>
    [Parameter] public bool IsFirst { get; set; }

    /// <summary>Whom a new draft begins by mentioning.</summary>
    [Parameter] public Mention? Addressee { get; set; }

    /// <summary>Called when she cancels an edit.</summary>
    [Parameter] public Action? Close { get; set; }

    /// <summary>The thread as the writer sees it, for what is quoted and what is posted already.</summary>
    [Parameter] public Func<ThreadView>? LatestView { get; set; }

    [Inject] private IGrainFactory Grains { get; set; } = null!;
    [Inject] private ThreadQueries Queries { get; set; } = null!;
    [Inject] private TimeProvider Clock { get; set; } = null!;
    [Inject] private ILogger<Composer> Logger { get; set; } = null!;

    private IDraftsAndMarksGrain Drafts => Grains.GetGrain<IDraftsAndMarksGrain>(Me.Value);
    private string Place => Editing is null ? $"{Thread}" : $"{Thread}/{Editing.Id}";

    private (string Box, string Button) Labels => (Editing, IsFirst) switch
    {
        (not null, _) => ("New text of your post", "Save"),
        (_, true) => ("First post", "Start the discussion"),
        _ => ("Write to the group", "Post"),
    };

    /// <summary>Where the post would go. A press carries what this was when it was made.</summary>
    private string Audience => $"{Group} {Readers}";

    private string ElementId(string name) => $"{name}-{id}";

    private async Task CancelEdit()
    {
        await Drafts.PutAway(Place, Command);
        await CallScript("forget");
        Close?.Invoke();
    }

    /// <summary>The box shows nothing of the thread, so it isn't rendered again for others' posts.</summary>
    public override Task SetParametersAsync(ParameterView parameters)
    {
        var before = (OfferedMark, Editing, Group, Readers, IsClosed);
        parameters.SetParameterProperties(this);
        var isUnchanged = before == (OfferedMark, Editing, Group, Readers, IsClosed);
        return isUnchanged ? Task.CompletedTask : base.SetParametersAsync(ParameterView.Empty);
    }

    protected override async Task OnInitializedAsync()
    {
        var saved = await ReadSavedDraft();
        if (saved is not null)
            key = KeyIn(saved.Command);

        var known = await Mentioned(saved);
        var settings = new
        {
            place = $"{Me}:{Place}",
            isEdit = Editing is not null,
            maxPosted = ThreadDecider.MaxBodyLength,
            maxSaved = IDraftsAndMarksGrain.MaxTextLength,
            maxFiles = Attachment.MaxPerPost,
            saved = new
            {
                key,
                revision = saved?.Revision ?? 0,
                stance = (saved?.Stance ?? Stance.None).ToString(),
                known = known.Select(person => new[] { person.Name, person.Member.Value }),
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

        scriptStart ??= StartScript("./composer.js", "connect", root);
        return scriptStart;
    }

    private async Task<Draft?> ReadSavedDraft()
    {
        var saved = await Drafts.Draft(Place) ?? DraftToAddressee();
        if (saved is null)
            return null;

        var isAlreadyPosted = LatestView?.Invoke().Find(saved.Post) is not null;
        if (!isAlreadyPosted)
            return saved;

        // The page closed or the host stopped after the draft was posted, but before it was deleted.
        if (!IsPrerendering)
            await Drafts.PutAway(Place, saved.Command);
        return null;
    }

    /// <summary>What a saved draft quotes, as writing-box.js keeps it.</summary>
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
        return [.. inPost, .. names.Select(person => new Mention(person.Key, person.Value))];
    }

    /// <summary>Finds people whose name contains the text: first those who may read the thread, then others if there is room.</summary>
    [JSInvokable]
    public async Task<NameToMention[]> Suggest(string? text)
    {
        if (text is not { Length: <= 60 })
            return [];

        // The group may come from the browser, and the answer would show its roster, so her right to write is checked.
        var profile = await Presence.ProfileOf(Grains, Me);
        if (profile is null || !ThreadRights.MayWrite(profile, Group))
            return [];

        var readers = await Queries.Mentionable(Group, Readers, text);
        var others = text.Length < 3 ? [] : await Queries.Mentionable(Group, Readers.AllMembers, text);
        var people = readers.Union(others).Take(ThreadQueries.MaxMentionable);
        return [.. people.Select(person => new NameToMention(person.Member.Value, person.Name) { CannotRead = !readers.Contains(person) })];
    }

    [JSInvokable]
    public void OnTyping() => Writing();

    private static string NewKey() => Guid.NewGuid().ToString("N")[..20];

    /// <summary>A draft's command id is "post-{key}" or "edit-{post}-{key}".</summary>
    private static string KeyIn(CommandId command) => command.Value.Split('-')[^1];

    private Draft? DraftToAddressee()
    {
        if (Addressee is not var (member, name))
            return null;
        return new Draft(Place, Revision: 0, Command, DraftsPost, $"@{name} ", Stance.None, InReplyTo: null, Quote: null, [member]);
    }
}

/// <summary>A person in the list under the writing box.</summary>
public sealed record NameToMention(string Id, string Name)
{
    public bool CannotRead { get; init; }
}
