namespace CalCities.Collab.Elections;

/// <summary>Who stands for an office.</summary>
public static class NominationRules
{
    public const int MaxNominees = 200;
    public const int MaxStatementLength = 2_000;

    /// <summary>Whoever nominates themselves has accepted.</summary>
    internal static Decision<ElectionEvent> Nominate(Election state, ElectionCommand.Nominate c, Actor.Person by, DecisionContext context)
    {
        var plan = state.Plan!;
        if (!state.TakesNominations || state.SeatsLeft(c.Office) == 0)
            return ElectionRefusals.NominationsClosed;
        if (context.GetFact<SuspendedFact>(c.Member.Stream) is not null)
            return ElectionRefusals.AccountSuspended;
        if (context.GetFact<MemberFact>(c.Member.Stream)?.Profile is not { } nominee || plan.Inspectors.Contains(c.Member)
            || nominee.RoleIn(plan.Group) is not (Role.Member or Role.Chair or Role.ViceChair or Role.Delegate))
            return ElectionRefusals.NotEligible;
        if (state.Nominees.Any(one => (one.Office, one.Member) == (c.Office, c.Member) && one.State != NomineeState.Withdrawn))
            return ElectionDecider.Unchanged;
        if (state.RunBy.Contains(c.Member))
            return ElectionRefusals.HasRunIt;
        if (state.Nominees.Length >= MaxNominees)
            return ElectionRefusals.TooManyNominees;
        var nominated = new ElectionEvent.Nominated(
            state.Nominees.Length + 1, c.Office, c.Member, nominee.DisplayName, c.IsSlate, Byline.Of(by.Profile, plan.Group));
        if (c.Member != by.Member)
            return nominated;
        return Stands(state, c.Member)
            ? ElectionRefusals.OneOffice
            : Decision<ElectionEvent>.Accept(nominated, new ElectionEvent.Accepted(nominated.Nominee, ""));
    }

    internal static Decision<ElectionEvent> Accept(Election state, ElectionCommand.Accept c, Actor.Person by)
    {
        if (state.Find(c.Nominee) is not { } nominee || !ElectionRights.MayAnswer(by.Member, by.Profile, state, nominee))
            return ElectionRefusals.OnlyTheNominee;
        if (ValidateAccepting(state, nominee) is { } refusal)
            return refusal;
        var statement = PlainText.Lines(c.Statement).Trim();
        if (statement.Length > MaxStatementLength)
            return ElectionRefusals.BadStatement;
        if ((nominee.State, nominee.Statement) == (NomineeState.Accepted, statement))
            return ElectionDecider.Unchanged;
        if (Edits.WouldOverwrite(c.Replaces, nominee.Statement, statement))
            return Edits.SavedMeanwhile;
        return new ElectionEvent.Accepted(c.Nominee, statement);
    }

    private static Refusal? ValidateAccepting(Election state, Nominee nominee)
    {
        if (!state.TakesNominations || state.SeatsLeft(nominee.Office) == 0
            || nominee.State is NomineeState.Withdrawn or NomineeState.Elected)
            return ElectionRefusals.NominationsClosed;
        if (nominee.State == NomineeState.Nominated && state.RunBy.Contains(nominee.Member))
            return ElectionRefusals.HasRunIt;
        return nominee.State == NomineeState.Nominated && Stands(state, nominee.Member) ? ElectionRefusals.OneOffice : null;
    }

    /// <summary>Also while a round is open: ballots for them then pass to the next choice, or count for nobody.</summary>
    internal static Decision<ElectionEvent> Withdraw(Election state, ElectionCommand.Withdraw c, Actor.Person by)
    {
        if (state.Find(c.Nominee) is not { } nominee || !ElectionRights.MayAnswer(by.Member, by.Profile, state, nominee))
            return ElectionRefusals.OnlyTheNominee;
        if (nominee.State == NomineeState.Withdrawn)
            return ElectionDecider.Unchanged;
        if (nominee.State == NomineeState.Elected || state.Current is { State: RoundState.Closed })
            return ElectionRefusals.TooLateToWithdraw;
        return new ElectionEvent.Withdrawn(c.Nominee);
    }

    internal static Decision<ElectionEvent> WithdrawDeparted(Election state, MemberId member, Actor actor)
    {
        if (ElectionRights.WithdrawDeparted.Validate(Relations.Of(actor)) is { } refusal)
            return refusal;
        return Decision<ElectionEvent>.Accept([.. Withdrawable(state, member).Select(one => new ElectionEvent.Withdrawn(one.Number))]);
    }

    /// <summary>Someone's nominations that can still be withdrawn.</summary>
    public static IEnumerable<Nominee> Withdrawable(Election state, MemberId member) =>
        state.Report is not null || state.Current is { State: RoundState.Closed }
            ? []
            : state.Nominees.Where(one => one.Member == member && one.State is NomineeState.Nominated or NomineeState.Accepted);

    internal static ImmutableArray<MemberId> Standing(Election state) =>
        [.. state.Nominees.Where(one => one.State != NomineeState.Withdrawn).Select(one => one.Member).Distinct()];

    /// <summary>Judges a step that the other rules allow: nobody who is suspended accepts, goes on a ballot or is elected.</summary>
    internal static Refusal? ValidateAccounts(Election state, ElectionEvent step, DecisionContext context)
    {
        IEnumerable<int> putForward = step switch
        {
            ElectionEvent.Accepted e => [e.Nominee],
            ElectionEvent.Acclaimed e => e.Nominees,
            ElectionEvent.Opened e when state.Plan!.Question is null => e.Races.SelectMany(race => race.Candidates),
            ElectionEvent.Declared e => e.Elected,
            _ => [],
        };
        var suspended = putForward.Select(number => state.Find(number)!)
            .FirstOrDefault(nominee => context.GetFact<SuspendedFact>(nominee.Member.Stream) is not null);
        if (suspended is null)
            return null;
        return step is ElectionEvent.Declared
            ? ElectionRefusals.WinnerSuspended(suspended.Name)
            : ElectionRefusals.NomineeSuspended(suspended.Name);
    }

    private static bool Stands(Election state, MemberId member) =>
        state.Nominees.Any(one => one.Member == member && one.State is NomineeState.Accepted or NomineeState.Elected);
}
