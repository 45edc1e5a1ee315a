using System.Text.RegularExpressions;

namespace CalCities.Collab.Architecture;

/// <summary>Live pages have one form, one way to send a command, one draft store and one base for scripts.</summary>
public sealed partial class LivePagesTests
{
    private const string Web = "src/CalCities.Collab.Web";

    /// <summary>A form with a name is a static page's. A search is a link with fields, and changes nothing.</summary>
    [Fact]
    public void Only_SendForm_submits_over_a_circuit() =>
        Assert.Equal(["SendForm.razor"], Names(
            from file in Repository.Sources(Web, ".razor")
            where LibraryForm().IsMatch(file.Text) || file.Text.Split("<form").Skip(1).Any(IsLive)
            select file.Path));

    /// <summary>A post's id is its draft's, which outlasts the page.</summary>
    [Fact]
    public void Components_leave_command_ids_to_Sending() =>
        Assert.Equal(["Composer.razor.cs"], Names(
            from file in Repository.Sources(Web, ".razor", ".cs")
            where IsComponent(file.Path) && OwnCommandId().IsMatch(file.Text)
            select file.Path));

    [Fact]
    public void A_control_inside_a_field_with_refusals_is_tied_to_its_error() =>
        Assert.Empty(from file in Repository.Sources(Web, ".razor")
                     from field in file.Text.Split("<Field ").Skip(1)
                     let end = field.IndexOf("</Field>", StringComparison.Ordinal)
                     where end >= 0 && field[..end].Contains("Refusals=", StringComparison.Ordinal)
                           && !field[..end].Contains("@attributes=\"context\"", StringComparison.Ordinal)
                     select file.Path);

    /// <summary>Where the last press was, which shell.js notes for the next page, is no draft.</summary>
    [Fact]
    public void Only_the_draft_store_uses_the_browsers_storage() =>
        Assert.Equal(["drafts.js"], Names(
            from file in Repository.Sources(Web, ".js", ".razor", ".cs")
            where BrowserStorage().IsMatch(file.Text)
            select file.Path));

    /// <summary>ScriptArguments registers the runtime, and calls nothing.</summary>
    [Fact]
    public void Only_ScriptComponent_calls_scripts() =>
        Assert.Equal(["ScriptArguments.cs", "ScriptComponent.cs"], Names(
            from file in Repository.Sources(Web, ".razor", ".cs")
            where ScriptRuntime().IsMatch(file.Text)
            select file.Path));

    private static bool IsLive(string form) => form.Split('<')[0] is var tag && tag.Contains("@onsubmit", StringComparison.Ordinal)
        && !tag.Contains("@formname", StringComparison.Ordinal) && !tag.Contains("role=\"search\"", StringComparison.Ordinal);

    /// <summary>A .razor file, or a part of its class beside it.</summary>
    private static bool IsComponent(string path) =>
        File.Exists(Path.Combine(Repository.Root, Path.GetDirectoryName(path)!, $"{Path.GetFileName(path).Split('.')[0]}.razor"));

    private static string[] Names(IEnumerable<string> paths) =>
        [.. paths.Select(path => Path.GetFileName(path)).Order(StringComparer.Ordinal)];

    [GeneratedRegex(@"<(EditForm|MudForm)\b", RegexOptions.CultureInvariant)]
    private static partial Regex LibraryForm();

    [GeneratedRegex(@"new CommandId\(|\bCommandId \w+ =>? new\(|\bExecute\(.*\bGuid\.", RegexOptions.CultureInvariant)]
    private static partial Regex OwnCommandId();

    [GeneratedRegex(@"\b(sessionStorage(?!\.\w+\('pressed')|localStorage|indexedDB|Protected\w+Storage)\b", RegexOptions.CultureInvariant)]
    private static partial Regex BrowserStorage();

    [GeneratedRegex(@"\bIJS(Runtime|ObjectReference)\b|\bDotNetObjectReference\b", RegexOptions.CultureInvariant)]
    private static partial Regex ScriptRuntime();
}
