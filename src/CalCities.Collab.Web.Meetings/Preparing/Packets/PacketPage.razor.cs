using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Papers.Binding;
using CalCities.Collab.Shell;
using CalCities.Collab.StoredFiles;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Meetings.Preparing.Packets;

public sealed partial class PacketPage
{
    private static readonly (FileReaders, string)[] ReaderChoices =
        [(FileReaders.Members, "Members only"), (FileReaders.Public, "The public, once the agenda is posted")];

    private static readonly string Limits = string.Create(CultureInfo.InvariantCulture,
        $"{FileFormats.Wanted}. Up to {ItemFile.MaxPerItem} files per item and {ItemFile.MaxPerMeeting} per meeting. A PDF can have "
        + $"{PdfBinder.MaxPagesOfFile:N0} pages. The packet takes PDFs up to {PacketPress.MaxPages:N0} pages and "
        + $"{Uploads.SizeOf(PacketPress.MaxBytes)} in all, and links to every other file.");

    private readonly FileQuestions questions = new();
    private readonly Dictionary<UploadKey, HiddenParts> uncleared = [];
    private readonly Dictionary<UploadKey, Takedown?> takedowns = [];
    private MeetingView? view;

    private enum FileReaders
    {
        Members = 0,
        Public = 1,
    }

    [Parameter, EditorRequired] public required string Id { get; set; }

    protected override bool IsThere => view is not null;

    protected override FormHandler[] Handlers =>
    [
        On<UploadInput>(Upload),
        On<PostingInput>(Post),
        On<FileForms.ChangeInput>(form => Send(new MeetingCommand.ChangeFile(form.Item, form.Hash, form.Name, form.IsReport), "saved")),
        On<FileForms.ReplaceInput>(Replace),
        On<FileForms.MoveInput>(form => Send(new MeetingCommand.MoveFile(form.Item, form.Hash, form.Before), "moved")),
        On<FileForms.PublishInput>(MakePublic),
        On<HeldFileNote.ClearInput>(form => Send(StoredFilesId.League, Clearing(form.Hash), $"/meetings/{Id}/packet?done=cleared")),
        On<FileForms.RemoveInput>(form => Send(new MeetingCommand.RemoveFile(form.Item, form.Hash), "removed")),
        On<WithdrawFileForm.WithdrawInput>(form => Send(new MeetingCommand.WithdrawFile(form.Hash), "withdrawn")),
    ];

    [Inject] private FileStore Files { get; set; } = null!;

    [Inject] private GroupQueries Groups { get; set; } = null!;

    [Inject] private PacketPress Press { get; set; } = null!;

    private MeetingId MeetingId => new(Id);

    private MeetingPlan Plan => view!.Plan!;

    private bool MayWithdraw => FileRights.Withdraw.Allows(MeetingRights.ToMeetingsOf(Viewer!.Profile, Plan.Group));

    private bool MayAttach =>
        view!.State is Meeting.Planned or Meeting.Sitting
            && FileRights.Attach.Allows(MeetingRights.ToMeetingsOf(Viewer!.Profile, Plan.Group));

    private bool HasUnpostedFiles =>
        Plan is { Revision: > 0, IsChanged: true } && !PublicFilesOf(Plan.Items).SequenceEqual(PublicFilesOf(Plan.Published));

    /// <summary>Then posting from here shows the public nothing that this page doesn't show.</summary>
    private bool HasOnlyPostedItems => WithoutFiles(Plan.Items).SequenceEqual(WithoutFiles(Plan.Published), StringComparer.Ordinal);

