namespace CalCities.Collab.Groups;

/// <summary>What pages show of a group. Seats by member in the order of their ids; History is what became of it, the last first.</summary>
public sealed record GroupView(
    GroupId Group, string Name, GroupKind Kind, string Scope, GroupPower Power, GuardMode Guard, ImmutableSortedDictionary<string, Held> Seats,
    ImmutableSortedDictionary<string, int> Allotments, string? Term, NextTerm? Next, GroupEnd? End, ImmutableList<GroupPast> History)
    : IView<GroupView, GroupEvent>, IPrivacyView
{
    /// <summary>How it meets and votes.</summary>
    public BodyRules Rules { get; init; } = BodyRules.OfTheLeague;

    /// <summary>False for an older group whose chair hasn't said whether vacant seats count (<see cref="QuorumChoice"/>).</summary>
    public bool IsQuorumChosen { get; init; }

    /// <summary>Officials may join without staff: by themselves, or with approval.</summary>
    public bool IsOpen { get; init; }

    /// <inheritdoc cref="GroupFact.NeedsApproval"/>
    public bool NeedsApproval { get; init; }

    /// <summary>Null where the lead of its policy area stands in.</summary>
    public Lobbyist? Lobbyist { get; init; }

    /// <inheritdoc cref="GroupFact.SoundingsAreOff"/>
    public bool SoundingsAreOff { get; init; }

    /// <inheritdoc cref="GroupFact.KeepsTextOutOfEmail"/>
    public bool KeepsTextOutOfEmail { get; init; }

    /// <inheritdoc cref="GroupFact.Secretary"/>
    public MemberId? Secretary { get; init; }

    /// <summary>Its present name and all earlier ones.</summary>
    public ImmutableList<string> Names { get; init; } = [];

    /// <summary>Its present sentence and all earlier ones.</summary>
    public ImmutableList<string> Scopes { get; init; } = [];

    public Eligibility Eligibility { get; init; } = Eligibility.Everyone;

    /// <summary>As of the last election. <see cref="Officers"/> leaves out those who have gone since.</summary>
    public ImmutableArray<ElectedOfficer> Elected { get; init; } = [];

    /// <summary>Those whose terms ended when officers were last seated.</summary>
    public ImmutableArray<ElectedOfficer> Relieved { get; init; } = [];

    /// <summary>The version of the last event that left it without a chair.</summary>
    public long? LostChairAt { get; init; }

    /// <summary>The version of the last event that gave another role to someone who had a seat.</summary>
    public long? RoleChangedAt { get; init; }

    public SeatPrivacy Privacy { get; init; } = SeatPrivacy.None;

    /// <summary>How many seats were left out of <see cref="Seats"/> for this viewer.</summary>
    public int HiddenSeats { get; init; }

    /// <summary>Those whom the last event gave an office while their seats are hidden.</summary>
    public ImmutableArray<MemberId> NewHiddenOfficers { get; init; } = [];

    /// <summary>Those who preside, were appointed or elected, or keep the record.</summary>
    public ImmutableArray<MemberId> OfficeHolders() =>
        [.. SeatPrivacyRules.OfficersOf(Seats, Secretary, Elected).Select(member => new MemberId(member))];

    /// <inheritdoc cref="GroupFact.AllowsSelfJoin"/>
    public bool AllowsSelfJoin() => IsOpen && !NeedsApproval && End is null;

    public ImmutableArray<ElectedOfficer> Officers() => ElectedOfficers.Serving(Elected, Seats);

    private static readonly ImmutableSortedDictionary<string, Held> NoSeats = ImmutableSortedDictionary.Create<string, Held>(StringComparer.Ordinal);

    public static GroupView Blank(StreamId stream) =>
        new(new GroupId(stream.Key), "", GroupKind.PolicyCommittee, "", GroupPower.Discusses, GuardMode.Hold, NoSeats,
            ImmutableSortedDictionary.Create<string, int>(StringComparer.Ordinal), null, null, null, []);

    /// <summary>Seats that an appointer has not filled now.</summary>
    public int VacanciesOf(Appointer appointer) =>
        Math.Max(0, Allotments.GetValueOrDefault(appointer.Value) - Seats.Values.Count(seat => seat.By == appointer && seat.Counts));

    /// <summary>All of those.</summary>
    public int Vacancies => GroupDecider.VacanciesIn(Allotments, Seats);

    public static GroupView Fold(GroupView view, Recorded<GroupEvent> recorded)
    {
        var after = After(view, recorded);
        if (after.Kind == GroupKind.Caucus)
            after = after.WithPrivacy(view, recorded.Event);
        MemberId? moved = recorded.Event switch
        {
            GroupEvent.SeatFilled e => e.Member,
            GroupEvent.Appointed e => e.Member,
            GroupEvent.SeatVacated e => e.Member,
            _ => null,
        };
        if (moved is not { } member || view.Seats.GetValueOrDefault(member.Value) is not { Role: var was })
            return after;
        if (after.Seats.GetValueOrDefault(member.Value) is { } held && held.Role != was)
            after = after with { RoleChangedAt = recorded.Version };
        var lostChair = was == Role.Chair && after.Seats.Values.All(seat => seat.Role != Role.Chair);
        return lostChair ? after with { LostChairAt = recorded.Version } : after;
    }

    private GroupView WithPrivacy(GroupView before, GroupEvent happened)
    {
        var privacy = SeatPrivacyRules.After(Privacy, happened, before.Seats, SeatPrivacyRules.OfficersOf(Seats, Secretary, Elected));
        return this with { Privacy = privacy, NewHiddenOfficers = [.. OfficeHolders().Except(before.OfficeHolders()).Where(privacy.Hides)] };
    }

    private static GroupView After(GroupView view, Recorded<GroupEvent> recorded) =>
        recorded.Event switch
        {
            GroupEvent.Founded e => view with
            {
                Rules = QuorumChoice.RulesOf(e),
                IsQuorumChosen = e.Quorum is not null,
                Name = e.Name,
                Names = [e.Name],
                Scopes = [e.Scope],
                Kind = e.Kind,
                Scope = e.Scope,
                Power = GroupDecider.PowerOf(e.Kind),
                History = view.Past(recorded, "Founded"),
            },
            GroupEvent.Renamed e => view with
            {
                Name = e.Name,
                Names = view.Names.Add(e.Name),
                Scopes = view.Scopes.Add(e.Scope),
                Scope = e.Scope,
                History = view.Name == e.Name ? view.History : view.Past(recorded, $"Renamed from {view.Name}"),
            },
            GroupEvent.Empowered e => view with { Power = e.Power },
            GroupEvent.GuardSet e => view with { Guard = e.Mode },
            GroupEvent.SoundingsAllowed e => view with { SoundingsAreOff = !e.Allowed },
            GroupEvent.TextInEmailAllowed e => view with { KeepsTextOutOfEmail = !e.Allowed },
            GroupEvent.OpenSet e => view with { IsOpen = e.IsOpen },
            GroupEvent.ApprovalRequired e => view with { NeedsApproval = e.Required },
            GroupEvent.LobbyistNamed e => view with { Lobbyist = e.Lobbyist },
            GroupEvent.EligibilitySet e => view with { Eligibility = e.Eligibility },
            GroupEvent.QuorumChosen e => view with
            {
                IsQuorumChosen = true,
                Rules = view.Rules with { Quorum = e.Quorum },
                History = view.Past(recorded, $"The quorum is {e.Quorum.Words}"),
            },
            GroupEvent.RulesSet e => view with { Rules = e.Rules },
            GroupEvent.Allotted e => view with { Allotments = e.Seats == 0 ? view.Allotments.Remove(e.Appointer.Value) : view.Allotments.SetItem(e.Appointer.Value, e.Seats) },
            GroupEvent.SeatFilled e => view with { Seats = view.Seats.SetItem(e.Member.Value, new Held(e.Role, null, null)) },
            GroupEvent.Appointed e => view with { Seats = view.Seats.SetItem(e.Member.Value, new Held(e.Role, e.Appointer, e.AlternateFor)) },
            GroupEvent.SeatVacated e =>
                view with { Seats = view.Seats.Remove(e.Member.Value), Secretary = view.Secretary == e.Member ? null : view.Secretary },
            GroupEvent.SecretaryNamed e => view with { Secretary = e.Member },
            GroupEvent.ApplicantAnswered or GroupEvent.MeetingNoted or GroupEvent.SeatsChangedInMeeting => view,
            GroupEvent.ElectionNoted or GroupEvent.DefeatsNoted => view,
            GroupEvent.MemberDeparted or GroupEvent.PassedOver or GroupEvent.DelegateMissing => view,
            GroupEvent.RosterPrivacySet or GroupEvent.SeatPrivacySet or GroupEvent.OfficeShown or GroupEvent.NamingAgreed
                or GroupEvent.PrivacyDefaultsApplied => view,
            GroupEvent.TermPlanned e => view with { Next = NextTerm.Planned(view.Next, e) },
            GroupEvent.NextRosterMarked e => view with { Next = view.Next! with { IsComplete = e.IsComplete } },
            GroupEvent.TermOverdue => view with { Next = view.Next! with { IsOverdue = true } },
            GroupEvent.NextAppointed e => view with { Next = view.Next! with { Seats = view.Next.Seats.SetItem(e.Member.Value, new Held(e.Role, e.Appointer, e.AlternateFor)) } },
            GroupEvent.NextVacated e => view with { Next = view.Next! with { Seats = view.Next.Seats.Remove(e.Member.Value) } },
            GroupEvent.TermBegun e => view with
            {
                Term = e.Name,
                Next = null,
                History = view.Past(recorded, e.HeldOver ? $"Term {e.Name} began with the previous members, since no one had been appointed" : $"Term {e.Name} began"),
            },
            GroupEvent.OfficersSeated e => view with
            {
                Elected = e.Officers,
                Relieved = view.Elected.RemoveAll(held =>
                    !view.Seats.ContainsKey(held.Member.Value) || e.Officers.Any(one => one.Member == held.Member && one.HasTitleOf(held))),
                History = view.Past(recorded, "Elected officers took office"
                    + string.Concat(e.Missed.Select(one => $"; the winner for {one.Title} had left the group"))
                    + string.Concat((e.Defeated ?? []).Select(one => $"; the winner for {one.Title} had lost another vote for it"))),
            },
            GroupEvent.TitlesMoved e => view with { Elected = SeatMoves.TitlesAfter(view.Elected, e) },
            GroupEvent.Merged e => view with { End = new GroupEnd(e.Into, null), History = view.Past(recorded, "Merged into another group") },
            GroupEvent.Retired e => view with { End = new GroupEnd(null, e.Reason), History = view.Past(recorded, $"Retired: {e.Reason}") },
        };

    private ImmutableList<GroupPast> Past(Recorded<GroupEvent> recorded, string what) => History.Insert(0, new GroupPast(recorded.Time, what));
}

/// <summary>How a group ended: merged into another, or retired for a reason.</summary>
public sealed record GroupEnd(GroupId? Into, string? Reason);

/// <summary>What became of a group at a time, in words.</summary>
public sealed record GroupPast(DateTimeOffset At, string What);
