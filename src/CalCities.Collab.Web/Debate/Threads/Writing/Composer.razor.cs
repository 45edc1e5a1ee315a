using System.Text.Json;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Live;
using CalCities.Collab.Members;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace CalCities.Collab.Threads;

/// <summary>
/// Where a post is written or edited. The browser keeps the text, counts it, and hands it over in parts; what is kept lies on the member's
/// desk, with the ids that the post will have: sent twice, it is posted once. What comes from the browser is never trusted to be in order or in bounds.
/// </summary>
public sealed partial class Composer : ScriptComponent
{
    /// <summary>A quote without marked words is the post's first sentence or so.</summary>
    private const int QuoteLength = 200;

    /// <summary>The kinds are those of formatting.js, and the ids of their icons.</summary>
    private static readonly (string Kind, string Name)[] Formats = [("bold", "Bold"), ("list", "Bulleted list"), ("link", "Link")];

    private readonly string id = Guid.NewGuid().ToString("N")[..8];
    private ElementReference root;
    private string key = "";
    private PostId? inReplyTo;
    private Quote? quote;
    private PostView? of;
    private bool isReady, isSending;

    private CommandId Command => new($"{(Editing is null ? "post" : $"edit-{Editing.Id}")}-{key}");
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

    /// <summary>False for those who serve the group without a vote.</summary>
    [Parameter] public bool TakesStance { get; set; } = true;

    /// <summary>Told when editing is given up.</summary>
    [Parameter] public Action? Close { get; set; }

    /// <summary>The thread as the writer sees it, for what is quoted.</summary>
    [Parameter] public ThreadView? Look { get; set; }

    [Inject] private IGrainFactory Grains { get; set; } = null!;
    [Inject] private ThreadQueries Queries { get; set; } = null!;
    [Inject] private TimeProvider Clock { get; set; } = null!;
    [Inject] private ILogger<Composer> Logger { get; set; } = null!;

    /// <summary>The key of what is being written.</summary>
    internal string Key => key;

    private IDraftsAndMarksGrain Desk => Grains.GetGrain<IDraftsAndMarksGrain>(Me.Value);
    private string Place => Editing is null ? $"{Thread}" : $"{Thread}/{Editing.Id}";
    private string Label => Editing is null ? "Write to the committee" : "New text of your post";
    private PostView? Cited => of;

    /// <summary>What the text answers and quotes, as the browser compares it after the page was loaded again.</summary>
    private string Citing => $"{inReplyTo} {quote}";

    private string Part(string name) => $"{name}-{id}";

    /// <summary>Answers or quotes a post, with the words marked in it if they stand in its text; moves the focus here, as the press asked.</summary>
    internal async Task Cite(PostView cited, bool answers, string? marked)
    {
        of = cited;
        if (answers)
            inReplyTo = cited.InReplyTo ?? cited.Id;   // one level: an answer to an answer stands beside it, and quotes it
        quote = QuoteOf(cited, marked);
        StateHasChanged();
        await CallScript("touch", Citing);
    }

    /// <summary>The marked words where they stand in the post's text, else its beginning up to the end of a word.</summary>
    internal static Quote? QuoteOf(PostView cited, string? marked)
    {
        if (cited.Text is not { Body: var body })
            return null;
        var revision = cited.Revisions.Length - 1;
        if (PostWords.Find(body, marked ?? "") is var (start, length))
            return new Quote(cited.Id, revision, start, length);
        var end = body.Length;
        if (end > QuoteLength)
        {
            end = body.LastIndexOfAny([' ', '\n'], QuoteLength);
            end = end < QuoteLength / 2 ? QuoteLength : end;
        }

        return new Quote(cited.Id, revision, 0, end);
    }

    private async Task Uncite()
    {
        (of, inReplyTo, quote) = (null, null, null);
        await CallScript("touch", Citing);
    }

    private async Task GiveUp()
    {
        await Desk.PutAway(Place, Command);
        await CallScript("forget");
        Close?.Invoke();
    }

