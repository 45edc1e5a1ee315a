namespace CalCities.Collab.Threads.Asking;

/// <summary>One answer on a <see cref="QuestionCard"/>.</summary>
/// <param name="Press">What its button sends (<see cref="ThreadPresses"/>).</param>
/// <param name="Undo">What it sends while it is chosen.</param>
/// <param name="People">The names of those who gave it. They are worked out only if someone asks.</param>
public sealed record PollChoice(string Label, int Count, bool IsMine, string Press, string Undo, IEnumerable<string> People);
