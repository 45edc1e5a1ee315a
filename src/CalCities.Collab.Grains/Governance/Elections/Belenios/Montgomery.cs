using System.Buffers.Binary;
using Org.BouncyCastle.Math;

namespace CalCities.Collab.Elections;

/// <summary>
/// Montgomery multiplication modulo the group's P, on 32 digits of 64 bits with the lowest first. BouncyCastle keeps its own to itself.
/// It isn't constant-time, so it is only for public numbers.
/// </summary>
internal static class Montgomery
{
    private const int Digits = 32, DigitBytes = sizeof(ulong), DigitBits = 64;

    private static readonly BigInteger R = BigInteger.One.ShiftLeft(Digits * DigitBits);
    private static readonly ulong[] P = DigitsOf(BeleniosGroup.P), MinusP = DigitsOf(R.Subtract(BeleniosGroup.P));
    private static readonly ulong[] RSquared = DigitsOf(R.Square().Mod(BeleniosGroup.P)), Unit = DigitsOf(BigInteger.One);
    private static readonly ulong MinusInverseOfP = DigitsOf(R.Subtract(BeleniosGroup.P).ModInverse(R))[0];

    public static ulong[] From(BigInteger number) => Multiply(DigitsOf(number.Mod(BeleniosGroup.P)), RSquared);

    public static BigInteger ToNumber(ulong[] form)
    {
        var (digits, bytes) = (Multiply(form, Unit), new byte[Digits * DigitBytes]);
        for (var at = 0; at < Digits; at++)
            BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(at * DigitBytes), digits[at]);
        return new BigInteger(1, bytes, bigEndian: false).Mod(BeleniosGroup.P);
    }

    /// <summary>The product divided by R. It is below R, but may be above P.</summary>
    public static ulong[] Multiply(ulong[] left, ulong[] right)
    {
        Span<ulong> product = stackalloc ulong[2 * Digits];
        for (var at = 0; at < Digits; at++)
            product[at + Digits] = AddMultiple(product[at..], left, right[at]);

        ulong overflow = 0;
        for (var at = 0; at < Digits; at++)
        {
            var carry = AddMultiple(product[at..], P, unchecked(product[at] * MinusInverseOfP));
            var sum = (UInt128)product[at + Digits] + carry + overflow;
            (product[at + Digits], overflow) = (unchecked((ulong)sum), (ulong)(sum >> DigitBits));
        }

        if (overflow != 0)
            AddMultiple(product[Digits..], MinusP, 1);
        return product[Digits..].ToArray();
    }

    /// <summary>Adds number × factor to the first digits of the sum, and returns the carry.</summary>
    private static ulong AddMultiple(Span<ulong> sum, ReadOnlySpan<ulong> number, ulong factor)
    {
        sum = sum[..number.Length];
        ulong carry = 0;
        for (var at = 0; at < number.Length; at++)
        {
            unchecked
            {
                var high = Math.BigMul(number[at], factor, out var low);
                var added = low + sum[at];
                high += added < low ? 1UL : 0UL;
                sum[at] = added + carry;
                carry = high + (added + carry < carry ? 1UL : 0UL);
            }
        }

        return carry;
    }

    private static ulong[] DigitsOf(BigInteger number)
    {
        var bytes = new byte[Digits * DigitBytes];
        number.ToByteArrayUnsigned().Reverse().ToArray().CopyTo(bytes, 0);
        return [.. bytes.Chunk(DigitBytes).Select(digit => BinaryPrimitives.ReadUInt64LittleEndian(digit))];
    }
}
