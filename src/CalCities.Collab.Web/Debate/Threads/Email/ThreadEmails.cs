using System.Collections.Immutable;
using CalCities.Collab.Accounts;
using CalCities.Collab.Bills;
using CalCities.Collab.Following;
using CalCities.Collab.Inbox;
using CalCities.Collab.Kernel;
using CalCities.Collab.Live;
using CalCities.Collab.Mail;
using CalCities.Collab.Shell;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Threads;

/// <summary>Writes a thread's notices as an email with whole posts, which its reader can answer.</summary>
internal sealed class ThreadEmails(
    LiveTopics topics, IGrainFactory grains, ReplyKeys keys, AnswerLinks links, IOptions<MailSettings> settings) : INoticeEmails
{
    /// <summary>A digest has many threads, and mail programs cut off a long email. The newest posts stay.</summary>
    private const int MaxPostsInDigest = 10;

    public string SubjectType => SubjectId.Thread;

    /// <summary>The id by which an email's reply names the post that it answers.</summary>
    public static string ReferenceTo(ThreadId thread, PostId post) => $"post.{post}.{thread}";

    public async Task<NoticeEmail?> Write(MailReader reader, ImmutableArray<InboxRow> rows)
    {
        if ((await topics.Read(new ThreadId(rows[0].Notice.Subject.Key), reader.Viewer)).View is not { Head: { } head } view)
            return null;
        rows = rows.RemoveAll(row => ThreadNotices.PostOf(row.Notice) is { } post && view.Find(post) is not { State: PostState.Standing });
        if (rows.Any(row => row.Type.IsBatched) && await HasStopped(reader.Viewer, rows[0].Notice.Subject))
            rows = rows.RemoveAll(row => row.Type.IsBatched);
        if (rows.IsEmpty || await grains.FactOf(head.Group) is not { } group)
            return null;
        var asked = rows is [var only] ? await links.Find(reader.Viewer, view, AskingNotices.QuestionOf(only.Notice)) : null;
        // Someone who has answered is emailed only to correct an earlier email.
        var isOwed = asked is not null && (rows[0].IsFollowUp || !asked.Open.IsAnsweredBy(reader.Viewer.Member));
        if (rows[0].Type == AskingNotices.Requested && !isOwed)
            return null;
        var button = reader.Link("Open the discussion", rows[0].Notice.Address);
        if (group.KeepsTextOutOfEmail)
        {
            var why = MailBlock.Paragraph("This group keeps the text of its discussions out of email.");
            return new($"There is something new for you in {group.Name}.", [why], button);
        }

        if (asked is not null)
            return await links.Email(reader, asked, rows[0].Notice.Sentence);
        var posts = rows.Select(row => ThreadNotices.PostOf(row.Notice)).OfType<PostId>().Distinct().Select(id => view.Find(id)!).ToList();
        var heading = HeadingOf(rows, posts.Count, head.Title);
        var blocks = BlocksOf(reader, view, posts).Concat(rows.Where(row => ThreadNotices.PostOf(row.Notice) is null)
            .SelectMany(row => Other(view, row, isHeading: row.Notice.Sentence == heading)));
        var email = new NoticeEmail(heading, [.. blocks], button) { Context = await ContextOf(topics, reader.Viewer, head, group.Name) };
        return reader.Purpose == MailPurpose.Single ? await AsConversation(email, reader, view, posts, group.Name) : email;
    }

    /// <summary>Unsubscribing also stops the batch that is already waiting.</summary>
    private async Task<bool> HasStopped(Viewer viewer, SubjectId thread) =>
        (await topics.Read(FollowingId.Of(viewer.Member), viewer)).View is { } own && own.HasStopped(thread) && !own.Follows(thread);

    private static string HeadingOf(ImmutableArray<InboxRow> rows, int posts, string title)
    {
        if (rows[0].Type == ThreadNotices.Started)
            return $"New discussion: {title}";
        if (rows.Length == 1 || posts == 1)
            return rows[^1].Notice.Sentence;
        return posts == rows.Length ? $"There are {posts} new posts in “{title}”." : $"There is news in “{title}”.";
    }

    private async Task<NoticeEmail> AsConversation(
        NoticeEmail email, MailReader reader, ThreadView view, List<PostView> posts, string group)
    {
        var (head, only) = (view.Head!, posts is [var one] ? one : null);
        var replyTo = await ReplyAddress(reader, view);
        var readers = head.Readers == Readers.AllMembers ? "All members of the league" : $"{group} and league staff";
        string[] references = only is null ? [$"thread.{view.Id}"] : [$"thread.{view.Id}", ReferenceTo(view.Id, only.Id)];
        return email with
        {
            Subject = $"{(posts is [{ Number: 1 }, ..] ? "" : "Re: ")}[{group}] {head.Title}",
            Blocks = replyTo is null
                ? email.Blocks
                : email.Blocks.Add(MailBlock.Note($"Reply to this email to post in the discussion. {readers} can read your post.")),
            Finish = mail => mail with
            {
                Author = only?.By.DisplayName,
                ReplyTo = replyTo,
                Conversation = new(group, head.Group.Value, references),
            },
        };
    }

    private async Task<string?> ReplyAddress(MailReader reader, ThreadView view)
    {
        var (member, standing) = reader.Viewer;
        if (settings.Value.ReplyAddress is null || view.Closing is not null || !ThreadRights.MayWrite(standing, view.Head!.Group))
            return null;
        var stamp = await grains.GetGrain<IAccessGrain>(member.Value).LinkStamp();
        return settings.Value.AddressFor(await keys.TagFor(new(member, view.Id.Value, stamp)));
    }

    internal static async Task<string> ContextOf(LiveTopics topics, Viewer viewer, ThreadHead head, string group) =>
        head.Bill is { } id && (await topics.Read(id, viewer)).View is { Number: not null } bill
            ? $"{group} · {BillNames.WithSubject(bill)}"
            : group;

    private static IEnumerable<MailBlock> BlocksOf(MailReader reader, ThreadView view, List<PostView> posts)
    {
        var shown = reader.Purpose == MailPurpose.Digest ? posts.TakeLast(MaxPostsInDigest).ToList() : posts;
        if (posts.Count > shown.Count)
            yield return MailBlock.Note($"These are the newest. Read {Plural.Of(posts.Count - shown.Count, "earlier post")} in the hub.");
        foreach (var post in shown)
        {
            var (_, body, mentions) = post.Text!;
            yield return MailBlock.Quote(post.By.DisplayName, Details(view, post), body, PostText.Html(body, mentions));
            if (post.Passage is not null)
                yield return MailBlock.Note("It quotes a passage of the bill, which you can read in the hub.");
            MailLink[] files =
            [
                .. post.Attachments.Where(file => !post.IsRemoved(file)).Select(file => reader.Link(
                    $"{file.Name} ({FileFormats.Describe(file.Format, file.Length)})", AttachmentFiles.AddressOf(view.Id, post.Id, file))),
            ];
            if (files.Length > 0)
                yield return MailBlock.Links(files);
        }
    }

    private static string Details(ThreadView view, PostView post)
    {
        var answered = (post.Quote?.Of ?? post.InReplyTo) is { } earlier ? view.Find(earlier) : null;
        string?[] details =
        [
            California.DateAndTime(post.At),
            post.Stance == Stance.None || post.IsStanceOfEarlierText ? null : StanceWords.Name(post.Stance),
            answered is null ? null : $"{(post.InReplyTo is null ? "quoting" : "replying to")} {answered.By.DisplayName}",
        ];
        return string.Join(" · ", details.OfType<string>());
    }

    /// <summary>An outcome is given whole. The other notices' excerpts only name the group.</summary>
    private static IEnumerable<MailBlock> Other(ThreadView view, InboxRow row, bool isHeading)
    {
        if (!isHeading)
            yield return MailBlock.Paragraph(row.Notice.Sentence);
        if (row.Type == ThreadNotices.Concluded && view.Closing is { Outcome.Length: > 0 } closing)
            yield return MailBlock.Paragraph(closing.Outcome);
    }
}
