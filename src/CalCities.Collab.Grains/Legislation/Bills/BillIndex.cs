using System.Globalization;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Bills;

/// <summary>The list of bills: search, filters, and what the import has told each bill last. Its one topic is "bills/all".</summary>
internal sealed class BillIndex : IIndex
{
    public const string IndexName = "bills", Key = "all";

    public string Name => IndexName;
    public int Version => 5;
    public IReadOnlyList<string> Tables => ["bills", "bill_committees"];

    public void Project(Recorded<object> recorded, IndexBatch batch)
    {
        if (recorded.Event is not BillEvent told)
            return;
        var bill = recorded.Stream.Key;
        batch.Touch(Key);
        switch (told)
        {
            case BillEvent.Introduced e:
                batch.Run("insert into bills (bill, years, session, measure, number) values (@bill, @Years, @Session, @Measure, @Number)",
                    new { bill, e.Number.Years, e.Number.Session, e.Number.Measure, e.Number.Number });
                break;
            case BillEvent.Titled e:
                var title = BillNumber.Of(new(bill)) is { Kind: not null } number ? $"{number} {e.Subject}" : e.Subject;
                batch.Run("update bills set subject = @Subject, subject_words = @words where bill = @bill",
                    new { bill, e.Subject, words = SearchText.Of(title) });
                break;
            case BillEvent.Authored e:
                var names = string.Join(' ', e.Authors.Select(author => author.Name));
                batch.Run("update bills set authors = @authors, author_words = @words where bill = @bill",
                    new { bill, authors = BillView.NamesOf(e.Authors), words = SearchText.Of(names) });
                break;
            case BillEvent.Placed { Place: var place }:
                var (status, whereabouts) = (place.Status ?? "", BillView.WhereaboutsOf(place, code => code));
                var ended = BillView.EndOf([], place) is null ? 0 : 1;
                batch.Run(
                    """
                    update bills set house = @House, secondary = @Secondary, location = @Location, status = @status,
                        whereabouts = @whereabouts, place_ended = @ended, session_result = null where bill = @bill
                    """, new { bill, place.House, place.Secondary, place.Location, status, whereabouts, ended });
                break;
            case BillEvent.SessionEnded { End: var end }:
                batch.Run(
                    """
                    update bills set status = @status, whereabouts = @whereabouts, session_result = @result, version = @Version
                    where bill = @bill
                    """, new { bill, status = end.Status(), whereabouts = end.Whereabouts(), result = (int)end.Result, recorded.Version });
                break;
            case BillEvent.HistoryTold e:
                var last = e.Actions.LastOrDefault();
                var (date, text) = (last?.Date.ToString("o", CultureInfo.InvariantCulture) ?? "", last?.Text ?? "");
                batch.Run("update bills set last_date = @date, last_action = @text, history_ended = @ended where bill = @bill",
                    new { bill, date, text, ended = BillView.EndOf(e.Actions, null) is null ? 0 : 1 });
                break;
            case BillEvent.CommitteesNamed e:
                foreach (var committee in e.Committees)
                    batch.Run("insert into bill_committees (years, code, house, name) values (@years, @Code, @House, @Name) on conflict (years, code) do update set house = excluded.house, name = excluded.name",
                        new { years = new BillId(bill).Number!.Years, committee.Code, committee.House, committee.Name });
                break;
            case BillEvent.Observed e:
                batch.Run("update bills set version = @Version, as_of = @asOf where bill = @bill",
                    new { bill, recorded.Version, asOf = e.AsOf.ToString("s", CultureInfo.InvariantCulture) });
                break;
        }

        if (BillView.MarksAsImported(told, recorded.Actor) is { } isImported)
            batch.Run("update bills set imported = @imported where bill = @bill", new { bill, imported = isImported ? 1 : 0 });
    }
}