    /// <summary>Of the thread a composer shows only what it cites, so most posts of others pass it by.</summary>
    public override Task SetParametersAsync(ParameterView parameters)
    {
        var (tookStance, edited) = (TakesStance, Editing);
        parameters.SetParameterProperties(this);
        var looksTheSame = isReady && Cited is null && tookStance == TakesStance && edited == Editing;
        return looksTheSame ? Task.CompletedTask : base.SetParametersAsync(ParameterView.Empty);
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (!firstRender)
            return;
        var kept = await Desk.Draft(Place);
        if (kept is not null && Editing is null && Look?.Find(kept.Post) is not null)
        {
            // It was posted just before the page or the host went: what is on the desk is no draft any more.
            await Desk.PutAway(Place, kept.Command);
            kept = null;
        }

        if (kept is null)
        {
            Renew();
        }
        else
        {
            key = kept.Command.Value[(kept.Command.Value.LastIndexOf('-') + 1)..];
            attachments = kept.Attachments ?? [];
            (inReplyTo, quote, of) = (kept.InReplyTo, kept.Quote, Look?.Find(kept.Quote?.Of ?? kept.InReplyTo ?? default));
        }

        var settings = Written(new
        {
            member = Me.Value,
            place = $"{Me}:{Place}",
            key,
            most = ThreadDecider.MaxBodyLength,
            kept = IDraftsAndMarksGrain.MaxTextLength,
            text = kept?.Text ?? Editing?.Text?.Body ?? "",
            stance = (kept?.Stance ?? Stance.None).ToString(),
            mentions = await Carried(kept),
            revision = kept?.Revision ?? 0,
            citing = Citing,
            edits = Editing is not null,
        });
        if (!await StartScript("./threads.js", "compose", root, settings))
            return;

        // Not before: what is written into a box without its script would be kept nowhere.
        isReady = true;
        StateHasChanged();
        if (Editing is not null)
            await CallScript("focus");
    }

    /// <summary>Each circuit would else build, and keep, some 20 KiB of knowledge of these types.</summary>
    private static JsonElement Written<T>(T settings) => JsonSerializer.SerializeToElement(settings, JsonSerializerOptions.Web);

    /// <summary>Whom the text may mention already: by the names in the post that is edited, and by today's for a draft.</summary>
    private async Task<NameToMention[]> Carried(Draft? kept) =>
    [
        .. (Editing?.Text?.Mentions ?? []).Select(mention => new NameToMention(mention.Member.Value, mention.Name)),
        .. (await Queries.Names(kept?.Mentions ?? [])).Select(person => new NameToMention(person.Key.Value, person.Value)),
    ];

    /// <summary>People whose name holds this and who may read the thread.</summary>
    [JSInvokable]
    public async Task<NameToMention[]> Suggest(string? text) =>
        text is { Length: <= 60 }
            ? [.. (await Queries.Mentionable(Group, Readers, text)).Select(person => new NameToMention(person.Member.Value, person.Name))]
            : [];

    [JSInvokable]
    public void Types() => Writing();

    /// <summary>The ids of a draft come from one key, so that a page can hold on to them over a reload.</summary>
    private void Renew() => key = NewKey();

    private static string NewKey() => Guid.NewGuid().ToString("N")[..20];

    /// <summary>A draft that begins with a mention, for the writing box to find.</summary>
    internal static Draft Addressed(ThreadId thread, MemberId person, string name)
    {
        var key = NewKey();
        return new($"{thread}", 1, new($"post-{key}"), new(key), $"@{name} ", Stance.None, null, null, [person]);
    }
}

/// <summary>Whether it is recorded (no refusal: the box may be emptied) or why not, and the key of what is written next.</summary>
public sealed record PostAnswer(string? Refusal, string Key)
{
    /// <summary>Neither recorded nor refused, as far as the hub knows: the browser sends it again under the same key.</summary>
    public bool IsUnsure { get; init; }
}

/// <summary>A person in the list under the writing box.</summary>
public sealed record NameToMention(string Id, string Name);
