using System.ComponentModel;
using CalCities.Collab.Threads.Proposals;

namespace CalCities.Collab.Api.V1;

/// <summary>Where a thread stands. Posts are named by id and number; their words are at /threads/{id}/posts.</summary>
public sealed record DebateAnswer(
    string Id, long Version, ThreadSummaryAnswer? Summary,
    [property: Description("Send it as \"replaces\" with threads.summarize.")] int SummaryRevision,
    StanceCountsAnswer Stances,
    [property: Description("Posts that at least half of the people of every stance agree with, the best first.")]
    IReadOnlyList<AgreedPointAnswer> CommonGround,
    [property: Description("For each stance, its most agreed post that is not common ground.")] IReadOnlyList<AgreedPointAnswer> Sides,
    IReadOnlyList<OpenQuestionAnswer> OpenQuestions, int AnsweredQuestions,
    [property: Description("What the chair said came of it, once it is closed.")] string? Outcome);

/// <summary>What the chair or staff make of a thread.</summary>
public sealed record ThreadSummaryAnswer(
    [property: Description("Markdown. Null while it is withheld from you.")] string? Text,
    [property: Description("It cites a hidden or withdrawn post.")] bool IsWithheld,
    string By, DateTimeOffset At, IReadOnlyList<string> Cites, int PostsSince);

/// <summary>How many members hold each stance now.</summary>
public sealed record StanceCountsAnswer(int For, int IfAmended, int Against);

/// <summary>A post, and who agrees with it by stance.</summary>
public sealed record AgreedPointAnswer(string Post, int Number, IReadOnlyList<SideShareAnswer> Shares);

/// <summary>How many of the people who hold a stance agree.</summary>
public sealed record SideShareAnswer(string Stance, int Agree, int People);

/// <summary>A question without a marked answer, and how many others want to know.</summary>
public sealed record OpenQuestionAnswer(string Post, int Number, int Agreements);

/// <summary>Wording that a thread prepares for a meeting. The last of its versions is the present one.</summary>
public sealed record ProposedMotionAnswer(
    int Number, string Member, string By, [property: Description("The post that it was made from.")] string? From,
    [property: Description("\"Standing\", \"Withdrawn\" or \"Hidden\" (with its post).")] string State,
    int Version, IReadOnlyList<WordingAnswer> Versions, IReadOnlyList<SuggestionAnswer> Suggestions,
    [property: Description("Not a vote. Null while the group has turned soundings off.")] SoundingCounts? Soundings,
    [property: Description("Null unless the chair has sent it to the agenda.")] SentMotionAnswer? Sent);

/// <summary>One version of a proposed motion.</summary>
public sealed record WordingAnswer(int Version, ProposedWordsAnswer Words, DateTimeOffset At, string? SuggestedBy);

/// <summary>A position with its condition, or a text alone.</summary>
public sealed record ProposedWordsAnswer(string? Position, string Condition, string Text);

/// <summary>How someone would have one version read instead.</summary>
public sealed record SuggestionAnswer(
    int Number, string Member, string By, int Version, ProposedWordsAnswer Words, string Reason,
    [property: Description("\"Open\", \"Accepted\" or \"Declined\".")] string State,
    [property: Description("It can be accepted into the present version.")] bool Applies);

/// <summary>The version that the chair sent to the agenda, and the item's title.</summary>
public sealed record SentMotionAnswer(int Version, string Title, string By, DateTimeOffset At);

/// <summary>A straw poll, with how many people have answered.</summary>
public sealed record StrawPollAnswer(
    int Number, string Member, string By, string Question,
    [property: Description("\"OneChoice\", \"SeveralChoices\", \"Dates\" or \"Conditions\".")] string Kind,
    bool IsOpen, int Answers, IReadOnlyList<PollChoiceAnswer> Choices);

/// <summary>A choice and how many picked it. A date is "2027-01-12", or "2027-01-12T14:30" in Pacific time.</summary>
public sealed record PollChoiceAnswer(string Text, int Count);
