using System.Globalization;
using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Bills;

/// <summary>The kind, session and number that staff have chosen for a measure.</summary>
/// <param name="FirstYear">The odd year of its session. Congresses begin in odd years too.</param>
public sealed record NumberChoice(MeasureKind Kind, int FirstYear, int? Number)
{
    public MeasureRules Rules => Measures.Of(Kind);

    public string Years => string.Create(CultureInfo.InvariantCulture, $"{FirstYear}{FirstYear + 1}");

    public bool Names(BillNumber known) => (known.Kind, known.Years) == (Kind, Years) && (!Rules.HasOwnNumber || known.Number == Number);

    public Task<BillNumber> Draw(BillQueries bills, CancellationToken cancel) =>
        bills.NumberFor(Years, Rules.Type, Rules.HasOwnNumber ? Number ?? 0 : null, cancel);
}
