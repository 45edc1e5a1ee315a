using System.Collections.Immutable;
using System.Text.Json.Serialization;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Briefings;

/// <summary>Everything that can be asked of a briefing. Questions and polls count from 1, choices from 0.</summary>
[GenerateSerializer, Alias("briefings.command")]
public abstract record BriefingCommand : ICommand
{
    private BriefingCommand() { }

    Pace ICommand.Pace => this is Ask ? Pace.Writing : Pace.Ordinary;

    /// <summary>Revision: the plan's that the writer began from, 0 for a new briefing.</summary>
    [GenerateSerializer, Immutable, Alias("briefings.announce")]
    public sealed record Announce(BriefingPlan Plan, long Revision) : BriefingCommand
    {
        /// <summary>What became of each partner or question that people have used and that gives way to a new one.</summary>
        [Id(2), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<Rename>? Renames { get; init; }
    }

    [GenerateSerializer, Immutable, Alias("briefings.call-off")]
    public sealed record CallOff(string Reason) : BriefingCommand;

    /// <summary>Accepts the event policies too. Sent again, it changes the particulars. IsAnother: a namesake is someone else.</summary>
    [GenerateSerializer, Immutable, Alias("briefings.register")]
    public sealed record Register(Particulars Particulars, bool IsAnother) : BriefingCommand;

    /// <summary>Staff register a partner's list. Who has registered or canceled before is left as they are.</summary>
    [GenerateSerializer, Immutable, Alias("briefings.enter")]
    public sealed record Enter(ImmutableArray<Listed> People) : BriefingCommand;

    [GenerateSerializer, Immutable, Alias("briefings.cancel")]
    public sealed record Cancel(AttendeeId Attendee) : BriefingCommand;

    /// <summary>Staff restore a canceled registration, even after registration has closed.</summary>
    [GenerateSerializer, Immutable, Alias("briefings.undo-cancel")]
    public sealed record UndoCancel(AttendeeId Attendee) : BriefingCommand;

    /// <summary>Staff correct what a certificate says, which attendees can't do once they have attended.</summary>
    [GenerateSerializer, Immutable, Alias("briefings.correct-name")]
    public sealed record CorrectName(AttendeeId Attendee, string Name, string Organization) : BriefingCommand;

    /// <summary>The hub frees the place, or the place in line, of a member who is suspended.</summary>
    [GenerateSerializer, Immutable, Alias("briefings.release")]
    public sealed record Release(AttendeeId Attendee) : BriefingCommand;

    /// <summary>The hub registers a reinstated member again, even after registration has closed.</summary>
    [GenerateSerializer, Immutable, Alias("briefings.restore")]
    public sealed record Restore(AttendeeId Attendee) : BriefingCommand;

    /// <summary>The time that the plan had set for it has come.</summary>
    [GenerateSerializer, Immutable, Alias("briefings.reach")]
    public sealed record Reach(Milestone Milestone, DateTimeOffset At) : BriefingCommand;

    [GenerateSerializer, Immutable, Alias("briefings.set-moderator")]
    public sealed record SetModerator(AttendeeId Attendee, bool Moderates) : BriefingCommand;

    [GenerateSerializer, Immutable, Alias("briefings.ask")]
    public sealed record Ask(string Words) : BriefingCommand;

    [GenerateSerializer, Immutable, Alias("briefings.vote-up")]
    public sealed record VoteUp(int Question) : BriefingCommand;

    /// <summary>Answer: empty while there is none. Topic: what the moderator groups it under.</summary>
    [GenerateSerializer, Immutable, Alias("briefings.handle")]
    public sealed record Handle(int Question, string Topic, string Answer, bool IsHidden) : BriefingCommand;

    [GenerateSerializer, Immutable, Alias("briefings.add-poll")]
    public sealed record AddPoll(string Words, ImmutableArray<string> Choices) : BriefingCommand;

    /// <summary>Only while it is a draft.</summary>
    [GenerateSerializer, Immutable, Alias("briefings.edit-poll")]
    public sealed record EditPoll(int Poll, string Words, ImmutableArray<string> Choices) : BriefingCommand;

    /// <summary>Only while it is a draft. The other polls keep their numbers.</summary>
    [GenerateSerializer, Immutable, Alias("briefings.remove-poll")]
    public sealed record RemovePoll(int Poll) : BriefingCommand;

    [GenerateSerializer, Immutable, Alias("briefings.set-poll")]
    public sealed record SetPoll(int Poll, bool IsOpen) : BriefingCommand;

    [GenerateSerializer, Immutable, Alias("briefings.answer-poll")]
    public sealed record AnswerPoll(int Poll, int Choice) : BriefingCommand;

    [GenerateSerializer, Immutable, Alias("briefings.give-floor")]
    public sealed record GiveFloor(string Speaker) : BriefingCommand;

    [GenerateSerializer, Immutable, Alias("briefings.share")]
    public sealed record Share(SharedLink Link) : BriefingCommand;

    [GenerateSerializer, Immutable, Alias("briefings.unshare")]
    public sealed record Unshare(string Address) : BriefingCommand;

    /// <summary>A host says who has the live page open now.</summary>
    [GenerateSerializer, Immutable, Alias("briefings.note-present")]
    public sealed record NotePresent(ImmutableArray<AttendeeId> Attendees) : BriefingCommand
    {
        /// <summary>When that host last started, woke or got its database back.</summary>
        [Id(1), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public DateTimeOffset? UpSince { get; init; }
    }

    /// <summary>Staff record attendance afterward, as the video provider's report shows it. Someone without a place gets one.</summary>
    [GenerateSerializer, Immutable, Alias("briefings.correct-minutes")]
    public sealed record CorrectMinutes(AttendeeId Attendee, int Minutes) : BriefingCommand
    {
        /// <summary>How many polls they answered; null leaves that as it is.</summary>
        [Id(2), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public int? Polls { get; init; }

        /// <summary>Who they are, in case they never registered.</summary>
        [Id(3), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Particulars? Particulars { get; init; }
    }

    /// <summary>The hub gives a certificate the random number by which anyone can check it. The first number stays.</summary>
    [GenerateSerializer, Immutable, Alias("briefings.issue-certificate")]
    public sealed record IssueCertificate(AttendeeId Attendee, string Number) : BriefingCommand;

    [GenerateSerializer, Immutable, Alias("briefings.end")]
    public sealed record End : BriefingCommand;

    /// <summary>Makes the summary, the recording, the links and the answered questions public.</summary>
    [GenerateSerializer, Immutable, Alias("briefings.publish-recap")]
    public sealed record PublishRecap(Recap Recap) : BriefingCommand;
}

[GenerateSerializer, Immutable, Alias("briefings.listed")]
public sealed record Listed(AttendeeId Attendee, Particulars Particulars);
