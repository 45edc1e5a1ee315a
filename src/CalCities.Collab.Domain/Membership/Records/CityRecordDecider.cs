namespace CalCities.Collab.Records;

/// <summary>No download depends on an earlier one, so there is nothing to remember.</summary>
public sealed record CityRecordState;

/// <summary>Puts each download of a city's record into the log, so that its officials are told.</summary>
public sealed class CityRecordDecider : IDecider<CityRecordState, CityRecordCommand, CityRecordEvent>
{
    public static CityRecordState Initial { get; } = new();

    public static Decision<CityRecordEvent> Decide(CityRecordState state, CityRecordCommand command, DecisionContext context)
    {
        if (CityRecordRights.Note.Validate(Relations.Of(context.Actor)) is { } refusal)
            return refusal;
        return command switch
        {
            CityRecordCommand.NoteDownload c => new CityRecordEvent.Downloaded(c.ClerkName, c.CityName, c.IncludesCaucuses, c.Officials),
        };
    }

    public static CityRecordState Fold(CityRecordState state, Recorded<CityRecordEvent> recorded) => recorded.Event switch
    {
        CityRecordEvent.Downloaded => state,
    };
}
