using CalCities.Collab.Bills;
using CalCities.Collab.Contributions;

namespace CalCities.Collab.Today;

/// <summary>What later areas add to a to-do.</summary>
public static class ToDoSlots
{
    public sealed record AboutBill(BillId Bill) : ISlot;
}
