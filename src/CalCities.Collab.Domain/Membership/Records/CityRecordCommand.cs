namespace CalCities.Collab.Records;

/// <summary>Everything that can be asked of a city's record. Only the hub asks.</summary>
public closed record CityRecordCommand : ICommand
{
    /// <summary>A clerk is about to get the record of these present and former officials.</summary>
    [Kind("records.note-download")]
    public sealed record NoteDownload(string ClerkName, string CityName, bool IncludesCaucuses, ImmutableArray<MemberId> Officials)
        : CityRecordCommand;
}
