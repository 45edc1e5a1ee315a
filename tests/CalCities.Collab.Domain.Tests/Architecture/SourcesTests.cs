using System.Text.RegularExpressions;

namespace CalCities.Collab.Architecture;

/// <summary>What is held by reading the sources as text.</summary>
public sealed partial class SourcesTests
{
    /// <summary>
    /// What people wrote becomes markup in one place, which sanitises it (PostText). The others write the palette, which is the program's own, into a
    /// style element (ThemeStyles), and what the framework has rendered to HTML, encoded as it always is (SharedHtml).
    /// Nothing else may even name these.
    /// </summary>
    [Fact]
    public void Markup_is_made_in_three_places_and_from_peoples_text_in_one() =>
        Assert.Equal(
            ["PostText.cs", "SharedHtml.cs", "ThemeStyles.cs"],
            from file in Repository.Sources("src", ".cs", ".razor")
            where RawMarkup().IsMatch(file.Text)
            orderby Path.GetFileName(file.Path)
            select Path.GetFileName(file.Path), StringComparer.Ordinal);

    /// <summary>A test that sleeps is slow when all is well and wrong when the machine is busy: it waits for a condition, or turns a fake clock.</summary>
    [Fact]
    public void No_test_sleeps() =>
        Assert.Empty(from file in Repository.Sources("tests", ".cs")
                     where Sleep().IsMatch(file.Text)
                     select file.Path);

    [Fact]
    public void No_test_or_rule_gives_a_regular_expression_a_time_limit() =>
        Assert.Empty(from file in Repository.Sources("tests", ".cs").Concat(Repository.Sources("src/CalCities.Collab.Domain", ".cs"))
                     where TimedPattern().IsMatch(file.Text)
                     select file.Path);

    [Fact]
    public void Only_one_folder_tells_the_forms_of_minutes_apart() =>
        Assert.Empty(from file in Repository.Sources("src", ".cs", ".razor")
                     where file.Text.Contains("MinutesForm.", StringComparison.Ordinal)
                     where !file.Path.Contains("/Minutes/OldForms/", StringComparison.Ordinal)
                     select file.Path);

    [Fact]
    public void Nothing_is_left_to_do_in_the_code() =>
        Assert.Empty(from file in Repository.Sources("src", ".cs", ".razor", ".css", ".js", ".sql")
                         .Concat(Repository.Sources("tests", ".cs", ".razor")).Concat(Repository.Sources("bench", ".cs"))
                     where LeftToDo().IsMatch(file.Text)
                     select file.Path);

    [GeneratedRegex(@"RegexOptions\.\w+,\s*(matchTimeout|TimeSpan|[0-9])", RegexOptions.CultureInvariant)]
    private static partial Regex TimedPattern();

    [GeneratedRegex(@"\bMarkupString\b|\bAddMarkupContent\b", RegexOptions.CultureInvariant)]
    private static partial Regex RawMarkup();

    [GeneratedRegex(@"\bTask\s*\.\s*Delay\s*\(|\bThread\s*\.\s*Sleep\s*\(|\bWaitForTimeoutAsync\s*\(", RegexOptions.CultureInvariant)]
    private static partial Regex Sleep();

    [GeneratedRegex(@"\b(TO" + @"DO|FIX" + @"ME|HA" + @"CK|XX" + @"X)\b", RegexOptions.CultureInvariant)]
    private static partial Regex LeftToDo();
}
