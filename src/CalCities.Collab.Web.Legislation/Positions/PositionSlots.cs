using CalCities.Collab.BillNumbers;
using CalCities.Collab.Contributions;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Positions;

/// <summary>What later areas add to a position.</summary>
public static class PositionSlots
{
    /// <summary>A policy or an analysis with what it cites. Look is its paragraph's class.</summary>
    public sealed record Basis(string Text, string Look) : ISlot;

    /// <summary>The count by which a body decided, with the way to its minutes.</summary>
    public sealed record Voted(BodyMotion By) : ISlot;

    /// <summary>In staff's form, while it recommends a position to the Board.</summary>
    public sealed record Recommending(BillId Bill) : ISlot;

    /// <summary>Below the field that names a position's policy. Append adds a citation to that note.</summary>
    public sealed record FindPolicy(BillId Bill, string Note, EventCallback<string> Append) : ISlot;
}
