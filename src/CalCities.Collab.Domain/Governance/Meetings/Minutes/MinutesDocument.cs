using System.Collections.Immutable;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Meetings;

/// <summary>The text of a meeting's action minutes. Head and Signatures have one line in each element.</summary>
[GenerateSerializer, Immutable, Alias("meetings.minutes-document")]
public sealed record MinutesDocument(
    string Title, ImmutableArray<MinutesRun> Head, ImmutableArray<MinutesBlock> Body, ImmutableArray<string> Signatures);

/// <summary>The minutes as the door wrote them for <see cref="MeetingCommand.StoreMinutes"/>.</summary>
[GenerateSerializer, Immutable, Alias("meetings.written-minutes")]
public sealed record WrittenMinutes(MinutesDocument Document) : Fact;
