using CalCities.Collab.Voting;

namespace CalCities.Collab.Letters;

/// <summary>Everything that can have happened to a sample letter. Kinds are added, never changed: the log keeps them for ever.</summary>
public closed record SampleEvent
{
    /// <summary>Number as it reads ("AB 831"); Words: the position in force that it speaks for.</summary>
    [Kind("letters.sample-written.v1")]
    public sealed record Written(string Number, MotionWords Words, string Text, Byline By) : SampleEvent;
}
