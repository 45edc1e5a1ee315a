namespace CalCities.Collab.Elections;

/// <summary>The part of the fold for what an officer enters in a meeting.</summary>
public sealed partial record Election
{
    private Election Accepting(int number, string statement)
    {
        var after = With([number], one => one with
        {
            State = NomineeState.Accepted,
            Statement = statement,
            Floor = one.Floor is { } floor ? floor with { IsAnswerEntered = false, HasAccepted = true } : null,
        });
        return after with { HaveStood = [.. HaveStood.Union([Find(number)!.Member])] };
    }

    private Election Answered(ElectionEvent.AcceptanceEntered e) =>
        (e.Accepts ? Accepting(e.Nominee, "") : After(new ElectionEvent.Withdrawn(e.Nominee)))
        .WithFloor(e.Nominee, floor => floor with { IsAnswerEntered = true, HasAccepted = floor.HasAccepted || e.Accepts });

    /// <summary>Someone who was named only by mistake never stood, and so may still run the election.</summary>
    private Election Without(Nominee mistaken)
    {
        var after = After(new ElectionEvent.Withdrawn(mistaken.Number)).WithFloor(mistaken.Number, one => one with { IsRemoved = true });
        var hasOther = after.Nominees.Any(one => one.Member == mistaken.Member && !one.IsRemoved);
        return hasOther ? after : after with { HaveStood = HaveStood.Remove(mistaken.Member) };
    }

    private Election Reopened(ElectionEvent.CountTakenBack e) => WithLast(Rounds[^1] with { State = RoundState.Open }) with
    {
        Corrections = Corrections.Add($"{e.By.DisplayName} took back this count to correct it: {FloorWords.CountOf(this, Rounds[^1])}"),
    };

    private Election WithFloor(int number, Func<FloorNomination, FloorNomination> change) =>
        With([number], one => one with { Floor = change(one.Floor ?? new(WasMadeThere: false)) });

    private Election WithFloorVote(Func<FloorVote, FloorVote> change) => WithLast(Rounds[^1] with { Floor = change(Rounds[^1].Floor!) });
}
