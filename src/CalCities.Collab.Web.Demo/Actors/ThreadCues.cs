using System.Globalization;
using CalCities.Collab.Demo.Scenes;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Demo.Actors;

/// <summary>In a thread, colleagues answer a visitor, agree with what is new, and write the posts that the content has for later.</summary>
internal static class ThreadCues
{
    public const int MaxReplies = 50;

    private const string ReplyPrefix = "reply-", RemarkPrefix = "remark-";

    private static readonly TimeSpan New = TimeSpan.FromMinutes(10), BetweenPosts = TimeSpan.FromSeconds(25);

    public static DemoCue? Next(ThreadView view, DemoThread? script, ImmutableArray<string> replies, DemoMoment moment)
    {
        if (view is not { Head: { } head, Closing: null })
            return null;
        var colleagues = Cast.Of(head.Group).Where(moment.IsFree).ToImmutableArray();
        PostView[] recent = [.. view.Posts.TakeLast(3).Where(post => post.State == PostState.Standing && moment.Now - post.At < New)];
        if (colleagues.IsEmpty)
            return null;
        var cue = Reply() ?? Agreement() ?? Later();
        return cue is { Acts: [(var by, ThreadCommand.Post)] } && head.Readers == Readers.AllMembers
            ? cue with { News = $"{Cast.PersonaOf(by).DisplayName} posted in “{head.Title}”" }
            : cue;

        DemoCue? Reply()
        {
            var given = view.Posts.Count(post => post.Id.Value.StartsWith(ReplyPrefix, StringComparison.Ordinal));
            var asked = recent.LastOrDefault(post => moment.IsVisitor(post.Author));
            if (asked is null || given >= MaxReplies || replies.IsEmpty)
                return null;
            var id = Numbered(ReplyPrefix, asked.Number);
            var reply = new ThreadCommand.Post(id, asked.InReplyTo ?? asked.Id, null, Stance.None, replies[given % replies.Length], []);
            return view.Find(id) is null ? DemoCue.Of(colleagues[asked.Number * 7 % colleagues.Length], reply, rest: 3) : null;
        }

        DemoCue? Agreement() => (
            from post in recent
            where post.Agreements.Length < 1 + (post.Number % 3) && !post.Id.Value.StartsWith(ReplyPrefix, StringComparison.Ordinal)
            from member in colleagues.Skip(post.Number * 5 % colleagues.Length).Concat(colleagues)
            where member != post.Author && post.Agreements.All(given => given.Member != member)
            select DemoCue.Of(member, new ThreadCommand.Agree(post.Id), rest: 3)).FirstOrDefault();

        DemoCue? Later() => script is null || recent.Any(post => moment.Now - post.At < BetweenPosts) ? null : (
            from later in script.Later.Index()
            let id = Numbered("later-", later.Index + 1)
            where view.Find(id) is null && moment.IsFree(later.Item.By)
            select DemoCue.Of(later.Item.By, script.Command(later.Item, id), rest: 3)).FirstOrDefault();
    }

    /// <summary>After a discussion's own later posts, members in the live meeting go on with remarks that fit any bill.</summary>
    public static DemoCue? Remark(ThreadView view, ImmutableArray<string> remarks, DemoMoment moment)
    {
        if (view is not { Head: { } head, Closing: null, Posts: [.., var last] } || remarks.IsEmpty)
            return null;
        var given = view.Posts.Count(post => post.Id.Value.StartsWith(RemarkPrefix, StringComparison.Ordinal));
        var colleagues = Cast.Of(head.Group).Where(moment.IsFree).ToImmutableArray();
        if (given >= MaxReplies || colleagues.IsEmpty || moment.Now - last.At < BetweenPosts)
            return null;

        var writer = colleagues[view.Posts.Count * 11 % colleagues.Length];
        var text = remarks[(given + head.Title.Length) % remarks.Length];
        return DemoCue.Of(writer, new ThreadCommand.Post(Numbered(RemarkPrefix, given + 1), null, null, Stance.None, text, []), rest: 3);
    }

    private static PostId Numbered(string prefix, int number) => new(string.Create(CultureInfo.InvariantCulture, $"{prefix}{number}"));
}
