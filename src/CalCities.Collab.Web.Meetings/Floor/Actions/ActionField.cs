using System.Globalization;

namespace CalCities.Collab.Meetings.Floor.Actions;

public enum FieldKind
{
    Line,
    Paragraph,
    Choice,

    /// <summary>One of the members who take part.</summary>
    Member,
    Number,
    Date,
    Time,
}

/// <summary>One question in an action's form.</summary>
public sealed record ActionField(string Label, FieldKind Kind)
{
    public ImmutableArray<(string Value, string Words)> Choices { get; init; } = [];

    public string Initial { get; init; } = "";

    public bool IsOptional { get; init; }

    public int MaxLength { get; init; } = MeetingLimits.MaxReasonLength;

    /// <summary>The refusal that is about this field.</summary>
    public Refusal? Refusal { get; init; }

    public static ActionField Reason(string label) => new(label, FieldKind.Line) { Refusal = MeetingRefusals.BadReason };

    public static ActionField Words(string label, Refusal refusal) =>
        new(label, FieldKind.Paragraph) { MaxLength = MeetingLimits.MaxWordsLength, Refusal = refusal };

    /// <summary>A single choice is already made.</summary>
    public static ActionField OneOf<T>(string label, IEnumerable<T> values, Func<T, string> words) where T : IConvertible
    {
        ImmutableArray<(string Value, string Words)> choices = [.. values.Select(value => (ValueOf(value), words(value)))];
        return new(label, FieldKind.Choice) { Choices = choices, Initial = choices is [var only] ? only.Value : "" };
    }

    public static string ValueOf<T>(T value) where T : IConvertible => value.ToString(CultureInfo.InvariantCulture);

    /// <summary>What would work in place of this answer; null if it is one.</summary>
    public string? Fault(string answer) => Kind switch
    {
        _ when IsOptional && answer.Length == 0 => null,
        FieldKind.Member when answer.Length == 0 => "Choose the member from the list.",
        FieldKind.Choice when !Choices.Any(choice => choice.Value == answer) => "Choose one from the list.",
        FieldKind.Number when !int.TryParse(answer, NumberStyles.None, CultureInfo.InvariantCulture, out _) =>
            "Enter a whole number, or 0 for none.",
        FieldKind.Date when !DateOnly.TryParse(answer, CultureInfo.InvariantCulture, out _) => "Enter the date.",
        FieldKind.Time when !TimeOnly.TryParse(answer, CultureInfo.InvariantCulture, out _) => "Enter the time.",
        _ => null,
    };
}
