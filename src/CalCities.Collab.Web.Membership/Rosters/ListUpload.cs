using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Rosters.Planning;
using CalCities.Collab.Shell;
using CalCities.Collab.Spreadsheets;

namespace CalCities.Collab.Rosters;

/// <summary>Receives the file of an import.</summary>
public static class ListUpload
{
    public static readonly Refusal[] Refusals = [RosterFileRefusals.NoFile, RosterFileRefusals.TooLarge, RosterFileRefusals.Unreadable];

    /// <summary>The hash of the stored file; null after a refusal.</summary>
    public static async Task<string?> Save(
        IFormFile? file, FileKind kind, FileStore files, Action<Refusal> refuse, CancellationToken cancel)
    {
        var budget = new SheetBudget(cancel);
        if (file is null)
            refuse(RosterFileRefusals.NoFile);
        else if (file.Length > RosterFile.MaxBytes)
            refuse(RosterFileRefusals.TooLarge);
        else if (await Uploads.Read(file, cancel) is not { } content || Sheets.Of(content, budget).IsEmpty)
            refuse(budget.Refusal ?? RosterFileRefusals.Unreadable);
        else
            return await files.Save(kind, content, cancel);
        return null;
    }
}
