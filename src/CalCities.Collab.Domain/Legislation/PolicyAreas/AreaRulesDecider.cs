using CalCities.Collab.Groups;
using CalCities.Collab.Search;

namespace CalCities.Collab.PolicyAreas;

/// <summary>What an area's rules may hold.</summary>
public sealed class AreaRulesDecider : IDecider<AreaRulesView, AreaRulesCommand, AreaRulesEvent>
{
    /// <summary>Every search runs again whenever bills change.</summary>
    public const int MaxSearches = 25;

    /// <summary>More than both houses have committees.</summary>
    public const int MaxOthers = 100;

    public static AreaRulesView Initial => AreaRulesView.Unchanged;

    public static Decision<AreaRulesEvent> Decide(AreaRulesView state, AreaRulesCommand command, DecisionContext context) => command switch
    {
        AreaRulesCommand.Set c => Set(state, c, context),
        AreaRulesCommand.EndLeads c => EndLeads(state, c.Member, context),
        AreaRulesCommand.RestoreLeads c => RestoreLeads(state, c.Member, context),
    };

    public static AreaRulesView Fold(AreaRulesView state, Recorded<AreaRulesEvent> recorded) => AreaRulesView.Fold(state, recorded);

    private static Decision<AreaRulesEvent> Set(AreaRulesView state, AreaRulesCommand.Set set, DecisionContext context)
    {
        if (PolicyAreaRights.Review.Validate(Relations.Of(context.Actor)) is { } refusal)
            return refusal;
        if (context.To != AreaRulesId.League.Stream || PolicyAreaRights.NameOf(set.Area, context) is null)
            return PolicyAreaRefusals.NoSuchArea;
        if (set.Rules is not { Committees.IsDefault: false, Codes.IsDefault: false, Searches.IsDefault: false } rules)
            return PolicyAreaRefusals.BadRules;
        ImmutableArray<string> searches =
            [.. rules.Searches.Select(PlainText.Line).Where(line => line.Length > 0).Distinct(StringComparer.OrdinalIgnoreCase)];
        if (searches.Length > MaxSearches || searches.Any(IsUnusable))
            return PolicyAreaRefusals.BadSearches;
        if (rules.Committees.Length > MaxOthers || !rules.Committees.All(IsCommitteeCode))
            return PolicyAreaRefusals.BadRules;
        if (rules.Codes.Length > MaxOthers || rules.Codes.Any(range => range is null || CodeRange.Read(range.ToString()) != range))
            return PolicyAreaRefusals.BadRules;
        if (rules.Lead is { } lead && !PolicyAreaRights.MayLead(lead, context))
            return PolicyAreaRefusals.LeadIsNotStaff;
        if (set.Shown != state.RevisionOf(set.Area))
            return PolicyAreaRefusals.RulesChanged;
        return new AreaRulesEvent.RulesSet(set.Area, rules with { Searches = searches });
    }

    private static Decision<AreaRulesEvent> EndLeads(AreaRulesView state, MemberId member, DecisionContext context)
    {
        if (PolicyAreaRights.FollowDeparture.Validate(Relations.Of(context.Actor)) is { } refusal)
            return refusal;
        var events = from area in AreasWhere(state, written => written.Rules.Lead == member)
                     select new AreaRulesEvent.RulesSet(area, state.Of(area) with { Lead = null }) { Departed = member };
        return Decision<AreaRulesEvent>.Accept([.. events]);
    }

    private static Decision<AreaRulesEvent> RestoreLeads(AreaRulesView state, MemberId member, DecisionContext context)
    {
        if (PolicyAreaRights.FollowDeparture.Validate(Relations.Of(context.Actor)) is { } refusal)
            return refusal;
        var events = from area in AreasWhere(state, written => written.Departed == member)
                     select new AreaRulesEvent.RulesSet(area, state.Of(area) with { Lead = member });
        return Decision<AreaRulesEvent>.Accept([.. events]);
    }

    private static IEnumerable<GroupId> AreasWhere(AreaRulesView state, Func<WrittenRules, bool> fits) =>
        state.Written.Where(area => fits(area.Value)).Select(area => area.Key).OrderBy(area => area.Value, StringComparer.Ordinal);

    private static bool IsUnusable(string search) => QueryParser.Parse(search, NameTable.Empty) is { IsCut: true } or { Terms: [] };

    private static bool IsCommitteeCode(string code) => code is { Length: > 0 and <= 10 } && code.All(char.IsAsciiLetterOrDigit);
}
