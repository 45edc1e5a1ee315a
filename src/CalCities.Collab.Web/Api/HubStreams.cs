using System.Collections.Frozen;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Threading.Channels;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.StoredFiles;

namespace CalCities.Collab.Api;

/// <summary>
/// The types of streams that programs may follow and send commands to: those that have an id and a visibility rule.
/// Found by reflection in the domain; nothing is registered.
/// </summary>
internal sealed class HubStreams
{
    private readonly FrozenDictionary<string, HubStream> byType = (
        from type in typeof(ICommand).Assembly.GetTypes()
        let viewed = Face(type, typeof(IViewedId<,,>))?.GetGenericArguments()
        where viewed is not null
        let command = Face(type, typeof(IAggregateId<,>))!.GetGenericArguments()[0]
        let stream = (StreamId)type.GetProperty(nameof(MemberId.Stream))!.GetValue(Activator.CreateInstance(type, "x"))!
        let hubStream = typeof(HubStream<,,,>).MakeGenericType(viewed[0], viewed[1], command, viewed[2])
        select KeyValuePair.Create(stream.Type, (HubStream)Activator.CreateInstance(hubStream, type)!))
        .ToFrozenDictionary(StringComparer.Ordinal);

    public static HubStreams OfTheHub { get; } = new();

    /// <summary>The stream that a topic names, if programs may ask for its type at all.</summary>
    public bool TryFind(string? topic, out StreamId stream, out HubStream found)
    {
        found = null!;
        return StreamId.TryParse(topic, out stream) && byType.TryGetValue(stream.Type, out found!);
    }

    private static Type? Face(Type type, Type open) =>
        type.GetInterfaces().FirstOrDefault(face => face.IsGenericType && face.GetGenericTypeDefinition() == open);
}

/// <summary>One type of stream, as programs meet it.</summary>
internal abstract class HubStream
{
    public abstract IAsyncEnumerable<WrittenMessage> Follow(
        LiveTopics topics, Func<Profile, Task<SeenAppointers>> appointers, StreamId stream, MemberId member, long after,
        CancellationToken cancel);

    public abstract Task<ExecuteAnswer> Execute(ICommandDispatcher dispatcher, StreamId stream, Caller caller, CommandId id, string kind, JsonElement body, CancellationToken cancel);

    /// <summary>Tells that the member is writing, if they may see the stream.</summary>
    public abstract Task Signal(LiveTopics topics, StreamId stream, MemberId member, string kind, CancellationToken cancel);
}

