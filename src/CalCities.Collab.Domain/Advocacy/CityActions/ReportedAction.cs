using CalCities.Collab.Voting;

namespace CalCities.Collab.CityActions;

/// <summary>An action that an official reported to an alert, and when she first and last did.</summary>
public sealed record ReportedAction(CityAction Action, DateTimeOffset FirstAt, DateTimeOffset At)
{
    /// <summary>
    /// Early releases stored a response without the city's position. A city's letter speaks for the position that it had recorded. A call
    /// or meeting may have been for either, since its script had the league's words.
    /// </summary>
    /// <param name="own">The position that the city had recorded by <see cref="FirstAt"/>, if it was not the alert's.</param>
    public CityAction Given(MotionWords? own)
    {
        if (own is null || Action.IsOwn)
            return Action;
        if (Action.Kind == CityActionKind.Letter)
            return Action with { Words = own, IsOwn = true, Corrects = At };
        return Action with { IsUnclear = true, Corrects = At };
    }
}
