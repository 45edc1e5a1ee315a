namespace CalCities.Collab.Hearings;

/// <summary>Everything that can have happened to a committee of the Legislature. Kinds are added, never changed: the log keeps them for ever.</summary>
public closed record CommitteeEvent
{
    [Kind("hearings.letter-rule-set.v1")]
    public sealed record LetterRuleSet(LetterRule Rule, Byline By) : CommitteeEvent;
}
