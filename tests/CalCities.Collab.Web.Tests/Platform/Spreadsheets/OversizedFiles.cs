using System.Text;

namespace CalCities.Collab.Spreadsheets;

/// <summary>Files that an upload's size allows, and that would cost far more to read than any list.</summary>
internal static class OversizedFiles
{
    public static byte[] Commas() => Encoding.UTF8.GetBytes(new string(',', 4_000_000));

    /// <summary>Each sheet has A1 and one more cell.</summary>
    public static byte[] FarCells(int sheets = 10, string column = "AX", int row = 999_999)
    {
        var xml = $"<sheetData><row r='1'><c r='A1'><v>1</v></c></row><row r='{row}'><c r='{column}{row}'><v>1</v></c></row></sheetData>";
        return SomeWorkbook.Of([.. Enumerable.Range(1, sheets).Select(number => ($"Sheet{number}", xml))]);
    }
}
