using Org.BouncyCastle.Math;

namespace CalCities.Collab.Elections;

public static class TestArithmetic
{
    /// <summary>By BouncyCastle, so that test ballots don't rest on the hub's own arithmetic.</summary>
    public static BigInteger Power(this BigInteger number, BigInteger exponent) => number.ModPow(exponent, BeleniosGroup.P);
}
