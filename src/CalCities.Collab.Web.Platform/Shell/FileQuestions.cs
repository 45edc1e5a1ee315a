namespace CalCities.Collab.Shell;

/// <summary>A file with hidden parts, which its sender is asked about. The hash is that of the file as it was sent.</summary>
public sealed record FileQuestion(string Name, string Hash, HiddenParts Parts);

/// <summary>
/// The questions that a static form's files raise. <see cref="FileQuestionBoxes"/> asks them, and each answer holds for one file only.
/// </summary>
public sealed class FileQuestions
{
    private readonly List<FileQuestion> asked = [];

    public IReadOnlyList<FileQuestion> Asked => asked;

    /// <summary>Null if the file has no hidden parts, or if its sender has said that readers should get them.</summary>
    /// <param name="keeps">The hashes that the form's checked boxes hold.</param>
    public async Task<Refusal?> Validate(string name, FileFormat format, byte[] content, string[]? keeps, CancellationToken cancel)
    {
        var parts = await HiddenContent.In(format, content, cancel);
        var hash = HiddenContent.HashOf(content);
        if (parts == HiddenParts.None || keeps?.Contains(hash, StringComparer.Ordinal) is true)
            return null;
        if (!asked.Exists(question => question.Hash == hash))
            asked.Add(new(PlainText.Line(name), hash, parts));
        return new("HasHiddenParts", $"{parts.Warning()} If readers should get it as it is, check the box below and choose it again.");
    }
}
