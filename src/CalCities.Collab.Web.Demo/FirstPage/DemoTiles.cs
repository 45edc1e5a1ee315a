using CalCities.Collab.Demo.Actors;
using CalCities.Collab.Design.Seats;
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
public sealed record Tile(string Id, string Job, string Title, bool IsLive, string Meaning = "")
{
    public StanceTally? Stances { get; init; }

    public Score? Score { get; init; }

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
            var roll = OpenRoll.Of(bill);
            var meaning = roll is null ? HearingWords.LastOf(bill) : ShownRoll.Prospect(roll, background.Members);
            var title = $"{bill.Number} in {id.House} {view.Committee}";
            return new(tile.Id, tile.Job, title, watched.IsLive, Sentences(meaning, featured.Position?.InWords()))
            {
                Score = roll is null
                    ? ShownRoll.ScoreWithoutOpenRoll(featured, watched, background.Members)
                    : ShownRoll.ScoreOf(roll, background.Members, featured.Position?.AsksForAye()),
            };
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
        var meaning = decided switch
        {
            { IsAdopted: true } => "The motion carried.",
            not null => "The motion failed.",
            null => session.Vote is null ? "A motion is on the floor." : "The vote is open.",
        };
        var moved = (session.Top ?? decided?.Motion)?.Words.Position is { } position ? $"{MotionText.Of(position)} " : "";
        return new("vote", "Vote", moved + item.Text.Title, session.Vote is not null, meaning) { Score = ScoreOf(view, decided) };
    }

    private static Score? ScoreOf(MeetingView view, VoteDone? decided)
    {
        if (view.Session!.Vote is not null)
            return SharedTally.Of(view).Score;
        return decided is null ? new Score(0, 0) { Awaited = view.Session.Attending } : ResultWords.ScoreOf(decided);
    }
}
