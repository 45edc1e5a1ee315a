using CalCities.Collab.Conferences;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>The start that a meeting had before it moved, and the conferences whose deadlines may hang on it.</summary>
public sealed record ConferenceMove(DateTimeOffset From, ImmutableArray<ConferenceId> Conferences);
