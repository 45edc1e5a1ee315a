using System.Globalization;
using CalCities.Collab.Meetings.Floor.Motions;

namespace CalCities.Collab.Meetings.Floor.Actions;

/// <summary>What was typed or chosen in an action's dialog. It is kept when the dialog is closed without sending.</summary>
public sealed class Answers
{
    private readonly Dictionary<string, string> byLabel = new(StringComparer.Ordinal);

    public MotionDraft? Motion { get; set; }

    public string this[ActionField field]
    {
        get => byLabel.GetValueOrDefault(field.Label, field.Initial);
        set => byLabel[field.Label] = value;
    }

    public MemberId Seat(ActionField field) => new(this[field]);

    /// <summary>0 where nothing was entered.</summary>
    public int Number(ActionField field) => this[field].Length == 0 ? 0 : int.Parse(this[field], CultureInfo.InvariantCulture);

    public T Choice<T>(ActionField field) where T : struct, Enum => Enum.Parse<T>(this[field]);
}
