using System.Reflection;
using System.Text.Json;
using CalCities.Collab.Groups;
using CsCheck;
using static CalCities.Collab.Threads.ThreadPast;

namespace CalCities.Collab.Threads;

using FakeThread = FakeAggregate<ThreadDecider, DiscussionThread, ThreadCommand, ThreadEvent>;

/// <summary>Random acts of everyone around a committee on a few posts; every post's words start with "words-" and its id.</summary>
public sealed class ThreadPropertyTests
{
    private static readonly Gen<PostId> AnyPost = Gen.Int[1, 6].Select(i => new PostId($"p{i}"));
    private static readonly Gen<Actor.Person> Anyone = OneOf([.. Everyone, Chair, Author, Neighbour, Staff]);
    private static readonly Gen<Stance> AnyStance = Gen.Enum<Stance>();

    private static readonly Gen<Quote?> AnyQuote = Gen.OneOf(
        Gen.Const((Quote?)null), Gen.Select(AnyPost, Gen.Int[0, 1], Gen.Int[0, 4], Gen.Int[1, 8], (of, revision, start, length) => (Quote?)new Quote(of, revision, start, length)));

    private static readonly Gen<PostId?> AnyParent = Gen.OneOf(Gen.Const((PostId?)null), AnyPost.Select(id => (PostId?)id));

    private static readonly Gen<ImmutableArray<MemberId>> AnyMentions =
        OneOf(Everyone).Array[0, 2].Select(people => people.Select(p => p.Member).ToImmutableArray());

    /// <summary>Every kind of command that writes no text, so that a new one is tried without a row of its own below.</summary>
    private static readonly Gen<ThreadCommand> AnyOther = OneOf<ThreadCommand>(
    [
        .. from post in Enumerable.Range(1, 6)
           from command in Sample.OfEvery<ThreadCommand>(new PostId($"p{post}"), "why")
           where ((ICommand)command).Pace != Pace.Writing
           select command,
    ]);

    private static readonly Gen<ThreadCommand> AnyCommand = Gen.Frequency(
        (2, AnyOther),
        (1, Gen.Enum<Readers>().Select(readers => (ThreadCommand)new ThreadCommand.Open(Eq, Sb54, "t", readers))),
        (8, Gen.Select(AnyPost, AnyParent, AnyQuote, AnyStance, AnyMentions, (id, parent, quote, stance, mentions) =>
            (ThreadCommand)new ThreadCommand.Post(id, parent, quote, stance, Words(id, mentions), mentions))),
        (3, Gen.Select(AnyPost, AnyMentions, (id, mentions) => (ThreadCommand)new ThreadCommand.Edit(id, Words(id, mentions) + " again", mentions))),
        (2, AnyPost.Select(id => (ThreadCommand)new ThreadCommand.Withdraw(id))),
        (3, AnyPost.Select(id => (ThreadCommand)new ThreadCommand.Agree(id))),
        (1, AnyPost.Select(id => (ThreadCommand)new ThreadCommand.TakeBackAgreement(id))),
        (1, Gen.Const((ThreadCommand)new ThreadCommand.Close())),
        (3, Gen.Const((ThreadCommand)new ThreadCommand.Reopen())),
        (2, AnyPost.Select(id => (ThreadCommand)new ThreadCommand.Pin(id))),
        (1, AnyPost.Select(id => (ThreadCommand)new ThreadCommand.Unpin(id))),
        (2, AnyPost.Select(id => (ThreadCommand)new ThreadCommand.Hide(id, "why"))),
        (1, AnyPost.Select(id => (ThreadCommand)new ThreadCommand.Unhide(id))));

    private static readonly Gen<FakeThread> AnyPast = Gen.Select(
        OneOf([Nothing, Opened, OpenedToAll]), Gen.Select(Anyone, AnyCommand).Array[5, 120],
        (start, acts) => acts.Aggregate(start, (thread, act) => thread.When(act.Item2, act.Item1).After));

    /// <summary>Random acts alone remove a post too seldom for the filter, which gives up after 100 tries.</summary>
    private static readonly Gen<FakeThread> AnyPastWithARemovedPost = Gen.Select(AnyPast, AnyPost, AnyPost, (thread, hidden, withdrawn) =>
            Everyone.Aggregate(thread, (past, person) => past.When(new ThreadCommand.Withdraw(withdrawn), person).After)
                .When(new ThreadCommand.Hide(hidden, "why"), Chair).After)
        .Where(thread => thread.View().Posts.Any(post => post.State != PostState.Standing));

