using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Preparing.PlannedAbsences;
using CalCities.Collab.Threads;
using static System.FormattableString;

namespace CalCities.Collab.Meetings.Preparing.Checklist;

/// <summary>An agenda's item with its discussion. Conditions is null where the group has turned polls off.</summary>
internal sealed record DebatedItem(AgendaItem Item, ThreadView Thread, ConditionCount? Conditions)
{
    public string Name => Item.BillNumber ?? Item.Text.Title;
}

/// <summary>A voting member on the chair's call list.</summary>
internal sealed record ReadyMember(RosterRow Person, string Division, string CitySize, Rsvp Answer);

/// <summary>What a group's voting members have said before a meeting. It knows nothing of what they have opened or read.</summary>
internal sealed record Readiness(ImmutableArray<ReadyMember> Members, int? Quorum, ImmutableArray<DebatedItem> Items)
{
    private const int MostNamed = 3;

    public IEnumerable<ReadyMember> WithoutEveryStance => Members.Where(member => Items.Any(item => IsSilent(member, item)));

    public string Sentence
    {
        get
        {
            var coming = Members.Count(member => member.Answer == Rsvp.Coming);
            var quorum = Quorum is { } needed ? Invariant($", and {needed} make a quorum") : "";
            var silent = Items.IsEmpty ? 0 : Members.Count(member => Items.All(item => IsSilent(member, item)));
            var rest = silent == 0 ? "" : Invariant($" {silent} {Plural.Word(silent, "has", "have")} taken no stance on any item.");
            return Invariant($"{coming} of {Members.Length} {Plural.Word(coming, "is", "are")} coming{quorum}.{rest}");
        }
    }

    public static Readiness Of(MeetingPlan plan, Expected expected, CityDivisions divisions, IEnumerable<DebatedItem> items) => new(
        [.. expected.Voters.Select(one => new ReadyMember(one, divisions.Of(one.City), CitySizes.Of(one.City), plan.AnswerOf(one.Member)))],
        expected.Quorum, [.. items]);

    public static StanceTally Tally(IEnumerable<ReadyMember> members, DebatedItem item) =>
        StanceTally.Of(item.Thread, members.Select(member => member.Person.Member));

    /// <summary>"If amended (conditions 1, 3)"</summary>
    public static string StanceOf(ReadyMember member, DebatedItem item)
    {
        var stance = item.Thread.StanceOf(member.Person.Member);
        var picks = item.Conditions is null ? [] : StrawPoll.ConditionsIn(item.Thread.Polls)?.PicksOf(member.Person.Member) ?? [];
        return stance is Stance.IfAmended or Stance.Against && !picks.IsEmpty
            ? $"{StanceWords.Name(stance)} (needs {string.Join(", ", picks.Select(pick => pick + 1))})"
            : StanceWords.Name(stance);
    }

    /// <summary>"Bishop, Brawley, Colusa and 6 more"; empty if all have a stance.</summary>
    public string WhoIsSilentOn(DebatedItem item)
    {
        var cities = Members.Where(member => IsSilent(member, item)).Select(one => one.Person.City ?? one.Person.DisplayName).ToList();
        var named = string.Join(", ", cities.Take(MostNamed));
        return cities.Count > MostNamed ? Invariant($"{named} and {cities.Count - MostNamed} more") : named;
    }

    private static bool IsSilent(ReadyMember member, DebatedItem item) => item.Thread.StanceOf(member.Person.Member) == Stance.None;
}
