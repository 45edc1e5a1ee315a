using System.Globalization;

namespace CalCities.Collab.Bills;

/// <summary>Prints as people name them, by what was done and when; their addresses name them by their number (99 is the first).</summary>
public static class PrintNames
{
    public static string Of(BillPrint print) => $"{(print.Action.Length > 0 ? print.Action : "Printed")}, {California.Date(print.Date)}";

    public static BillPrint? Find(ImmutableArray<BillPrint> prints, string number) =>
        int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var order) ? prints.FirstOrDefault(print => print.Order == order) : null;
}
