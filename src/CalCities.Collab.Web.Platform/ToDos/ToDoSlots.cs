using CalCities.Collab.BillNumbers;
using CalCities.Collab.Contributions;

namespace CalCities.Collab.ToDos;

/// <summary>What later areas add to a to-do.</summary>
public static class ToDoSlots
{
    public sealed record AboutBill(BillId Bill) : ISlot;
}
