using System.Security.Cryptography;
using System.Text;
using CalCities.Collab.Kernel.Log;
using Dapper;
using Org.BouncyCastle.Math.EC.Rfc8032;

namespace CalCities.Collab.Ledger;

/// <summary>
/// The key that signs heads. No backup holds it, so a restored hub signs under a new name: one name never stands for two histories.
/// </summary>
internal sealed class SigningKey
{
    private readonly byte[] seed;

    internal SigningKey(string origin, byte[] seed)
    {
        var publicKey = new byte[Ed25519.PublicKeySize];
        Ed25519.GeneratePublicKey(seed, 0, publicKey, 0);
        (this.seed, Verifier) = (seed, new(origin, publicKey));
    }

    public VerifierKey Verifier { get; }

    public static async Task<SigningKey> Make(IHubDatabase database, string host)
    {
        var origin = $"{host}/ledger/{RandomNumberGenerator.GetString("0123456789", 12)}";
        var made = new SigningKey(origin, RandomNumberGenerator.GetBytes(Ed25519.SecretKeySize));
        await database.Write((connection, transaction) => connection.ExecuteAsync(
            "insert into ledger_keys (verifier, seed) values (@verifier, @seed)",
            new { verifier = made.Verifier.ToString(), made.seed }, transaction));
        return made;
    }

    /// <summary>Null if this database doesn't have it.</summary>
    public static async Task<SigningKey?> Find(IHubDatabase database, string verifier)
    {
        var seed = await database.Read(connection =>
            connection.ExecuteScalarAsync<byte[]?>("select seed from ledger_keys where verifier = @verifier", new { verifier }));
        return seed is null ? null : new(VerifierKey.Parse(verifier)!.Name, seed);
    }

    public TreeHead Sign(MerkleTree tree)
    {
        var head = new TreeHead(Verifier.Name, tree.Size, Convert.ToBase64String(tree.Root(tree.Size)), "");
        var (body, signature) = (Encoding.UTF8.GetBytes(head.Body), new byte[Ed25519.SignatureSize]);
        Ed25519.Sign(seed, 0, body, 0, body.Length, signature, 0);
        return head with { Signature = Convert.ToBase64String([.. Verifier.Id, .. signature]) };
    }
}
