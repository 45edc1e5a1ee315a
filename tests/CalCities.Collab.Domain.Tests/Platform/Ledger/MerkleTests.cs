using System.Text.Json;

namespace CalCities.Collab.Ledger;

public sealed class MerkleTests
{
    [Fact]
    public void Roots_are_those_of_the_reference_tree()
    {
        var tree = ReferenceTree();
        Assert.Equal(
            Vectors("reference-tree.json").GetProperty("roots_hex").EnumerateArray().Select(root => root.GetString()),
            Enumerable.Range(0, tree.Size + 1).Select(size => Convert.ToHexStringLower(tree.Root(size))));
    }

    [Fact]
    public void Inclusion_proofs_are_accepted_and_refused_as_in_the_reference() =>
        Assert.All(Vectors("inclusion.json").EnumerateArray(), one => Assert.Equal(
            !one.GetProperty("wantErr").GetBoolean(),
            MerkleProofs.ShowsInclusion(one.GetProperty("leafIdx").GetUInt64(), one.GetProperty("treeSize").GetUInt64(),
                Bytes(one.GetProperty("leafHash")), ProofOf(one), Bytes(one.GetProperty("root")))));

    [Fact]
    public void Consistency_proofs_are_those_that_the_reference_accepts_and_none_that_it_refuses()
    {
        var tree = ReferenceTree();
        var cases = (from one in Vectors("consistency.json").EnumerateArray()
                     let sizes = (Old: one.GetProperty("size1").GetUInt64(), New: one.GetProperty("size2").GetUInt64())
                     where sizes.Old > 0 && sizes.Old <= sizes.New && sizes.New <= (ulong)tree.Size
                     where tree.Root((int)sizes.Old).SequenceEqual(Bytes(one.GetProperty("root1")))
                     where tree.Root((int)sizes.New).SequenceEqual(Bytes(one.GetProperty("root2")))
                     let ours = tree.ConsistencyProof((int)sizes.Old, (int)sizes.New).Select(Convert.ToBase64String)
                     select (IsRight: !one.GetProperty("wantErr").GetBoolean(),
                         IsOurs: ours.SequenceEqual(ProofOf(one).Select(Convert.ToBase64String), StringComparer.Ordinal))).ToList();
        Assert.InRange(cases.Count(one => one.IsRight), 5, cases.Count - 20);
        Assert.All(cases, one => Assert.Equal(one.IsRight, one.IsOurs));
    }

    [Fact]
    public void Every_leaf_has_a_proof_in_every_later_tree_which_fits_no_other_leaf()
    {
        var leaves = Enumerable.Range(0, 40).Select(number => MerkleTree.LeafHash([(byte)number])).ToArray();
        var tree = leaves.Aggregate(MerkleTree.Empty, (grown, leaf) => grown.With(leaf));
        for (var size = 1; size < leaves.Length; size++)
        {
            for (var index = 0; index < size; index++)
            {
                var proof = tree.InclusionProof(index, size);
                Assert.True(MerkleProofs.ShowsInclusion((ulong)index, (ulong)size, leaves[index], proof, tree.Root(size)));
                Assert.False(MerkleProofs.ShowsInclusion((ulong)index, (ulong)size, leaves[index + 1], proof, tree.Root(size)));
            }
        }
    }

    private static MerkleTree ReferenceTree() => Vectors("reference-tree.json").GetProperty("leaf_inputs_hex").EnumerateArray()
        .Aggregate(MerkleTree.Empty, (tree, leaf) => tree.With(MerkleTree.LeafHash(Convert.FromHexString(leaf.GetString()!))));

    private static JsonElement Vectors(string file)
    {
        var path = Repository.Shared("vectors", "merkle", file);
        Assert.SkipWhen(path is null, "../shared/vectors/merkle is not there.");
        return JsonElement.Parse(File.ReadAllText(path));
    }

    private static byte[] Bytes(JsonElement text) => Convert.FromBase64String(text.GetString() ?? "");

    private static byte[][] ProofOf(JsonElement one) =>
        one.GetProperty("proof") is { ValueKind: JsonValueKind.Array } proof ? [.. proof.EnumerateArray().Select(Bytes)] : [];
}
