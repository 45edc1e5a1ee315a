using System.Collections.Immutable;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Kernel;
using CalCities.Collab.Live;
using CalCities.Collab.Members;
using CalCities.Collab.PolicyAreas;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Positions;

/// <summary>A bill with the league's position, areas and lead: a row of the Positions desk, and what an import is held against.</summary>
public sealed record LeagueBill(BillView Bill, PositionView Said)
{
    public ImmutableArray<GroupRow> Areas { get; init; } = [];

    /// <summary>Its own lead, or else that of one of its areas.</summary>
    public MemberRow? Lead { get; init; }

    /// <summary>Its session's review; empty for a reader who isn't staff.</summary>
    public BillReview Review { get; init; } = BillReview.Empty;

    public BillNumber Number => Bill.Number!;

    public BillId Id => Number.Id;

    public MemberId? OwnLead => Review.AssignedTo(Id);

    /// <summary>Nothing is left of what staff said about it, as after an import was undone.</summary>
    internal bool IsBlank => Areas.IsEmpty && Lead is null && Said is { Tier: null, OnBallot: "" }
        && Said.Words.All(word => word.Standing == ResolutionStanding.TakenBack);
}

/// <summary>Reads <see cref="LeagueBill"/>s as one viewer may see them.</summary>
internal sealed class LeagueBills(
    LiveTopics topics, PolicyAreaQueries areas, HearingQueries hearings, GroupQueries groups, MemberQueries members)
{
    private const int AtOnce = 50;

    /// <summary>The bills of a session that the league tracks or has said something on.</summary>
    public async Task<List<LeagueBill>> OfSession(string years, Viewer? viewer, CancellationToken cancel)
    {
        var ids = (await hearings.TrackedByLeague(years, cancel)).Union((await areas.OfSession(years, cancel)).Keys);
        var bills = (await Read(ids, viewer, cancel)).Where(bill => bill is { IsBlank: false, Bill.Successor: null });
        return [.. bills.OrderBy(bill => bill.Number, BillNumber.Order)];
    }

    public async Task<List<LeagueBill>> Read(IEnumerable<BillId> ids, Viewer? viewer, CancellationToken cancel)
    {
        var known = await groups.All(withEnded: true);
        List<LeagueBill> all = [];
        foreach (var session in ids.Distinct().GroupBy(id => id.Number!.Years, StringComparer.Ordinal))
        {
            var tracked = await areas.OfSession(session.Key, cancel);
            var leads = await members.Named([.. tracked.Values.Select(bill => bill.Lead).OfType<MemberId>().Distinct()], cancel);
            var review = (await topics.Read(new BillReviewId(session.Key), viewer, cancel)).View ?? BillReview.Empty;
            foreach (var some in session.Chunk(AtOnce))
            {
                all.AddRange(from bill in (await Task.WhenAll(some.Select(id => ReadOne(id, viewer, cancel)))).OfType<LeagueBill>()
                             let of = tracked.GetValueOrDefault(bill.Id, AreasOfBill.None)
                             select bill with
                             {
                                 Areas = known.RemoveAll(one => !of.Areas.Contains(one.Group)),
                                 Lead = of.Lead is { } lead ? leads.GetValueOrDefault(lead) : null,
                                 Review = review,
                             });
            }
        }

        return all;
    }

    private async Task<LeagueBill?> ReadOne(BillId id, Viewer? viewer, CancellationToken cancel) =>
        (await topics.Read(id, viewer, cancel)).View is { Number: not null } bill
            ? new(bill, (await topics.Read(PositionId.Of(id), viewer, cancel)).View ?? PositionView.Nothing)
            : null;
}
