using CalCities.Collab.Kernel;

namespace CalCities.Collab.Meetings;

/// <summary>What a clerk may do and a secretary, who has a vote, may not.</summary>
public static class SecretaryRefusals
{
    public static readonly Refusal TallyIsHidden = new("TallyIsHidden",
        "While the tally is hidden, whoever presides voids the vote on their own device. You can void it once it is closed.");
}
