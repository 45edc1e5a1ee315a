using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Preparing.Debates;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Preparing.Packets;

/// <summary>
/// What a committee did with a bill on the Board's agenda, for members. Meeting is null where staff entered the decision; Files are the
/// staff reports that the committee had.
/// </summary>
public sealed record CommitteeReport(
    BillId Bill, GroupId Group, string GroupName, string Action, string Tally, MeetingId? Meeting, ImmutableArray<ItemFile> Files)
{
    /// <summary>Empty for any agenda but the Board's.</summary>
    internal static async Task<ImmutableArray<CommitteeReport>> Read(DebateReading reading, MeetingPlan? plan)
    {
        if (plan?.Group != GroupId.Board)
            return [];
        List<CommitteeReport> reports = [];
        foreach (var bill in plan.Items.Select(item => item.Text.Bill).OfType<BillId>().Distinct())
        {
            foreach (var word in (await reading.Position(bill)).OfCommittees)
                reports.Add(Of(bill, word, word.IsEntered ? null : await reading.Meeting(word.By!.Meeting)));
        }

        return [.. reports];
    }

    private static CommitteeReport Of(BillId bill, PositionEntry word, MeetingView? held)
    {
        var (by, asked) = (word.By!, word.Words.InWords().TrimEnd('.'));
        var action = word.Standing switch
        {
            ResolutionStatus.Adopted => $"{by.Name} recommended “{asked}” on {California.Date(word.At)}.",
            ResolutionStatus.Rejected => $"{by.Name} voted down a motion to recommend “{asked}” on {California.Date(word.At)}.",
            _ => $"{by.Name} is reconsidering its vote on “{asked}”.",
        };
        var files = held?.Plan?.Find(by.Item)?.Text.AllFiles() ?? [];
        return new(bill, by.Group, by.Name, action, TallyOf(by, held?.Session), held?.Meeting, [.. files.Where(file => file.IsReport)]);
    }

    /// <summary>An item of a consent calendar can have a count of its own.</summary>
    private static string TallyOf(BodyMotion by, Session? session)
    {
        var done = session?.Results.LastOrDefault(vote => vote is { Voided: null, Why.IsDecided: true } && vote.Motion.Motion == by.Motion);
        if (done is null)
            return "The hub has no tally of that vote.";
        var why = done.Apart.FirstOrDefault(apart => apart.Item == by.Item)?.Why ?? done.Why!;
        return session!.Wording().Why(why)[0] + (done.Motion.Covers.IsEmpty ? "" : " It was on the consent calendar.")
            + (done.IsFromPaper ? $" It was {Voting.DecisionWords.FromPaper}." : "");
    }
}
