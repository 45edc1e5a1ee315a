using System.Text.Json;
using Org.BouncyCastle.Math;

namespace CalCities.Collab.Elections;

/// <summary>An ElGamal encryption of a number of votes (sections 4.3 and 4.11.1).</summary>
internal sealed record Ciphertext(BigInteger Alpha, BigInteger Beta)
{
    public static readonly Ciphertext Zero = new(BigInteger.One, BigInteger.One);

    public static Ciphertext Read(JsonElement json) =>
        new(BeleniosJson.Number(json.GetProperty("alpha")), BeleniosJson.Number(json.GetProperty("beta")));

    /// <summary>The encryption of the sum of what the two encrypt (section 4.16).</summary>
    public static Ciphertext Add(Ciphertext left, Ciphertext right) => new(left.Alpha.Times(right.Alpha), left.Beta.Times(right.Beta));

    public static string Write(Ciphertext ciphertext) => $$"""{"alpha":"{{ciphertext.Alpha}}","beta":"{{ciphertext.Beta}}"}""";

    /// <summary>The form in which proofs hash it.</summary>
    public override string ToString() => $"{Alpha},{Beta}";
}
