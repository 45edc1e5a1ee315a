using System.Collections.Concurrent;
using System.Reflection;
using CalCities.Collab.Hearings;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Legislators;
using CalCities.Collab.Security;

namespace CalCities.Collab.Demo;

/// <summary>Sends acts through the dispatcher that everybody uses.</summary>
internal sealed class DemoPlayer(ICommandDispatcher dispatcher, IGrainFactory grains, FileStore store, DemoFiles files, LogQueries log)
{
    public static readonly Actor.Program Program = new("demo");

    private static readonly MethodInfo SendOfFamily =
        typeof(DemoPlayer).GetMethod(nameof(SendAs), BindingFlags.NonPublic | BindingFlags.Static)!;

    private static readonly ConcurrentDictionary<Type, Sender> Senders = new();

    private delegate Task<Outcome> Sender(ICommandDispatcher dispatcher, DemoAct act, ICommand command, CancellationToken cancel);

    public FileStore Store => store;

    public DemoFiles Files => files;

    public Task<KnownFact> Ask(StreamId stream) => grains.GrainOf(stream).GetFact();

    /// <summary>Null once an import has brought real legislators.</summary>
    public async Task<Legislature?> MadeUpLegislature()
    {
        var view = ((await Ask(LegislatureId.California.Stream)).Fact as LegislatureFact)?.View ?? LegislatureView.Empty;
        return view.Legislators.Any(person => person.Latest.First.Length > 0) ? null : view.Lookup();
    }

    /// <summary>Sends each stream's acts in order, and the streams side by side. Returns a sentence for each refusal.</summary>
    /// <exception cref="StartRefusedException">Nobody knows what became of one.</exception>
    public async Task<ImmutableArray<string>> Play(IEnumerable<DemoAct> acts, CancellationToken cancel)
    {
        ConcurrentQueue<string> refusals = [];
        await Task.WhenAll(acts.GroupBy(act => act.To).Select(InOrder));
        return [.. refusals];

        async Task InOrder(IEnumerable<DemoAct> ofOneStream)
        {
            List<Task> many = [];
            foreach (var act in ofOneStream)
            {
                if (act.IsOneOfMany)
                {
                    many.Add(Send(act));
                    continue;
                }

                await Task.WhenAll(many);
                await Send(act);
            }

            await Task.WhenAll(many);
        }

        async Task Send(DemoAct act)
        {
            if (act.WaitsForRules)
                await CatchUp(cancel);
            var command = await act.Command(this);
            // No real legislator gets a made-up vote.
            if (command is HearingCommand.MarkVote or HearingCommand.ReportRoll && await MadeUpLegislature() is null)
                return;
            var send = Senders.GetOrAdd(
                command.GetType().BaseType!, family => SendOfFamily.MakeGenericMethod(family).CreateDelegate<Sender>());
            var outcome = await send(dispatcher, act, command, cancel);
            if (outcome is Outcome.Refused refused)
                refusals.Enqueue($"{Kinds.OfTheHub.NameOf(command)} by {act.By} to {act.To} was refused ({refused.Refusal.Sentence})");
            else if (outcome is not Outcome.Recorded)
                throw Unknown(act.Id);
        }
    }

    /// <summary>Waits until the lists show the whole log and the rules have followed it, also what they added themselves.</summary>
    public async Task CatchUp(CancellationToken cancel)
    {
        var feed = grains.GetGrain<IFeedRunner>(IFeedRunner.Key);
        var reached = -1L;
        while (await log.Head(cancel) is var head && reached < head)
        {
            var now = await feed.WaitFor(head).WaitAsync(cancel);
            reached = Math.Min(now.Shared, now.Policies);
        }
    }

    public static StartRefusedException Unknown(CommandId id) => new(
        $"The demonstration could not be filled: nobody knows what became of {id}. Start again; the fill goes on where it stopped.",
        new TimeoutException());

    private static Task<Outcome> SendAs<TCommand>(ICommandDispatcher dispatcher, DemoAct act, ICommand command, CancellationToken cancel)
        where TCommand : class, ICommand => act.By is { } persona
            ? dispatcher.Execute(Caller.InProcess(persona), new AnyStream<TCommand>(act.To), act.Id, (TCommand)command, cancel)
            : dispatcher.Execute(Program, new AnyStream<TCommand>(act.To), act.Id, (TCommand)command, cancel);

    private sealed record AnyStream<TCommand>(StreamId Stream) : IAggregateId<TCommand, object>;
}
