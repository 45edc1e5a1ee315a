namespace CalCities.Collab.Shell;

/// <summary>
/// On a desk: its document alone carries MudBlazor's 700 KB of style and script. A desk is also [ExcludeFromInteractiveRouting], so that
/// every link to it and from it loads a new document, and holds its table as one interactive component.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class UsesMudBlazorAttribute : Attribute;
