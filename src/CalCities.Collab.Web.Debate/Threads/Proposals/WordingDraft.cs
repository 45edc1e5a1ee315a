using System.Globalization;
using CalCities.Collab.Library;
using CalCities.Collab.Live.Presses;
using CalCities.Collab.Redlines;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Threads.Proposals;

/// <summary>The wording of a proposed motion while it is written or changed.</summary>
public sealed class WordingDraft
{
    public const string WordsOnly = "words";

    private MotionWords filledIn = new(null, "", "");

    /// <summary>A position's name or <see cref="WordsOnly"/>; empty until it is chosen.</summary>
    public string Effect
    {
        get;
        set
        {
            field = value;
            Condition = filledIn.ConditionFor(Position, Condition);
        }
    } = "";

    public string Condition { get; set; } = "";

    public string Text { get; set; } = "";

    public Position? Position => Enum.TryParse<Position>(Effect, out var position) ? position : null;

    public PolicyDraft Policy { get; } = new();

    public PositionConfirmation Confirmation { get; } = new();

    public MotionWords Words => Policy.WordsWith(Text) ?? Confirmation.On(new(Position, PlainText.Line(Condition), PlainText.Line(Text)));

    /// <summary>The person has written something that filling it in again would lose.</summary>
    public bool IsTyped => (Words.Condition, Words.Text, Words.Policy) != (filledIn.Condition, filledIn.Text, filledIn.Policy);

    public bool NeedsConditions => StatedPosition.IsConditional(Position);

    public void Fill(MotionWords words)
    {
        (filledIn, Effect, Condition, Text) = (words, words.Position?.ToString() ?? WordsOnly, words.Condition, words.Text);
        Policy.Fill(words.Policy);
        Confirmation.Set(words, words.IsPositionConfirmed);
    }

    /// <summary>Starts from a post's words and stance. False if only their beginning fits.</summary>
    public bool Fill(PostView post, bool takesPositions)
    {
        var all = PlainText.Line(PostWords.Plain(post.Text?.Body ?? ""));
        var words = all.Length <= Proposal.MaxLength ? all : all[..Math.Max(0, all.LastIndexOf(' ', Proposal.MaxLength))];
        Fill((takesPositions ? post.Stance : Stance.None) switch
        {
            Stance.For => new(Voting.Position.Support, "", words),
            Stance.IfAmended => new(Voting.Position.SupportIfAmended, words, ""),
            Stance.Against => new(Voting.Position.Oppose, "", words),
            _ => new MotionWords(null, "", words),
        });
        if (Position is null)
            Effect = "";
        return words.Length == all.Length;
    }

    /// <summary>Whether it can be sent. If not, the field of <see cref="WordingFields"/> that is wrong says why.</summary>
    public bool Check(Sending sending, string id, bool takesPositions)
    {
        if (Fault(takesPositions) is not var (sentence, field))
            return true;
        sending.Refuse(sentence, $"{id}-{field}");
        return false;
    }

    private (string Sentence, string Field)? Fault(bool takesPositions)
    {
        if (Policy.Action is not null)
            return Policy.Fault(Text) is var (sentence, isAboutText) ? (sentence, isAboutText ? "wording" : "policy") : null;
        var words = Words;
        if (takesPositions && Effect.Length == 0)
            return ("Choose the position that this motion takes, or “Words only”.", "position");
        if (words.Position is null && words.Condition.Length > 0)
            return ("Conditions require a position. Choose one, or move this text into the motion's wording.", "conditions");
        if (NeedsConditions && PlainText.IsBlank(words.Condition))
            return ("Say how the bill should be amended.", "conditions");
        if (words.Condition.Length > Proposal.MaxLength)
            return (TooLong(words.Condition), "conditions");
        if (words.Position is null && PlainText.IsBlank(words.Text))
            return ("Write the motion as it would be moved.", "wording");
        if (words.Text.Length > Proposal.MaxLength)
            return (TooLong(words.Text), "wording");
        return StatedPosition.Validate(words, takesPositions) is { } inDoubt ? (inDoubt.Sentence, "position") : null;
    }

    private static string TooLong(string text) =>
        string.Create(CultureInfo.InvariantCulture, $"This has {text.Length:N0} characters. Shorten it to {Proposal.MaxLength:N0}.");
}
