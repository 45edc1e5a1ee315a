namespace CalCities.Collab.Groups;

/// <summary>
/// Gives a league that an earlier version created the sentences, job titles and cities of <see cref="League"/>. It opens no group, since
/// those who join read its earlier threads. It changes nothing the second time, so every host may run it.
/// </summary>
public sealed class LeagueUpgrade(GroupQueries groups, ICommandDispatcher dispatcher, ILogger<LeagueUpgrade> logger) : BackgroundService
{
    /// <summary>What groups began with in earlier versions, to the letter.</summary>
    public static readonly ImmutableArray<string> FormerScopes =
    [
        "Cities of one region: they meet, speak to their legislators and appoint two members to each policy committee.",
        "Officials of one profession in every city: they share practice and appoint a member to each policy committee.",
        "Open to every member: it speaks for its members' communities and appoints a member to each policy committee.",
        "Cities in the coastal zone work on the coast's own matters. It takes no positions of its own.",
        "Small and rural cities learn from each other. It takes no votes.",
        "Small and rural cities learn from each other. It votes on nothing.",
        "Cities of one stretch of the coast: they appoint an elected official and a city manager to the Coastal Cities Group's leadership.",
        "Looks at the resolutions that cities bring before the General Assembly votes on them.",
        "Every member city's voting delegate. It votes on resolutions at the Annual Conference.",
        "Decides the league's positions, on the policy committees' recommendations.",
    ];

    private static readonly Actor.Program Upgrade = new("league");

    /// <exception cref="TimeoutException">The log did not answer. Running again goes on from there.</exception>
    internal async Task Run(CancellationToken cancel)
    {
        // Groups with a former sentence go last: while one is left, the next start knows that there is work to do.
        var due = (from row in await groups.All()
                   join known in League.Groups on (row.Group, row.Kind) equals (known.Group, known.Kind)
                   let isFormer = FormerScopes.Contains(row.Scope, StringComparer.Ordinal)
                   where isFormer || known.Eligibility is not null
                   orderby isFormer
                   select (Known: known, IsFormer: isFormer)).ToList();
        if (!due.Exists(one => one.IsFormer))
            return;
        foreach (var (known, _) in due)
        {
            GroupCommand update = new GroupCommand.UpdateDefaults(FormerScopes, known.Scope, known.Eligibility);
            if (await dispatcher.Execute(Upgrade, known.Group, new(Guid.NewGuid().ToString("N")), update, cancel) is Outcome.Unknown)
                throw new TimeoutException($"The log did not answer the update of {known.Group}.");
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            await Run(stoppingToken);
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            logger.LogWarning(failure, "The groups’ starting descriptions could not be updated. The next start tries again.");
        }
    }
}
