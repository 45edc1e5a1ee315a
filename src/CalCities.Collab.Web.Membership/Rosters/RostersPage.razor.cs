using System.Text;
using CalCities.Collab.Desks;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Records;
using CalCities.Collab.Rosters.Planning;
using CalCities.Collab.Sessions;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Rosters;

/// <summary>Staff upload a roster or edit one row, answer the preview's questions, apply it, and undo it.</summary>
public sealed partial class RostersPage
{
    private const int MaxNamed = 500;

    private RosterDraft draft = new("");
    private RosterPreview? preview;
    private bool isGone;

    /// <summary>What the form for one person holds: as the hub has them, or as it was typed and refused.</summary>
    private IReadOnlyDictionary<string, string>? typed;
    private ImmutableArray<RosterRow> last = [];
    private ImmutableArray<MemberRow> withoutCouncil = [];
    private ImmutableArray<DoubtfulSeat> doubtful = [];

    [Inject] private MemberQueries People { get; set; } = null!;

    [Inject] private RosterQueries Rosters { get; set; } = null!;

    [Inject] private FileStore Files { get; set; } = null!;

    [Inject] private RosterImport Import { get; set; } = null!;

    [Inject] private RosterPreviews Previews { get; set; } = null!;

    [Inject] private RecordQueries Records { get; set; } = null!;

    protected override bool IsThere => Viewer is not null;

    protected override FormHandler[] Handlers =>
    [
        On<UploadInput>(Upload), On<RosterRowInput>(EditRow), On<ApplyRosterInput>(Apply), On<UndoInput>(Undo),
        On<CouncilsInput>(_ => PreviewCouncils()),
        On<EndSeatInput>(form => EditRow(new(Body: RosterWords.None, Member: form.Member))),
        On<AnswersInput>(async form => GoTo((await form.AddTo(draft, Files, Cancel)).Address)),
        On<ColumnsInput>(async form => GoTo((await form.AddTo(draft, Files, Grains, Cancel)).Address)),
    ];

    private CancellationToken Cancel => Http.RequestAborted;

    private string? Done => Asked("done") switch
    {
        "begun" => "The import has started. See its status under Imports.",
        "undone" => "The import is undone.",
        _ => null,
    };

    protected override async Task Load()
    {
        last = await Rosters.Last(Cancel);
        withoutCouncil = await People.WithoutCouncil(Cancel);
        doubtful = await Rosters.DoubtfulSeats(Cancel);
        var place = DeskPlace.Of(Http.Request);
        draft = RosterDraft.Of(Asked) with { Place = Asked("group") is { Length: > 0 } group ? place with { Shown = group } : place };
        // A preview takes a while, and most forms only lead to the next one.
        if (Submission is not null || !IsThere)
            return;
        if (draft.File.Length > 0)
        {
            preview = await Preview();
            isGone = preview is null;
        }
        if (draft.IsForm && preview is { Problems.IsEmpty: false, Columns.IsEmpty: true, Lines: [var line] })
            typed = line.Fields;
        else if (Asked("person") is { Length: > 0 } person)
            typed = await Import.Row(new MemberId(person), Cancel);
    }

    private static bool IsUnderWay(RosterRow import) => import.Stage is RosterStage.UnderWay or RosterStage.Undoing;

    private static string Stage(RosterRow import) => import.Stage switch
    {
        RosterStage.UnderWay => "In progress.",
        RosterStage.Finished => "Imported.",
        RosterStage.GivenUp => $"Not imported. {import.Reason}",
        RosterStage.Undoing => "Being undone.",
        _ => import.Reason is null ? "Taken back." : $"Taken back, except: {import.Reason}",
    };

    /// <summary>Null if the draft's file is gone.</summary>
    private async Task<RosterPreview?> Preview() => await Files.Read(RosterFileKinds.Roster, draft.File, Cancel) is { } file
        ? await Previews.Of(file, draft.Whole, await draft.AnswersIn(Files, Cancel), Viewer!, Cancel)
        : null;

