using CalCities.Collab.Cities;

namespace CalCities.Collab.Groups;

/// <summary>Who fills a seat: another group by its slug ("sacramento-valley"), whose presiding officer does it, or a list of the body itself ("president", "officers", "at-large", "ten-largest"), which the league's president fills.</summary>
public readonly record struct Appointer(string Value)
{
    public const int MaxLength = 60;

    /// <summary>The league's president appoints.</summary>
    public static readonly Appointer President = new("president");

    /// <summary>President, vice presidents and immediate past president.</summary>
    public static readonly Appointer Officers = new("officers");

    public static readonly Appointer AtLarge = new("at-large");

    /// <summary>The mayors of the ten largest cities, or whom they name.</summary>
    public static readonly Appointer TenLargest = new("ten-largest");

    /// <summary>For someone in one of the group's seats, where a roster didn't say whose. It has no allotment of its own.</summary>
    public static readonly Appointer NotRecorded = new("not-recorded");

    /// <summary>Stands for any caucus to those outside it. It is never stored.</summary>
    public static readonly Appointer ACaucus = new("a-caucus");

    /// <summary>Like <see cref="ACaucus"/>, but it also stands for <see cref="President"/> and <see cref="AtLarge"/>.</summary>
    public static readonly Appointer PresidentOrCaucus = new("president-or-caucus");

    /// <summary>A member city, whose council names one delegate and up to two alternates for the General Assembly.</summary>
    public static Appointer Of(CityId city) => new($"city.{city}");

    public bool IsCity => Value?.StartsWith("city.", StringComparison.Ordinal) == true;

    /// <summary>Null unless it is a city.</summary>
    public CityId? AsCity() => IsCity ? new CityId(Value["city.".Length..]) : null;

    /// <summary>The lists that are no group's.</summary>
    public bool IsList => this == President || this == Officers || this == AtLarge || this == TenLargest;

    /// <summary>The group whose presiding officer appoints.</summary>
    public GroupId Group => IsList ? new GroupId("board") : new GroupId(Value);

    public bool IsAcceptable => Value is { Length: > 0 and <= MaxLength } && StreamId.TryParse($"group/{Value}", out _);

    public override string ToString() => Value;
}
