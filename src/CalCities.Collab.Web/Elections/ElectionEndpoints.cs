using System.Text;
using CalCities.Collab.Live;
using CalCities.Collab.SignIn;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Elections;

internal static class ElectionEndpoints
{
    public static void MapElections(this WebApplication app) => app.MapGet("/elections/{id}/ballots.blt", Ballots);

    /// <summary>In the file, a race's candidates count from 1.</summary>
    public static BltFile FileOf(Election election, VotingRound round, Race race)
    {
        var piles = round.PilesOf(race).Select(pile => pile with { Marks = [.. pile.Marks.Select(Place)] });
        return new($"{election.Plan!.Title}: {election.Plan.Offices[race.Office].Title}", race.Seats,
            [.. race.Candidates.Select(election.NameOf)], [.. race.Candidates.Intersect(round.Withdrawn).Select(Place)], [.. piles]);

        int Place(int nominee) => race.Candidates.IndexOf(nominee) + 1;
    }

    private static async Task<IResult> Ballots(HttpContext http, LiveTopics topics, string id, int round = 1, int office = 0)
    {
        var election = StreamId.TryParse(new ElectionId(id).Stream.ToString(), out var stream)
            ? (await topics.Read<ElectionSight, Election, ElectionEvent>(stream, await http.Viewer(), http.RequestAborted)).View
            : null;
        if (election is not { Plan.Question: null } || election.Rounds.ElementAtOrDefault(round - 1) is not { Piles.IsEmpty: false } closed
            || closed.Races.FirstOrDefault(one => one.Office == office) is not { } race)
            return Results.Text("There are no such ballots, or voting hasn’t closed.", statusCode: StatusCodes.Status404NotFound);
        return Results.File(Encoding.UTF8.GetBytes(FileOf(election, closed, race).Write()), "text/plain; charset=utf-8", "ballots.blt");
    }
}
