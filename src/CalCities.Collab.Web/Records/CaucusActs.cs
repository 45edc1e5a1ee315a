using CalCities.Collab.Conversations;
using CalCities.Collab.Dockets;
using CalCities.Collab.Elections;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Referrals;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Records;

/// <summary>
/// Tells what was done in or for a caucus. Any of it shows who belongs, also a post that all members can read, so a city's own copy of
/// its record has none.
/// </summary>
internal sealed class CaucusActs(ImmutableHashSet<GroupId> caucuses)
{
    /// <summary>Those that have ended count too.</summary>
    public static async Task<CaucusActs> Read(GroupQueries groups) =>
        new([.. from row in await groups.All(withEnded: true) where row.Kind == GroupKind.Caucus select row.Group]);

    public bool IsCaucus(GroupId? group) => group is { } id && caucuses.Contains(id);

    /// <summary>An act for a caucus in a stream that isn't the caucus's own.</summary>
    public bool Includes(object happened) => happened switch
    {
        GroupEvent.Appointed e => IsCaucus(e.Appointer.Group),
        GroupEvent.NextAppointed e => IsCaucus(e.Appointer.Group),
        ReferralEvent.ViewSent e => IsCaucus(e.Group),
        ReferralEvent.ViewWithdrawn e => IsCaucus(e.Group),
        _ => false,
    };

    /// <summary>Whether a whole stream is a caucus's. A thread is if it ever was, since its heading names each of its groups.</summary>
    public async Task<bool> Includes(StreamId stream, RecordQueries records, long head, CancellationToken cancel)
    {
        // The subject of a council's conversation is a bill, or a thread that is about none.
        if (ConversationId.Read(stream) is var (_, subject))
            return await Includes(new ThreadId(subject).Stream, records, head, cancel);
        var named = new GroupId(stream.Key);
        if (stream == named.Stream || stream == DocketId.Of(named).Stream)
            return IsCaucus(named);
        await foreach (var kept in records.Events(stream, head, cancel))
        {
            if (IsCaucus(OwnerIn(kept.Recorded.Event)))
                return true;

            // Only a thread can change its group.
            if (kept.Recorded.Event is not ThreadEvent)
                return false;
        }

        return false;
    }

    private static GroupId? OwnerIn(object happened) => happened switch
    {
        ThreadEvent.Opened e => e.Group,
        ThreadEvent.Moved e => e.Group,
        MeetingEvent.Scheduled e => e.Group,
        ElectionEvent.Planned e => e.Plan.Group,
        _ => null,
    };
}
