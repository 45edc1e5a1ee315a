using CalCities.Collab.Elections;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings;
using CalCities.Collab.Security;
using CalCities.Collab.Sessions;

namespace CalCities.Collab.Accounts;

/// <summary>
/// Merges one person's two accounts. The source account is closed only after everything has moved to the target account. Each move
/// can be repeated, so a second request finishes a merge that was interrupted.
/// </summary>
internal sealed class AccountMerger(
    ICommandDispatcher dispatcher, IGrainFactory grains, LiveTopics topics, GroupQueries groups, MeetingQueries meetings,
    ElectionQueries elections, IAccountBook accountBook, IAudit audit, AuditQueries auditEntries)
{
    private static readonly Actor.Program MergeProgram = new("merge-accounts");

    public async Task<MergePlan> Plan(AccountRow source, AccountRow target, Viewer? by)
    {
        var seatedIn = await GroupsOf(source.Member, by);
        var obstacle = await ValidateTiming(seatedIn);
        var plan = new MergePlan(source, target, seatedIn, obstacle);

        var sourceReading = await topics.Read(source.Member, by);
        var targetReading = await topics.Read(target.Member, by);

        // A suspended account has no Profile.
        var profileBeforeSuspension = sourceReading.View?.Kept;
        var sourceProfile = sourceReading.View?.Profile ?? profileBeforeSuspension;
        var targetProfile = targetReading.View?.Profile;
        if (sourceProfile is null || targetProfile is null)
            return plan;

        var isSameCity = sourceProfile.Home == targetProfile.Home;
        var isSameOffice = LocalSeat.IsSameOffice(sourceProfile.Office, targetProfile.Office);
        var council = await PlanCouncilSeat(sourceProfile, targetProfile);
        return plan with { DiffersInCityOrOffice = !isSameCity || !isSameOffice, Council = council };
    }

    /// <summary>Returns null once the accounts are merged and lists show it, or else the first refusal.</summary>
    public async Task<Refusal?> Merge(MergePlan plan, MergeRequest request, CancellationToken cancel)
    {
        var targetProfile = await Presence.ProfileOf(grains, plan.Target.Member);
        var refusal = await Validate(plan, request, targetProfile);
        if (refusal is not null)
            return refusal;

        var seatsRefusal = await MoveGroupSeats(plan, request, cancel);
        if (seatsRefusal is not null)
            return seatsRefusal;

        // Validate has refused a target account that has no profile.
        var followsRefusal = await MoveFollows(plan, request, targetProfile!);
        if (followsRefusal is not null)
            return followsRefusal;

        var councilRefusal = await MoveCouncilSeat(plan, request, cancel);
        if (councilRefusal is not null)
            return councilRefusal;

        // From here on, the work goes on even if the browser has left.
        var close = new MemberCommand.MergeInto(plan.Target.Member);
        var closingRefusal = await Send(plan.Source.Member, close, request, CancellationToken.None);
        if (closingRefusal is not null)
            return closingRefusal;

        await FinishMerge(plan, request.By);
        return null;
    }

    /// <summary>Finishes a merge that stopped after its source account was closed. A finished one is in the audit.</summary>
    public async Task FinishIfInterrupted(MergePlan plan, Viewer by)
    {
        if (!MemberRights.Manage.Allows(Relations.Of(by.Profile)))
            return;

        var merges = await auditEntries.Before(null, action: AuditActions.AccountsMerged);
        var isFinished = merges.Any(entry => entry.Detail.StartsWith(DescribeMerge(plan), StringComparison.Ordinal));
        if (!isFinished)
            await FinishMerge(plan, by);
    }

    private async Task<ImmutableArray<GroupView>> GroupsOf(MemberId member, Viewer? by)
    {
        var rows = await groups.All();
        var readings = await Task.WhenAll(rows.Select(async row => await topics.Read(row.Group, by)));
        var views = readings.Select(reading => reading.View).OfType<GroupView>();
        return [.. views.Where(group => HasSeat(group, member))];
    }

    /// <summary>True if the member has a seat in the group's current term or its next term.</summary>
    private static bool HasSeat(GroupView group, MemberId member) =>
        group.Seats.ContainsKey(member.Value) || group.Next?.Seats.ContainsKey(member.Value) == true;

    /// <summary>The council seat follows the same rule as when a person moves from one office and city to another.</summary>
    private async Task<CouncilSeat?> PlanCouncilSeat(Profile sourceProfile, Profile targetProfile)
    {
        // A profile's Body is the council or commission on which the person sits.
        if (sourceProfile.Body is not { } body || body == targetProfile.Body)
            return null;

        var city = await grains.FactOf(body.City);
        var name = LocalSeat.InWords(body.Name, city?.Name ?? sourceProfile.City);

        // An account has a seat on only one body, and the target account keeps its own.
        if (targetProfile.Body is not null)
            return new CouncilSeat(body, name, LocalSeatOutcome.Ends);

        var oldOffice = (sourceProfile.Office, sourceProfile.Home);
        var newOffice = (targetProfile.Office, targetProfile.Home);
        var outcome = LocalSeat.After(body, before: oldOffice, after: newOffice);
        return new CouncilSeat(body, name, outcome);
    }

    private async Task<Refusal?> Validate(MergePlan plan, MergeRequest request, Profile? targetProfile)
    {
        var actor = new Actor.Person(request.By.Member, request.By.Profile);
        var refusal = MemberDecider.ValidateMerge(actor, plan.Source.Member, plan.Source.Duty, plan.Target.Member, targetProfile);
        if (refusal is not null)
            return refusal;

        var timingRefusal = await ValidateTiming(plan.Groups);
        if (timingRefusal is not null)
            return timingRefusal;

        if (plan.Council is { } seat && DecideCouncilSeat(seat, request) == LocalSeatOutcome.Unclear)
            return seat.ChoiceNeeded;

        return null;
    }

    /// <summary>An open roll or ballot names the old account. Closing the account then could lose a vote, or allow two.</summary>
    private async Task<Refusal?> ValidateTiming(ImmutableArray<GroupView> seatedIn)
    {
        var groupIds = seatedIn.Select(group => group.Group).ToHashSet();

        var current = await meetings.Current();
        var meeting = current.Rows.FirstOrDefault(row => row.IsLive && groupIds.Contains(row.Group));
        if (meeting is not null)
            return WithTitle(GroupRefusals.MeetingUnderWay, meeting.Title);

        var unfinished = await elections.Unfinished();
        var vote = unfinished.Rows.FirstOrDefault(row => row.Stage == ElectionStage.Voting && groupIds.Contains(row.Group));
        if (vote is not null)
            return WithTitle(AccountRefusals.VoteUnderWay, vote.Title);

        return null;
    }

    private static Refusal WithTitle(Refusal refusal, string title) =>
        refusal with { Sentence = $"{refusal.Sentence} It is “{title}”." };

    private static LocalSeatOutcome DecideCouncilSeat(CouncilSeat seat, MergeRequest request) =>
        seat.Outcome == LocalSeatOutcome.Unclear ? request.CouncilChoice : seat.Outcome;

    private async Task<Refusal?> MoveGroupSeats(MergePlan plan, MergeRequest request, CancellationToken cancel)
    {
        var command = new GroupCommand.MoveSeat(plan.Source.Member, plan.Target.Member);
        foreach (var group in plan.Groups)
        {
            var refusal = await Send(group.Group, command, request, cancel);
            if (refusal is not null)
                return refusal;
        }

        return null;
    }

    /// <summary>What a member follows is private, so the list is read as the source account and is shown to nobody.</summary>
    private async Task<Refusal?> MoveFollows(MergePlan plan, MergeRequest request, Profile targetProfile)
    {
        // The source account may be suspended and so have no profile. Its follows are read with the target's.
        var owner = new Viewer(plan.Source.Member, targetProfile);
        var following = await topics.Read(FollowingId.Of(owner.Member), owner);
        if (following.View?.Followed is not { } followed)
            return null;

        var subjects = followed.Subjects.Select(subject => new SubjectId(subject));
        var groupsWithChoices = followed.Muted.Union(followed.Subscriptions.ByGroup.Keys);
        var choices = groupsWithChoices.Select(ChoiceFor);

        // TakeOver adds these subjects and choices to the target account's own.
        FollowingCommand command = new FollowingCommand.TakeOver([.. subjects], [.. choices]);

        var outcome = await dispatcher.Execute(MergeProgram, FollowingId.Of(plan.Target.Member), request.IdOf(command), command);
        return await RefusalOrWaitForLists(outcome);

        GroupChoice ChoiceFor(string group)
        {
            var hasChosenEmail = followed.Subscriptions.ByGroup.TryGetValue(group, out var email);
            return new GroupChoice(new GroupId(group), followed.Muted.Contains(group), hasChosenEmail ? email : null);
        }
    }

    /// <summary>The open-meeting guard must go on counting someone who still has the seat, and nobody else.</summary>
    private async Task<Refusal?> MoveCouncilSeat(MergePlan plan, MergeRequest request, CancellationToken cancel)
    {
        if (plan.Council is not { } seat)
            return null;

        var personKeepsSeat = DecideCouncilSeat(seat, request) == LocalSeatOutcome.Stays;
        if (!personKeepsSeat)
            return null;

        var takeSeatCommand = new MemberCommand.Sit(seat.Body);
        return await Send(plan.Target.Member, takeSeatCommand, request, cancel);
    }

    /// <summary>Sessions, email addresses and the audit are stored outside the event log, so they are changed directly.</summary>
    private async Task FinishMerge(MergePlan plan, Viewer by)
    {
        var from = plan.Source.Member;
        var into = plan.Target.Member;

        // With no credential to keep, EndOthers ends every session of the source account.
        await grains.GetGrain<IAccessGrain>(from.Value).EndOthers(credential: null);

        if (plan.Target.Email is null && plan.Source.Email is { } email)
            await accountBook.Save([(into, email)]);

        var seats = plan.Groups.Select(group => DescribeSeat(group, from)).DefaultIfEmpty("none");
        var detail = $"{DescribeMerge(plan)} Seats that it still held: {string.Join(", ", seats)}.";
        await audit.Note(by.Member.Value, AuditActions.AccountsMerged, detail);
    }

    private static string DescribeMerge(MergePlan plan) => $"{plan.Source.Member} into {plan.Target.Member}.";

    private static string DescribeSeat(GroupView group, MemberId member)
    {
        var role = group.Seats.GetValueOrDefault(member.Value) is { } seat ? GroupWords.Of(seat.Role) : "next term";
        return $"{group.Group} ({role})";
    }

    private async Task<Refusal?> Send<TCommand, TEvent>(
        IAggregateId<TCommand, TEvent> to, TCommand command, MergeRequest request, CancellationToken cancel)
        where TCommand : class, ICommand
    {
        var outcome = await dispatcher.Execute(request.Caller, to, request.IdOf(command), command, cancel);
        return await RefusalOrWaitForLists(outcome);
    }

    /// <summary>Returns null once lists show a recorded command, or else why it wasn't recorded.</summary>
    private async Task<Refusal?> RefusalOrWaitForLists(Outcome outcome)
    {
        if (outcome is Outcome.Refused refused)
            return refused.Refusal;
        if (outcome is not Outcome.Recorded recorded)
            return WebRefusals.NotReached;

        await grains.GetGrain<IFeedRunner>(IFeedRunner.Key).WaitFor(recorded.Position);
        return null;
    }
}