/// <inheritdoc />
internal sealed class HubStream<TVisibility, TView, TCommand, TEvent>(Type idType) : HubStream
    where TVisibility : IVisibility<TView, TEvent>
    where TView : class, IView<TView, TEvent>
    where TCommand : class, ICommand
    where TEvent : class
{
    /// <summary>An event as programs read it, written once for all who follow while it is in memory.</summary>
    private static readonly Memo<Recorded<TEvent>, WrittenMessage> Told = new();

    /// <summary>The same for who is here and who is writing.</summary>
    private static readonly Memo<PresenceSignal[], WrittenMessage> Company = new();

    private readonly ConstructorInvoker createId = ConstructorInvoker.Create(idType.GetConstructor([typeof(string)])!);

    public override async IAsyncEnumerable<WrittenMessage> Follow(
        LiveTopics topics, Func<Profile, Task<SeenAppointers>> appointers, StreamId stream, MemberId member, long after,
        [EnumeratorCancellation] CancellationToken cancel)
    {
        // Nothing is kept for a program: it is told that something is new, and reads on from its own version as fast as it takes.
        var news = Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });
        await using var watch = await topics.Open(new Viewed(stream), member, Step, announcePresence: false, cancel);
        watch.NotifyAtOnce();
        // A command's acknowledgment can reach the program before its events reach this host's shared view.
        var isCaughtUp = await watch.TryCatchUp(cancel);
        // Once for all waits: a wait with a token of its own would allocate for each event and follower.
        await using var ending = cancel.Register(() => news.Writer.TryWrite(true));
        var current = false;
        ImmutableArray<PresenceSignal> passing = [];
        for (after = Math.Max(after, 0); ; await news.Reader.ReadAsync(CancellationToken.None))
        {
            cancel.ThrowIfCancellationRequested();
            while (watch.View is not null && watch.ApiVersionLimit > after)
            {
                if (await Next(watch, after, topics.Logger) is not { } events)
                {
                    yield return Stopped;
                    yield break;
                }

                if (events.IsEmpty)
                    break;
                SeenAppointers? seen = null;
                ErasedNames? erased = null;
                foreach (var (version, recorded) in events)
                {
                    var message = Message(version, recorded);
                    if (!message.MayNameAppointer && !message.MayNameFile)
                        yield return message;
                    else if (watch.Viewer is not { } reader)
                        yield return Message(version, null);
                    else
                    {
                        if (message.MayNameAppointer)
                            seen ??= await appointers(reader.Profile);
                        if (message.MayNameFile)
                            erased ??= new(await topics.ReadAs(StoredFilesId.League, who: null, cancel));
                        yield return ToMessage(recorded!, seen, erased);
                    }

                    after = version;
                }
            }

            if (isCaughtUp && watch.View is null && watch.State is LiveState.Live)
            {
                yield return new(new(TopicMessage.NoneType));
                yield break;
            }

            if (!isCaughtUp || watch.State is LiveState.Broken || watch.View is null)
            {
                yield return Stopped;
                yield break;
            }

            if (!current && watch.ApiVersionLimit <= after)
            {
                current = true;
                yield return new(new(TopicMessage.CurrentType, watch.ApiVersionLimit));
            }

            if (current && watch.Presence is var now && now != passing)
            {
                if (now.Length != passing.Length || !now.ToHashSet().SetEquals(passing))
                    yield return Company.Get(ImmutableCollectionsMarshal.AsArray(now)!, ToMessage);
                passing = now;
            }
        }

        Task Step(Action take)
        {
            take();
            news.Writer.TryWrite(true);
            return Task.CompletedTask;
        }
    }

    public override async Task<ExecuteAnswer> Execute(ICommandDispatcher dispatcher, StreamId stream, Caller caller, CommandId id, string kind, JsonElement body, CancellationToken cancel)
    {
        TCommand command;
        try
        {
            command = Kinds.OfTheHub.Read<TCommand>(kind, body.GetRawText());
        }
        catch (Exception) // Whatever a hostile text makes the reader throw, it is no command of this family, and nothing has happened yet.
        {
            return ExecuteAnswer.Of(new Outcome.Refused(HubRefusals.BadCommand));
        }

        var to = (IAggregateId<TCommand, TEvent>)createId.Invoke(stream.Key);
        return ExecuteAnswer.Of(await dispatcher.Execute(caller, to, id, command, cancel), TVisibility.NumbersAnswers);
    }

    public override async Task Signal(LiveTopics topics, StreamId stream, MemberId member, string kind, CancellationToken cancel)
    {
        await using var watch = await topics.Open(
            new Viewed(stream), member, static _ => Task.CompletedTask, announcePresence: false, cancel);
        watch.Signal(kind);
    }

    private static WrittenMessage Stopped { get; } =
        new(new(TopicMessage.StoppedType, Sentence: "This can't be followed at the moment. Try again in a minute."));

    private static async ValueTask<ImmutableArray<(long Version, Recorded<TEvent>? Event)>?> Next(
        StreamWatch<TVisibility, TView, TEvent> watch, long after, ILogger logger)
    {
        try
        {
            return await watch.EventsAfter(after);
        }
        catch (Exception failure) // The grain or its database is away; the program follows again from where it was.
        {
            logger.LogWarning(failure, "{Stream} can't be read for a program.", watch.Stream);
            return null;
        }
    }

    private static WrittenMessage Message(long version, Recorded<TEvent>? recorded) =>
        recorded is null ? new(new(TopicMessage.HiddenType, version)) : Told.Get(recorded, ToMessage);

    private static WrittenMessage ToMessage(Recorded<TEvent> recorded, SeenAppointers? appointers, ErasedNames? erased)
    {
        var body = BodyOf(recorded).GetRawText();
        body = appointers?.InEvent(body) ?? body;
        body = erased?.HideIn(body) ?? body;
        return ToMessage(recorded, JsonElement.Parse(body));
    }

    private static JsonElement BodyOf(Recorded<TEvent> recorded) =>
        JsonSerializer.SerializeToElement(recorded.Event, recorded.Event.GetType(), Kinds.Json);

    private static WrittenMessage ToMessage(Recorded<TEvent> recorded) => ToMessage(recorded, BodyOf(recorded));

    private static WrittenMessage ToMessage(Recorded<TEvent> recorded, JsonElement body) =>
        new(new(TopicMessage.EventType, recorded.Version,
        new(Kinds.OfTheHub.NameOf(recorded.Event), body, recorded.Actor.Member?.Value, recorded.Actor.Program, recorded.Time)));

    private static WrittenMessage ToMessage(PresenceSignal[] passing) =>
        new(new(TopicMessage.PassingType, Passing: [.. passing.Select(one => new TopicPassing(one.Member.Value, one.Kind))]));

    /// <summary>The stream exactly as the program named it. A meeting's own id would turn some keys into practice meetings.</summary>
    private sealed record Viewed(StreamId Stream) : IViewedId<TVisibility, TView, TEvent>;
}
