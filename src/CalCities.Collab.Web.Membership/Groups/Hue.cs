namespace CalCities.Collab.Groups;

/// <summary>A group's color on its mark and on the map. The numbers are degrees of hue in CSS's oklch().</summary>
public enum Hue
{
    /// <summary>Gray, for what is not the subject.</summary>
    None = 0,
    Rust = 40,
    Gold = 90,
    Green = 145,
    Teal = 200,
    Blue = 255,
    Plum = 325,
}
