namespace CalCities.Collab.Live.SharedViews;

/// <summary>A stream's unfiltered view at one version, and when its last event was recorded.</summary>
internal sealed record StreamSnapshot<TView, TEvent>(TView View, long Version, DateTimeOffset? ChangedAt)
    where TView : class, IView<TView, TEvent>
{
    /// <summary>A stream without events looks just like one that the viewer may not see.</summary>
    public Seen<TView> SeenBy<TVisibility>(Viewer viewer) where TVisibility : IVisibility<TView, TEvent>
    {
        if (Version == 0)
            return default;
        if (TVisibility.For(viewer, View) is not { } visible)
            return default;

        // The time of the last event is left out if that event is hidden from the viewer.
        var visibleVersion = TVisibility.PageVersion(viewer, View, Version);
        var seesLastEvent = visibleVersion == Version;
        return new Seen<TView>(visible, visibleVersion, seesLastEvent ? ChangedAt : null);
    }
}
