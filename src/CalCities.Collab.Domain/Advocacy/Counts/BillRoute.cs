using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;

namespace CalCities.Collab.Counts;

/// <summary>What says where a bill goes next. The earlier ones outrank the later ones.</summary>
public enum RouteSource
{
    /// <summary>The Legislature's record of the motion.</summary>
    Motion,

    /// <summary>Another committee has set it for a hearing.</summary>
    Hearing,
    Staff,

    /// <summary>The details of a result that was reported from the room.</summary>
    Report,

    /// <summary>It was referred to several committees at once.</summary>
    Referral,

    /// <summary>Whether its latest version is marked for the fiscal committee, and whether that has had it.</summary>
    Fiscal,
    Unknown,
}

/// <summary>The committees that a bill still has to pass in its house, in their order. With none, the floor is next.</summary>
/// <param name="After">The committee that has the bill, or has just passed it.</param>
public sealed record BillRoute(DecidingBody After, ImmutableArray<DecidingBody> Committees, RouteSource Source)
{
    /// <summary>Stands for the floor where staff choose a committee by its name.</summary>
    public const string Floor = "Floor";

    private const string Appropriations = "Appropriations";

    /// <summary>That committee is done with it.</summary>
    public bool HasLeft { get; init; }

    /// <summary>Nobody has the bill, and nothing says who gets it.</summary>
    public bool NeedsChoice => HasLeft && Source == RouteSource.Unknown;

    /// <summary>The Legislature itself has said it, so staff's choice doesn't count.</summary>
    public bool IsOfficial => Source < RouteSource.Staff;

    public string House => HouseOf(After.Code);

    /// <summary>Null unless the bill is moving through a house's committees.</summary>
    /// <param name="hearings">Each holds this bill alone.</param>
    /// <param name="count">It has staff's choices.</param>
    public static BillRoute? Of(BillView bill, IEnumerable<HearingRow> hearings, DateTimeOffset now, CountView count)
    {
        var outlook = BillOutlook.Of(bill, hearings, LegislativeCalendar.Empty, now);
        if (outlook.Status.HasEnded || outlook.Status.IsStopped)
            return null;
        if (outlook.Heard is { Hearing.IsFloor: false } heard
            && heard.Bills is [{ Outcome: { Kind: OutcomeKind.Passed or OutcomeKind.Referred } result }])
            return From(bill, new(heard.Hearing.Committee, heard.Committee), result, outlook.Hearing, count) with { HasLeft = true };
        return outlook.Holder?.IsCommittee() is true ? From(bill, outlook.Holder, null, outlook.Hearing, count) : null;
    }

    /// <summary>Null if the house of that committee has no standing committee of this name.</summary>
    public static DecidingBody? Beside(string committee, string name) => BodyOf(StandingCommittees.Named(HouseOf(committee), name));

    /// <summary>Whether this names another standing committee of that committee's house.</summary>
    public static bool MayFollow(string committee, string name) => Beside(committee, name) is { } next && next.Code != committee;

    private static BillRoute From(BillView bill, DecidingBody after, HearingOutcome? result, HearingRow? coming, CountView count)
    {
        var house = HouseOf(after.Code);
        var referred = ReferralText.StillAhead(bill, house).Select(BodyOf).OfType<DecidingBody>().Where(IsAnother).ToList();
        var fiscal = Beside(after.Code, Appropriations)!;
        var needsFiscal = NeedsFiscal(bill, after, fiscal);

        var moved = (result?.GoesTo ?? "").Split(", then ").Select(name => Beside(after.Code, name)).OfType<DecidingBody>().ToList();
        if (moved.Count > 0)
            return Through(moved, RouteSource.Motion);
        if (coming is not null && coming.Hearing.Committee != after.Code)
            return Through([new(coming.Hearing.Committee, coming.Committee)], RouteSource.Hearing);
        if (result?.Roll is { Motion: { } motion } && !ReferralText.Refers(motion))
            return new(after, [], RouteSource.Motion);
        if (count.ChoiceAfter(after.Code) is { } choice)
            return Beside(after.Code, choice.Name) is { } chosen ? Through([chosen], RouteSource.Staff) : new(after, [], RouteSource.Staff);
        if (BodyOf(ReferralText.InReport(result?.Details ?? "", house)) is { } reported && IsAnother(reported))
            return Through([reported], RouteSource.Report);
        if (referred.Count > 0)
            return Through([], RouteSource.Referral);

        // A referral that names no committee that the hub knows may be to any.
        var isSentOn = result?.Kind == OutcomeKind.Referred || ReferralText.Refers($"{result?.Details} {result?.Roll?.Motion}");
        if (isSentOn || needsFiscal is null || after.Code == Beside(after.Code, "Rules")!.Code)
            return new(after, [], RouteSource.Unknown);
        return Through([], RouteSource.Fiscal);

        bool IsAnother(DecidingBody body) => body.Code != after.Code;

        // The fiscal committee is a house's last, so a bill that is sent there has skipped the rest of its referral.
        BillRoute Through(List<DecidingBody> first, RouteSource source)
        {
            var ahead = first.Exists(body => body.Code == fiscal.Code) ? first : [.. first, .. referred];
            if (needsFiscal is true)
                ahead = [.. ahead, fiscal];
            return new(after, [.. ahead.DistinctBy(body => body.Code, StringComparer.Ordinal)], source);
        }
    }

    /// <summary>Null where the extract doesn't say whether the bill is fiscal.</summary>
    private static bool? NeedsFiscal(BillView bill, DecidingBody after, DecidingBody fiscal)
    {
        var budget = Beside(after.Code, "Budget") ?? Beside(after.Code, "Budget and Fiscal Review")!;
        var hasBeenThere = bill.History.Any(action => action.Secondary == "Committee" && action.Location == fiscal.Code);
        if (hasBeenThere || after.Code == fiscal.Code || after.Code == budget.Code)
            return false;
        var latest = bill.Versions.FirstOrDefault();
        return latest?.Appropriation is true ? true : latest?.Fiscal;
    }

    private static string HouseOf(string committee) => committee.StartsWith("CS", StringComparison.Ordinal) ? "Senate" : "Assembly";

    private static DecidingBody? BodyOf(Committee? committee) =>
        committee is null ? null : new(committee.Code, $"{committee.House} {committee.Name}");
}
