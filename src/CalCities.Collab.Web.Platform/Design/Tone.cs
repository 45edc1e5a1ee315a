namespace CalCities.Collab.Design;

/// <summary>What a status means to the reader. Its words always say the same as its color.</summary>
public enum Tone
{
    Gray,

    /// <summary>Done, or in favor.</summary>
    Green,

    /// <summary>Due, or conditional.</summary>
    Gold,

    /// <summary>Gone wrong, or opposed.</summary>
    Red,

    /// <summary>Happening now.</summary>
    Live,

    Unread,
}
