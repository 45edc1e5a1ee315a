namespace CalCities.Collab.Rosters.Planning;

/// <summary>What can stand against a roster's file, or against taking an import back.</summary>
public static class RosterFileRefusals
{
    public static readonly Refusal NoFile = new("NoFile", "Choose a file first.");
    public static readonly Refusal TooLarge = new("TooLarge",
        $"A file can be up to {RosterFile.MaxBytes / 1024 / 1024} MB. Split it by group.");
    public static readonly Refusal Unreadable = new("Unreadable",
        "This file can’t be read: it is empty, locked with a password, or in another format. Save it as an Excel workbook (.xlsx) or CSV.");
    public static readonly Refusal ChangedSince = new("ChangedSince",
        "Nothing was imported: people or seats have changed since your preview. Check the new one below, then apply it.");
    public static readonly Refusal Gone = new("Gone", "That file was imported or has expired. To preview it, upload it again.");
    public static readonly Refusal NotKnown = new("NotKnown", "That may not have been saved. If it doesn’t appear under Imports in a minute, upload the file again.");
    public static readonly Refusal NoSuchImport = new("NoSuchImport", "That import isn’t among the recent ones.");
    public static readonly Refusal NotUndone = new("NotUndone", "The import may not be undone yet. Check its status below. It is safe to press Undo again.");
}
