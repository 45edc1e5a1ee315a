using CalCities.Collab.Shell;

namespace CalCities.Collab.PublicFrame;

/// <summary>A page that anyone may read.</summary>
public abstract class PublicPage : StaticPage
{
    /// <summary>Null unless staff are looking.</summary>
    protected string? ForStaff(string address) =>
        Viewer is not null && (Relations.Of(Viewer.Profile) & PublicPages.Editors) != ActorKinds.Nobody ? address : null;
}
