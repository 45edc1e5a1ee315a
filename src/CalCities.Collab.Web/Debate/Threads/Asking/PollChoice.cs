namespace CalCities.Collab.Threads;

/// <summary>One answer on a <see cref="QuestionCard"/>.</summary>
/// <param name="Press">What its button sends (<see cref="ThreadPress"/>).</param>
/// <param name="People">The names of those who gave it. They are worked out only if someone asks.</param>
public sealed record PollChoice(string Label, int Count, bool IsMine, string Press, IEnumerable<string> People);
