namespace CalCities.Collab.CommonNames;

/// <summary>The list of common names; for staff, with "?id=", one of them to edit.</summary>
public partial class CommonNamesPage
{
    private const string Address = "/admin/common-names", MeaningsLabel = "The Legislature’s words for it, one phrase on each line";

    private static readonly Refusal[] NameRefusals = [CommonNameRefusals.BadName, CommonNameRefusals.AlreadyListed];

    private CommonNameList list = CommonNameList.Unchanged;

    protected override FormHandler[] Handlers =>
    [
        On<AddInput>(Add),
        On<ChangeInput>(form => Edit(new CommonNameCommand.Change(ChosenId, form.Name, LinesOf(form.Meanings)), "saved")),
        On<ResetInput>(_ => Edit(new CommonNameCommand.Change(ChosenId, Original?.Name ?? "", Original?.Meanings ?? []), "saved")),
        On<RemoveInput>(_ => Edit(new CommonNameCommand.Remove(ChosenId), "removed")),
        On<RestoreInput>(_ => Edit(new CommonNameCommand.Restore(ChosenId), "restored")),
    ];

    private bool MayEdit => Viewer is { Profile: var profile } && CommonNameRights.Edit.Allows(Relations.Of(profile));

    private CommonNameId ChosenId => new(Asked("id"));

    private CommonName? Chosen => MayEdit ? list.Find(ChosenId) : null;

    private CommonName? Original => StartingNames.ById.GetValueOrDefault(ChosenId);

    private string? Done => Asked("done") switch
    {
        "saved" => "Saved. Searches use it now.",
        "removed" => "Name removed.",
        "restored" => "Name restored.",
        _ => null,
    };

    protected override async Task Load() =>
        list = (await Topics.Read(CommonNamesId.League, Viewer)).View
            ?? CommonNameList.Unchanged;

    private static ImmutableArray<string> LinesOf(string text) => [.. PlainText.Lines(text).Split('\n')];

    private static string AddressOf(CommonNameId id) => $"{Address}?id={Uri.EscapeDataString(id.Value)}";

    private string LinkOf(CommonName name) => MayEdit ? AddressOf(name.Id) : $"/search?q={Uri.EscapeDataString(name.Name)}";

    private ImmutableArray<CommonName> Matching(ImmutableArray<CommonName> names)
    {
        var words = SearchText.Words(Asked("q"));
        return names.RemoveAll(name => !SearchText.Holds($"{name.Name} {string.Join(' ', name.Meanings)}", words));
    }

    /// <summary>The form's id is the name's, so a form that is sent twice adds one name.</summary>
    private Task Add(AddInput form) => Send(
        CommonNamesId.League, new CommonNameCommand.Add(new(FormId), form.Name, LinesOf(form.Meanings)),
        $"{Address}?q={Uri.EscapeDataString(form.Name)}&done=saved");

    private Task Edit(CommonNameCommand command, string done) => Send(CommonNamesId.League, command, $"{AddressOf(ChosenId)}&done={done}");

    private sealed record AddInput(string Name = "", string Meanings = "");

    private sealed record ChangeInput(string Name, string Meanings);

    private sealed record ResetInput;

    private sealed record RemoveInput;

    private sealed record RestoreInput;
}
