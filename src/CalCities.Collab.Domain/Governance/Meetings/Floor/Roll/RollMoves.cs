using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Record;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>Someone who sits or sat in a seat of a meeting: its holder, or an alternate.</summary>
/// <param name="By">Who appointed the seat. In the General Assembly that is the city whose vote it has.</param>
public sealed record Sitter(MemberId Seat, Appointer? By, MemberId Member);

/// <summary>A member left the meeting by her own press, at this line of the journal.</summary>
public sealed record CheckOut(Sitter Who, long Line);

/// <summary>What an election has to know of comings and goings. Lines give their order, since a correction can change a time.</summary>
/// <param name="Line">The line of the latest check-in or check-out.</param>
/// <param name="Alternates">Those who have a seat's vote in its holder's place.</param>
/// <param name="CheckOuts">Of those who haven't been checked in again. Being marked as gone by someone else is none.</param>
public sealed record RollMoves(long Line, ImmutableArray<Sitter> Alternates, ImmutableArray<CheckOut> CheckOuts)
{
    private static readonly Memo<ImmutableSortedDictionary<string, MeetingSeat>, RollMoves> Known = new();

    public static RollMoves None { get; } = new(0, [], []);

    /// <summary>The journal is read again only when the seats have changed, as they do with every step that it looks for.</summary>
    internal static RollMoves In(Meeting meeting) =>
        meeting.ItsSession?.Roll is { Seats.IsEmpty: false } roll ? Known.Get(roll.Seats, _ => Read(roll, meeting.Journal)) : None;

    private static RollMoves Read(Roll roll, Journal journal)
    {
        Dictionary<MemberId, MemberId> alternateIn = [];
        Dictionary<MemberId, CheckOut> checkOuts = [];
        var line = 0L;
        foreach (var step in journal.Steps)
        {
            if (step.Event is MeetingEvent.CheckedIn came)
            {
                line = step.Version;
                checkOuts.Remove(came.Occupant);
                if (came.Occupant == came.Seat)
                    alternateIn.Remove(came.Seat);
                else
                    alternateIn[came.Seat] = came.Occupant;
            }
            else if (step.Event is MeetingEvent.Left went)
            {
                line = step.Version;
                var occupant = alternateIn.GetValueOrDefault(went.Seat, went.Seat);
                if (step.Actor.Member == occupant)
                    checkOuts[occupant] = new(SitterIn(went.Seat, occupant), line);
            }
        }

        var alternates = HandedVote.In(roll).Select(vote => SitterIn(vote.Holder, vote.Alternate));
        return new(line, [.. alternates], [.. checkOuts.Values.OrderBy(one => one.Line)]);

        Sitter SitterIn(MemberId seat, MemberId member) => new(seat, roll.FindEver(seat)?.Seat.By, member);
    }
}
