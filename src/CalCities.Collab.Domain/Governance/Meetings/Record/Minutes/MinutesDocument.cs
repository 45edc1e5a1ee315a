namespace CalCities.Collab.Meetings.Record;

/// <summary>The text of a meeting's action minutes. Head and Signatures have one line in each element.</summary>
public sealed record MinutesDocument(
    string Title, ImmutableArray<MinutesRun> Head, ImmutableArray<MinutesBlock> Body, ImmutableArray<string> Signatures);

/// <summary>The minutes as the dispatcher wrote them for <see cref="MeetingCommand.StoreMinutes"/>.</summary>
public sealed record WrittenMinutes(MinutesDocument Document) : Fact;
