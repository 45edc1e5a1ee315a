using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Contributions;

/// <summary>A place on a page that later areas fill. Its properties are what the page tells them.</summary>
public interface ISlot;

/// <summary>A component that is drawn wherever a page has a <see cref="Slot{TSlot}"/> of this type.</summary>
public interface IPart<TSlot> : IComponent where TSlot : ISlot
{
    /// <summary>Must be a parameter.</summary>
    TSlot At { get; set; }
}

/// <summary>Orders the parts of one slot, lowest first. A part without it has 0.</summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class PartOrderAttribute(int order) : Attribute
{
    public int Order => order;
}
