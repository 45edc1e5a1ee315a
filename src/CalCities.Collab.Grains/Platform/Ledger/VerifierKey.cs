using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using Org.BouncyCastle.Math.EC.Rfc8032;

namespace CalCities.Collab.Ledger;

/// <summary>An Ed25519 public key with its name, as c2sp.org/signed-note writes it: name+id+key.</summary>
public sealed class VerifierKey
{
    private const byte Algorithm = 1;
    private const int IdBytes = 4;

    private readonly byte[] key;

    internal VerifierKey(string name, byte[] key) => (Name, this.key) = (name, key);

    public string Name { get; }

    internal byte[] Id => SHA256.HashData([.. Encoding.UTF8.GetBytes($"{Name}\n"), Algorithm, .. key])[..IdBytes];

    /// <summary>Null unless it is whole. The id is a checksum of the name and the key.</summary>
    public static VerifierKey? Parse(string text)
    {
        if (text.Split('+', 3) is not [var name, _, var encoded] || !Base64.IsValid(encoded, out var length))
            return null;
        var parsed = length == 1 + Ed25519.PublicKeySize ? new VerifierKey(name, Convert.FromBase64String(encoded)[1..]) : null;
        return parsed?.ToString() == text ? parsed : null;
    }

    public bool HasSigned(TreeHead head)
    {
        var (signed, body) = (Convert.FromBase64String(head.Signature), Encoding.UTF8.GetBytes(head.Body));
        return head.Origin == Name && signed.Length == IdBytes + Ed25519.SignatureSize && signed.AsSpan().StartsWith(Id)
            && Ed25519.Verify(signed, IdBytes, key, 0, body, 0, body.Length);
    }

    public override string ToString() => $"{Name}+{Convert.ToHexStringLower(Id)}+{Convert.ToBase64String([Algorithm, .. key])}";
}
