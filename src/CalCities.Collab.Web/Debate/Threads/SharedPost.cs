using System.Globalization;
using CalCities.Collab.Kernel;
using CalCities.Collab.Library;
using CalCities.Collab.Members;
using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.Extensions.Logging.Abstractions;

namespace CalCities.Collab.Threads;

/// <summary>
/// What a row shows alike to everyone who reads the post: worked out once a host, so that a circuit holds a reference instead of the frames and
/// strings of some ten elements. Markup comes from ordinary components that the framework renders, so the encoding is the framework's. Nothing
/// belongs in here that one viewer sees and another doesn't, or that opens at a press.
/// </summary>
public sealed class SharedPost
{
    /// <summary>Of those who agree, so many are named until a reader asks for all.</summary>
    public const int Named = 3;

    private static readonly Memo<(ThreadId Thread, PostView Post, PostSurroundings Around), SharedPost> Known = new(1);
    private static readonly IServiceProvider Nothing = new ServiceCollection().BuildServiceProvider();

    private readonly HashSet<MemberId> agreeing;

    private SharedPost(ThreadId thread, PostView post, PostSurroundings around)
    {
        (Thread, Post, Around) = (thread, post, around);
        agreeing = [.. post.Agreements.Select(agreement => agreement.Member)];
        var agree = post.Stance == Stance.Question ? "I’d like to know" : "Agree";
        Agree = post.Agreements.IsEmpty ? agree : string.Create(CultureInfo.InvariantCulture, $"{agree} {post.Agreements.Length}");
        CitesParagraphs = post.Text is { } text && ParagraphAddress.IsIn(text.Body);
        Anchor = $"post-{post.Id}";
        More = string.Create(CultureInfo.InvariantCulture, $"More for post {post.Number}");
        Title = string.Create(CultureInfo.InvariantCulture, $"Post {post.Number} by {post.By.DisplayName}");
        Avatar = Html<Avatar>((nameof(Shell.Avatar.Name), post.By.DisplayName));
        if (!post.Agreements.IsEmpty)
        {
            SomeWhoAgree = Html<WhoAgrees>((nameof(WhoAgrees.Post), post), (nameof(WhoAgrees.Named), Named));
            AllWhoAgree = Html<WhoAgrees>((nameof(WhoAgrees.Post), post), (nameof(WhoAgrees.Named), int.MaxValue));
        }

        if (post.State == PostState.Standing && post.Revisions.Length == 1)
            Head = Html<PostHead>((nameof(PostHead.Thread), thread), (nameof(PostHead.Post), post), (nameof(PostHead.Around), around));
    }

    public ThreadId Thread { get; }
    public PostView Post { get; }
    public PostSurroundings Around { get; }
    public string Anchor { get; }
    public string Title { get; }

    /// <summary>What the button is called that opens the rarer acts.</summary>
    public string More { get; }

    /// <summary>What the button is called, with the count.</summary>
    public string Agree { get; }

    public bool CitesParagraphs { get; }

    public MarkupString Avatar { get; }

    public MarkupString SomeWhoAgree { get; }

    public MarkupString AllWhoAgree { get; }

    /// <summary>The post's <see cref="PostHead"/>; null where that differs from viewer to viewer or has something to open: a row renders it itself.</summary>
    public MarkupString? Head { get; }

    /// <summary>A view of a post is one object for all pages of a host; with new surroundings it is worked out anew.</summary>
    public static SharedPost Of(ThreadId thread, PostView post, PostSurroundings around) =>
        Known.Get(post, (thread, post, around), static key => new(key.Thread, key.Post, key.Around));

    public bool Agrees(MemberId member) => agreeing.Contains(member);

    private static MarkupString Html<TComponent>(params (string Name, object? Value)[] parameters) where TComponent : IComponent
    {
        var given = ParameterView.FromDictionary(parameters.ToDictionary(p => p.Name, p => p.Value, StringComparer.Ordinal));
        using var renderer = new HtmlRenderer(Nothing, NullLoggerFactory.Instance);
        // Nobody else has this renderer, and these components wait for nothing: it is done when the call returns.
        return new MarkupString(renderer.Dispatcher
            .InvokeAsync(() => renderer.BeginRenderingComponent<TComponent>(given).ToHtmlString())
            .GetAwaiter().GetResult());
    }
}
