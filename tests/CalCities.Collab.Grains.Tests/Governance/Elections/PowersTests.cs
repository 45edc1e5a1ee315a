using Org.BouncyCastle.Math;
using static CalCities.Collab.Elections.BeleniosGroup;

namespace CalCities.Collab.Elections;

public sealed class PowersTests
{
    private static readonly BigInteger LargestExponent = BigInteger.One.ShiftLeft(256).Subtract(BigInteger.One);

    [Fact]
    public void Powers_equal_those_of_BouncyCastle()
    {
        var random = new Random(7);
        BigInteger[] edges = [BigInteger.Zero, BigInteger.One, BigInteger.Two, Q, LargestExponent];
        BigInteger[] roots = [.. edges, G, P, P.Subtract(BigInteger.One), .. Some(2048)];

        foreach (var root in roots)
        {
            var powers = new Powers(root);
            Assert.All(edges.Concat(Some(256)), exponent => Assert.Equal(root.ModPow(exponent, P), powers.To(exponent)));
        }

        IEnumerable<BigInteger> Some(int bits) => [.. Enumerable.Range(0, 8).Select(_ => new BigInteger(bits, random))];
    }

    [Fact]
    public void The_largest_digits_carry_correctly()
    {
        ulong[] largest = [.. Enumerable.Repeat(ulong.MaxValue, 32)];
        var number = Montgomery.ToNumber(largest);

        Assert.Equal(number.Times(number), Montgomery.ToNumber(Montgomery.Multiply(largest, largest)));
    }

    [Fact]
    public void An_exponent_outside_the_table_is_refused()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => Powers.OfG.To(LargestExponent.Add(BigInteger.One)));
        Assert.Throws<ArgumentOutOfRangeException>(() => Powers.OfG.To(BigInteger.One.Negate()));
    }
}
