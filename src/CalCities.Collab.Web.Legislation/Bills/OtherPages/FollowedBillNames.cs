using CalCities.Collab.BillNumbers;
using CalCities.Collab.Following;

namespace CalCities.Collab.Bills.OtherPages;

internal sealed class FollowedBillNames(BillQueries bills) : ISubjectNames
{
    public async Task<IEnumerable<SubjectName>> Of(ILookup<string, string> keys, Profile reader, CancellationToken cancel) =>
        from bill in await bills.Named([.. keys[SubjectId.Bill].Select(key => new BillId(key))], cancel)
        select new SubjectName(SubjectId.Of(bill.Id.Stream), BillNames.WithSubject($"{bill.Number}", bill.Subject));
}
