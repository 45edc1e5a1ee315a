using CalCities.Collab.Conferences;
using CalCities.Collab.Dockets;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Library;
using CalCities.Collab.Meetings;
using CalCities.Collab.Notices;
using CalCities.Collab.Positions;
using CalCities.Collab.Referrals;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Simulation;

/// <summary>
/// The real deciders, policies, deadlines and notice rules, without grains or a database. Every policy has caught up when a command
/// returns. Commands for kinds of stream that it doesn't host are dropped.
/// </summary>
/// <param name="outside">The facts of the streams that it doesn't host: bills, cities and members.</param>
public sealed class SimulatedHub(Func<StreamId, Fact?> outside)
{
    private static readonly ILookup<Type, Follower> Followers = AllFollowers().ToLookup(follower => follower.Family);

    private readonly Dictionary<StreamId, Aggregate> streams = [];
    private readonly Dictionary<(StreamId, Type), (int Version, object View)> views = [];
    private readonly Queue<(StreamId To, ICommand Command, Actor By)> following = [];
    private readonly Dictionary<string, (DateTimeOffset At, StreamId To, ICommand Command, Actor By)> due = new(StringComparer.Ordinal);
    private readonly List<(NoticeAction.Notify Tell, bool IsShown)> inbox = [];
    private long position;

    public DateTimeOffset Now { get; private set; } = By.Start;

    /// <summary>The notices that members can read now.</summary>
    public IEnumerable<NoticeAction.Notify> Notices => inbox.Where(one => one.IsShown).Select(one => one.Tell);

    /// <param name="found">What a check in the dispatcher would tell the decider.</param>
    public Refusal? Send(StreamId to, ICommand command, Actor by, Fact? found = null)
    {
        Now = Now.AddSeconds(1);
        var refusal = Decide(to, command, by, found);
        while (following.TryDequeue(out var next))
            Decide(next.To, next.Command, next.By);
        return refusal;
    }

    /// <summary>Puts an event into the log as an earlier release recorded it. No rule decides it, and no policy follows it.</summary>
    public void Store(StreamId to, object happened, Actor by)
    {
        var id = new CommandId(FormattableString.Invariant($"command-{position}"));
        streams[to].Append(new(to, streams[to].Log.Count + 1, ++position, id, 0, by.NameInLog, Now, happened));
    }

    public void WaitUntil(DateTimeOffset time)
    {
        foreach (var (key, deadline) in due.Where(one => one.Value.At <= time).OrderBy(one => one.Value.At).ToList())
        {
            Now = deadline.At > Now ? deadline.At : Now;
            due.Remove(key);
            Send(deadline.To, deadline.Command, deadline.By);
        }

        Now = time > Now ? time : Now;
    }

    public IReadOnlyList<Recorded<object>> LogOf(StreamId stream) => streams.GetValueOrDefault(stream)?.Log ?? [];

    public Fact? FactOf(StreamId stream) => streams.TryGetValue(stream, out var hosted) ? hosted.Fact : outside(stream);

    public TView View<TView, TEvent>(StreamId stream) where TView : class, IView<TView, TEvent>
    {
        var (log, known) = (LogOf(stream), views.GetValueOrDefault((stream, typeof(TView))));
        var view = (TView?)known.View ?? TView.Blank(stream);
        for (var next = known.Version; next < log.Count; next++)
            view = TView.Fold(view, log[next].With((TEvent)log[next].Event));
        views[(stream, typeof(TView))] = (log.Count, view);
        return view;
    }

    private static Aggregate? New(ICommand command) => command switch
    {
        GroupCommand => new Aggregate<GroupDecider, Body, GroupCommand, GroupEvent>(),
        MeetingCommand => new Aggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>(),
        DocketCommand => new Aggregate<DocketDecider, DocketView, DocketCommand, DocketEvent>(),
        DocumentCommand => new Aggregate<DocumentDecider, DocumentView, DocumentCommand, DocumentEvent>(),
        PositionCommand => new Aggregate<PositionDecider, PositionView, PositionCommand, PositionEvent>(),
        ConferenceCommand => new Aggregate<ConferenceDecider, Conference, ConferenceCommand, ConferenceEvent>(),
        ReferralCommand => new Aggregate<ReferralDecider, ReferralView, ReferralCommand, ReferralEvent>(),
        ThreadCommand => new Aggregate<ThreadDecider, DiscussionThread, ThreadCommand, ThreadEvent>(),
        _ => null,
    };

    private static IEnumerable<Follower> AllFollowers()
    {
        Dictionary<Type, Type> wrappers = new()
        {
            [typeof(IPolicy<,>)] = typeof(PolicyFollower<,,>),
            [typeof(IDeadline<,>)] = typeof(DeadlineFollower<,,>),
            [typeof(INoticeRules<>)] = typeof(NoticeFollower<,>),
            [typeof(INoticeRules<,>)] = typeof(NoticeFollower<,,>),
        };
        return from type in typeof(ICommand).Assembly.GetTypes()
               from rule in type.GetInterfaces()
               where rule.IsGenericType && wrappers.ContainsKey(rule.GetGenericTypeDefinition())
               orderby type.FullName
               let wrapper = wrappers[rule.GetGenericTypeDefinition()].MakeGenericType([type, .. rule.GetGenericArguments()])
               select (Follower)Activator.CreateInstance(wrapper)!;
    }

