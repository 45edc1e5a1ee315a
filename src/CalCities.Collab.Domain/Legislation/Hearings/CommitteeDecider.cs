using CalCities.Collab.Groups;

namespace CalCities.Collab.Hearings;

/// <summary>What deciding needs of a committee: its letter rule as staff have set it, null before they have.</summary>
public sealed record CommitteeState(LetterRule? Letters);

/// <summary>What a hearing may know of its committee: the letter rule that staff have set.</summary>
public sealed record CommitteeFact(LetterRule Letters) : Fact;

/// <summary>The rules of a committee of the Legislature: staff know how it takes letters, and committees change that with each session.</summary>
public sealed class CommitteeDecider : IDecider<CommitteeState, CommitteeCommand, CommitteeEvent>
{
    /// <summary>An address as browsers show it.</summary>
    public const int MaxPageLength = 300;

    public static CommitteeState Initial { get; } = new((LetterRule?)null);

    public static Decision<CommitteeEvent> Decide(CommitteeState state, CommitteeCommand command, DecisionContext context)
    {
        var committee = new CommitteeId(context.To.Key);
        if (context.Actor is not Actor.Person by || HearingRights.Manage.Validate(Relations.Of(context.Actor)) is not null)
            return HearingRefusals.OnlyStaff;
        if (!committee.IsWellFormed)
            return HearingRefusals.NoSuchCommittee;
        return command switch
        {
            CommitteeCommand.SetLetterRule c => SetRule(state, committee, c, by, California.Day(context.Time)),
        };
    }

    public static CommitteeState Fold(CommitteeState state, Recorded<CommitteeEvent> recorded) => recorded.Event switch
    {
        CommitteeEvent.LetterRuleSet e => new(e.Rule),
    };

    public static Fact? GetFact(CommitteeState state) => state.Letters is { } rule ? new CommitteeFact(rule) : null;

    /// <summary>The same rule again confirms it, once a year at most.</summary>
    private static Decision<CommitteeEvent> SetRule(
        CommitteeState state, CommitteeId committee, CommitteeCommand.SetLetterRule c, Actor.Person by, DateOnly today)
    {
        var page = PlainText.Line(c.Page);
        if (!LetterDay.All.Contains(c.Day) || !Enum.IsDefined(c.Lists))
            return HearingRefusals.BadRule;
        if (page.Length > MaxPageLength || (page.Length > 0 && !IsAddress(page)))
            return HearingRefusals.BadRule;

        var year = Math.Max(today.Year, California.FirstYearOfSessionOn(today));
        var rule = new LetterRule(committee.Value, c.Day, c.Hour, c.Lists, page, year);
        if (rule == state.Letters)
            return Decision<CommitteeEvent>.Accept();
        if (state.Letters is { } saved && Edits.WouldOverwrite(c.Replaces, saved.InWords(), rule.InWords()))
            return Edits.SavedMeanwhile;
        return new CommitteeEvent.LetterRuleSet(rule, Byline.Of(by.Profile, GroupId.Board));
    }

    internal static bool IsAddress(string page) =>
        Uri.TryCreate(page, UriKind.Absolute, out var address) && address.Scheme == Uri.UriSchemeHttps && address.UserInfo.Length == 0;
}
