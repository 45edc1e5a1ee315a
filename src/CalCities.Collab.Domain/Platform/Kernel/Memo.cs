using System.Runtime.CompilerServices;

namespace CalCities.Collab.Kernel;

/// <summary>
/// Results that many readers would compute alike from one immutable object, the owner, such as a view or a part of one. A result is
/// computed once for an owner and a key, and lives no longer than the owner. Owners are compared by reference, keys by equality.
/// </summary>
/// <param name="capacity">
/// How many keys are remembered for each owner. Pages are a step or two apart at most; one that is further behind computes its own again.
/// </param>
public sealed class Memo<TKey, TResult>(int capacity = 4) where TResult : class
{
    private readonly ConditionalWeakTable<object, Results> byOwner = [];

    /// <param name="key">All that the result depends on beside the owner.</param>
    public TResult Get(object owner, TKey key, Func<TKey, TResult> compute) =>
        Get(owner, key, compute, static (key, _, compute) => compute(key));

    /// <param name="given">Spares the function a closure, where every page asks at every change.</param>
    public TResult Get<TGiven>(object owner, TKey key, TGiven given, Func<TKey, TGiven, TResult> compute) =>
        Get(owner, key, (given, compute), static (key, _, state) => state.compute(key, state.given));

    /// <param name="compute">Also gets the owner's latest result, if it has one, and may return it to keep it the same object.</param>
    public TResult GetOrReuse(object owner, TKey key, Func<TKey, TResult?, TResult> compute) =>
        Get(owner, key, compute, static (key, latest, compute) => compute(key, latest));

    /// <summary>A result that is there takes no lock. Readers that ask while it is computed wait for it.</summary>
    private TResult Get<TState>(object owner, TKey key, TState state, Func<TKey, TResult?, TState, TResult> compute)
    {
        var results = byOwner.GetValue(owner, static _ => new());
        if (results.Find(key) is { } known)
            return known;
        lock (results)
        {
            if (results.Find(key) is { } meanwhile)
                return meanwhile;
            var before = results.NewestFirst;
            var result = compute(key, before is [var latest, ..] ? latest.Result : null, state);
            results.NewestFirst = [(key, result), .. before.AsSpan(0, Math.Min(before.Length, capacity - 1))];
            return result;
        }
    }

    private sealed class Results
    {
        public volatile (TKey Key, TResult Result)[] NewestFirst = [];

        public TResult? Find(TKey key)
        {
            foreach (var (known, result) in NewestFirst)
            {
                if (EqualityComparer<TKey>.Default.Equals(known, key))
                    return result;
            }

            return null;
        }
    }
}

/// <summary>The short form of <see cref="Memo{TKey, TResult}"/>.</summary>
public static class Memo
{
    /// <summary>A result that depends on its owner alone.</summary>
    public static TResult Get<TOwner, TResult>(this Memo<TOwner, TResult> memo, TOwner owner, Func<TOwner, TResult> compute)
        where TOwner : class
        where TResult : class =>
        memo.Get(owner, owner, compute);
}
