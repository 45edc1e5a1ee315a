using System.Text.Json.Serialization;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Library;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.Conferences;

/// <summary>Everything that can be asked of a conference. Resolutions count from 1, and so do the versions of each.</summary>
public closed record ConferenceCommand : ICommand
{
    ImmutableArray<StreamId> ICommand.Needs => [.. Named().Where(stream => StreamId.TryParse(stream.ToString(), out _)).Distinct()];

    bool ICommand.NeedsParents => this is Withdraw or FollowMeeting;

    Pace ICommand.Pace => this is Propose or Reword ? Pace.Writing : Pace.Ordinary;

    /// <summary>Creates it, or corrects its dates and rules.</summary>
    [Kind("conferences.plan-conference")]
    public sealed record Plan(ConferencePlan Terms) : ConferenceCommand;

    /// <param name="City">The sponsor's city, unless a body sponsors it.</param>
    /// <param name="IsCouncil">The city's council sponsors it, and not the official who sends this.</param>
    [Kind("conferences.propose")]
    public sealed record Propose(ResolutionDraft Draft, CityId? City, bool IsCouncil, GroupId? Body) : ConferenceCommand;

    /// <summary>Replaces this version. Concurrences and signatures were given to the old words, so they lapse.</summary>
    [Kind("conferences.reword")]
    public sealed record Reword(int Number, int Version, ResolutionDraft Draft) : ConferenceCommand;

    /// <summary>A city concurs in a draft, or its delegate signs a petition. Staff enter letters and signatures on paper.</summary>
    [Kind("conferences.sign")]
    public sealed record Sign(int Number, int Version, CityId City) : ConferenceCommand;

    [Kind("conferences.take-back-signature")]
    public sealed record TakeBackSignature(int Number, CityId City) : ConferenceCommand;

    /// <summary>A petition needs no submitting: it qualifies with its last signature.</summary>
    [Kind("conferences.submit")]
    public sealed record Submit(int Number, int Version) : ConferenceCommand;

    /// <summary>Names all its policy committees. With none, it goes straight to the Resolutions Committee.</summary>
    [Kind("conferences.refer")]
    public sealed record Refer(int Number, int Version, ImmutableArray<GroupId> Committees) : ConferenceCommand
    {
        /// <summary>The <see cref="ReviewRules.ReferralOf"/> that its writer saw. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }

    [Kind("conferences.withdraw")]
    public sealed record Withdraw(int Number) : ConferenceCommand;

    /// <summary>Undoes a withdrawal.</summary>
    [Kind("conferences.restore")]
    public sealed record Restore(int Number) : ConferenceCommand;

    /// <summary>Replaces the staff analysis. Empty removes it.</summary>
    [Kind("conferences.analyze")]
    public sealed record Analyze(int Number, string Text) : ConferenceCommand
    {
        /// <summary>The analysis that its writer saw. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }

    /// <summary>Records how a city's council told its delegate to vote. Empty removes it.</summary>
    [Kind("conferences.instruct")]
    public sealed record Instruct(int Number, CityId City, string Text) : ConferenceCommand
    {
        /// <summary>The instruction that its writer saw, or empty for none. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }

    /// <summary>Names the library's edition that holds an adopted bylaws amendment.</summary>
    [Kind("conferences.record-edition")]
    public sealed record RecordEdition(int Number, DocumentId Document, int Edition) : ConferenceCommand;

    /// <summary>What a meeting has done with it now; null if nothing stands any more. By the hub's rule alone.</summary>
    [Kind("conferences.record-action")]
    public sealed record RecordAction(int Number, MeetingId Meeting, BodyAction? Action) : ConferenceCommand
    {
        /// <summary>The action has the time of its vote, which replaces any earlier one.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsDated { get; init; }
    }

    /// <summary>It has entered this body's docket, and is recalled if it is decided already. By the hub's rule alone.</summary>
    [Kind("conferences.recheck")]
    public sealed record Recheck(int Number, GroupId Body) : ConferenceCommand;

    /// <summary>This meeting got one of its resolutions on its agenda. By the hub's rule alone.</summary>
    [Kind("conferences.note-meeting")]
    public sealed record NoteMeeting(MeetingId Meeting) : ConferenceCommand;

    /// <summary>This meeting has moved from that start, and the deadlines go with it. By the hub's rule alone.</summary>
    [Kind("conferences.follow-meeting")]
    public sealed record FollowMeeting(MeetingId Meeting, DateTimeOffset From) : ConferenceCommand;

    private IEnumerable<StreamId> Named() => this switch
    {
        Plan c => [c.Terms.AssemblyMeeting.Stream, c.Terms.CommitteeMeeting.Stream, c.Terms.Committee.Stream],
        Propose c => new[] { c.City?.Stream, c.Body?.Stream }.OfType<StreamId>(),
        Sign c => [c.City.Stream],
        Refer { Committees.IsDefault: false } c => c.Committees.Take(ICommand.MaxNeeds).Select(group => group.Stream),
        _ => [],
    };
}
