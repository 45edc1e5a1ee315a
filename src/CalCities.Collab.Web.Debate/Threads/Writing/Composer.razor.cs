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

    /// <summary>Of the draft that was handed over last.</summary>
    private string key = NewKey();

    /// <summary>What the box starts with: the saved draft's text, and the rest as JSON. Null while it is read.</summary>
    private (string Text, string Settings)? start;

    private Task<bool>? scriptStart;

    private CommandId Command => new($"{(Editing is null ? "post" : $"edit-{Editing.Id}")}-{key}");
    private int? LatestText => Editing?.Revisions.Length - 1;
    private PostId Post => Editing?.Id ?? new PostId(key);

    [Parameter, EditorRequired] public required ThreadId Thread { get; set; }
    [Parameter, EditorRequired] public required GroupId Group { get; set; }
    [Parameter, EditorRequired] public required Readers Readers { get; set; }
    [Parameter, EditorRequired] public required MemberId Me { get; set; }

    /// <summary>Sends a draft: as a new post, or in the place of the post given.</summary>
    [Parameter, EditorRequired] public required Func<Draft, PostId?, Task<Outcome>> Send { get; set; }

    /// <summary>Told as someone types.</summary>
    [Parameter, EditorRequired] public required Action Writing { get; set; }

    /// <summary>The post whose text is being replaced; null for a new post.</summary>
    [Parameter] public PostView? Editing { get; set; }

    /// <summary>What a check box offers to mark the post with: a new one as a question, an edited one with a new stance.</summary>
    [Parameter] public Stance Mark { get; set; } = Stance.Question;

    /// <summary>The box then shows only while it holds a text.</summary>
    [Parameter] public bool IsClosed { get; set; }

    /// <summary>True in the form that starts a discussion.</summary>
    [Parameter] public bool IsFirst { get; set; }

    /// <summary>Whom a new draft begins by mentioning.</summary>
    [Parameter] public Mention? Addressee { get; set; }

    /// <summary>Told when editing is given up.</summary>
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

    private string Part(string name) => $"{name}-{id}";

    /// <summary>The command that makes a new post of a draft. Unless it is a question, it has its writer's stance.</summary>
    internal static ThreadCommand.Post PostOf(Draft draft, Stance writers) =>
        new(draft.Post, draft.InReplyTo, draft.Quote, draft.Stance == Stance.Question ? draft.Stance : writers, draft.Text, draft.Mentions)
        {
            Attachments = draft.Attachments,
        };

    private async Task CancelEdit()
    {
        await Drafts.PutAway(Place, Command);
        await CallScript("forget");
        Close?.Invoke();
    }

    /// <summary>It shows nothing of the thread, so others' posts don't render it.</summary>
    public override Task SetParametersAsync(ParameterView parameters)
    {
        var before = (Mark, Editing, Group, Readers, IsClosed);
        parameters.SetParameterProperties(this);
        return before == (Mark, Editing, Group, Readers, IsClosed)
            ? Task.CompletedTask
            : base.SetParametersAsync(ParameterView.Empty);
    }

    protected override async Task OnInitializedAsync()
    {
        var saved = await Drafts.Draft(Place) ?? Addressed();
        if (saved is not null && LatestView?.Invoke().Find(saved.Post) is not null)
        {
            // It was posted just before the page or the host went.
            if (!IsPrerendering)
                await Drafts.PutAway(Place, saved.Command);
            saved = null;
        }

        key = saved?.Command.Value.Split('-')[^1] ?? key;
        var (files, replaces) = ((saved?.Attachments ?? []).Select(Describe), saved?.Replaces ?? LatestText);
        var (stance, known) = ($"{saved?.Stance ?? Stance.None}", await Mentioned(saved));
        var settings = new
        {
            place = $"{Me}:{Place}",
            isEdit = Editing is not null,
            maxPosted = ThreadDecider.MaxBodyLength,
            maxSaved = IDraftsAndMarksGrain.MaxTextLength,
            maxFiles = Attachment.MaxPerPost,
            saved = new { key, revision = saved?.Revision ?? 0, stance, known, files, replaces, citation = CitationOf(saved) },
        };
        start = (saved?.Text ?? Editing?.Text?.Body ?? "", JsonSerializer.Serialize(settings));
    }

    protected override Task OnAfterRenderAsync(bool firstRender) =>
        root.Id is null ? Task.CompletedTask : scriptStart ??= StartScript("./composer.js", "connect", root);

    private object? CitationOf(Draft? saved) => saved?.Quote is not { } quote || LatestView?.Invoke() is not { } view ? null : new
    {
        post = quote.Of.Value,
        revision = quote.Revision,
        range = new[] { quote.Start, quote.Length },
        replyTo = saved.InReplyTo?.Value,
        by = view.Find(quote.Of)?.By.DisplayName,
        words = QuotedWords.Of(view, quote),
    };

    /// <summary>Names and ids of those whom the text may mention already: in the post that is edited, and in a draft.</summary>
    private async Task<string[][]> Mentioned(Draft? saved) =>
    [
        .. (Editing?.Text?.Mentions ?? []).Select(mention => new[] { mention.Name, mention.Member.Value }),
        .. (await Queries.Names(saved?.Mentions ?? [])).Select(person => new[] { person.Value, person.Key.Value }),
    ];

    /// <summary>People whose name holds this: first those who may read the thread, then others if there is room.</summary>
    [JSInvokable]
    public async Task<NameToMention[]> Suggest(string? text)
    {
        if (text is not { Length: <= 60 })
            return [];

        // The group may come from the browser, and its readers are its roster.
        if (await Presence.ProfileOf(Grains, Me) is not { } profile || !ThreadRights.MayWrite(profile, Group))
            return [];
        var readers = await Queries.Mentionable(Group, Readers, text);
        var others = text.Length < 3 ? [] : await Queries.Mentionable(Group, Readers.AllMembers, text);
        return [.. readers.Union(others).Take(ThreadQueries.MaxMentionable)
            .Select(person => new NameToMention(person.Member.Value, person.Name) { CannotRead = !readers.Contains(person) })];
    }

    [JSInvokable]
    public void OnTyping() => Writing();

    private static string NewKey() => Guid.NewGuid().ToString("N")[..20];

    private Draft? Addressed() =>
        Addressee is var (member, name) ? new(Place, 0, Command, Post, $"@{name} ", Stance.None, null, null, [member]) : null;
}

/// <summary>Whether it is recorded (no refusal: the box may be emptied) or why not, and the key of what is written next.</summary>
public sealed record PostAnswer(string? Refusal, string Key)
{
    /// <summary>Neither recorded nor refused, as far as the hub knows: the browser sends it again under the same key.</summary>
    public bool IsUnsure { get; init; }

    /// <summary>The refusal is a question, which another press answers (<see cref="WrittenPost.Asked"/>).</summary>
    public bool IsQuestion { get; init; }
}

/// <summary>A person in the list under the writing box.</summary>
public sealed record NameToMention(string Id, string Name)
{
    public bool CannotRead { get; init; }
}
