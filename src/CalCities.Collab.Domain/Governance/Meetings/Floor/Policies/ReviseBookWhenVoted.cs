using CalCities.Collab.Groups;
using CalCities.Collab.Library;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>The policy book follows the votes of a body that decides.</summary>
public sealed class ReviseBookWhenVoted : IPolicy<MeetingEvent, DocumentCommand>
{
    public static string Name => "revise-book-when-voted";

    public static ImmutableArray<PolicyCommand<DocumentCommand>> When(Recorded<MeetingEvent> recorded)
    {
        if (recorded.Event is not MeetingEvent.PolicyDecided { Power: GroupPower.Decides, Words.Policy: { } change } e)
            return [];
        var vote = new PolicyVote(new(recorded.Stream.Key), e.Motion, e.Item, e.GroupName, e.Count, e.At, change, e.Words.Text, e.From);
        return [new(change.Book.Stream, new DocumentCommand.RecordVote(vote with { IsFromPaper = e.IsFromPaper }, e.Stands))];
    }
}
