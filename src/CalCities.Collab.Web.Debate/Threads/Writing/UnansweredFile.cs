using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Threads.Writing;

/// <summary>A chosen file that waits for its writer to say whether readers should get its hidden parts.</summary>
public sealed record UnansweredFile(FileQuestion Question, FileFormat Format)
{
    /// <summary>Until she answers, no post can name the file and no backup holds it.</summary>
    internal static FileKind KindOf(MemberId writer) => FileKind.ForPreview($"unanswered/{writer}", Attachment.MaxBytes);
}
