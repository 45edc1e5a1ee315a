using CalCities.Collab.Meetings;

namespace CalCities.Collab.Conferences;

/// <summary>A conference, for deciding and for pages. Its plan is null until it is planned.</summary>
public sealed record Conference(
    ConferencePlan? Plan, string CommitteeName, string AssemblyName, ImmutableList<ConferenceResolution> Resolutions)
    : IView<Conference, ConferenceEvent>
{
    /// <summary>A withdrawal asks each of them what is on its floor, along with the conference's own two.</summary>
    public const int MaxMeetings = ICommand.MaxNeeds - 2;

    /// <summary>The latest meetings that got one of its resolutions on their agendas.</summary>
    public ImmutableArray<MeetingId> Meetings { get; init; } = [];

    public static Conference Unplanned { get; } = new(null, "", "", []);

    public static Conference Blank(StreamId stream) => Unplanned;

    public ConferenceResolution? Find(int number) => Resolutions.Find(resolution => resolution.Number == number);

    public static Conference Fold(Conference view, Recorded<ConferenceEvent> recorded)
    {
        var (time, member) = (recorded.Time, recorded.Actor.Member ?? default);
        return recorded.Event switch
        {
            ConferenceEvent.Planned e => view with { Plan = e.Plan, CommitteeName = e.CommitteeName, AssemblyName = e.AssemblyName },
            ConferenceEvent.DeadlinesMoved e => view with { Plan = e.Plan },
            ConferenceEvent.Proposed e => view with { Resolutions = view.Resolutions.Add(new(e.Number, 1, e.Draft, e.Sponsor, member)) },
            ConferenceEvent.Reworded e => view.With(e.Number,
                one => one with { Version = one.Version + 1, Draft = e.Draft, Signatures = [], Submitted = null }),
            ConferenceEvent.Signed e => view.With(e.Number,
                one => one with { Signatures = one.Signatures.Add(new(e.City, e.CityName, member, e.By.Duty == Duty.Staff)) }),
            ConferenceEvent.SignatureTakenBack e => view.With(e.Number,
                one => one with { Signatures = one.Signatures.RemoveAll(signature => signature.City == e.City) }),
            ConferenceEvent.Submitted e => view.With(e.Number, one => one with { Submitted = time }),
            ConferenceEvent.FellShort e => view.With(e.Number, one => one with { Submitted = null }),
            ConferenceEvent.Referred e => view.With(e.Number, one => one with { Referrals = one.Referrals.Add(new(time, e.Committees)) }),
            ConferenceEvent.Withdrawn e => view.With(e.Number,
                one => one with { Withdrawn = time, IsWithdrawnByStaff = e.By.Duty == Duty.Staff }),
            ConferenceEvent.Restored e => view.With(e.Number, one => one with { Withdrawn = null, IsWithdrawnByStaff = false }),
            ConferenceEvent.Analyzed e => view.With(e.Number, one => one with { Analysis = e.Text }),
            ConferenceEvent.Instructed e => view.With(e.Number, one => one with
            {
                Instructions = e.Text == "" ? one.Instructions.Remove(e.City.Value) : one.Instructions.SetItem(e.City.Value, e.Text),
            }),
            ConferenceEvent.EditionRecorded e => view.With(e.Number, one => one with { Edition = new(e.Document, e.Edition) }),
            ConferenceEvent.ActionRecorded e => view.With(e.Number, one => one with
            {
                Actions = Recorded(one.Actions, e.Action is { IsPutOff: false } ? e : e with { Action = null }),
                PutOff = Recorded(one.PutOff, e.Action is { IsPutOff: true } ? e : e with { Action = null }),
            }),
            ConferenceEvent.Placed e => view.With(e.Number,
                one => one with { Placements = one.Placements.RemoveAll(placed => placed.Body == e.To.Body).Add(e.To) }),
            ConferenceEvent.Recalled e => view.With(e.Number,
                one => one with { Placements = one.Placements.RemoveAll(placed => placed.Body == e.Body) }),
            ConferenceEvent.MeetingNoted e => view with { Meetings = [.. view.Meetings.Add(e.Meeting).TakeLast(MaxMeetings)] },
        };
    }

    /// <summary>A meeting has one action on a resolution. A corrected one keeps its place in the order.</summary>
    private static ImmutableList<BodyAction> Recorded(ImmutableList<BodyAction> actions, ConferenceEvent.ActionRecorded e)
    {
        var place = actions.FindIndex(action => action.Meeting == e.Meeting);
        if (e.Action is null)
            return place < 0 ? actions : actions.RemoveAt(place);
        return place < 0 ? actions.Add(e.Action) : actions.SetItem(place, e.Action);
    }

    private Conference With(int number, Func<ConferenceResolution, ConferenceResolution> change) =>
        this with { Resolutions = Resolutions.SetItem(number - 1, change(Resolutions[number - 1])) };
}
