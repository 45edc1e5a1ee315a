namespace CalCities.Collab.Demo;

/// <summary>How far each recent tour has come. Some steps are reached by opening a page, which no stream records.</summary>
internal sealed class TourProgress
{
    private const int MaxTours = 1000;

    private readonly Dictionary<TourTaken, TourStep> reached = [];
    private readonly Lock turn = new();

    /// <summary>Finds the step to show at this address, and remembers it.</summary>
    public TourStep Advance(TourTaken taken, MemberId me, string here, Func<TourSteps, TourStep> next)
    {
        lock (turn)
        {
            var step = reached[taken] = next(new(taken, me, here, reached.GetValueOrDefault(taken)));
            if (reached.Count > MaxTours)
                reached.Remove(reached.Keys.MinBy(tour => tour.Since)!);
            return step;
        }
    }
}
