using System.Globalization;
using CalCities.Collab.Conferences;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing.Debates;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Preparing.Agenda;

/// <summary>
/// What an agenda must say about the earlier results that an item rests on: that one came from paper, replaced a void one, or is disputed.
/// The public reads these too, so they name nobody.
/// </summary>
internal sealed class ResultNotes(Func<MeetingId, Task<MeetingView?>> meetingOf, Func<ConferenceId, Task<Conference?>> conferenceOf)
{
    /// <summary>The notes of each item of an agenda, by its number in the plan.</summary>
    public static async Task<ILookup<int, string>> Read(LiveTopics topics, IEnumerable<AgendaItem> items, CancellationToken cancel)
    {
        var reading = new DebateReading(topics, cancel);
        var notes = new ResultNotes(async id => await reading.Meeting(id), async id => await topics.ReadAs(id, who: null, cancel));
        List<(int Item, string Note)> all = [];
        foreach (var item in items)
            all.AddRange((await notes.Of(item.Source, item.Text)).Select(note => (item.Item, note)));
        return all.ToLookup(one => one.Item, one => one.Note);
    }

    public static bool MayHaveAny(string? source, ItemText text) =>
        text.Recommends?.Approves is not null || text.Resolution is not null || Origin(source) is not null;

    public async Task<ImmutableArray<string>> Of(string? source, ItemText text)
    {
        List<string> notes = [];
        if (text.Recommends?.Approves is { } held && await meetingOf(held) is { } minutes && Waiting(minutes).Any())
            notes.Add("A member disputes an entry in these minutes. No officer has answered.");
        if (Origin(source) is var (meeting, motion, item) && await meetingOf(meeting) is { } view)
            notes.AddRange(OfVotes(view, done => motion is null ? done.Motion.IsOn(item) : done.Motion.Motion == motion));
        if (text.Resolution is { } resolution)
            notes.AddRange(await OfResolution(resolution));
        return [.. notes.Distinct(StringComparer.Ordinal)];
    }

    private async Task<IEnumerable<string>> OfResolution(ResolutionText text)
    {
        var actions = (await conferenceOf(text.Conference))?.Resolutions.Find(one => one.Number == text.Number)?.Actions ?? [];
        List<string> notes = [];
        foreach (var action in actions.Where(action => action.Body.Group != Groups.GroupId.Assembly))
        {
            if (await meetingOf(action.Meeting) is { Plan: { } plan } view)
                notes.AddRange(OfVotes(view, done => done.Motion.Items.Any(item => IsSame(plan.Find(item)?.Text.Resolution))));
        }

        return notes;

        bool IsSame(ResolutionText? other) => (other?.Conference, other?.Number) == (text.Conference, text.Number);
    }

    private static IEnumerable<string> OfVotes(MeetingView view, Func<VoteDone, bool> isAboutIt)
    {
        var votes = (view.Session?.Results ?? []).Where(done => done.Stands && isAboutIt(done)).ToList();
        if (votes.Exists(done => done.IsFromPaper))
            yield return $"The vote in {view.Plan!.GroupName} was {DecisionWords.FromPaper}.";
        if (view.Session?.Results.Any(earlier => votes.Exists(done => Replaces(view.Session, done, earlier))) == true)
            yield return $"An earlier result on this in {view.Plan!.GroupName} was voided, and this one replaced it.";
        if (Waiting(view).Any(dispute => votes.Exists(dispute.BearsOn)))
            yield return $"A member disputes an entry that the vote in {view.Plan!.GroupName} rests on. No officer has answered.";
        else if (view.Disputes.Exists(raised => votes.Exists(raised.Dispute.BearsOn)))
            yield return $"A member disputed an entry that the vote in {view.Plan!.GroupName} rests on. The entry stands.";
    }

    /// <summary>A vote that was voided before its close had no result.</summary>
    private static bool Replaces(Session session, VoteDone done, VoteDone earlier) =>
        earlier is { Voided: not null, Why.IsDecided: true } && earlier.Vote.Vote < done.Vote.Vote
        && Parliamentarian.Disposes(session, earlier.Motion.Kind) && earlier.Motion.Items.Any(done.Motion.IsOn);

    private static IEnumerable<Dispute> Waiting(MeetingView view) =>
        view.Disputes.Where(raised => raised.Declined is null && !view.Plan!.Minutes.AreFinal).Select(raised => raised.Dispute);

    /// <summary>A referral names its item. A recommendation, on a bill or on the policy book, names its motion too.</summary>
    private static (MeetingId Meeting, int? Motion, int Item)? Origin(string? source) => source?.Split(':') switch
    {
        ["referred", var meeting, var item] => (new(meeting), null, Number(item)),
        [_, _, var meeting, var motion, var item] => (new(meeting), Number(motion), Number(item)),
        _ => null,
    };

    private static int Number(string digits) => int.TryParse(digits, CultureInfo.InvariantCulture, out var number) ? number : 0;
}