    [Fact]
    public void Whatever_is_decided_can_be_folded_by_the_rules_and_by_the_view() =>
        AnyPast.SampleRounds(thread =>
        {
            Assert.Equal(thread.Log.Length, thread.View().Version);
            Assert.All(thread.Log, recorded => Assert.NotNull(recorded.Actor.Member));
        });

    [Fact]
    public void The_view_and_the_rules_agree_on_every_post() =>
        AnyPast.Where(thread => thread.State is not DiscussionThread.Unopened).SampleRounds(thread =>
        {
            var view = thread.View();
            var (book, open) = thread.State switch
            {
                DiscussionThread.Open t => (t.Book, true),
                DiscussionThread.Closed t => (t.Book, false),
                _ => throw new InvalidOperationException("opened, by the filter above"),
            };
            Assert.Equal(open, view.Closing is null);
            Assert.Equal(book.Pins.Order(), view.Pins.Select(p => p.Value).Order());
            Assert.Equal(book.Posts.Count, view.Posts.Count);
            Assert.Equal(Enumerable.Range(1, view.Posts.Count), view.Posts.Select(p => p.Number));
            Assert.Equal(view.Posts.Select(p => p.Version).Order(), view.Posts.Select(p => p.Version));
            foreach (var post in view.Posts)
            {
                var entry = book[post.Id]!;
                Assert.Equal((entry.Author, entry.State, entry.IsReply), (post.Author, post.State, post.InReplyTo is not null));
                Assert.Equal(entry.RevisionLengths, post.Revisions.Select(r => r.Body.Length));
                Assert.Equal(entry.Agreed.Order(), post.Agreements.Select(a => a.Member.Value).Order());
                Assert.DoesNotContain(post.Agreements, a => a.Member == post.Author);
                Assert.Equal(post.State == PostState.Standing, post.Removal is null);
                Assert.True(post.InReplyTo is not { } parent || view.Find(parent)!.InReplyTo is null);
            }
        });

    [Fact]
    public void Each_member_s_latest_stance_counts_once_and_nothing_else_does() =>
        AnyPast.SampleRounds(thread =>
        {
            var view = thread.View();
            var expected = view.Posts.Where(p => p.Stance != Stance.None && p.State != PostState.Withdrawn)
                .GroupBy(p => p.Author.Value, p => p.Stance, StringComparer.Ordinal)
                .ToDictionary(g => g.Key, g => g.LastOrDefault(said => said != Stance.Question, Stance.Question), StringComparer.Ordinal);
            Assert.Equal(expected.OrderBy(p => p.Key, StringComparer.Ordinal), view.Stances.Select(p => KeyValuePair.Create(p.Key, p.Value.Stance)));
        });

    [Fact]
    public void Nobody_sees_the_words_of_a_removed_post_but_its_author_and_the_clerk_nor_an_outsider_anything_of_a_private_thread() =>
        AnyPastWithARemovedPost.SampleRounds(thread =>
        {
            var view = thread.View();
            foreach (var person in Everyone)
            {
                var seen = ThreadVisibility.For(Viewer(person), view);
                var mayRead = view.Head is { } head && (head.Readers == Readers.AllMembers || person.Profile is { Duty: Duty.Staff or Duty.Clerk }
                    || (person.Profile.Duty is not (Duty.Admin or Duty.Follower) && person.Profile.RoleIn(new GroupId("eq")) is not (null or Role.Guest)));
                Assert.Equal(mayRead, seen is not null);

                foreach (var removed in view.Posts.Where(p => p.State != PostState.Standing))
                {
                    var reads = mayRead && (removed.Author == person.Member || person.Profile.Duty == Duty.Clerk || person.Profile.RoleIn(new GroupId("eq")) == Role.Clerk);
                    Assert.Equal(reads, seen is not null && Everything(seen).Contains("words-" + removed.Id.Value, StringComparison.Ordinal));
                    Assert.Equal(reads, thread.Log.Select(recorded => ThreadVisibility.For(Viewer(person), view, recorded))
                        .Any(recorded => recorded is not null && Kinds.Write(recorded.Event).Contains("words-" + removed.Id.Value, StringComparison.Ordinal)));
                }
            }
        });

