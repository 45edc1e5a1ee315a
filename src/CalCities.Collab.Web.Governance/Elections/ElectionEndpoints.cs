using System.Text;
using CalCities.Collab.Hosting;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Live;
using CalCities.Collab.Sessions;
using CalCities.Collab.Settings;
using CalCities.Collab.Shell;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Elections;

internal static class ElectionEndpoints
{
    public static void MapElections(this WebApplication app)
    {
        app.MapGet("/elections/{id}/ballots.blt", Ballots);
        app.MapGet("/elections/{id}/encrypted-ballots", EncryptedBallots);
        app.MapGet("/elections/{id}/election.bel", Archive);
        app.MapGet("/elections/{id}/who-voted.txt", WhoVoted);
    }

    /// <summary>In the file, a race's candidates count from 1.</summary>
    public static BltFile FileOf(Election election, VotingRound round, Race race)
    {
        var piles = round.PilesOf(race).Select(pile => pile with { Marks = [.. pile.Marks.Select(Place)] });
        return new($"{election.Plan!.Title}: {election.OfficeOf(race.Office).Title}", race.Seats,
            [.. race.Candidates.Select(election.NameOf)], [.. race.Candidates.Intersect(round.Withdrawn).Select(Place)], [.. piles]);

        int Place(int nominee) => race.Candidates.IndexOf(nominee) + 1;
    }

    private static async Task<IResult> Ballots(
        HttpContext http, LiveTopics topics, Demonstration demo, string id, int round = 1, int office = 0)
    {
        var election = await Read(http, topics, id);
        if (election is not { Plan.Question: null } || election.Rounds.ElementAtOrDefault(round - 1) is not { Piles.IsEmpty: false } closed
            || closed.Races.FirstOrDefault(one => one.Office == office) is not { } race)
            return new RefusalResult("There are no such ballots, or voting hasn’t closed.", StatusCodes.Status404NotFound);
        var file = FileOf(election, closed, race);
        var text = (file with { Title = demo.Labeled(file.Title) }).Write();
        return Results.File(Encoding.UTF8.GetBytes(text), "text/plain; charset=utf-8", "ballots.blt");
    }

    /// <summary>For an inspector's browser to add up. Nobody gets them from a round that mustn't be counted.</summary>
    private static async Task<IResult> EncryptedBallots(HttpContext http, LiveTopics topics, FileStore files, string id, int round = 1)
    {
        if (await Read(http, topics, id) is not { Plan: { } plan, Current: { } current } || current.Number != round
            || SecretRules.ValidateCounting(plan, current) is not null
            || await http.Viewer() is not { } viewer || !ElectionRights.MayHoldKey(viewer.Member, viewer.Profile, plan))
            return new RefusalResult("Only inspectors get the ballots, when it is time to count.", StatusCodes.Status404NotFound);
        return Results.Json(await SecretBallots.Read(files, current.Secret!.Files, http.RequestAborted));
    }

    private static async Task<IResult> Archive(HttpContext http, LiveTopics topics, FileStore files, string id, int round = 1)
    {
        if (await Read(http, topics, id) is not { } election
            || election.Rounds.ElementAtOrDefault(round - 1) is not { ArchiveHash: { } hash } counted
            || await files.Open(SecretBallots.Archive, hash, http.RequestAborted) is not { } file)
            return NotCounted();
        var name = FormattableString.Invariant($"{id}-round-{counted.Number}.bel");
        return file.AsDownload(http, "application/octet-stream", name);
    }

    private static async Task<IResult> WhoVoted(HttpContext http, LiveTopics topics, string id, int round = 1) =>
        (await Read(http, topics, id))?.Rounds.ElementAtOrDefault(round - 1) is { ArchiveHash: not null, Secret.Voters: var names }
            ? Results.File(Encoding.UTF8.GetBytes(string.Join('\n', names) + "\n"), "text/plain; charset=utf-8", "who-voted.txt")
            : NotCounted();

    private static RefusalResult NotCounted() =>
        new("There is no such secret round, or it isn’t counted yet.", StatusCodes.Status404NotFound);

    private static async Task<Election?> Read(HttpContext http, LiveTopics topics, string id) =>
        (await topics.Read(new ElectionId(id), await http.Viewer(), http.RequestAborted)).View;
}
