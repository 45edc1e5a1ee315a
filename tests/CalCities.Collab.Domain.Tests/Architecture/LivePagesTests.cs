using System.Text.RegularExpressions;

namespace CalCities.Collab.Architecture;

/// <summary>Live pages have one form and one draft store.</summary>
public sealed partial class LivePagesTests
{
    /// <summary>A form with a name is a static page's. A search is a link with fields, and changes nothing.</summary>
    [Fact]
    public void Only_SendForm_submits_over_a_circuit() =>
        Assert.Equal(["SendForm.razor"], Names(
            from file in Repository.Sources("src", ".razor")
            where LibraryForm().IsMatch(file.Text) || file.Text.Split("<form").Skip(1).Any(IsLive)
            select file.Path));

    [Fact]
    public void A_control_inside_a_field_with_refusals_is_tied_to_its_error() =>
        Assert.Empty(from file in Repository.Sources("src", ".razor")
                     from field in file.Text.Split("<Field ").Skip(1)
                     let end = field.IndexOf("</Field>", StringComparison.Ordinal)
                     where end >= 0 && field[..end].Contains("Refusals=", StringComparison.Ordinal)
                           && !field[..end].Contains("@attributes=\"context\"", StringComparison.Ordinal)
                     select file.Path);

    /// <summary>Where the last press was, which shell.js notes for the next page, is no draft.</summary>
    [Fact]
    public void Only_the_draft_store_uses_the_browsers_storage() =>
        Assert.Equal(["drafts.js"], Names(
            from file in Repository.Sources("src", ".js", ".razor", ".cs")
            where BrowserStorage().IsMatch(file.Text)
            select file.Path));

    private static bool IsLive(string form) => form.Split('<')[0] is var tag && tag.Contains("@onsubmit", StringComparison.Ordinal)
        && !tag.Contains("@formname", StringComparison.Ordinal) && !tag.Contains("role=\"search\"", StringComparison.Ordinal);

    private static string[] Names(IEnumerable<string> paths) =>
        [.. paths.Select(path => Path.GetFileName(path)).Order(StringComparer.Ordinal)];

    [GeneratedRegex(@"<(EditForm|MudForm)\b", RegexOptions.CultureInvariant)]
    private static partial Regex LibraryForm();

    [GeneratedRegex(@"\b(sessionStorage(?!\.\w+\('pressed')|localStorage|indexedDB|Protected\w+Storage)\b", RegexOptions.CultureInvariant)]
    private static partial Regex BrowserStorage();
}
