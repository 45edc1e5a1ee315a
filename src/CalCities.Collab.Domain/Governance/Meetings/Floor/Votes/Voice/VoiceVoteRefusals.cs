namespace CalCities.Collab.Meetings.Floor;

public static class VoiceVoteRefusals
{
    public static readonly Refusal MustBeCounted = new("MustBeCounted",
        "This motion needs more than a simple majority, so the votes must be counted. Open a roll call.");
    public static readonly Refusal DeclareIt = new("DeclareIt",
        "A voice vote ends when the chair says whether the ayes or the noes have it. If you can't tell, call the roll.");
    public static readonly Refusal NotByVoice = new("NotByVoice",
        "This vote is being counted, so its result can't be declared. Close it when everyone is accounted for.");
    public static readonly Refusal RecusedChair = new("RecusedChair",
        "You are recused from this item, so you can't judge the voice vote. Call the roll, or ask the vice chair to take the chair.");
}
