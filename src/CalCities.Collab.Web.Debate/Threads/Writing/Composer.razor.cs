using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace CalCities.Collab.Threads.Writing;

/// <summary>
/// The box in which a post is written or edited. The browser owns the draft (writing-box.js), and sends it here to be saved, previewed
/// or posted. Calls from the browser may arrive out of order or exceed the limits, so they are always checked.
/// </summary>
public sealed partial class Composer : ScriptComponent
{
    /// <summary>The formatting buttons. A kind is both the format's name in formatting.js and the id of its icon.</summary>
    private static readonly (string Kind, string Name)[] Formats = [("bold", "Bold"), ("list", "Bulleted list"), ("link", "Link")];

    /// <summary>This suffix keeps element ids unique on a page with several boxes.</summary>
    private readonly string elementIdSuffix = Guid.NewGuid().ToString("N")[..8];

    private ElementReference root;
    private bool hasParameters;

    /// <summary>The random key of the draft that the browser sent last. The command's id and a new post's id are made from it.</summary>
    private string currentKey = NewKey();

    /// <summary>Completes when composer.js has connected to this component. Null until the box is rendered.</summary>
    private Task<bool>? scriptConnected;

    private CommandId DraftCommandId => new(Editing is null ? $"post-{currentKey}" : $"edit-{Editing.Id}-{currentKey}");

    /// <summary>How often the post that is being edited has been edited before. Null for a new post.</summary>
    private int? EditCount => Editing?.Revisions.Length - 1;

    /// <summary>The id of the post that the draft edits or will become.</summary>
    private PostId DraftPostId => Editing?.Id ?? new PostId(currentKey);

    [Parameter, EditorRequired] public required ThreadId Thread { get; set; }
    [Parameter, EditorRequired] public required GroupId Group { get; set; }
    [Parameter, EditorRequired] public required Readers Readers { get; set; }
    [Parameter, EditorRequired] public required MemberId Me { get; set; }

    /// <summary>Sends a draft as a new post or, given a post's id, as an edit of that post.</summary>
    [Parameter, EditorRequired] public required Func<Draft, PostId?, Task<Outcome>> Send { get; set; }

    /// <summary>Called as she types.</summary>
    [Parameter, EditorRequired] public required Action Typing { get; set; }

    /// <summary>The post whose text is being replaced; null for a new post.</summary>
    [Parameter] public PostView? Editing { get; set; }

    /// <summary>
    /// What the box's one checkbox marks the post with. For a new post that is Question. For an edit it is the writer's present
    /// stance, if the post shows another. None means that there is no checkbox.
    /// </summary>
    [Parameter] public Stance CheckBoxStance { get; set; } = Stance.Question;

    /// <summary>True in a closed discussion. The box then shows only while it holds a text.</summary>
    [Parameter] public bool IsClosed { get; set; }

    [Parameter] public bool StartsDiscussion { get; set; }

    /// <summary>The person whose @mention a new draft starts with.</summary>
    [Parameter] public Mention? Addressee { get; set; }

    /// <summary>Called when she cancels an edit.</summary>
    [Parameter] public Action? Close { get; set; }

    /// <summary>
    /// Returns the thread as the writer sees it. Only the box below a discussion has this, since only it can reply or quote.
    /// </summary>
    [Parameter] public Func<ThreadView>? LatestView { get; set; }

    [Inject] private IGrainFactory Grains { get; set; } = null!;
    [Inject] private ThreadQueries Queries { get; set; } = null!;
    [Inject] private TimeProvider Clock { get; set; } = null!;
    [Inject] private ILogger<Composer> Logger { get; set; } = null!;

    private IDraftsAndMarksGrain Drafts => Grains.GetGrain<IDraftsAndMarksGrain>(Me.Value);

    /// <summary>The name under which the draft is saved. A thread has one draft for a new post, and one for each edited post.</summary>
    private string DraftName => Editing is null ? $"{Thread}" : $"{Thread}/{Editing.Id}";

    private (string Box, string Button) Labels => (Editing, StartsDiscussion) switch
    {
        (not null, _) => ("New text of your post", "Save"),
        (_, true) => ("First post", "Start the discussion"),
        _ => ("Write to the group", "Post"),
    };

    private int StartingRows => Editing is null ? 1 : 3;

    private string? Placeholder => Editing is null ? Labels.Box : null;

    /// <summary>Who would read the post. A queued press carries the audience that the writer saw when she pressed.</summary>
    private string Audience => $"{Group} {Readers}";

    /// <summary>The parameters that the markup depends on.</summary>
    private object ShownParameters => (CheckBoxStance, Editing, Group, Readers, IsClosed);

    private string ElementId(string name) => $"{name}-{elementIdSuffix}";

    private async Task CancelEdit()
    {
        // The draft is deleted on the server first, and then in the browser.
        await Drafts.Delete(DraftName, DraftCommandId);
        await CallScript("forget");
        Close?.Invoke();
    }

    /// <summary>The box shows nothing of the thread, so it isn't rendered again for others' posts.</summary>
    public override Task SetParametersAsync(ParameterView parameters)
    {
        var shownBefore = ShownParameters;
        parameters.SetParameterProperties(this);
        var isFirstCall = !hasParameters;
        hasParameters = true;
        if (!isFirstCall && shownBefore.Equals(ShownParameters))
            return Task.CompletedTask;

        // The parameters are set already, so the base class only has to initialize and render.
        return base.SetParametersAsync(ParameterView.Empty);
    }

    protected override Task OnAfterRenderAsync(bool firstRender)
    {
        // The box has no element until its saved draft is read.
        if (root.Id is null)
            return Task.CompletedTask;

        scriptConnected ??= StartScript("./composer.js", function: "connect", root);
        return scriptConnected;
    }

    [JSInvokable]
    public void OnTyping() => Typing();

    private static string NewKey() => Guid.NewGuid().ToString("N")[..20];
}
