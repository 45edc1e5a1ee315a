using System.Runtime.CompilerServices;

namespace CalCities.Collab.Kernel;

public sealed class MemoTests
{
    private readonly Memo<int, object> memo = new(capacity: 2);
    private readonly object owner = new();

    [Fact]
    public void A_result_is_computed_once_for_an_owner_and_a_key()
    {
        var first = Get(1);

        Assert.NotSame(first, Get(2));
        Assert.Same(first, Get(1));
    }

    [Fact]
    public void Owners_that_are_equal_but_not_the_same_object_share_nothing() =>
        Assert.NotSame(memo.Get(new Version(1, 0), 1, _ => new()), memo.Get(new Version(1, 0), 1, _ => new()));

    [Fact]
    public void Beyond_its_capacity_the_oldest_key_is_forgotten()
    {
        var (first, second) = (Get(1), Get(2));
        Get(3);

        Assert.Same(second, Get(2));
        Assert.NotSame(first, Get(1));
    }

    [Fact]
    public void A_new_key_may_reuse_the_latest_result()
    {
        Get(1);
        var latest = Get(2);

        Assert.Same(latest, memo.GetOrReuse(owner, 3, (_, before) => before!));
    }

    [Fact]
    public void A_computation_that_throws_is_tried_again()
    {
        Assert.Throws<DivideByZeroException>(() => memo.Get(owner, 0, key => 1 / key));

        Assert.Equal("again", memo.Get(owner, 0, _ => "again"));
    }

    [Fact]
    public void A_result_that_refers_to_its_owner_does_not_keep_it_alive()
    {
        var result = ResultOfAForgottenOwner();
        GC.Collect();

        Assert.False(result.IsAlive);
    }

    private object Get(int key) => memo.Get(owner, key, _ => new());

    [MethodImpl(MethodImplOptions.NoInlining)]
    private WeakReference ResultOfAForgottenOwner()
    {
        var forgotten = new object();
        return new(memo.Get(forgotten, 1, _ => new List<object> { forgotten }));
    }
}
