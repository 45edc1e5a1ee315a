using System.Collections.Concurrent;
using CalCities.Collab.Cities;

namespace CalCities.Collab.Groups;

/// <summary>Founds the league's bodies and registers its cities in a new hub, by the commands that staff use; each one's id derives from names, so it can be sent again.</summary>
public static class LeagueSeed
{
    /// <summary>The day of the list: since when a city is a member isn't known here, only that it was one then.</summary>
    private static readonly DateOnly AsOf = new(2026, 1, 1);

    private static readonly GroupId Rural = new("rural-city-information-exchange");

    /// <summary>Sends one command, given its stream and its id's own part, and answers where the log stands; 0 if it is refused.</summary>
    public interface ISender
    {
        Task<long> Send<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, string id, TCommand command, CancellationToken cancel) where TCommand : class, ICommand;
    }

    /// <summary>Every group with its allotments and powers, and every city with its council; independent of each other.</summary>
    /// <param name="today">For a demonstration, whose league may be founded before the day of the list.</param>
    public static IEnumerable<Func<CancellationToken, Task<long>>> Acts(ISender sender, DateOnly? today = null) =>
        League.Groups.Select(group => Found(sender, group))
            .Concat(CityList.All.Select(city => Register(sender, city, today < AsOf ? today.Value : AsOf)));

    private static Func<CancellationToken, Task<long>> Found(ISender sender, LeagueGroup group) => async cancel =>
    {
        var position = await sender.Send(group.Group, $"found-{group.Group}", new GroupCommand.Found(group.Name, group.Kind, group.Scope), cancel);
        if (position == 0)
            return 0;   // Staff created it themselves, and who may join it is their choice.
        if (group.Group == Rural)
            position = await sender.Send(group.Group, $"empower-{group.Group}", new GroupCommand.Empower(GroupPower.Shares), cancel);
        // Before it opens, so that it is never open to everyone.
        if (group.Eligibility is { } eligibility)
            position = await sender.Send(group.Group, $"eligibility-{group.Group}", new GroupCommand.SetEligibility(eligibility), cancel);
        // A caucus takes requests from its founding.
        if (Joining.MayBeOpen(group.Kind) && group.Kind != GroupKind.Caucus)
            position = await sender.Send(group.Group, $"open-{group.Group}", new GroupCommand.SetOpen(true), cancel);
        // Sent together, appended together.
        var allotted = await Task.WhenAll(League.Allotments.Where(seats => seats.Group == group.Group)
            .Select(seats => sender.Send(group.Group, $"allot-{group.Group}-{seats.By}", new GroupCommand.Allot(seats.By, seats.Seats), cancel)));
        return allotted.Append(position).Max();
    };

    private static Func<CancellationToken, Task<long>> Register(ISender sender, ListedCity city, DateOnly since) => async cancel =>
    {
        var register = new CityCommand.Register(city.Name, city.County, city.Division);
        if (await sender.Send(city.City, $"register-{city.City}", register, cancel) == 0)
            return 0;
        if (city.IsMember)
            await sender.Send(city.City, $"admit-{city.City}", new CityCommand.Admit(since), cancel);
        // Last, so that a city with a size is a complete one.
        return await sender.Send(city.City, $"council-{city.City}", new CityCommand.SizeBody(LocalBody.Council, city.Council), cancel);
    };
}

/// <summary>Founds the league in a hub that real people use, when whoever keeps it presses the button; pressed again it adds nothing.</summary>
public sealed class LeagueFounding(ICommandDispatcher dispatcher) : LeagueSeed.ISender
{
    private const int AtOnce = 64;

    private static readonly Actor.Program League = new("league");

    /// <summary>Answers where the log stands after it.</summary>
    public async Task<long> Run(CancellationToken cancel)
    {
        ConcurrentBag<long> positions = [];
        var options = new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancel };
        await Parallel.ForEachAsync(LeagueSeed.Acts(this), options, async (act, stop) => positions.Add(await act(stop)));
        return positions.Max();
    }

    /// <summary>What is refused is there already, in another form that staff have given it: it stays.</summary>
    /// <exception cref="TimeoutException">The log did not answer. Running again goes on from there.</exception>
    public async Task<long> Send<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, string id, TCommand command, CancellationToken cancel) where TCommand : class, ICommand =>
        await dispatcher.Execute(League, to, new(id), command, cancel) switch
        {
            Outcome.Recorded recorded => recorded.Position,
            Outcome.Refused => 0,
            _ => throw new TimeoutException($"The log did not answer {id}."),
        };
}
