using CalCities.Collab.Groups;
using CalCities.Collab.Sessions;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Accounts;

public sealed partial class MergeAccountsPage
{
    private const string Moves = "moves", Ends = "ends";

    private AccountRow? source, target;
    private ImmutableArray<AccountRow> found = [];

    /// <summary>Null until both accounts are chosen.</summary>
    private MergePlan? plan;

    [Inject] private AccountDirectory Accounts { get; set; } = null!;
    [Inject] private AccountMerger Merger { get; set; } = null!;

    protected override bool IsThere => Viewer is not null;

    protected override FormHandler[] Handlers => [On<MergeInput>(Merge)];

    private string Query => Asked("q") is { Length: > 0 } typed ? typed : source!.DisplayName.Split(',')[0];

    protected override async Task Load()
    {
        source = await Find(Asked("from"));
        if (source is null)
            return;

        target = await Find(source.MergedInto?.Value ?? Asked("into"));
        if (target is null)
        {
            var matches = await Accounts.Find(Query);
            found = matches.RemoveAll(row => row.Member == source.Member || row.MergedInto is not null);
            return;
        }

        plan = await Merger.Plan(source, target, Viewer);
    }

    private static string AddressOf(MemberId from, MemberId into) => $"/admin/accounts/merge?from={from}&into={into}";

    private static string Named(AccountRow row) => $"{row.DisplayName} ({row.Email ?? "no address"})";

    private async Task<AccountRow?> Find(string id) => new MemberId(id).Stream.IsWellFormed() ? await Accounts.Of(new MemberId(id)) : null;

    private IEnumerable<string> SeatLines(GroupView group)
    {
        foreach (var (roster, term) in new[] { (group.Seats, ""), (group.Next?.Seats, " next term") })
        {
            if (roster?.GetValueOrDefault(source!.Member.Value) is not { } moved)
                continue;
            yield return roster.GetValueOrDefault(target!.Member.Value) is { } own
                ? $"Both have a seat in {group.Name}{term}. One stays: {GroupWords.Of(SeatMoves.Higher(moved, own).Role)}."
                : $"Its seat in {group.Name}{term} moves: {GroupWords.Of(moved.Role)}.";
        }
    }

    private async Task Merge(MergeInput form)
    {
        if (plan is null)
            return;

        // The form was sent again, as after a lost answer.
        if (plan.Source.MergedInto is not null)
        {
            await Merger.FinishIfInterrupted(plan, Viewer!);
            return;
        }

        var request = new MergeRequest(Viewer!, Http.User.Caller(), IdOf) { CouncilChoice = ParseCouncilChoice(form.Seat) };
        var refusal = await Merger.Merge(plan, request, Http.RequestAborted);
        if (refusal is not null)
        {
            Refuse(refusal);
            return;
        }

        Navigation.NavigateTo(AddressOf(plan.Source.Member, plan.Target.Member));
    }

    private static LocalSeatOutcome ParseCouncilChoice(string value) => value switch
    {
        Moves => LocalSeatOutcome.Stays,
        Ends => LocalSeatOutcome.Ends,
        _ => LocalSeatOutcome.Unclear,
    };

    /// <param name="Seat">What becomes of the council seat, where the offices don't say.</param>
    private sealed record MergeInput(string Seat = "");
}
