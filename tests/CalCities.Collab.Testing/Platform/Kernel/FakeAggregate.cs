using System.Globalization;
using Xunit;

namespace CalCities.Collab.Kernel;

/// <summary>
/// An aggregate without its grain: the real decider over events that have happened. For example
/// <c>Thread.Given(opened).When(post, By.Person("eq-chair", …)).ThenRecorded(posted)</c>.
/// </summary>
public sealed record FakeAggregate<TDecider, TState, TCommand, TEvent>(StreamId Stream)
    where TDecider : IDecider<TState, TCommand, TEvent>
    where TEvent : class
{
    private Lazy<TState> Folded { get; init; } = new(() => TDecider.Initial);
    private ImmutableArray<KnownFact> Facts { get; init; } = [];

    /// <summary>When the next command is given; the first event happened at <see cref="By.Start"/>, the others a second apart.</summary>
    private DateTimeOffset? Now { get; init; }

    /// <summary>These have happened too, in this order, caused by the hub itself.</summary>
    public FakeAggregate<TDecider, TState, TCommand, TEvent> Given(params IEnumerable<TEvent> events) => GivenBy(By.TheHub, events);

    /// <summary>These have happened too, caused by someone.</summary>
    public FakeAggregate<TDecider, TState, TCommand, TEvent> GivenBy(Actor actor, params IEnumerable<TEvent> events)
    {
        Recorded<TEvent>[] added = [.. events.Select((happened, i) => Record(Log.Length + 1, part: i, actor, happened))];
        if (added.Length == 0)
            return this;
        return this with { Log = Log.AddRange(added), Folded = new(() => added.Aggregate(State, TDecider.Fold)) };
    }

    /// <summary>Another stream tells this fact.</summary>
    public FakeAggregate<TDecider, TState, TCommand, TEvent> Knowing(StreamId stream, Fact fact) =>
        this with { Facts = Facts.Add(new KnownFact(stream, 1, fact)) };

    /// <summary>Another stream tells this fact in the place of what it told.</summary>
    public FakeAggregate<TDecider, TState, TCommand, TEvent> KnowingNow(StreamId stream, Fact fact) =>
        (this with { Facts = Facts.RemoveAll(known => known.Stream == stream) }).Knowing(stream, fact);

    public FakeAggregate<TDecider, TState, TCommand, TEvent> At(DateTimeOffset now) => this with { Now = now };

    /// <summary>The state after what has happened.</summary>
    public TState State => Folded.Value;

    /// <summary>What has happened, as recorded; each event by a command of its own.</summary>
    public ImmutableArray<Recorded<TEvent>> Log { get; private init; } = [];

    /// <summary>Decides with the facts that the command needs, and what the dispatcher itself tells (the actor's colleagues), as the dispatcher does.</summary>
    public Decided When(TCommand command, Actor actor)
    {
        var needs = command is ICommand asking ? asking.NeedsFor(Stream) : [];
        if (command is ICommand asked && (asked.NeedsParents || asked.ShowsSendersName))
            needs = needs.AddRange(asked.NeedsNamedByTarget(TDecider.GetFact(State)));
        if (command is ICommand first)
            needs = needs.AddRange(first.NeedsNamedByFacts([.. Facts.Where(known => needs.Contains(known.Stream))]));
        var facts = Facts.Where(known => needs.Contains(known.Stream) || known.Fact is CouncilColleagues || known.Stream == Stream);
        return new(this, TDecider.Decide(State, command, new DecisionContext(actor, Now ?? By.Start.AddSeconds(Log.Length), [.. facts]) { To = Stream }), actor);
    }

    /// <summary>Events that are given together count as one command's.</summary>
    private Recorded<TEvent> Record(int first, int part, Actor actor, TEvent happened) => new(
        Stream, first + part, first + part, new CommandId(string.Create(CultureInfo.InvariantCulture, $"given-{first}")), part,
        actor.NameInLog, By.Start.AddSeconds(first + part - 1), happened);

    /// <summary>A decision, to be held against what was expected of it.</summary>
    public sealed class Decided(FakeAggregate<TDecider, TState, TCommand, TEvent> before, Decision<TEvent> decision, Actor actor)
    {
        public Decision<TEvent> Decision => decision;

        /// <summary>The aggregate after whatever was decided.</summary>
        public FakeAggregate<TDecider, TState, TCommand, TEvent> After => before.GivenBy(actor, decision.Events);

        /// <summary>Exactly these events, compared as the log writes them, and they can be folded; returns the aggregate after them.</summary>
        public FakeAggregate<TDecider, TState, TCommand, TEvent> ThenRecorded(params IEnumerable<TEvent> expected)
        {
            Assert.Null(decision.Refusal);
            Assert.Equal(expected.Select(AsLogged), decision.Events.Select(AsLogged), StringComparer.Ordinal);
            _ = After.State;
            return After;
        }

        /// <summary>All is as asked already: nothing to record, nothing refused.</summary>
        public void ThenNothing() => ThenRecorded();

        public void ThenRefused(Refusal expected)
        {
            Assert.Equal(expected, decision.Refusal);
            Assert.Empty(decision.Events);
        }

        private static string AsLogged(TEvent happened) => $"{Kinds.OfTheHub.NameOf(happened)} {Kinds.Write(happened)}";
    }
}

/// <summary>Who acts in a test of rules.</summary>
public static class By
{
    /// <summary>When the first event of a test happened: a Tuesday morning in California.</summary>
    public static readonly DateTimeOffset Start = new(2025, 3, 11, 17, 0, 0, TimeSpan.Zero);

    /// <summary>The program itself.</summary>
    public static Actor TheHub { get; } = new Actor.Program("demo");

    /// <summary>A rule that follows an event, for the person who caused it.</summary>
    public static Actor Rule { get; } = new Actor.Policy("stand-when-seated", null);

    /// <summary>A council member of Davis with these seats.</summary>
    public static Actor Person(string slug, params ImmutableArray<Seat> seats) =>
        new Actor.Person(new MemberId(slug), new Profile("Council Member", "Davis", Duty.None, seats));

    /// <summary>Someone who works for the league, or follows it.</summary>
    public static Actor Person(string slug, Duty duty) =>
        new Actor.Person(new MemberId(slug), new Profile(duty.ToString(), null, duty, []));

    /// <summary>A person as visibility rules know them.</summary>
    public static Viewer Looking(this Actor person) => new(((Actor.Person)person).Member, ((Actor.Person)person).Profile);
}
