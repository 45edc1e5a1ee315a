namespace CalCities.Collab.Live.Subscriptions;

/// <summary>
/// Reduces a shared value to what one reader may see, by its slice's visibility rule. It runs again only when either has changed.
/// </summary>
internal sealed class ReaderFilter<TShared, TVisible>(Func<Viewer, TShared, TVisible> visibility, ILogger logger) where TShared : class
{
    private TShared? lastShared;
    private Viewer? lastViewer;
    private TVisible? visible;

    public bool HasFailed { get; private set; }

    /// <param name="viewer">A suspended member's is null, and sees nothing.</param>
    public TVisible? Apply(Viewer? viewer, TShared? shared)
    {
        var isUnchanged = ReferenceEquals(shared, lastShared) && ReferenceEquals(viewer, lastViewer);
        if (isUnchanged)
            return visible;

        lastShared = shared;
        lastViewer = viewer;
        visible = default;
        HasFailed = false;
        if (viewer is null || shared is null)
            return default;

        try
        {
            visible = visibility(viewer, shared);
            return visible;
        }
        catch (Exception failure) // A filter that fails shows nothing, rather than too much.
        {
            logger.LogError(failure, "The visibility rule of {View} failed for {Member}.", typeof(TShared), viewer.Member);
            HasFailed = true;
            return default;
        }
    }
}
