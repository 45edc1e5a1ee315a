using CalCities.Collab.BillNumbers;
using CalCities.Collab.Conferences;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Simulation;

/// <summary>Where a body has an item before it: on the agenda of a meeting that hasn't ended or, without one, on its docket.</summary>
public sealed record Whereabouts(GroupId Body, MeetingId? Meeting, ItemText Item)
{
    public override string ToString() => Meeting?.Value ?? $"the docket of {Body}";
}

/// <summary>Whether every unfinished piece of business is in exactly one place, and nothing that is finished waits anywhere.</summary>
public static class BusinessChecks
{
    public static IEnumerable<Fault> Of(League league)
    {
        var places = Places(league).ToList();
        return
        [
            .. league.Model.Written.SelectMany(topic => Written(league, topic.Key, topic.Value, places)),
            .. league.Subjects.SelectMany(bill => Recommendations(league, bill, places)),
            .. league.Model.Sent.SelectMany(sent => Proposed(league, sent, places)),
            .. league.Conference.Resolutions.SelectMany(resolution => Resolution(league, resolution, places)),
            .. league.Conference.Resolutions.SelectMany(resolution => Decided(league, resolution, places)),
        ];
    }

    public static IEnumerable<Whereabouts> Places(League league) =>
    [
        .. from body in League.Bodies from entry in league.Docket(body).Waiting select new Whereabouts(body, null, entry.Item),
        .. from meeting in league.Meetings
           from item in league.Business(meeting)
           select new Whereabouts(meeting.Plan!.Group, meeting.Meeting, item.Text),
    ];

    private static IEnumerable<Fault> Once(string what, string name, bool isOwed, List<Whereabouts> places)
    {
        if (places.Count > 1)
            yield return new($"{what} is in two places", $"{name} is on {string.Join(" and ", places)}.");
        if (places.Count == 0 && isOwed)
            yield return new($"{what} is lost", $"{name} is on no agenda and no docket.");
    }

    /// <summary>The league's position on a bill settles the other items on it.</summary>
    private static bool HasPosition(League league, BillId? bill) =>
        bill is { } known && league.Model.Positions(known).Any(one => league.PowerOf(one.Vote.Body) == GroupPower.Decides);

    private static IEnumerable<Fault> Written(League league, string title, BillId? bill, List<Whereabouts> all)
    {
        var votes = league.Model.Standing.Where(vote => vote.Matters.Any(matter => matter.Item.Text.Title == title)).ToList();
        var (places, isDecided) = (all.FindAll(place => place.Item.Title == title), votes.Exists(vote => vote.Settles));
        if (isDecided && places.Count > 0)
            return [new("A decided item still waits", $"{title} is on {places[0]}.")];
        var wasPutOff = league.Model.PutOff.Contains(title) || votes.Exists(vote => vote.SendsOn);
        return Once("An item that was put off", title, wasPutOff && !isDecided && !HasPosition(league, bill), places);
    }

    private static IEnumerable<Fault> Recommendations(League league, BillId bill, List<Whereabouts> all)
    {
        var model = league.Model;
        foreach (var committee in new[] { League.Eq, League.Housing })
        {
            var title = $"{League.NumberOf(bill)}: recommendation of {League.NameOf(committee)}";
            var places = all.FindAll(place => place.Body == GroupId.Board && place.Item.Title == title && place.Item.Recommends != null);
            var (vote, words) = model.Positions(bill).LastOrDefault(one => one.Vote.Body == committee);
            if (places.Exists(place => place.Item.Recommends != words))
                yield return new("The Board is given a recommendation that doesn’t stand", $"{title} is on {places[0]}.");
            var hasDecided = vote is not null && model.Positions(bill).Any(later =>
                later.Vote.Body == GroupId.Board && model.IsAfter(later.Vote, vote) && later.Vote.Meeting != league.Sitting?.Meeting);
            if (hasDecided && places.Count > 0 && league.Sitting?.Plan!.Group != committee)
                yield return new("A recommendation waits although the Board has decided", $"{title} is on {places[0]}.");
            var isAnswered = vote is null || league.Sitting?.Plan!.Group == committee || model.Standing.Any(later =>
                league.PowerOf(later.Body) == GroupPower.Decides && model.IsAfter(later, vote)
                && later.Matters.Any(matter => matter.Bill == bill)
                && (later.Decides || later is { SendsOn: true, Motion.To.Meeting: null }));
            foreach (var fault in Once("A recommendation", title, !isAnswered, places))
                yield return fault;
        }
    }

    private static IEnumerable<Fault> Proposed(League league, SentMotion sent, List<Whereabouts> all)
    {
        var places = all.FindAll(place => place.Item.Motions().Any(motion => motion.Thread == sent.Thread));
        var since = league.Model.Votes.Skip(sent.VotesBefore).Where(vote => vote.Body == sent.Body && league.Model.Stands(vote)).ToList();
        var decided = league.Model.Settling(sent);
        if (decided is not null && decided.Meeting != league.Sitting?.Meeting && places.Count > 0)
            return [new("A proposed motion waits although it was decided", $"After {decided}, {sent.Thread} is on {places[0]}.")];
        var wasTakenUp = since.Exists(vote => (vote.Decides || vote is { SendsOn: true, Motion.To.Meeting: null })
            && vote.Matters.Any(matter => matter.Item.Text.Motions().Any(motion => motion.Thread == sent.Thread)));
        return Once("A proposed motion", sent.Thread.Value, decided is null && !wasTakenUp, places);
    }

    private static IEnumerable<Fault> Decided(League league, ConferenceResolution resolution, List<Whereabouts> all) =>
        from place in all
        where league.Sitting is null && place.Item.Resolution?.Number == resolution.Number
        where ResolutionRoute.Of(league.Conference, resolution).Stage is ResolutionStage.Adopted or ResolutionStage.Rejected
        select new Fault("A resolution waits although the Assembly has decided", $"{resolution.Name} is on {place}.");

    /// <summary>A resolution is before each body that its page names as next.</summary>
    private static IEnumerable<Fault> Resolution(League league, ConferenceResolution resolution, List<Whereabouts> all) =>
        from next in ResolutionRoute.Of(league.Conference, resolution).Next
        let places = all.FindAll(place => place.Body == next.Group && place.Item.Resolution?.Number == resolution.Number)
        from fault in Once("A resolution", $"{resolution.Name}, which waits for {next.Name},", league.Sitting is null, places)
        select fault;
}