    private string Fingerprint => Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(Plan.Items, Kinds.Json)));

    private IEnumerable<ItemFile> OnlyPosted => PublicAgenda.FilesIn(Plan.Postings)
        .Where(posted => !Plan.Items.Any(item => item.Text.PublicFiles().Any(file => file.Has(posted.Hash))));

    private IEnumerable<(string, string)> ItemChoices =>
        Plan.Items.Select(item => (item.Item.ToString(CultureInfo.InvariantCulture), TitleOf(item)));

    private string? Done => Asked("done") switch
    {
        "uploaded" => Number(Asked("files")) is > 1 and var count ? $"{Plural.Of(count, "file")} are uploaded." : "The file is uploaded.",
        "saved" => "The file’s details are saved.",
        "replaced" => "The file is replaced.",
        "moved" => "The file is moved.",
        "public" => "The file will be public once the agenda is posted.",
        "cleared" => "The public gets the file as it is.",
        "withdrawn" => "The file is no longer public.",
        "removed" => "The file is removed from its item.",
        "posted" => "The agenda is posted.",
        _ => null,
    };

    protected override async Task Load()
    {
        view = MeetingId.IsPractice ? null : await MeetingFiles.Look(Topics, Http, Id);
        if (view is null || !MayWithdraw)
            return;
        foreach (var file in Plan.Items.SelectMany(item => item.Text.AllFiles()).Concat(OnlyPosted))
        {
            takedowns[file.Key()] = await Files.TakedownOf(file, Http.RequestAborted);
            uncleared[file.Key()] = await Files.Uncleared(Topics, MeetingId, file, Http.RequestAborted);
        }
    }

    private static IEnumerable<(int, ItemFile)> PublicFilesOf(IEnumerable<AgendaItem> items) =>
        items.OrderBy(item => item.Item).SelectMany(item => item.Text.PublicFiles().Select(file => (item.Item, file)));

    private static IEnumerable<string> WithoutFiles(IEnumerable<AgendaItem> items) =>
        items.Select(item => Kinds.Write(item with { Text = item.Text with { Files = null } }));

    private string TitleOf(AgendaItem item) => FormattableString.Invariant($"{Plan.NumberOf(item.Item)}. {MeetingWords.TitleOf(item)}");

    private bool IsPosted(ItemFile file) => PublicAgenda.FilesIn(Plan.Postings).Any(posted => posted.Has(file.Hash));

    private bool WasSentFor(ItemFile file) =>
        file.Has(Sent<FileForms.ChangeInput>()?.Hash ?? Sent<FileForms.ReplaceInput>()?.Hash ?? Sent<FileForms.PublishInput>()?.Hash);

    private HiddenParts UnclearedIn(ItemFile file) => uncleared.GetValueOrDefault(file.Key());

    private StoredFileCommand.ClearForPublic Clearing(string hash) => new(MeetingId, hash);

    /// <summary>What was said of a file's hidden parts for members doesn't hold for the public.</summary>
    private async Task MakePublic(FileForms.PublishInput form)
    {
        var file = Plan.Find(form.Item)?.Text.AllFiles().FirstOrDefault(one => one.Has(form.Hash));
        var hidden = HiddenParts.None;
        if (file is not null)
        {
            hidden = await Files.Uncleared(Topics, MeetingId, file, Http.RequestAborted);
            uncleared[file.Key()] = hidden;
        }

        if (hidden != HiddenParts.None && !form.Keeps)
        {
            RefuseField(nameof(form.Keeps), $"It has {hidden.InWords()}. Replace it with a clean copy, or check this box.");
            return;
        }

        if (hidden != HiddenParts.None)
            await Send(StoredFilesId.League, Clearing(form.Hash));
        if (!IsRefused)
            await Send(new MeetingCommand.MakeFilePublic(form.Item, form.Hash), "public");
    }

    private Task Send(MeetingCommand command, string done) => Send(MeetingId, command, $"/meetings/{Id}/packet?done={done}");

    private async Task Post(PostingInput form)
    {
        if (Plan.IsChanged && form.Seen != Fingerprint)
            Refuse("The agenda has changed since you opened this page. Check the files, then post it again.");
        else
            await Send(new MeetingCommand.PostAgenda { Officers = (await SeatNames.Read(Groups, Plan.Group, [])).Officers }, "posted");
    }

    /// <summary>Nothing is read or stored for someone whose command would be refused.</summary>
    private async Task Upload(UploadInput form)
    {
        if (!MayAttach)
            Refuse(MayWithdraw ? MeetingRefusals.HasEnded : MeetingRefusals.NotYourMeeting);
        else if (FileRules.ValidateOneMore(Plan, form.Item ?? 0) is { } full)
            Refuse(full);
        else if (form.Readers is null)
            RefuseField(nameof(form.Readers), "Choose who can read the file.");
        else if (form.File is not { Length: > 0 } chosen)
            RefuseField(nameof(form.File), "Choose a file.");
        else if (chosen.Length > ItemFile.MaxPerItem)
            Refuse(FileRefusals.TooManyOnItem);
        else
            await Attach(form, chosen);
    }

    /// <summary>One that is refused doesn't hold up the others. The page names each of those, and lists the rest.</summary>
    private async Task Attach(UploadInput form, IFormFile[] chosen)
    {
        List<string> refusals = [];
        foreach (var upload in chosen)
        {
            var (stored, refusal) = await Store(upload, form.Keeps, isPublic: form.Readers == FileReaders.Public);
            if (stored is not null)
            {
                var file = stored with { IsReport = form.IsReport, IsPublic = form.Readers == FileReaders.Public };
                refusal = await Send(MeetingId, new MeetingCommand.AttachFile(form.Item!.Value, file));
            }

            if (refusal is not null)
                refusals.Add(NotUploaded(upload, refusal));
        }

        if (refusals.Count == 0)
        {
            var many = chosen.Length > 1 ? FormattableString.Invariant($"&files={chosen.Length}") : "";
            Navigation.NavigateTo(FormattableString.Invariant($"/meetings/{Id}/packet?done=uploaded&item={form.Item}{many}"));
            return;
        }

        var others = refusals.Count < chosen.Length ? " The other files were uploaded." : "";
        Submission!.Refusal = null;
        RefuseField(nameof(form.File), string.Join(' ', refusals) + others);
        await Load();
    }

    private static string NotUploaded(IFormFile file, Refusal why) => $"“{PlainText.Line(file.FileName)}” was not uploaded. {why.Sentence}";

    private async Task Replace(FileForms.ReplaceInput form)
    {
        if (!MayAttach)
            Refuse(MayWithdraw ? MeetingRefusals.HasEnded : MeetingRefusals.NotYourMeeting);
        else if (Plan.Find(form.Item)?.Text.AllFiles().Any(file => file.Has(form.Hash)) != true)
            Refuse(FileRefusals.NoSuchFile);
        else if (form.File is not { FileName.Length: > 0 } chosen)
            RefuseField(nameof(form.File), "Choose a file.");
        else if (await Store(chosen, form.Keeps, form.IsPublic) is var (stored, refusal) && stored is null)
            RefuseField(nameof(form.File), NotUploaded(chosen, refusal!));
        else
            await Send(new MeetingCommand.ReplaceFile(form.Item, form.Hash, stored! with { IsPublic = form.IsPublic }), "replaced");
    }

    /// <summary>The stored file, or else why it is refused. A PDF is taken only if it can go into a packet.</summary>
    private async Task<(ItemFile? Stored, Refusal? Refusal)> Store(IFormFile chosen, string[]? keeps, bool isPublic)
    {
        var content = await Uploads.Read(chosen, Http.RequestAborted) ?? [];
        var (format, refusal) = chosen.Length > ItemFile.MaxBytes
            ? (null, FileFormatRefusals.TooLarge(chosen.Length, ItemFile.MaxBytes))
            : FileFormats.Recognize(content, chosen.FileName);
        if (format == FileFormat.Pdf)
            refusal = await Press.Validate(content, Http.RequestAborted);
        if (format is not null)
            refusal ??= await questions.Validate(chosen.FileName, format.Value, content, keeps, Http.RequestAborted);
        if (format is null || refusal is not null)
            return (null, refusal);
        var stored = await Files.SaveItemFile(MeetingId, chosen.FileName, format.Value, content, Http.RequestAborted);
        if (await Files.TakedownOf(stored, Http.RequestAborted) is { } takedown)
            return (null, FileFormatRefusals.TakenDown(takedown));
        var hidden = await HiddenContent.In(format.Value, content, Http.RequestAborted);
        if (isPublic && hidden != HiddenParts.None)
            refusal = await Send(StoredFilesId.League, Clearing(stored.Hash));
        if (refusal is not null)
            return (null, refusal);
        var readability = format == FileFormat.Pdf ? PdfAccessibility.Of(content) : (PdfReadability?)null;
        var isSearchedPdf = format == FileFormat.Pdf && hidden != HiddenParts.PdfUnchecked;
        return (stored with { Readability = readability, HasEnclosures = isSearchedPdf ? hidden != HiddenParts.None : null }, null);
    }

    private sealed record UploadInput(
        int? Item = null, IFormFile[]? File = null, bool IsReport = false, FileReaders? Readers = null, string[]? Keeps = null);

    /// <summary>Seen: the agenda as the page showed it.</summary>
    private sealed record PostingInput(string Seen);
}
