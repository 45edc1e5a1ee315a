using System.Collections.Immutable;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Elections;

/// <summary>A round with a closing time closes by itself. A day before, those who haven't voted are reminded.</summary>
public sealed class CloseWhenTimeIsUp : IDeadline<ElectionEvent, ElectionCommand>
{
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    /// <summary>How soon a close that waited for encrypted ballots is tried again.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(3);

    public static string Name => "close-election-when-time-is-up";

    public static ImmutableArray<Deadline<ElectionCommand>> When(Recorded<ElectionEvent> recorded)
    {
        if (recorded.Event is ElectionEvent.CloseDelayed delayed)
        {
            var again = FormattableString.Invariant($"{recorded.Stream.Key}/{delayed.Round}/{recorded.Version}");
            return [new(again, recorded.Time + Pause, new(recorded.Stream, new ElectionCommand.Close(delayed.Round)))];
        }

        if (recorded.Event is not ElectionEvent.Opened { Closes: { } closes, Round: var round })
            return [];
        var key = FormattableString.Invariant($"{recorded.Stream.Key}/{round}");
        Deadline<ElectionCommand> close = new(key, closes, new(recorded.Stream, new ElectionCommand.Close(round)));
        Deadline<ElectionCommand> remind = new($"{key}/remind", closes - Day, new(recorded.Stream, new ElectionCommand.Remind(round)));
        return closes - recorded.Time > 2 * Day ? [remind, close] : [close];
    }
}
