using System.Text.Json.Serialization;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Library;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Conferences;

/// <summary>One resolution, and all that was done with it. <see cref="ResolutionRoute"/> says where that leaves it.</summary>
public sealed record ConferenceResolution(int Number, int Version, ResolutionDraft Draft, Sponsor Sponsor, MemberId Author)
{
    /// <summary>The cities that concur in this version or signed it, in order.</summary>
    public ImmutableList<Signature> Signatures { get; init; } = [];

    public DateTimeOffset? Submitted { get; init; }

    /// <summary>In order. The last one holds.</summary>
    public ImmutableList<PresidentsReferral> Referrals { get; init; } = [];

    /// <summary>Those that stand, in order.</summary>
    public ImmutableList<BodyAction> Actions { get; init; } = [];

    /// <summary>The meetings that amended it without deciding it, in order. They are not among the <see cref="Actions"/>.</summary>
    public ImmutableList<BodyAction> PutOff { get; init; } = [];

    public DateTimeOffset? Withdrawn { get; init; }

    public string Analysis { get; init; } = "";

    /// <summary>Councils' instructions to their delegates, by city. A visibility rule leaves only the viewer's own.</summary>
    public ImmutableDictionary<string, string> Instructions { get; init; } = [];

    public BylawsEdition? Edition { get; init; }

    /// <summary>The agendas and dockets that it was sent to.</summary>
    public ImmutableList<Placement> Placements { get; init; } = [];

    /// <summary>Staff withdrew it, so only they can restore it.</summary>
    public bool IsWithdrawnByStaff { get; init; }

    public bool IsReferred => !Referrals.IsEmpty;

    public bool HasAssemblyActed => Actions.Exists(action => action.Body.Group == GroupId.Assembly);

    /// <summary>The policy committees that the president referred it to.</summary>
    public ImmutableArray<NamedBody> Committees => Referrals is [.., var last] ? last.Committees : [];

    public string Name => ResolutionText.NameOf(Number);

    public string Heading => $"{Name}: {Draft.Title}";

    /// <summary>Drafts are for members. What a body has acted on stays public whatever follows.</summary>
    public bool IsPublic => Submitted is not null || !Actions.IsEmpty;

    /// <summary>A committee referred it on, and the president then left that committee out.</summary>
    public bool SetsAside(BodyAction action) => action.ReferredTo is not null
        && !Actions.Exists(other => other.ReferredTo?.Group == action.Body.Group)
        && Committees.All(body => body.Group != action.Body.Group)
        && Referrals.Exists(earlier => earlier.Committees.Any(body => body.Group == action.Body.Group));

    public Signature? SignatureOf(CityId? city) => Signatures.Find(signature => signature.City == city);
}

/// <summary>An official or a council, with their city, or a body of the league. Name: as it read when the draft was made.</summary>
public sealed record Sponsor(string Name, CityId? City, bool IsCouncil, GroupId? Body);

public sealed record Signature(CityId City, string CityName, MemberId By, bool IsOnPaper);

public sealed record PresidentsReferral(DateTimeOffset At, ImmutableArray<NamedBody> Committees);

public sealed record NamedBody(GroupId Group, string Name);

public sealed record BylawsEdition(DocumentId Document, int Edition);

/// <summary>What a body did with a resolution in one meeting.</summary>
/// <param name="Verdict">Null if it referred it, or if a motion to approve it failed.</param>
/// <param name="Votes">Such as "27–8"; empty where nothing was counted.</param>
public sealed record BodyAction(
    NamedBody Body, MeetingId Meeting, DateTimeOffset At, Verdict? Verdict, LineChanges Changes, NamedBody? ReferredTo, string Votes)
{
    /// <summary>It was referred with <see cref="Changes"/>, which the body had adopted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsReferredAsAmended { get; init; }

    /// <summary>The meeting adopted <see cref="Changes"/> and ended without a verdict, so the body still has it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsPutOff { get; init; }

    [JsonIgnore]
    public bool Approves => Verdict == Voting.Verdict.Approve;

    [JsonIgnore]
    public bool Disqualifies => Verdict is Voting.Verdict.NotGermane or Voting.Verdict.Duplicate;

    /// <summary>"General Assembly adopted it as amended, 301–44."</summary>
    public string InWords(string resolution = "it")
    {
        var (isAssembly, votes) = (Body.Group == GroupId.Assembly, Votes == "" ? "" : $", {Votes}");
        if (IsPutOff)
            return $"{Body.Name} amended {resolution} and left it for a later meeting.";
        if (ReferredTo is { } other)
            return $"{Body.Name} referred {resolution}{(IsReferredAsAmended ? " as amended" : "")} to {other.Name}{votes}.";
        if (Verdict is not { } verdict)
            return $"{Body.Name}: the motion to {(isAssembly ? "adopt" : "approve")} {resolution} failed{votes}.";
        var how = Changes.IsEmpty ? VerdictWords.Grounds(verdict) : " as amended";
        return $"{Body.Name} {VerdictWords.Past(verdict, isAssembly)} {resolution}{how}{votes}.";
    }
}

/// <summary>A resolution's place before a body. Meeting: null for the body's next agenda, by way of its docket.</summary>
public sealed record Placement(GroupId Body, MeetingId? Meeting, LineChanges Carried, Fraction? BylawsShare);
