using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Conferences;

/// <summary>After every change, resolutions go to the bodies that their routes name, and leave the others.</summary>
internal static class PlacementRules
{
    public static Decision<ConferenceEvent> WithPlacements(Conference state, ImmutableArray<ConferenceEvent> happened,
        DecisionContext context)
    {
        var after = happened.Aggregate(state,
            (now, next) => Conference.Fold(now, new(context.To, 0, 0, default, 0, new ActorName(null, null), context.Time, next)));
        var id = new ConferenceId(context.To.Key);
        var referred = after.Resolutions.SelectMany(one => ByReferral(id, state, after, one));
        var changed = after.Resolutions.SelectMany(one => Changed(id, after, one));
        return Decision<ConferenceEvent>.Accept([.. happened, .. referred, .. changed]);
    }

    /// <summary>A meeting that ended without acting can hand it to its docket after the Assembly has decided.</summary>
    public static Decision<ConferenceEvent> Recheck(Conference state, ConferenceCommand.Recheck c, Actor actor)
    {
        if (ConferenceRights.Record.Validate(Relations.Of(actor)) is { } refusal)
            return refusal;
        if (state.Find(c.Number) is not { } resolution)
            return ConferenceRefusals.NoSuchResolution;
        return ResolutionRoute.Of(state, resolution).Stage is ResolutionStage.Adopted or ResolutionStage.Rejected
            ? new ConferenceEvent.Recalled(c.Number, c.Body, null, Listed(resolution))
            : ConferenceDecider.Unchanged;
    }

    public static Decision<ConferenceEvent> NoteMeeting(Conference state, MeetingId meeting, Actor actor)
    {
        if (ConferenceRights.Record.Validate(Relations.Of(actor)) is { } refusal)
            return refusal;
        if (state.Plan is not { } plan)
            return ConferenceRefusals.NoSuchConference;
        return meeting == plan.CommitteeMeeting || meeting == plan.AssemblyMeeting || state.Meetings.Contains(meeting)
            ? ConferenceDecider.Unchanged
            : new ConferenceEvent.MeetingNoted(meeting);
    }

    /// <summary>
    /// A body that has it only by another's referral loses it when that one is left out, or when the Assembly acts first. It gets it back
    /// if the Assembly's vote is undone.
    /// </summary>
    private static IEnumerable<ConferenceEvent> ByReferral(ConferenceId id, Conference before, Conference after, ConferenceResolution now)
    {
        if (before.Find(now.Number) is not { } was)
            return [];
        var (old, route) = (ResolutionRoute.Of(before, was), ResolutionRoute.Of(after, now));
        if (now.Referrals.Count > was.Referrals.Count || (now.HasAssemblyActed && !was.HasAssemblyActed))
        {
            return from body in Bodies(old).Except(Bodies(route)).Except(was.Placements.Select(place => place.Body))
                   where body != GroupId.Assembly
                   select new ConferenceEvent.Recalled(now.Number, body, null, Listed(now));
        }

        return from body in Bodies(route).Except(route.Placements.Select(place => place.Body))
               where was.HasAssemblyActed && !now.HasAssemblyActed
               let referral = now.Actions.FindLast(action => action.ReferredTo?.Group == body)
               let carried = referral is { IsReferredAsAmended: true } ? referral.Changes : route.Changes
               select Place(id, after, now, new(body, null, carried, now.Draft.AmendsBylaws ? after.Plan!.BylawsShare : null));
    }

    private static IEnumerable<GroupId> Bodies(ResolutionRoute route) => route.Next.Select(body => body.Group);

    private static ConferenceEvent.Placed Place(ConferenceId id, Conference conference, ConferenceResolution resolution, Placement place)
    {
        var mayDisqualify = resolution.Draft.IsPetition && place.Body == conference.Plan!.Committee;
        var text = new ResolutionText(id, resolution.Number, resolution.Draft.Text, place.Carried, place.BylawsShare, mayDisqualify);
        var from = resolution.Placements.Find(before => before.Body == place.Body && before.Meeting != place.Meeting)?.Meeting;
        return new(resolution.Number, place, Listed(resolution) with { Resolution = text }, from);
    }

    private static ItemText Listed(ConferenceResolution resolution) => new(ItemKind.Action, resolution.Heading, null, null, []);

    /// <summary>A body that has acted is left alone.</summary>
    private static IEnumerable<ConferenceEvent> Changed(ConferenceId id, Conference conference, ConferenceResolution resolution)
    {
        var (route, sent) = (ResolutionRoute.Of(conference, resolution), resolution.Placements);
        var wanted = route.Placements.Select(place => place.Body).Concat(resolution.HasAssemblyActed ? [] : Bodies(route)).ToHashSet();
        foreach (var gone in sent.Where(place => IsToAct(place) && !wanted.Contains(place.Body)))
            yield return new ConferenceEvent.Recalled(resolution.Number, gone.Body, gone.Meeting, Listed(resolution));
        foreach (var place in route.Placements.Except(sent).Where(IsToAct))
            yield return Place(id, conference, resolution, place);

        bool IsToAct(Placement place) => !resolution.Actions.Exists(action => action.Body.Group == place.Body);
    }
}
