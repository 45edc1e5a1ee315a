using CalCities.Collab.Bills;
using CalCities.Collab.Following;
using CalCities.Collab.Inbox;
using CalCities.Collab.Live;
using CalCities.Collab.Mail;
using CalCities.Collab.Notices;
using CalCities.Collab.Sessions;
using CalCities.Collab.Shell;
using CalCities.Collab.Threads.Asking;
using CalCities.Collab.Threads.Attachments;
using CalCities.Collab.Threads.Posts;
using CalCities.Collab.Threads.Proposals;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Threads.Email;

/// <summary>Writes a thread's notices as an email with whole posts, which its reader can answer.</summary>
internal sealed class ThreadEmails(
    LiveTopics topics, IGrainFactory grains, ReplyKeys keys, AnswerLinks links, IOptions<MailSettings> settings) : INoticeEmails
{
    /// <summary>A digest has many threads, and mail programs cut off a long email. The newest posts stay.</summary>
    private const int MaxPostsInDigest = 10;

    public string SubjectType => SubjectId.Thread;

    /// <summary>The id by which an email's reply names the post that it answers.</summary>
    public static string ReferenceTo(ThreadId thread, PostId post) => $"post.{post}.{thread}";

    /// <summary>The id by which a reply shows that it answers the email of a motion or poll.</summary>
    public static string ReferenceTo(ThreadId thread, GroupQuestion question) => $"card.{question}.{thread}";

    public async Task<NoticeEmail?> Write(MailReader reader, ImmutableArray<InboxRow> rows)
    {
        if ((await topics.Read(new ThreadId(rows[0].Notice.Subject.Key), reader.Viewer)).View is not { Head: { } head } view)
            return null;
        rows = rows.RemoveAll(row => ThreadNotices.PostOf(row.Notice) is { } post && view.Find(post) is not { State: PostState.Standing });
        if (rows.Any(row => row.Type.IsBatched) && await HasStopped(reader.Viewer, rows[0].Notice.Subject))
            rows = rows.RemoveAll(row => row.Type.IsBatched);
        foreach (var request in rows.Where(row => row.Type == AskingNotices.Requested).ToList())
        {
            if (!await IsOwed(reader.Viewer, view, request))
                rows = rows.Remove(request);
        }

        if (rows.IsEmpty || await grains.FactOf(head.Group) is not { } group)
            return null;
        var button = reader.Link("Open the discussion", rows[0].Notice.Address);
        if (group.KeepsTextOutOfEmail)
        {
            var why = MailBlock.Paragraph("This group keeps the text of its discussions out of email.");
            return new($"There is something new for you in {group.Name}.", [why], button);
        }

        var posts = rows.Select(row => PostOf(view, row.Notice)).OfType<PostView>().DistinctBy(post => post.Id).ToList();
        var questions = rows.Select(row => AskingNotices.QuestionOf(row.Notice)).OfType<GroupQuestion>().Distinct().ToList();
        var heading = HeadingOf(rows, rows.Select(row => ThreadNotices.PostOf(row.Notice)).OfType<PostId>().Distinct().Count(), head.Title);
        var blocks = BlocksOf(reader, view, posts).Concat(rows.Where(row => ThreadNotices.PostOf(row.Notice) is null)
            .SelectMany(row => Other(view, row, isHeading: row.Notice.Sentence == heading))).ToList();
        foreach (var question in questions)
            blocks.AddRange(await QuestionBlocks(reader, view, question, group.SoundingsAreOff));
        var email = new NoticeEmail(heading, [.. blocks], button) { Context = await ContextOf(topics, reader.Viewer, head, group.Name) };
        return reader.Purpose == MailPurpose.Single ? await AsConversation(email, reader, view, posts, questions, group.Name) : email;
    }

    /// <summary>A chair's request is emailed while it is open. Someone who has answered gets it only to correct an earlier email.</summary>
    private async Task<bool> IsOwed(Viewer viewer, ThreadView view, InboxRow request) =>
        await links.Find(viewer, view, $"{AskingNotices.QuestionOf(request.Notice)}") is { Request: not null } asked
        && (request.IsFollowUp || asked.Picks.IsEmpty);

    /// <summary>To the group that a discussion was moved to, it is a new one, so they get its first post.</summary>
    private static PostView? PostOf(ThreadView view, Notice notice)
    {
        if (notice.Type == RepairNotices.Moved)
            return view.Posts.Find(post => post.State == PostState.Standing);
        return ThreadNotices.PostOf(notice) is { } id ? view.Find(id) : null;
    }

    /// <summary>A motion's or poll's words, a motion's debate in short, and the reader's buttons.</summary>
    private async Task<IEnumerable<MailBlock>> QuestionBlocks(
        MailReader reader, ThreadView view, GroupQuestion question, bool areSoundingsOff)
    {
        if (AskedQuestion.In(view, reader.Viewer, $"{question}") is not { } shown)
            return [];
        List<MailBlock> blocks = [MailBlock.Paragraph(shown.Motion is null ? shown.Words : $"The motion: “{shown.Words}”")];
        if (shown.Motion is { } motion)
            blocks.AddRange(DebateInShort(view, areSoundingsOff ? null : SoundingCounts.Of(motion)));
        if (await links.Find(reader.Viewer, view, $"{question}") is not { } asked)
            return shown.Poll is null ? blocks : blocks.Append(MailBlock.Bullets([.. shown.Choices]));
        if (asked.Motion is not null)
            blocks.Add(MailBlock.Paragraph("Would you vote for this motion as it is worded?"));
        return blocks.Concat(await links.Buttons(asked, reader.Origin));
    }

    private static IEnumerable<MailBlock> DebateInShort(ThreadView view, SoundingCounts? answers)
    {
        if (answers is { Total: > 0 })
            yield return MailBlock.Paragraph($"Answers to this wording so far: {answers.InWords()}.");
        if (StanceTally.Of(view) is { Total: > 0 } stances)
            yield return MailBlock.Paragraph($"Stances on the whole question: {StanceWords.Counts(stances)}.");
        foreach (var (side, post) in LeadingPosts.Of(view))
        {
            var (_, body, mentions) = post.Text!;
            var why = StanceWords.Name(side) + (post.Agreements.IsEmpty ? "" : $" · {post.Agreements.Length} in agreement");
            yield return MailBlock.Quote(post.By.DisplayName, why, body, PostText.Html(body, mentions));
        }
    }

    /// <summary>Unsubscribing also stops the batch that is already waiting.</summary>
    private async Task<bool> HasStopped(Viewer viewer, SubjectId thread) =>
        (await topics.Read(FollowingId.Of(viewer.Member), viewer)).View is { } own && own.HasStopped(thread) && !own.Follows(thread);

    private static string HeadingOf(ImmutableArray<InboxRow> rows, int posts, string title)
    {
        if (rows.LastOrDefault(row => AskingNotices.QuestionOf(row.Notice) is not null) is { } asking)
            return (rows.LastOrDefault(row => row.Type == AskingNotices.Requested) ?? asking).Notice.Sentence;
        if (rows[0].Type == ThreadNotices.Started)
            return $"New discussion: {title}";
        if (rows.Length == 1 || posts == 1)
            return rows[^1].Notice.Sentence;
        return posts == rows.Length ? $"There are {posts} new posts in “{title}”." : $"There is news in “{title}”.";
    }

    private async Task<NoticeEmail> AsConversation(
        NoticeEmail email, MailReader reader, ThreadView view, List<PostView> posts, List<GroupQuestion> questions, string group)
    {
        var (head, only) = (view.Head!, posts is [var one] ? one : null);
        var replyTo = await ReplyAddress(reader, view);
        var readers = head.Readers == Readers.AllMembers ? "All members of the league" : $"{group} and league staff";
        List<string> references = [$"thread.{view.Id}", .. questions.Select(question => ReferenceTo(view.Id, question))];
        if (only is not null)
            references.Add(ReferenceTo(view.Id, only.Id));
        var prefix = posts is [{ Number: 1 }, ..] ? "" : "Re: ";
        return email with
        {
            Subject = questions.Count > 0 ? $"[{group}] {email.Heading}" : $"{prefix}[{group}] {head.Title}",
            Blocks = replyTo is null
                ? email.Blocks
                : email.Blocks.Add(MailBlock.Note($"Reply to this email to post in the discussion. {readers} can read your post.")),
            Finish = mail => mail with
            {
                Author = only?.By.DisplayName,
                ReplyTo = replyTo,
                Conversation = new(group, head.Group.Value, [.. references]),
            },
        };
    }

    private async Task<string?> ReplyAddress(MailReader reader, ThreadView view)
    {
        var (member, profile) = reader.Viewer;
        if (settings.Value.ReplyAddress is null || view.Closing is not null || !ThreadRights.MayWrite(profile, view.Head!.Group))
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
            yield return MailBlock.Quote(post.By.DisplayName, PostDetails.Of(view, post), body, PostText.Html(body, mentions));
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

    /// <summary>An outcome is given whole. The other notices' excerpts only name the group.</summary>
    private static IEnumerable<MailBlock> Other(ThreadView view, InboxRow row, bool isHeading)
    {
        if (!isHeading)
            yield return MailBlock.Paragraph(row.Notice.Sentence);
        if (row.Type == ThreadNotices.Concluded && view.Closing is { Outcome.Length: > 0 } closing)
            yield return MailBlock.Paragraph(closing.Outcome);
    }
}
