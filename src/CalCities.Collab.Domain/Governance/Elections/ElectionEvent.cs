using System.Text.Json.Serialization;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Elections;

/// <summary>Everything that can have happened in an election. Kinds are added, never changed.</summary>
public closed record ElectionEvent
{
    [Kind("elections.planned.v1")]
    public sealed record Planned(ElectionPlan Plan, string GroupName, Byline By) : ElectionEvent;

    [Kind("elections.nominated.v1")]
    public sealed record Nominated(int Nominee, int Office, MemberId Member, string Name, bool IsSlate, Byline By) : ElectionEvent
    {
        /// <summary>True where it was spoken in the meeting. By is then the officer who entered it.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public bool? OnFloor { get; init; }
    }

    [Kind("elections.nominator-entered.v1")]
    public sealed record NominatorEntered(int Nominee, MemberId Member, string Name, Byline By) : ElectionEvent;

    /// <param name="Member">Null: nobody seconded.</param>
    [Kind("elections.seconder-entered.v1")]
    public sealed record SeconderEntered(int Nominee, MemberId? Member, string Name, Byline By) : ElectionEvent;

    [Kind("elections.acceptance-entered.v1")]
    public sealed record AcceptanceEntered(int Nominee, bool Accepts, Byline By) : ElectionEvent;

    [Kind("elections.nomination-removed.v1")]
    public sealed record NominationRemoved(int Nominee, Byline By) : ElectionEvent;

    /// <summary>What a member said in a roll call, as By entered it. It replaces the elector's earlier answer.</summary>
    /// <param name="Answer">See <see cref="FloorVote.Abstain"/>. Null: none.</param>
    [Kind("elections.answer-entered.v1")]
    public sealed record AnswerEntered(int Round, string Elector, MemberId Voter, string Name, int? Answer, Byline By) : ElectionEvent;

    /// <summary>How a vote in the room was taken. The close follows, with the numbers as its piles.</summary>
    /// <param name="Winner">Set for a voice vote, which has no numbers.</param>
    [Kind("elections.floor-counted.v1")]
    public sealed record FloorCounted(int Round, FloorMethod Method, int? Winner, Byline By) : ElectionEvent;

    [Kind("elections.count-taken-back.v1")]
    public sealed record CountTakenBack(int Round, Byline By) : ElectionEvent;

    [Kind("elections.accepted.v1")]
    public sealed record Accepted(int Nominee, string Statement) : ElectionEvent;

    [Kind("elections.withdrawn.v1")]
    public sealed record Withdrawn(int Nominee) : ElectionEvent;

    [Kind("elections.acclaimed.v1")]
    public sealed record Acclaimed(ImmutableArray<int> Nominees, Byline By) : ElectionEvent;

    /// <param name="Electors">Ids of members, or of cities.</param>
    [Kind("elections.opened.v1")]
    public sealed record Opened(int Round, DateTimeOffset? Closes, ImmutableArray<string> Electors, ImmutableArray<Race> Races, Byline By)
        : ElectionEvent
    {
        /// <summary>Set in a meeting.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public OpeningRoll? Roll { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public SecondVote? Second { get; init; }

        /// <summary>True for a vote by voice, hands or spoken roll call.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public bool? OnFloor { get; init; }
    }

    /// <summary>It takes the place of the elector's earlier ballot in that round.</summary>
    [Kind("elections.ballot-cast.v1")]
    public sealed record BallotCast(int Round, string Elector, ImmutableArray<ImmutableArray<int>> Marks, Byline By) : ElectionEvent
    {
        /// <summary>Set where an alternate cast it.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public MemberId? Alternate { get; init; }

        /// <summary>Set where it replaces the ballot of an alternate who didn't cast this one.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public MemberId? Replaces { get; init; }
    }

    /// <summary>It replaces that inspector's earlier key. Both who hold its sheet have to pass the trial again.</summary>
    /// <param name="Place">Of the inspector in the plan, from 0.</param>
    [Kind("elections.key-made.v1")]
    public sealed record KeyMade(int Place, InspectorKey Key, Byline By) : ElectionEvent;

    [Kind("elections.trial-passed.v1")]
    public sealed record TrialPassed(int Place, Byline By) : ElectionEvent;

    /// <param name="File">The hash under which the encrypted ballot is stored.</param>
    /// <param name="Credential">The SHA-256 of the one-time key that signed it.</param>
    [Kind("elections.secret-ballot-cast.v1")]
    public sealed record SecretBallotCast(int Round, string Elector, string File, string Tracker, string Credential, Byline By)
        : ElectionEvent
    {
        /// <summary>Set where an alternate cast it.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public MemberId? Alternate { get; init; }
    }

    [Kind("elections.close-moved.v1")]
    public sealed record CloseMoved(int Round, DateTimeOffset Closes, Byline By) : ElectionEvent;

    /// <summary>Voting ended at this time, but ballots that arrived before it are still being checked.</summary>
    [Kind("elections.close-delayed.v1")]
    public sealed record CloseDelayed(int Round, DateTimeOffset Ended) : ElectionEvent;

    /// <summary>One key's partial decryption of the ballots' sum.</summary>
    /// <param name="Key">The place of the inspector who made the key.</param>
    /// <param name="Place">The place of the one who entered it.</param>
    [Kind("elections.share-entered.v1")]
    public sealed record ShareEntered(int Round, int Key, int Place, string File, Byline By) : ElectionEvent;

    /// <summary>The three shares don't open the sum, and nobody can tell which is spoiled. Both holders of each key now enter it.</summary>
    [Kind("elections.count-failed.v1")]
    public sealed record CountFailed(int Round) : ElectionEvent;

    /// <param name="Votes">For each candidate of the round's race, in its order.</param>
    /// <param name="ArchiveHash">The SHA-256 of the round's .bel file, in lowercase hexadecimal. It is stored under that hash.</param>
    [Kind("elections.decrypted.v1")]
    public sealed record Decrypted(int Round, ImmutableArray<int> Votes, string ArchiveHash) : ElectionEvent;

    [Kind("elections.reminded.v1")]
    public sealed record Reminded(int Round) : ElectionEvent;

    /// <param name="Papers">For each race; empty unless the vote was on paper or in the room.</param>
    [Kind("elections.closed.v1")]
    public sealed record Closed(int Round, ImmutableArray<ImmutableArray<Pile>> Papers) : ElectionEvent;

    [Kind("elections.lot-entered.v1")]
    public sealed record LotEntered(int Round, int Office, int Drawn, Byline By) : ElectionEvent;

    /// <param name="Again">Who is on the next ballot.</param>
    /// <param name="Report">The result in sentences, as it was declared.</param>
    [Kind("elections.declared.v1")]
    public sealed record Declared(
        int Round, ImmutableArray<int> Elected, ImmutableArray<int> Again, ImmutableArray<string> Report, Byline By) : ElectionEvent;

    /// <summary>One person wants a closed round voided. It replaces an earlier request, and waits for a second person.</summary>
    [Kind("elections.void-requested.v1")]
    public sealed record VoidRequested(int Round, string Reason, MemberId Member, Byline By) : ElectionEvent;

    [Kind("elections.voided.v1")]
    public sealed record Voided(int Round, string Reason, Byline By) : ElectionEvent;

    /// <summary>News for the minutes of the meeting that it is held in: a step that doesn't end the election.</summary>
    [Kind("elections.step-reported.v1")]
    public sealed record StepReported(MeetingId Meeting, string Words) : ElectionEvent
    {
        /// <summary>True where it names nominators or voters, whom only the group may know.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public bool? NamesMembers { get; init; }
    }

    /// <summary>Nothing more is voted on. It carries what the group and the meeting need to know.</summary>
    [Kind("elections.finished.v1")]
    public sealed record Finished(
        GroupId Group, MeetingId? Meeting, ImmutableArray<ElectedOfficer> Officers, DateOnly? TermBegins, string Report) : ElectionEvent
    {
        /// <summary>What its meeting's minutes don't have yet. Null without a meeting, and in older logs.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? ForMinutes { get; init; }

        /// <summary>Set with <see cref="ForMinutes"/>. Without a day of their own, they take office when the meeting adjourns.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<OfficeWinner>? Winners { get; init; }
    }

    /// <summary>After the end, the day on which the winners take office is corrected. Null is at once.</summary>
    [Kind("elections.term-moved.v1")]
    public sealed record TermMoved(GroupId Group, ImmutableArray<ElectedOfficer> Officers, DateOnly? TermBegins, Byline By) : ElectionEvent;
}

/// <summary>One office on the ballot of one round. A runoff is counted by plurality.</summary>
public sealed record Race(int Office, int Seats, ElectionMethod Method, ImmutableArray<int> Candidates);
