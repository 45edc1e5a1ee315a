namespace CalCities.Collab.Shell;

/// <summary>On a page that can show a token, a code or a secret address. Compressed, its length would betray guesses (BREACH).</summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class ShowsSecretAttribute : Attribute;