    private Refusal? Decide(StreamId to, ICommand command, Actor by, Fact? found = null)
    {
        if ((streams.GetValueOrDefault(to) ?? New(command)) is not { } aggregate)
            return null;
        streams[to] = aggregate;
        var needs = command.NeedsFor(to).AddRange(command.NeedsNamedByTarget(aggregate.Fact));
        needs = needs.AddRange(command.NeedsNamedByFacts([.. needs.Select(stream => new KnownFact(stream, 1, FactOf(stream)))]));
        var facts = needs.Select(stream => new KnownFact(stream, 1, FactOf(stream))).Concat(found is null ? [] : [new(to, 0, found)]);
        var context = new DecisionContext(by, Now, [.. facts]) { To = to };
        var (events, refusal) = aggregate.Decide(command, context);
        var id = new CommandId(FormattableString.Invariant($"command-{position}"));
        foreach (var (part, happened) in events.Index())
        {
            var recorded = new Recorded<object>(to, aggregate.Log.Count + 1, ++position, id, part, by.NameInLog, Now, happened);
            aggregate.Append(recorded);
            foreach (var follower in Followers[aggregate.Family])
                follower.Follow(this, recorded);
        }

        return refusal;
    }

    private void Notify(IEnumerable<NoticeAction> actions)
    {
        foreach (var action in actions)
        {
            if (action is NoticeAction.Notify { Claim: not null, Notice: var claimed })
                inbox.RemoveAll(one => (one.Tell.Notice.Subject, one.Tell.Notice.Key) == (claimed.Subject, claimed.Key));
            if (action is NoticeAction.Notify told)
                inbox.Add((told, true));
            else if (action is NoticeAction.Retract { From: null } retract)
                Change(retract.Subject, retract.Key, one => (one.Tell, false));
            else if (action is NoticeAction.Withdraw withdraw)
                Change(withdraw.Subject, withdraw.Key, one => (one.Tell, false));
            else if (action is NoticeAction.Restore restore)
                Change(restore.Subject, restore.Key, one => (one.Tell, true));
            else if (action is NoticeAction.Revise revise)
                Change(revise.Subject, revise.Key, one => (WithExcerpt(one.Tell, revise.Excerpt), one.IsShown));
        }

        static NoticeAction.Notify WithExcerpt(NoticeAction.Notify tell, string text) =>
            tell with { Notice = tell.Notice with { Excerpt = text } };
    }

    private void Change(SubjectId subject, string key, Func<(NoticeAction.Notify Tell, bool IsShown), (NoticeAction.Notify, bool)> change)
    {
        for (var at = 0; at < inbox.Count; at++)
        {
            var notice = inbox[at].Tell.Notice;
            if (notice.Subject == subject && $"{notice.Key}/".StartsWith($"{key}/", StringComparison.Ordinal))
                inbox[at] = change(inbox[at]);
        }
    }

    private abstract class Aggregate
    {
        public List<Recorded<object>> Log { get; } = [];

        public abstract Type Family { get; }

        public abstract Fact? Fact { get; }

        public abstract (ImmutableArray<object> Events, Refusal? Refusal) Decide(ICommand command, DecisionContext context);

        public abstract void Append(Recorded<object> recorded);
    }

    private sealed class Aggregate<TDecider, TState, TCommand, TEvent> : Aggregate
        where TDecider : IDecider<TState, TCommand, TEvent>
        where TEvent : class
    {
        private TState state = TDecider.Initial;

        public override Type Family => typeof(TEvent);

        public override Fact? Fact => TDecider.GetFact(state);

        public override (ImmutableArray<object> Events, Refusal? Refusal) Decide(ICommand command, DecisionContext context)
        {
            var decision = TDecider.Decide(state, (TCommand)command, context);
            return (decision.Events.CastArray<object>(), decision.Refusal);
        }

        public override void Append(Recorded<object> recorded)
        {
            state = TDecider.Fold(state, recorded.With((TEvent)recorded.Event));
            Log.Add(recorded);
        }
    }

    private abstract class Follower(Type family)
    {
        public Type Family => family;

        public abstract void Follow(SimulatedHub hub, Recorded<object> recorded);
    }

    private sealed class PolicyFollower<TPolicy, TEvent, TCommand>() : Follower(typeof(TEvent))
        where TPolicy : IPolicy<TEvent, TCommand>
        where TCommand : ICommand
    {
        public override void Follow(SimulatedHub hub, Recorded<object> recorded)
        {
            foreach (var next in TPolicy.When(recorded.With((TEvent)recorded.Event)))
                hub.following.Enqueue((next.To, next.Command, new Actor.Policy(TPolicy.Name, recorded.Actor.Member)));
        }
    }

    private sealed class DeadlineFollower<TRule, TEvent, TCommand>() : Follower(typeof(TEvent))
        where TRule : IDeadline<TEvent, TCommand>
        where TCommand : ICommand
    {
        public override void Follow(SimulatedHub hub, Recorded<object> recorded)
        {
            foreach (var deadline in TRule.When(recorded.With((TEvent)recorded.Event)))
            {
                var key = $"{TRule.Name}/{deadline.Key}";
                if (deadline.Command is { } next)
                    hub.due[key] = (deadline.At, next.To, next.Command, new Actor.Policy(TRule.Name, null));
                else
                    hub.due.Remove(key);
            }
        }
    }

    private sealed class NoticeFollower<TRules, TEvent>() : Follower(typeof(TEvent)) where TRules : INoticeRules<TEvent>
    {
        public override void Follow(SimulatedHub hub, Recorded<object> recorded) =>
            hub.Notify(TRules.When(recorded.With((TEvent)recorded.Event)));
    }

    private sealed class NoticeFollower<TRules, TEvent, TView>() : Follower(typeof(TEvent))
        where TRules : INoticeRules<TEvent, TView>
        where TView : class, IView<TView, TEvent>
    {
        public override void Follow(SimulatedHub hub, Recorded<object> recorded) =>
            hub.Notify(TRules.When(recorded.With((TEvent)recorded.Event), hub.View<TView, TEvent>(recorded.Stream)));
    }
}
