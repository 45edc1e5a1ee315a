using CalCities.Collab.Kernel.Files;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>What rosters store. Only an import's plan is kept for good, and it holds only what the import changed.</summary>
internal static class RosterFileKinds
{
    /// <summary>As it was uploaded or typed.</summary>
    public static readonly FileKind Roster = FileKind.ForPreview("roster", RosterFile.MaxBytes);

    /// <summary>Each change with what was there before, for undo. The limit leaves 4 KB for each row of the longest roster.</summary>
    public static readonly FileKind Plan = new("roster-plan", RosterFile.MaxRows * 4096L) { HasLegacyFiles = true };

    /// <summary>The answers to a preview's questions, for any list of people.</summary>
    public static readonly FileKind Answers = FileKind.ForPreview("list-answers");
}
