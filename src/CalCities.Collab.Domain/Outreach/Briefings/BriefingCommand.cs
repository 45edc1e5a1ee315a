using System.Text.Json.Serialization;

namespace CalCities.Collab.Briefings;

/// <summary>Everything that can be asked of a briefing. Questions and polls count from 1, choices from 0.</summary>
public closed record BriefingCommand : ICommand
{
    Pace ICommand.Pace => this is Ask ? Pace.Writing : Pace.Ordinary;

    /// <summary>Revision: the plan's that the writer began from, 0 for a new briefing.</summary>
    [Kind("briefings.announce")]
    public sealed record Announce(BriefingPlan Plan, long Revision) : BriefingCommand
    {
        /// <summary>What became of each partner or question that people have used and that gives way to a new one.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<Rename>? Renames { get; init; }
    }

    [Kind("briefings.call-off")]
    public sealed record CallOff(string Reason) : BriefingCommand;

    /// <summary>Accepts the event policies too. Sent again, it changes the particulars. IsAnother: a namesake is someone else.</summary>
    [Kind("briefings.register")]
    public sealed record Register(Particulars Particulars, bool IsAnother) : BriefingCommand;

    /// <summary>Staff register a partner's list. Who has registered or canceled before is left as they are.</summary>
    [Kind("briefings.enter")]
    public sealed record Enter(ImmutableArray<Listed> People) : BriefingCommand;

    [Kind("briefings.cancel")]
    public sealed record Cancel(AttendeeId Attendee) : BriefingCommand;

    /// <summary>Staff restore a canceled registration, even after registration has closed.</summary>
    [Kind("briefings.undo-cancel")]
    public sealed record UndoCancel(AttendeeId Attendee) : BriefingCommand;

    /// <summary>Staff correct what a certificate says, which attendees can't do once they have attended.</summary>
    [Kind("briefings.correct-name")]
    public sealed record CorrectName(AttendeeId Attendee, string Name, string Organization) : BriefingCommand;

    /// <summary>The hub frees the place, or the place in line, of a member who is suspended.</summary>
    [Kind("briefings.release")]
    public sealed record Release(AttendeeId Attendee) : BriefingCommand;

    /// <summary>The hub registers a reinstated member again, even after registration has closed.</summary>
    [Kind("briefings.restore")]
    public sealed record Restore(AttendeeId Attendee) : BriefingCommand;

    /// <summary>The time that the plan had set for it has come.</summary>
    [Kind("briefings.reach")]
    public sealed record Reach(Milestone Milestone, DateTimeOffset At) : BriefingCommand;

    [Kind("briefings.set-moderator")]
    public sealed record SetModerator(AttendeeId Attendee, bool Moderates) : BriefingCommand;

    [Kind("briefings.ask")]
    public sealed record Ask(string Words) : BriefingCommand;

    [Kind("briefings.vote-up")]
    public sealed record VoteUp(int Question) : BriefingCommand;

    /// <summary>Answer: empty while there is none. Topic: what the moderator groups it under.</summary>
    [Kind("briefings.handle")]
    public sealed record Handle(int Question, string Topic, string Answer, bool IsHidden) : BriefingCommand;

    [Kind("briefings.add-poll")]
    public sealed record AddPoll(string Words, ImmutableArray<string> Choices) : BriefingCommand;

    /// <summary>Only while it is a draft.</summary>
    [Kind("briefings.edit-poll")]
    public sealed record EditPoll(int Poll, string Words, ImmutableArray<string> Choices) : BriefingCommand;

    /// <summary>Only while it is a draft. The other polls keep their numbers.</summary>
    [Kind("briefings.remove-poll")]
    public sealed record RemovePoll(int Poll) : BriefingCommand;

    [Kind("briefings.set-poll")]
    public sealed record SetPoll(int Poll, bool IsOpen) : BriefingCommand;

    [Kind("briefings.answer-poll")]
    public sealed record AnswerPoll(int Poll, int Choice) : BriefingCommand;

    [Kind("briefings.give-floor")]
    public sealed record GiveFloor(string Speaker) : BriefingCommand;

    [Kind("briefings.share")]
    public sealed record Share(SharedLink Link) : BriefingCommand;

    [Kind("briefings.unshare")]
    public sealed record Unshare(string Address) : BriefingCommand;

    /// <summary>A host says who has the live page open now.</summary>
    [Kind("briefings.note-present")]
    public sealed record NotePresent(ImmutableArray<AttendeeId> Attendees) : BriefingCommand
    {
        /// <summary>When that host last started, woke or got its database back.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public DateTimeOffset? UpSince { get; init; }
    }

    /// <summary>Staff record attendance afterward, as the video provider's report shows it. Someone without a place gets one.</summary>
    [Kind("briefings.correct-minutes")]
    public sealed record CorrectMinutes(AttendeeId Attendee, int Minutes) : BriefingCommand
    {
        /// <summary>How many polls they answered; null leaves that as it is.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public int? Polls { get; init; }

        /// <summary>Who they are, in case they never registered.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Particulars? Particulars { get; init; }
    }

    /// <summary>The hub gives a certificate the random number by which anyone can check it. The first number stays.</summary>
    [Kind("briefings.issue-certificate")]
    public sealed record IssueCertificate(AttendeeId Attendee, string Number) : BriefingCommand;

    [Kind("briefings.end")]
    public sealed record End : BriefingCommand;

    /// <summary>Makes the summary, the recording, the links and the answered questions public.</summary>
    [Kind("briefings.publish-recap")]
    public sealed record PublishRecap(Recap Recap) : BriefingCommand;
}

public sealed record Listed(AttendeeId Attendee, Particulars Particulars);
