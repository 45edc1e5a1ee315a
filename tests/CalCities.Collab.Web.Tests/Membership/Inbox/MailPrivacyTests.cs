using System.Text.Json;
using System.Text.RegularExpressions;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Mail;
using CalCities.Collab.Notices;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Inbox;

/// <summary>
/// A group debates at random while seats, accounts and posts come and go. After each step, every email that could still be waiting is
/// written, and compared with a model of who may read which words.
/// </summary>
[Collection(nameof(EmailLeague))]
public sealed class MailPrivacyTests(EmailLeague hub)
{
    private readonly Dictionary<string, ThreadId> standing = new(StringComparer.Ordinal);
    private readonly List<(ThreadId Thread, PostId Id, MemberId Author, string Word)> posts = [];
    private readonly HashSet<MemberId> unseated = [], suspended = [];
    private readonly HashSet<NoticeMail> everQueued = [];
    private MailedGroup group = null!;
    private bool keepsTextOut;
    private int words;

    private ThreadId Open => new($"{group.Id}-open");

    [Theory, InlineData(1), InlineData(2), InlineData(3)]
    public async Task No_email_holds_anything_that_its_recipient_may_not_read_when_it_is_sent(int seed)
    {
        var random = new Random(seed);
        group = await hub.NewGroup();
        foreach (var (thread, readers) in new[] { (group.Thread, Readers.GroupOnly), (Open, Readers.AllMembers) })
            await hub.Do(group.Chair, thread, new ThreadCommand.Open(group.Id, null, NewWord(thread), readers));
        foreach (var member in new[] { group.Ana, group.Ben })
            await hub.Do(member, FollowingId.Of(member), new FollowingCommand.Subscribe(group.Id, GroupMail.EveryPost));
        var shown = 0;

        for (var step = 0; step < Effort.Of(gate: 25, full: 150); step++)
        {
            await Step(random);
            await hub.CaughtUp();
            foreach (var member in new[] { group.Ana, group.Ben })
            {
                var held = await WordsMailedTo(member);
                Assert.Equal([], held.Where(word => !MayRead(member, word)).Select(word => $"step {step}: {member} got {word}"));
                shown += held.Count;
            }
        }

        Assert.True(shown > 10);
    }

    private bool MayRead(MemberId member, string word) => !keepsTextOut && !suspended.Contains(member)
        && standing.TryGetValue(word, out var thread) && (thread == Open || !unseated.Contains(member));

    private async Task Step(Random random)
    {
        var member = random.Next(2) == 0 ? group.Ana : group.Ben;
        var (isActive, place) = (!unseated.Contains(member) && !suspended.Contains(member), random.Next(Math.Max(1, posts.Count)));
        switch (keepsTextOut && random.Next(2) == 0 ? 11 : random.Next(posts.Count == 0 ? 1 : 12))
        {
            case < 5:
                var (thread, author) = (random.Next(2) == 0 ? Open : group.Thread, isActive && random.Next(2) == 0 ? member : group.Chair);
                var word = NewWord(thread);
                posts.Add((thread, new($"p{words}"), author, word));
                await hub.Do(author, thread, new ThreadCommand.Post(posts[^1].Id, null, null, Stance.None, word, []));
                break;
            case 5 or 6:
                await hub.Do(group.Chair, posts[place].Thread, new ThreadCommand.Hide(posts[place].Id, "Off topic"));
                Forget(place);
                break;
            case 7 when posts[place].Author == group.Chair:
                await hub.Do(group.Chair, posts[place].Thread, new ThreadCommand.Withdraw(posts[place].Id));
                Forget(place);
                break;
            case 8 when posts[place].Author == group.Chair:
                standing.Remove(posts[place].Word);
                posts[place] = posts[place] with { Word = NewWord(posts[place].Thread) };
                await hub.Do(group.Chair, posts[place].Thread, new ThreadCommand.Edit(posts[place].Id, posts[place].Word, []));
                break;
            case 9:
                await hub.Host.Do<GroupCommand, GroupEvent>(group.Id,
                    Toggle(unseated, member) ? new GroupCommand.VacateSeat(member) : new GroupCommand.FillSeat(member, Role.Member));
                break;
            case 10:
                await hub.Host.Do<MemberCommand, MemberEvent>(member,
                    Toggle(suspended, member) ? new MemberCommand.Suspend("Left office") : new MemberCommand.Reinstate());
                break;
            case 11:
                await hub.Host.Do(group.Id, new GroupCommand.AllowTextInEmail(keepsTextOut));
                keepsTextOut = !keepsTextOut;
                break;
        }
    }

    /// <summary>All words in every part of a member's emails: each by itself, those of a thread together, and as a digest.</summary>
    private async Task<HashSet<string>> WordsMailedTo(MemberId member)
    {
        var rows = (await hub.Get<InboxQueries>().Latest(member, 1_000)).Rows.Where(row => row.Notice.Subject.Type == SubjectId.Thread);
        everQueued.UnionWith(rows.Select(row => new NoticeMail(member, NoticeKey.Of(row), row.Kind) { Batch = row.Notice.Subject.Value }));
        var own = everQueued.Where(one => one.Member == member).OrderBy(one => one.Notice.Position).ToList();
        List<IMailMessage> messages = [.. own, .. own.GroupBy(one => one.Batch).Select(batch => new NoticeBatch([.. batch]))];
        if (own.Count > 0)
            messages.Add(new DigestMail(member, [.. own.Select(one => one.Notice)]));
        var written = await Task.WhenAll(messages.Select(message => hub.Get<MailPreview>().Write("", message)));
        return [.. Regex.Matches(JsonSerializer.Serialize(written), "xx[0-9]+secret").Select(found => found.Value)];
    }

    private static bool Toggle(HashSet<MemberId> members, MemberId member) => members.Add(member) || !members.Remove(member);

    private void Forget(int place)
    {
        standing.Remove(posts[place].Word);
        posts.RemoveAt(place);
    }

    private string NewWord(ThreadId thread)
    {
        var word = FormattableString.Invariant($"xx{++words}secret");
        standing[word] = thread;
        return word;
    }
}
