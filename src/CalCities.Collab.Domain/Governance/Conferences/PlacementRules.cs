using System.Collections.Immutable;
using CalCities.Collab.Kernel;
using CalCities.Collab.Meetings;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Conferences;

/// <summary>After every change, resolutions go to the bodies that their routes name, and leave the others.</summary>
internal static class PlacementRules
{
    public static Decision<ConferenceEvent> WithPlacements(Conference state, ImmutableArray<ConferenceEvent> happened, Circumstances given)
    {
        var after = happened.Aggregate(state,
            (now, next) => Conference.Fold(now, new(given.To, 0, 0, default, 0, new ActorName(null, null), given.Time, next)));
        var id = new ConferenceId(given.To.Key);
        var cutOff = happened.OfType<ConferenceEvent.Referred>().SelectMany(referred => CutOff(state, after, referred.Number));
        return Decision<ConferenceEvent>.Accept([.. happened, .. cutOff, .. after.Resolutions.SelectMany(one => Changed(id, after, one))]);
    }

    /// <summary>It leaves the bodies that had it only by the referral of a committee that is now left out.</summary>
    private static IEnumerable<ConferenceEvent> CutOff(Conference before, Conference after, int number)
    {
        var resolution = before.Find(number)!;
        var gone = ResolutionRoute.Of(before, resolution).Next.Select(body => body.Group)
            .Except(ResolutionRoute.Of(after, after.Find(number)!).Next.Select(body => body.Group))
            .Except(resolution.Placements.Select(place => place.Body));
        return gone.Select(body => new ConferenceEvent.Recalled(number, body, null, Listed(resolution)));
    }

    private static ItemText Listed(ConferenceResolution resolution) => new(ItemKind.Action, resolution.Heading, null, null, []);

    /// <summary>A body that has acted is left alone.</summary>
    private static IEnumerable<ConferenceEvent> Changed(ConferenceId id, Conference conference, ConferenceResolution resolution)
    {
        var (wanted, sent) = (ResolutionRoute.Of(conference, resolution).Placements, resolution.Placements);
        var listed = Listed(resolution);
        foreach (var gone in sent.Where(place => IsToAct(place) && wanted.All(other => other.Body != place.Body)))
            yield return new ConferenceEvent.Recalled(resolution.Number, gone.Body, gone.Meeting, listed);
        foreach (var place in wanted.Except(sent).Where(IsToAct))
        {
            var mayDisqualify = resolution.Draft.IsPetition && place.Body == conference.Plan!.Committee;
            var text = new ResolutionText(id, resolution.Number, resolution.Draft.Text, place.Carried, place.BylawsShare, mayDisqualify);
            var from = sent.Find(before => before.Body == place.Body && before.Meeting != place.Meeting)?.Meeting;
            yield return new ConferenceEvent.Placed(resolution.Number, place, listed with { Resolution = text }, from);
        }

        bool IsToAct(Placement place) => !resolution.Actions.Exists(action => action.Body.Group == place.Body);
    }
}
