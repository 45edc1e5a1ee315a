using CalCities.Collab.Voting;

namespace CalCities.Collab.Redlines;

/// <summary>The answer to <see cref="PositionCheck"/>. It holds for the words that were shown, so a later edit asks again.</summary>
public sealed class PositionConfirmation
{
    private MotionWords? confirmed;

    public void Set(MotionWords words, bool isConfirmed) => confirmed = isConfirmed ? words with { IsPositionConfirmed = false } : null;

    public MotionWords On(MotionWords words) =>
        words with { IsPositionConfirmed = words with { IsPositionConfirmed = false } == confirmed };
}
