using System.Collections.Immutable;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;
using CalCities.Collab.Search;

namespace CalCities.Collab.Threads;

/// <summary>Search finds a thread by its title and each post by its latest words. A hidden or withdrawn post is found by nobody.</summary>
internal sealed class ThreadSearchSource : SearchSource<ThreadView, ThreadEvent>
{
    public override SearchKind Kind => SearchKind.Discussion;

    public override ImmutableArray<string> Retractions => ["threads.hidden.v1", "threads.withdrawn.v1", "threads.edited.v1"];

    public override bool MayRead(Standing reader, string audience) =>
        audience.Split('/') is ["thread", var readers, var group] && ThreadRights.MayRead(reader, new(group), Enum.Parse<Readers>(readers));

    protected override string? PartOf(ThreadEvent happened) => happened is ThreadEvent.Opened ? Whole : PostOf(happened)?.Value;

    protected override IEnumerable<SearchDocument> Describe(ThreadView view, Recorded<ThreadEvent> recorded)
    {
        var head = view.Head!;
        var thread = new SearchDocument($"/threads/{view.Id}", head.Title, head.GroupName, California.Day(head.At),
            [SearchPassage.Heading(head.BillNumber ?? "")])
        {
            Audience = $"thread/{head.Readers}/{head.Group}",
            Bill = head.Bill,
        };
        if (PostOf(recorded.Event) is not { } id)
            return [thread];
        if (view.Find(id) is not { State: PostState.Standing } post)
            return [];
        return
        [
            thread with
            {
                Address = $"{thread.Address}#post-{id}",
                Byline = $"{post.By.DisplayName} · {head.GroupName}",
                Day = California.Day(post.At),
                Passages = [new(SearchField.Text, PostWords.Plain(post.Revisions[^1].Body))],
            },
        ];
    }

    private static PostId? PostOf(ThreadEvent happened) => happened switch
    {
        ThreadEvent.Posted e => e.Post,
        ThreadEvent.Edited e => e.Post,
        ThreadEvent.Withdrawn e => e.Post,
        ThreadEvent.Hidden e => e.Post,
        ThreadEvent.Unhidden e => e.Post,
        _ => null,
    };
}
