namespace CalCities.Collab.Threads.Asking;

/// <summary>One answer on a <see cref="QuestionCard"/>.</summary>
/// <param name="Choose">What its button sends.</param>
/// <param name="Undo">What its button sends while it is chosen.</param>
/// <param name="People">The names of those who gave it. They are worked out only if someone asks.</param>
public sealed record PollChoice(string Label, int Count, bool IsMine, ThreadCommand Choose, ThreadCommand Undo, IEnumerable<string> People);
