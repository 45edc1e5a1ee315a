using CalCities.Collab.Elections;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Sessions;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Accounts;

/// <summary>Closing the account comes last, and every earlier step can be repeated, so a press finishes a merge that was cut off.</summary>
public sealed partial class MergeAccountsPage
{
    private const string Moves = "moves", Ends = "ends";

    private static readonly Actor.Program Merging = new("merge-accounts");

    private AccountRow? source, target;
    private ImmutableArray<AccountRow> found = [];
    private List<GroupView> seats = [];
    private Refusal? obstacle;
    private CouncilSeat? council;
    private bool hasMoved;

    [Inject] private AccountDirectory Accounts { get; set; } = null!;
    [Inject] private IAccountBook Book { get; set; } = null!;
    [Inject] private GroupQueries Groups { get; set; } = null!;
    [Inject] private MeetingQueries Meetings { get; set; } = null!;
    [Inject] private ElectionQueries Elections { get; set; } = null!;
    [Inject] private IAudit Audit { get; set; } = null!;

    protected override bool IsThere => Viewer is not null;

    protected override FormHandler[] Handlers => [On<MergeInput>(Merge)];

    private string Query => Asked("q") is { Length: > 0 } typed ? typed : source!.DisplayName.Split(',')[0];

    protected override async Task Load()
    {
        if ((source = await Find(Asked("from"))) is null)
            return;
        target = await Find(source.MergedInto?.Value ?? Asked("into"));
        if (target is null)
        {
            found = (await Accounts.Find(Query)).RemoveAll(row => row.Member == source.Member || row.MergedInto is not null);
            return;
        }

        var groups = await Task.WhenAll((await Groups.All()).Select(async row => (await Topics.Read(row.Group, Viewer)).View));
        var key = source.Member.Value;
        seats = [.. groups.OfType<GroupView>().Where(group => group.Seats.ContainsKey(key) || group.Next?.Seats.ContainsKey(key) == true)];
        obstacle = await ValidateNow();
        await LoadCouncilSeat(source.Member, target.Member);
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
        if (source is not { MergedInto: null, Member: var from } || target is not { Member: var into })
            return;
        var kept = await Presence.ProfileOf(Grains, into);
        var refusal = MemberDecider.ValidateMerge(new Actor.Person(Viewer!.Member, Viewer.Profile), from, source.Duty, into, kept);
        if ((refusal ?? await ValidateNow()) is { } against)
        {
            Refuse(against);
            return;
        }
        if (council is { Outcome: LocalSeatOutcome.Unclear } && form.Seat is not (Moves or Ends))
        {
            RefuseField(nameof(form.Seat), $"Choose whether this person is still on {council.Name}.");
            return;
        }

        foreach (var group in seats)
        {
            if (await Send(group.Group, new GroupCommand.MoveSeat(from, into)) is not null)
                return;
        }

        if (await MoveFollows(from, into, kept!) is not null || await MoveCouncilSeat(into, form) is not null
            || await Send(from, new MemberCommand.MergeInto(into)) is not null)
            return;
        await Grains.GetGrain<IAccessGrain>(from.Value).EndOthers(null);
        if (target.Email is null && source.Email is { } email)
            await Book.Save([(into, email)]);
        var held = seats.Select(group =>
            $"{group.Group} ({(group.Seats.GetValueOrDefault(from.Value) is { } seat ? GroupWords.Of(seat.Role) : "next term")})");
        await Audit.Note(Viewer.Member.Value, AuditActions.AccountsMerged,
            $"{from} into {into}. Its seats: {string.Join(", ", held.DefaultIfEmpty("none"))}.");
        Navigation.NavigateTo(AddressOf(from, into));
    }

    /// <summary>An open roll or ballot names the old account. Closing it then could lose the person's vote, or give them two.</summary>
    private async Task<Refusal?> ValidateNow()
    {
        var groups = seats.Select(group => group.Group).ToHashSet();
        if ((await Meetings.Current()).Rows.FirstOrDefault(row => row.IsLive && groups.Contains(row.Group)) is { } meeting)
            return Naming(GroupRefusals.MeetingUnderWay, meeting.Title);
        var elections = (await Elections.Unfinished()).Rows;
        var vote = elections.FirstOrDefault(row => row.Stage == ElectionStage.Voting && groups.Contains(row.Group));
        return vote is null ? null : Naming(AccountRefusals.VoteUnderWay, vote.Title);

        static Refusal Naming(Refusal refusal, string title) => refusal with { Sentence = $"{refusal.Sentence} It is “{title}”." };
    }

    /// <summary>Nobody is shown what is read here.</summary>
    private async Task<Refusal?> MoveFollows(MemberId from, MemberId into, Profile profile)
    {
        if ((await Topics.Read(FollowingId.Of(from), new Viewer(from, profile))).View?.Followed is not { } followed)
            return null;
        var mail = followed.Subscriptions.ByGroup;
        FollowingCommand command = new FollowingCommand.TakeOver(
            [.. followed.Subjects.Select(subject => new SubjectId(subject))],
            [
                .. from slug in followed.Muted.Union(mail.Keys)
                   select new GroupChoice(new(slug), followed.Muted.Contains(slug), mail.TryGetValue(slug, out var one) ? one : null),
            ]);
        return await Await(Dispatcher.Execute(Merging, FollowingId.Of(into), IdOf(command), command));
    }

    /// <summary>To the council seat, a merge is a move from the closed account's office and city to those of the one that stays.</summary>
    private async Task LoadCouncilSeat(MemberId from, MemberId into)
    {
        var (closing, staying) = ((await Topics.Read(from, Viewer)).View, (await Topics.Read(into, Viewer)).View);
        if ((closing?.Profile ?? closing?.Kept) is not { } old || staying?.Profile is not { } kept)
            return;
        hasMoved = old.Home != kept.Home || !LocalSeat.IsSameOffice(old.Office, kept.Office);
        if (old.Body is not { } body || body == kept.Body)
            return;
        var outcome = kept.Body is null ? LocalSeat.After(body, (old.Office, old.Home), (kept.Office, kept.Home)) : LocalSeatOutcome.Ends;
        council = new(body, LocalSeat.InWords(body.Name, (await Grains.FactOf(body.City))?.Name ?? old.City), outcome);
    }

    /// <summary>The open-meeting guard must go on counting someone who still has the seat, and nobody else.</summary>
    private async Task<Refusal?> MoveCouncilSeat(MemberId into, MergeInput form) =>
        council is { } seat && (seat.Outcome == LocalSeatOutcome.Stays || (seat.Outcome == LocalSeatOutcome.Unclear && form.Seat == Moves))
            ? await Send(into, new MemberCommand.Sit(seat.Body))
            : null;

    private sealed record CouncilSeat(LocalBody Body, string Name, LocalSeatOutcome Outcome);

    /// <param name="Seat">What becomes of the council seat, where the offices don't say.</param>
    private sealed record MergeInput(string Seat = "");
}
