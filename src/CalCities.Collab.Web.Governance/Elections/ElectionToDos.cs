using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.ToDos;

namespace CalCities.Collab.Elections;

/// <summary>A nomination to answer, a ballot to cast, a count to open, and a result to declare.</summary>
internal sealed class ElectionToDos(ElectionQueries elections, TimeProvider clock) : IToDoSource
{
    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        var list = await page.List(ElectionQueries.TopicOfAll, "unfinished", elections.Unfinished, static (_, all) => all);
        foreach (var row in list?.Rows ?? [])
        {
            // Inspectors need no seat, so everyone looks at a round that has closed.
            var mayTakePart = viewer.Profile.RoleIn(row.Group) is not null || viewer.Profile.Duty is not Duty.None;
            if (!mayTakePart && row.Stage != ElectionStage.Counted)
                continue;
            if (await page.View(row.Election) is not { Plan: { } plan, Report: null } election)
                continue;
            var toDo = new ToDo($"election/{row.Election}", plan.Title, election.GroupName, "", $"/elections/{row.Election}");
            var next = election.Current switch
            {
                { State: RoundState.Open } round => await Ballot(viewer, page, plan, round, toDo),
                { } round => await Result(viewer, page, election, round, toDo),
                null => Nomination(viewer, election, toDo),
            };
            if (next is not null)
                yield return next;
        }
    }

    private static ToDo? Nomination(Viewer viewer, Election election, ToDo about)
    {
        var own = election.Nominees.FirstOrDefault(one => one.Member == viewer.Member && one.State == NomineeState.Nominated);
        if (own is null || !election.TakesNominations)
            return null;
        return Step(about, $"nominee/{own.Number}", "you are nominated", "Answer") with { Replaces = [ElectionNotices.Nominated] };
    }

    private async Task<ToDo?> Ballot(Viewer viewer, IWatching page, ElectionPlan plan, VotingRound round, ToDo about)
    {
        if (plan.OnPaper || round.Floor is not null || round.Secret is { IsClosing: true })
            return null;
        var meeting = plan.Meeting is { } heldIn ? await page.View(heldIn) : null;
        if (meeting?.State is Meeting.Adjourned && round.Closes is null && !round.IsHeldOpen(clock.GetUtcNow()))
            return null;
        var elector = ElectionRights.ElectorOf(viewer.Member, viewer.Profile, plan, HandedVote.In(meeting?.Session?.Roll), round);
        if (elector is null || !round.Electors.Contains(elector))
            return null;
        if (round.Ballots.ContainsKey(elector) || round.Secret?.Ballots.ContainsKey(elector) == true)
            return null;
        var when = round.Closes is { } closes ? $"closes {California.DateAndTime(closes)}" : "voting now";
        var vote = Step(about, $"ballot/{round.Number}", when, "Vote");
        return vote with { Due = round.Closes, ComesFirst = true, Replaces = [ElectionNotices.Opened] };
    }

    private static async Task<ToDo?> Result(Viewer viewer, IWatching page, Election election, VotingRound round, ToDo about)
    {
        if (round is { IsEncrypted: true, Secret: { } secret })
        {
            var place = election.Plan!.Inspectors.IndexOf(viewer.Member);
            var hasEntered = secret.Shares.Any(share => share.Place == place);
            if (hasEntered || !ElectionRights.MayHoldKey(viewer.Member, viewer.Profile, election.Plan))
                return null;
            var count = Step(about, $"count/{round.Number}", "the count needs your key sheet", "Count");
            return count with { Address = $"{about.Address}/inspect" };
        }

        var group = await page.View(election.Plan!.Group);
        if (!ElectionRights.MayRun(viewer.Member, viewer.Profile, election, group?.Officers() ?? []))
            return null;
        return Step(about, $"result/{round.Number}", "voting has closed", "Declare");
    }

    private static ToDo Step(ToDo about, string key, string details, string action) =>
        about with { Key = $"{about.Key}/{key}", Details = $"{about.Details} · {details}", Action = action };
}
