using Org.BouncyCastle.Math;

namespace CalCities.Collab.Elections;

/// <summary>
/// The powers of one number modulo P. The squarings are done once, and each power then takes about 75 multiplications in place of 300
/// (Yao's method, with hexadecimal digits).
/// </summary>
internal sealed class Powers
{
    private const int Places = 64, LargestDigit = 15;

    private static readonly ulong[] One = Montgomery.From(BigInteger.One);

    /// <summary>The number raised to 1, 16, 256 and so on.</summary>
    private readonly ulong[][] ofPlaces = new ulong[Places][];

    public Powers(BigInteger root)
    {
        ofPlaces[0] = Montgomery.From(root);
        for (var place = 1; place < Places; place++)
            ofPlaces[place] = Square(Square(Square(Square(ofPlaces[place - 1]))));
    }

    public static Powers OfG { get; } = new(BeleniosGroup.G);

    public static Powers OfInverseOfG { get; } = new(BeleniosGroup.InverseOfG);

    public BigInteger To(BigInteger exponent)
    {
        if (exponent.SignValue < 0 || exponent.BitLength > Places * 4)
            throw new ArgumentOutOfRangeException(nameof(exponent), "It must have from 0 to 256 bits, and no sign.");
        var places = exponent.ToByteArrayUnsigned().Reverse().SelectMany(pair => new[] { pair % 16, pair / 16 })
            .Index().ToLookup(place => place.Item, place => place.Index);

        // A place joins the running product at its digit, and so is multiplied into the power that many times.
        var (power, running) = (One, One);
        for (var digit = LargestDigit; digit > 0; digit--)
        {
            foreach (var place in places[digit])
                running = Montgomery.Multiply(running, ofPlaces[place]);
            power = Montgomery.Multiply(power, running);
        }

        return Montgomery.ToNumber(power);
    }

    private static ulong[] Square(ulong[] number) => Montgomery.Multiply(number, number);
}
