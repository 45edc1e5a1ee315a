using CalCities.Collab.Inbox;
using CalCities.Collab.Threads.Posts;
using CalCities.Collab.ToDos;

namespace CalCities.Collab.Threads.Asking;

/// <summary>Motions and polls that the member was asked to answer. The inbox says which threads to look at.</summary>
internal sealed class AnswerToDos(InboxQueries inbox, IDecidedMotions decided, TimeProvider clock) : IToDoSource
{
    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        var (me, queries, now) = (viewer.Member, inbox, clock.GetUtcNow());
        var notices = await page.List(InboxQueries.TopicOf(me), "page-1", cancel => queries.Of(me, cancel), InboxList.For);
        var asked = from row in notices?.Rows ?? []
                    let question = AskingNotices.QuestionOf(row.Notice)
                    where question is not null && (row.Due ?? row.At.AddDays(AnswerRequest.MaxDays)) > now
                    select (new ThreadId(row.Notice.Subject.Key), question);
        foreach (var (id, question) in asked.Distinct())
        {
            if (await page.View(id) is not { Head: { } head } view || OpenRequest.Find(view, question, now) is not { } open)
                continue;
            if (open.IsAnsweredBy(me) || await page.View(head.Group) is not { } group || !open.IsFor(viewer, head, group.SoundingsAreOff))
                continue;
            if (open.Motion is { } motion && (await decided.In(id)).Contains(motion.Number))
                continue;
            var request = open.Request;
            yield return new($"answer/{id}/{question}/{request.Since}", head.Title,
                $"Answer a {question.Noun()} by {California.Date(request.Due)}", "Answer", question.AddressIn(id))
            {
                Due = California.EndOf(request.Due).AddTicks(-1),
                Replaces = [AskingNotices.Requested],
            };
        }
    }
}
