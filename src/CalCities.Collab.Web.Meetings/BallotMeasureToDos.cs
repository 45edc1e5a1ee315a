using CalCities.Collab.Design.Seats;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Positions;
using CalCities.Collab.ToDos;

namespace CalCities.Collab.Meetings;

/// <summary>Shows staff the positions on ballot measures that stand without the majority for them.</summary>
internal sealed class BallotMeasureToDos(PositionQueries positions) : IToDoSource
{
    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        if (!PositionRights.MayAdvise(viewer.Profile))
            yield break;
        var bills = await page.List(PositionQueries.TopicOfBallotMeasures, "all", positions.OnBallotMeasures, static (_, all) => all);
        foreach (var bill in bills ?? [])
        {
            if (await page.View(PositionId.Of(bill)) is not { InForce: { } word, BeforeVoters: not "", PassedTo: null } view
                || await Shortfall(page, word) is not { } shortfall)
                continue;
            yield return new(FormattableString.Invariant($"ballot-measure/{bill}/{word.Said}"),
                $"The position on {view.Number} didn’t get the required vote", $"{shortfall} It stands until the Board decides again.",
                "See the position", $"/bills/{bill}?tab=positions")
            {
                Bill = bill,
            };
        }
    }

    private static async Task<string?> Shortfall(IWatching page, PositionEntry word)
    {
        if (word.By is not { } by)
            return word.RestsOnPolicy() ? "Staff took the position alone." : null;
        if (word.IsEntered || (await page.View(by.Meeting))?.Session is not { } session
            || session.Votes.ResultOf(by.Vote) is not { Why: { } whole } done)
            return null;
        var why = done.Apart.FirstOrDefault(apart => apart.Item == by.Item)?.Why ?? whole;
        var needed = session.BallotMeasureThreshold ?? ((await page.View(by.Group))?.Rules ?? session.Rules).ForBallotMeasures();
        if (!BallotMeasureRule.FellShort(why, needed))
            return null;
        return $"It was adopted {(why.IsByVoice ? "by voice" : Score.Of(why).Brief)}, and needs {needed.Words}.";
    }
}
