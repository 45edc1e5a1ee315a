using Org.BouncyCastle.Math;

namespace CalCities.Collab.Elections;

/// <summary>An inspector's public key with the proof that its maker knows the secret (Belenios specification 2.0, section 4.5).</summary>
public static class TrusteeKeys
{
    /// <summary>Checks a key from anyone; a copy of another inspector's key passes, so compare <see cref="PublicKeyOf"/> too.</summary>
    public static BeleniosFault Check(string keyJson)
    {
        if (keyJson.Length > BeleniosJson.MaxLength)
        {
            return BeleniosFault.TooLarge;
        }

        if (Read(keyJson) is not var (proof, publicKey))
        {
            return BeleniosFault.Malformed;
        }

        if (publicKey.Equals(BigInteger.One) || !BeleniosGroup.Contains(publicKey))
        {
            return BeleniosFault.OutsideGroup;
        }

        return proof.Proves(Statement(publicKey), proof.Commitment(BeleniosGroup.G, publicKey))
            ? BeleniosFault.None
            : BeleniosFault.BadProof;
    }

    /// <summary>The public key in decimal, of a key that passed <see cref="Check"/>.</summary>
    public static string PublicKeyOf(string keyJson) => NumberOf(keyJson).ToString();

    internal static BigInteger NumberOf(string keyJson) =>
        Read(keyJson)?.PublicKey ?? throw new ArgumentException("This is not a trustee's key.", nameof(keyJson));

    internal static string Statement(BigInteger publicKey) => $"pok|{BeleniosGroup.Name}|{publicKey}";

    internal static string Write(BeleniosProof proof, BigInteger publicKey) =>
        $$"""{"pok":{{BeleniosProof.Write(proof)}},"public_key":"{{publicKey}}"}""";

    private static Key? Read(string keyJson) => BeleniosJson.ReadExactly(
        keyJson,
        json => new Key(BeleniosProof.Read(json.GetProperty("pok")), BeleniosJson.Number(json.GetProperty("public_key"))),
        key => Write(key.Proof, key.PublicKey));

    private sealed record Key(BeleniosProof Proof, BigInteger PublicKey);
}
