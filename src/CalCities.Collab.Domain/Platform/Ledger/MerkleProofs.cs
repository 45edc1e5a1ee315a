using System.Security.Cryptography;

namespace CalCities.Collab.Ledger;

/// <summary>Checks a <see cref="MerkleTree"/>'s proofs without the tree.</summary>
public static class MerkleProofs
{
    /// <summary>Whether the leaf is at this index of the tree with this root (RFC 9162, section 2.1.3.2).</summary>
    public static bool ShowsInclusion(ulong index, ulong size, byte[] leafHash, IReadOnlyList<byte[]> proof, byte[] root)
    {
        if (index >= size || proof.Append(leafHash).Any(hash => hash.Length != SHA256.HashSizeInBytes))
            return false;
        var (node, last, reached) = (index, size - 1, leafHash);
        foreach (var sibling in proof)
        {
            if (last == 0)
                return false;
            var isRightChild = ulong.IsOddInteger(node) || node == last;
            reached = isRightChild ? MerkleTree.NodeHash(sibling, reached) : MerkleTree.NodeHash(reached, sibling);
            // The last node of a level may have no sibling for some levels.
            while (isRightChild && ulong.IsEvenInteger(node) && node != 0)
                (node, last) = (node >> 1, last >> 1);
            (node, last) = (node >> 1, last >> 1);
        }

        return last == 0 && reached.AsSpan().SequenceEqual(root);
    }
}
