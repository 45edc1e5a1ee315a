using CalCities.Collab.BillNumbers;
using CalCities.Collab.Cities;
using CalCities.Collab.Inbox;
using CalCities.Collab.Legislators;
using CalCities.Collab.Live;

namespace CalCities.Collab.Hearings.ResultNews;

/// <summary>How the legislators of a reader's city voted.</summary>
public static class OwnLegislators
{
    public static LegislatorId? WhoCast(this Legislature legislature, MemberVote vote, HearingId hearing, BillId bill) =>
        vote.Legislator ?? legislature.Named(bill.Number!.Years, District.ChamberOf(hearing.Committee), vote.Name, hearing.Day)?.Id;

    /// <summary>"Your Senator Scott Wiener voted no." Empty unless the notice is the latest on a result that has names.</summary>
    public static async Task<string> InNotice(InboxRow row, Viewer reader, LiveTopics topics, CancellationToken cancel)
    {
        if (ResultNotices.BillOf(row.Notice) is not { } bill || reader.Profile.Home is not { } city)
            return "";
        var hearing = new HearingId(row.Notice.Subject.Key);
        if ((await topics.Read(hearing, reader, cancel)).View?.Find(bill)?.LatestNews is not { Outcome: { } outcome } told)
            return "";
        return told.Version == row.Version ? InWords(outcome, hearing, bill, city, await topics.Legislature(cancel)) : "";
    }

    public static string InWords(HearingOutcome outcome, HearingId hearing, BillId bill, CityId city, Legislature legislature) =>
        string.Join(' ', from person in legislature.Representing(city)
                         join vote in outcome.Votes on (LegislatorId?)person.Id equals legislature.WhoCast(vote, hearing, bill)
                         select $"Your {person.TitledName} {vote.Ballot.AsVerb()}.");
}
