namespace CalCities.Collab.Kernel;

[Quick]
public sealed class BoundedCacheTests
{
    private readonly BoundedCache cache = new(maxSize: 100);

    [Fact]
    public void A_full_cache_takes_each_new_entry_and_stays_within_its_size()
    {
        for (var key = 0; key < 300; key++)
        {
            cache.Set(key, "text", SizeOf(key));

            Assert.Equal("text", cache.Get<string>(key));
            Assert.InRange(Enumerable.Range(0, key + 1).Where(one => cache.Get<string>(one) is not null).Sum(SizeOf), 1, 100);
        }

        static int SizeOf(int key) => key % 100 + 1;
    }

    [Fact]
    public void An_entry_larger_than_the_cache_is_not_stored_and_evicts_nothing()
    {
        cache.Set("small", "a");

        Assert.Equal("b", cache.Set("large", "b", size: 101));
        Assert.Equal(("a", null), (cache.Get<string>("small"), cache.Get<string>("large")));
    }

    [Fact]
    public async Task Readers_who_ask_at_once_share_one_answer_even_if_it_is_null()
    {
        var made = 0;

        await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => cache.GetOrMake("key", Make, TestContext.Current.CancellationToken)));

        Assert.Equal(1, made);

        async Task<string?> Make()
        {
            Interlocked.Increment(ref made);
            await Task.Yield();
            return cache.Set<string?>("key", null);
        }
    }
}