    [Fact]
    public void What_follows_from_a_stream_is_the_same_wherever_one_begins_to_look() =>
        Gen.Select(AnyPast, Gen.Double.Unit).SampleRounds((thread, share) =>
        {
            var cut = (int)(thread.Log.Length * share);
            var early = thread.Log[..cut].Aggregate(ThreadView.Blank(thread.Stream), ThreadView.Fold);
            _ = Everyone.Select(person => ThreadVisibility.For(Viewer(person), early)).ToArray();   // looking changes nothing
            var late = thread.Log[cut..].Aggregate(early, ThreadView.Fold);
            Assert.Equal(Everything(thread.View()), Everything(late));
            Assert.All(Everyone, person => Assert.Equal(Everything(ThreadVisibility.For(Viewer(person), thread.View())), Everything(ThreadVisibility.For(Viewer(person), late))));
        }, rounds: 100);

    private static Gen<T> OneOf<T>(ImmutableArray<T> items) => Gen.Int[0, items.Length - 1].Select(i => items[i]);

    private static string Words(PostId id, ImmutableArray<MemberId> mentions) =>
        $"words-{id} {string.Join(' ', mentions.Select(m => "@" + Everyone.Single(p => p.Member == m).Profile.DisplayName))}";

    /// <summary>An id can't be a key in JSON.</summary>
    private static object? AsPairs(object? value) => value is System.Collections.IDictionary pairs ? pairs.Cast<object>().ToArray() : value;

    /// <summary>All that the view holds, let out or not, as text; and every excerpt.</summary>
    private static string Everything(ThreadView? view) => view is null ? "" :
        string.Join('\n', typeof(ThreadView).GetProperties(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
            .Where(property => property.GetIndexParameters().Length == 0 && property.Name is not ("EqualityContract" or "Removed" or "Places"))   // sets of ids, in no order
            .Where(property => property is not { Name: "UnredactedPosts", GetMethod.IsPrivate: true }) // It only filters emails.
            .Select(property => $"{property.Name} {JsonSerializer.Serialize(AsPairs(property.GetValue(view)), Kinds.Json)}"))
        + string.Join('|', view.Posts.Select(p => p.Quote is { } quote ? view.Excerpt(quote) : ""));
}

/// <summary>What the log and the wire keep.</summary>
public sealed class ThreadKindsTests
{
    private static readonly Gen<string> AnyText = Gen.String.Where(text => text.EnumerateRunes().All(rune => rune.Value != 0xFFFD));

    /// <summary>Beside a sample of every kind: parts that are left out, and text that needs escaping.</summary>
    private static ImmutableArray<object> Samples =>
    [
        .. Sample.OfEvery<ThreadEvent>(), .. Sample.OfEvery<ThreadCommand>(),
        new ThreadEvent.Opened(Line(Staff), Eq, "Environmental Quality", null, null, "Work program", Readers.GroupOnly),
        Says(Chair, Second, "**Rates** \"follow\" costs: \u00a742060, \ud83d\udd25\n@Mayor, Davis"),
    ];

    [Fact]
    public void Every_event_and_command_comes_back_from_text_as_it_was() => Assert.All(Samples, sample =>
        Assert.Equal(Kinds.Write(sample), Kinds.Write(Kinds.OfTheHub.Read<object>(Kinds.OfTheHub.NameOf(sample), Kinds.Write(sample)))));

    [Fact]
    public void Every_event_with_a_byline_counts_for_its_city_in_the_record() =>
        Assert.All(Sample.OfEvery<ThreadEvent>(), e => Assert.Equal(e.GetType().GetProperty("By") is not null, e is ISigned));

    [Fact]
    public void Any_body_comes_back_from_text_as_it_was() =>
        AnyText.SampleRounds(body => Assert.Equal(body, ((ThreadEvent.Edited)Kinds.OfTheHub.Read<ThreadEvent>(
            "threads.edited.v1", Kinds.Write(new ThreadEvent.Edited(First, body, [])))).Body), rounds: 100);

    [Fact]
    public void A_command_says_nothing_of_what_its_decision_will_read() =>
        Assert.DoesNotContain("needs", Kinds.Write(Say(First, "a", mentions: Chair.Member)), StringComparison.OrdinalIgnoreCase);
}
