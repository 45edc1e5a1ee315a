using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Library;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Conferences;

/// <summary>Everything that can have happened to a conference. Kinds are added, never changed.</summary>
public closed record ConferenceEvent
{
    [Kind("conferences.planned.v1")]
    public sealed record Planned(ConferencePlan Plan, string CommitteeName, string AssemblyName) : ConferenceEvent;

    /// <summary>One of its two meetings has moved. The plan is the same but for its deadlines.</summary>
    [Kind("conferences.deadlines-moved.v1")]
    public sealed record DeadlinesMoved(ConferencePlan Plan) : ConferenceEvent;

    [Kind("conferences.proposed.v1")]
    public sealed record Proposed(int Number, ResolutionDraft Draft, Sponsor Sponsor, Byline By) : ConferenceEvent, ISigned;

    [Kind("conferences.reworded.v1")]
    public sealed record Reworded(int Number, ResolutionDraft Draft, Byline By) : ConferenceEvent, ISigned;

    [Kind("conferences.signed.v1")]
    public sealed record Signed(int Number, CityId City, string CityName, Byline By) : ConferenceEvent, ISigned;

    [Kind("conferences.signature-taken-back.v1")]
    public sealed record SignatureTakenBack(int Number, CityId City, Byline By) : ConferenceEvent, ISigned;

    /// <summary>Its sponsor submitted it, or its petition got the last signature that it needed.</summary>
    [Kind("conferences.submitted.v1")]
    public sealed record Submitted(int Number) : ConferenceEvent;

    /// <summary>It no longer has the cities that it needs, and is a draft again.</summary>
    [Kind("conferences.fell-short.v1")]
    public sealed record FellShort(int Number) : ConferenceEvent;

    [Kind("conferences.referred.v1")]
    public sealed record Referred(int Number, ImmutableArray<NamedBody> Committees, Byline By) : ConferenceEvent, ISigned;

    [Kind("conferences.withdrawn.v1")]
    public sealed record Withdrawn(int Number, Byline By) : ConferenceEvent, ISigned;

    [Kind("conferences.restored.v1")]
    public sealed record Restored(int Number, Byline By) : ConferenceEvent, ISigned;

    [Kind("conferences.analyzed.v1")]
    public sealed record Analyzed(int Number, string Text) : ConferenceEvent;

    /// <summary>Only that city's officials may see it.</summary>
    [Kind("conferences.instructed.v1")]
    public sealed record Instructed(int Number, CityId City, string Text, Byline By) : ConferenceEvent, ISigned;

    [Kind("conferences.edition-recorded.v1")]
    public sealed record EditionRecorded(int Number, DocumentId Document, int Edition) : ConferenceEvent;

    [Kind("conferences.action-recorded.v1")]
    public sealed record ActionRecorded(int Number, MeetingId Meeting, BodyAction? Action) : ConferenceEvent;

    /// <summary>It goes before a body, or reads so there from now on. From: the meeting that it went to before, if another.</summary>
    [Kind("conferences.placed.v1")]
    public sealed record Placed(int Number, Placement To, ItemText Item, MeetingId? From) : ConferenceEvent;

    /// <summary>It no longer goes before that body. Item: how it was listed there, without its text.</summary>
    [Kind("conferences.recalled.v1")]
    public sealed record Recalled(int Number, GroupId Body, MeetingId? Meeting, ItemText Item) : ConferenceEvent;

    /// <summary>A meeting other than the conference's own two has one of its resolutions on its agenda.</summary>
    [Kind("conferences.meeting-noted.v1")]
    public sealed record MeetingNoted(MeetingId Meeting) : ConferenceEvent;
}
