using CalCities.Collab.Demo.Actors;
using CalCities.Collab.Hearings;
using CalCities.Collab.Hearings.Watching;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Sessions;
using CalCities.Collab.Threads;
using CalCities.Collab.Threads.Posts;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Demo.FirstPage;

/// <summary>What one tile shows. Equal ones aren't sent again.</summary>
/// <param name="Marks">A letter for each voter: y, n, a for an abstention, or w while waiting.</param>
public sealed record Tile(string Id, string Job, string Title, bool IsLive, string Score = "", string Meaning = "", string Marks = "")
{
    public StanceTally? Stances { get; init; }

    public (string By, string Words)? Post { get; init; }
}

/// <summary>Reads the debate, the vote and the hearing that are under way. Being asked keeps the actors going.</summary>
internal sealed class DemoTiles(
    LiveTopics topics, HearingBackgrounds backgrounds, IGrainFactory grains, TimeProvider clock, IServiceProvider services)
{
    public async Task<Tile[]> Read(CancellationToken cancel)
    {
        var (audience, now) = (services.GetService<DemoAudience>(), clock.GetUtcNow());
        audience?.FrontSeen = now;
        var staff = await Presence.ProfileOf(grains, Cast.Staff) is { } profile ? new Viewer(Cast.Staff, profile) : null;
        var meeting = audience?.Meeting is { } live ? (await topics.Read(live, staff, cancel)).View : null;
        return [OfDebate((await topics.Read(Story.Debate, staff, cancel)).View), OfVote(meeting), await OfHearing()];

        async Task<Tile> OfHearing()
        {
            var tile = new Tile("hearing", "Hearing", "The next hearing is about to begin", IsLive: false);
            if (audience?.Hearing is not { } id || (await topics.Read(id, staff, cancel)).View is not { } view)
                return tile;
            var background = await backgrounds.Of(id, view, now);
            var watched = WatchedHearing.Of(view, background, now);
            if (watched.Featured is not { Heard: var bill } featured)
                return tile;
            var marks = string.Concat(ShownRoll.Tiles(bill, id, background)
                .Select(member => member.Ballot switch { Bills.Ballot.Aye => 'y', Bills.Ballot.No => 'n', _ => 'w' }));
            var meaning = OpenRoll.Of(bill) is { } roll ? ShownRoll.Prospect(roll, background.Members) : HearingWords.LastOf(bill);
            return new(tile.Id, tile.Job, $"{bill.Number} in {id.House} {view.Committee}", watched.IsLive, ScoreOf(marks),
                Sentences(meaning, featured.Position?.InWords()), marks);
        }
    }

    internal static string Sentences(params string?[] parts) =>
        string.Join(' ', parts.Where(part => !string.IsNullOrEmpty(part)).Select(part => $"{part!.TrimEnd('.')}."));

    private static Tile OfDebate(ThreadView? view) => new("debate", "Debate", view?.Head?.Title ?? "", IsLive: view is not null)
    {
        Stances = view is null ? null : StanceTally.Of(view),
        Post = view?.Posts.LastOrDefault(post => PostPreview.Of(post) is not null) is { } last
            ? (last.By.DisplayName, PostPreview.Of(last)!)
            : null,
    };

    private static Tile OfVote(MeetingView? view)
    {
        if (view is not { Session: { } session, Plan: { } plan } || plan.Find(session.Item ?? 0) is not { } item)
            return new("vote", "Vote", "The committee is about to meet", IsLive: false);
        var decided = session.Top is null ? session.Results.LastOrDefault() : null;
        var ballots = (session.Vote ?? decided?.Vote)?.Ballots;
        var marks = string.Concat(session.Taking.Select(seat => ballots?.TryGetValue(seat.Holder.Value, out var choice) is true
            ? choice switch { Choice.Yes => 'y', Choice.No => 'n', _ => 'a' }
            : 'w'));
        var meaning = decided is not null ? (decided.IsAdopted ? "The motion carried." : "The motion failed.")
            : session.Vote is null ? "A motion is on the floor."
            : $"{marks.Count(mark => mark == 'w')} still to vote.";
        var moved = (session.Top ?? decided?.Motion)?.Words.Position is { } position ? $"{MotionText.Of(position)} " : "";
        return new("vote", "Vote", moved + item.Text.Title, session.Vote is not null, ScoreOf(marks), meaning, marks);
    }

    private static string ScoreOf(string marks) => HearingWords.Tally(marks.Count(mark => mark == 'y'), marks.Count(mark => mark == 'n'));
}
