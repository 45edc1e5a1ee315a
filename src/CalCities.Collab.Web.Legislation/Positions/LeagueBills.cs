using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Live;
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

    public required BillOutlook Outlook { get; init; }

    public BillNumber Number => Bill.Number!;

    public BillId Id => Number.Id;

    public MemberId? OwnLead => Review.AssignedTo(Id);

    /// <summary>Nothing is left of what staff said about it, as after an import was undone.</summary>
    internal bool IsBlank => Areas.IsEmpty && Lead is null && Review.NoteOn(Id) == "" && Said is { Tier: null, OnBallot: "" }
        && Said.Entries.All(word => word.Standing == ResolutionStatus.TakenBack);
}

/// <summary>Reads <see cref="LeagueBill"/>s as one viewer may see them.</summary>
internal sealed class LeagueBills(
    LiveTopics topics, PolicyAreaQueries areas, HearingQueries hearings, GroupQueries groups, MemberQueries members,
    TimeProvider clock)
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
        var (now, calendar) = (clock.GetUtcNow(), (await topics.Read(CalendarId.Legislature, viewer, cancel)).View);
        List<LeagueBill> all = [];
        foreach (var session in ids.Distinct().GroupBy(id => id.Number!.Years, StringComparer.Ordinal))
        {
            var tracked = await areas.OfSession(session.Key, cancel);
            var leads = await members.Named([.. tracked.Values.Select(bill => bill.Lead).OfType<MemberId>().Distinct()], cancel);
            var review = (await topics.Read(new BillReviewId(session.Key), viewer, cancel)).View ?? BillReview.Empty;
            var heard = await hearings.ForOutlook(session, California.Day(now), cancel);
            foreach (var some in session.Chunk(AtOnce))
            {
                all.AddRange(from bill in (await Task.WhenAll(some.Select(id => ReadOne(id, heard[id])))).OfType<LeagueBill>()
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

        async Task<LeagueBill?> ReadOne(BillId id, IEnumerable<HearingRow> heard)
        {
            if ((await topics.Read(id, viewer, cancel)).View is not { Number: not null } bill)
                return null;
            var said = (await topics.Read(PositionId.Of(id), viewer, cancel)).View ?? PositionView.Nothing;
            return new(bill, said) { Outlook = BillOutlook.Of(bill, heard, calendar ?? LegislativeCalendar.Empty, now) };
        }
    }
}