    private void GoTo(string address) => Navigation.NavigateTo(draft.Place.At(address));

    private async Task Upload(UploadInput form)
    {
        if (await ListUpload.Save(form.File, RosterFileKinds.Roster, Files, Refuse, Cancel) is { } file)
            GoTo(new RosterDraft(file, form.Whole).Address);
    }

    /// <summary>An edit is a file of one row, or of none if it names nobody.</summary>
    private async Task EditRow(RosterRowInput form)
    {
        var content = Encoding.UTF8.GetBytes(RosterFile.Write(string.IsNullOrWhiteSpace(form.Email + form.Member) ? [] : [form.ToRow()]));
        if (content.Length > RosterFile.MaxBytes)
            Refuse(RosterFileRefusals.TooLarge);
        else
            GoTo(new RosterDraft(await Files.Save(RosterFileKinds.Roster, content, Cancel), IsForm: true).Address);
    }

    /// <summary>As a file, so that it has a preview and can be undone.</summary>
    private async Task PreviewCouncils()
    {
        if (withoutCouncil.IsEmpty)
        {
            Refuse("Every mayor and council member is on a council now. There is nothing to change.");
            return;
        }
        var rows = withoutCouncil.Select(person => new RosterRowInput(Body: LocalBody.Council, Member: person.Member.Value).ToRow());
        GoTo(new RosterDraft(await Files.Save(RosterFileKinds.Roster, Encoding.UTF8.GetBytes(RosterFile.Write(rows)), Cancel)).Address);
    }

    private async Task Apply(ApplyRosterInput form)
    {
        var roster = new RosterId(FormId);
        if (!roster.Stream.IsWellFormed())
        {
            Refuse(RosterFileRefusals.Gone);
            return;
        }
        var current = await Preview();
        // Checked after the preview: if the first of two presses has changed things meanwhile, that is no reason to refuse the second.
        if (!await Import.HasBegun(roster) && await Begin(roster, current, form.Plan) is { } refusal)
        {
            preview = current;
            Refuse(refusal);
            return;
        }
        await WaitForLists();
        GoTo("/admin/rosters?done=begun");
    }

    /// <summary>Null once the import has begun.</summary>
    private async Task<Refusal?> Begin(RosterId roster, RosterPreview? current, string previewedPlan)
    {
        if (current is null)
            return RosterFileRefusals.Gone;
        if (current.Plan.IsEmpty || previewedPlan != current.Plan.Fingerprint())
            return RosterFileRefusals.ChangedSince;
        // Closing the page doesn't stop an import halfway.
        return await Import.Begin(roster, draft.File, current.Plan, Http.User.Caller(), CancellationToken.None) switch
        {
            Outcome.Recorded => null,
            Outcome.Refused refused => refused.Refusal,
            _ => RosterFileRefusals.NotKnown,
        };
    }

    private async Task Undo(UndoInput form)
    {
        if (last.FirstOrDefault(one => one.Id.Value == form.Import) is not { } row)
        {
            Refuse(RosterFileRefusals.NoSuchImport);
            return;
        }
        var isUndone = await Import.Undo(row, Viewer!, Http.User.Caller(), CancellationToken.None) is null;
        await WaitForLists();
        if (isUndone)
        {
            GoTo("/admin/rosters?done=undone");
            return;
        }
        last = await Rosters.Last(Cancel);
        row = last.FirstOrDefault(one => one.Id == row.Id) ?? row;
        Refuse(await Import.ValidateUndo(row, Viewer!, Cancel) ?? RosterFileRefusals.NotUndone.Sentence);
    }

    /// <summary>Gives the lists some seconds to show what was done, so that the page doesn't contradict its own answer.</summary>
    private async Task WaitForLists() => await Grains.GetGrain<IFeedRunner>(IFeedRunner.Key).WaitFor(await Records.Head(Cancel));

    private sealed record UploadInput(IFormFile? File = null, bool Whole = false);

    private sealed record CouncilsInput;

    private sealed record EndSeatInput(string Member);

    private sealed record UndoInput(string Import);
}
