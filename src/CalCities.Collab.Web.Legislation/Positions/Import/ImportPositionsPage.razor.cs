using CalCities.Collab.BillNumbers;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Records;
using CalCities.Collab.Rosters;
using CalCities.Collab.Rosters.Planning;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Positions.Import;

/// <summary>Staff upload a spreadsheet of positions, answer the preview's questions, apply it, and undo it.</summary>
public sealed partial class ImportPositionsPage
{
    private const string Address = "/admin/positions/import";

    private RosterDraft draft = new("");
    private PositionPreview? preview;
    private PositionImports imports = PositionImports.None;
    private bool isGone;

    /// <summary>The bills that the latest import's position has not reached.</summary>
    private List<BillNumber> missing = [];

    [Inject] private FileStore Files { get; set; } = null!;
    [Inject] private PositionPreviews Previews { get; set; } = null!;
    [Inject] private LeagueBills Bills { get; set; } = null!;
    [Inject] private RecordQueries Records { get; set; } = null!;

    protected override bool IsThere => Viewer is not null;

    protected override FormHandler[] Handlers =>
    [
        On<UploadInput>(Upload), On<ApplyInput>(Apply), On<UndoInput>(form => Run(new PositionImportCommand.Undo(form.Import), "undone")),
        On<AnswersInput>(async form => Navigation.NavigateTo((await form.AddTo(draft, Files, Cancel)).Address)),
        On<ColumnsInput>(async form => Navigation.NavigateTo((await form.AddTo(draft, Files, Grains, Cancel)).Address)),
    ];

    private CancellationToken Cancel => Http.RequestAborted;

    private string? Done => Asked("done") switch
    {
        "imported" => missing.Count == 0 ? "The file is imported." : "The import has started. See its status under Imports.",
        "undone" => "The import is undone. Anything that someone has changed since stays as they left it.",
        _ => null,
    };

    protected override async Task Load()
    {
        draft = RosterDraft.Of(Asked) with { Kind = (Address, PositionFile.Columns) };
        imports = await ReadImports();
        if (Submission is not null || !IsThere)
            return;
        if (draft.File.Length > 0)
        {
            preview = await Preview();
            isGone = preview is null;
        }
        else if (imports.Latest is { } latest)
        {
            var bills = await Bills.Read(latest.Rows.Where(row => row.Position is not null).Select(row => row.Bill), Viewer, Cancel);
            missing = [.. bills.Where(bill => bill.Said.Entries.All(word => word.Import?.Id != latest.Id)).Select(bill => bill.Number)];
        }
    }

    private static string Counts(ImmutableArray<ImportedRow> rows)
    {
        (int Count, string One, string Many)[] parts =
        [
            (rows.Count(row => row.Position is not null), "position", "positions"),
            (rows.Count(row => row.Tier is not null), "priority", "priorities"),
            (rows.Count(row => row.Lead is not null), "lead", "leads"), (rows.Sum(row => row.Areas.Length), "area", "areas"),
        ];
        return string.Join(", ", parts.Where(part => part.Count > 0).Select(part => Plural.Of(part.Count, part.One, part.Many)));
    }

    private async Task<PositionImports> ReadImports() =>
        (await Topics.Read(PositionImportsId.League, Viewer, Cancel)).View ?? PositionImports.None;

    /// <summary>Null if the draft's file is gone.</summary>
    private async Task<PositionPreview?> Preview() => await Files.Read(PositionFile.Kind, draft.File, Cancel) is { } file
        ? await Previews.Of(file, await draft.AnswersIn(Files, Cancel), Viewer!, Cancel)
        : null;

    private async Task Upload(UploadInput form)
    {
        if (await ListUpload.Save(form.File, PositionFile.Kind, Files, Refuse, Cancel) is { } file)
            Navigation.NavigateTo((draft with { File = file, Answers = null }).Address);
    }

    private async Task Apply(ApplyInput form)
    {
        preview = await Preview();
        // Read after the preview: what the first of two presses has changed is no reason to refuse the second.
        if ((await ReadImports()).Find(FormId) is { } applied)
            Navigation.NavigateTo($"{Address}?done={(applied.IsUndone ? "undone" : "imported")}");
        else if (preview is null)
            Refuse(RosterFileRefusals.Gone);
        else if (preview.Fingerprint() != form.Plan)
            Refuse("Nothing was imported: some of these bills have changed since your preview. Check the new one below, then apply it.");
        else
            await Run(new PositionImportCommand.Apply(FormId, preview.Rows), "imported");
    }

    private async Task Run(PositionImportCommand command, string done)
    {
        if (await Send(PositionImportsId.League, command) is not null)
            return;
        if (command is PositionImportCommand.Apply)
            await Files.Discard(PositionFile.Kind, draft.File);
        // The rows reach their bills after the import's own event, and the lists after that.
        await Grains.GetGrain<IFeedRunner>(IFeedRunner.Key).WaitFor(await Records.Head(Cancel));
        Navigation.NavigateTo($"{Address}?done={done}");
    }

    private sealed record UploadInput(IFormFile? File = null);

    /// <param name="Plan">The fingerprint of the changes that the preview showed.</param>
    private sealed record ApplyInput(string Plan);

    private sealed record UndoInput(string Import);
}
