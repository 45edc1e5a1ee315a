using System.Text.Json.Serialization;
using CalCities.Collab.Conferences;
using CalCities.Collab.Groups;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>A resolution for the annual conference, as an agenda item lays it before a body.</summary>
/// <param name="Text">As submitted, one clause on each line. Its line numbers hold through every amendment.</param>
/// <param name="Carried">What earlier bodies changed in it.</param>
/// <param name="BylawsShare">For a bylaws amendment, the share of votes that the General Assembly needs to adopt it.</param>
public sealed record ResolutionText(
    ConferenceId Conference, int Number, string Text, LineChanges Carried, Fraction? BylawsShare, bool MayDisqualify)
{
    private const string NoticePrefix = "conference:";

    /// <summary>The General Assembly has referred it, so the conference puts it on no more agendas.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsPastAssembly { get; init; }

    [JsonIgnore]
    public string Name => NameOf(Number);

    public static string NameOf(int number) => FormattableString.Invariant($"Resolution {number}");

    /// <summary>The source of the agenda item that gives notice of a conference's resolutions, including those that come later.</summary>
    public static string NoticeOf(ConferenceId conference) => NoticePrefix + conference;

    /// <summary>The source of a resolution's own agenda item or docket entry.</summary>
    public static string SourceOf(ConferenceId conference, int number) => FormattableString.Invariant($"resolution:{conference}:{number}");

    public static bool IsNotice(AgendaItem item) => item.Source?.StartsWith(NoticePrefix, StringComparison.Ordinal) == true;

    /// <summary>Null for an item that isn't a conference's notice.</summary>
    public static ConferenceId? ConferenceOfNotice(AgendaItem item) =>
        IsNotice(item) ? new ConferenceId(item.Source![NoticePrefix.Length..]) : null;

    /// <summary>The conference brings it to its own two bodies. A referral there would add a second item, or come too late.</summary>
    public bool MayBeReferred(GroupId from, GroupKind to) =>
        IsPastAssembly || from == GroupId.Assembly || to is not (GroupKind.GeneralAssembly or GroupKind.ResolutionsCommittee);

    public ImmutableArray<Verdict> Verdicts(GroupId body)
    {
        if (MayDisqualify)
            return [.. Enum.GetValues<Verdict>()];
        return body == GroupId.Assembly ? [Verdict.Approve, Verdict.Disapprove] : [Verdict.Approve, Verdict.Disapprove, Verdict.NoPosition];
    }

    /// <summary>The rules write a motion on a resolution, so its words and its effect can't disagree.</summary>
    public MotionWords Words(GroupId body, Verdict verdict, LineChanges changes)
    {
        var (isAssembly, approves) = (body == GroupId.Assembly, verdict == Verdict.Approve);
        return new(null, "", $"{VerdictWords.Moved(verdict, isAssembly)} {Name}{VerdictWords.Grounds(verdict)}")
        {
            Resolution = new(verdict, approves ? changes : LineChanges.None, approves && isAssembly ? BylawsShare : null),
        };
    }
}
