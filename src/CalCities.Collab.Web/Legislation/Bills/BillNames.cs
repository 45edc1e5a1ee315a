namespace CalCities.Collab.Bills;

/// <summary>A number alone tells a reader nothing, so lists and headings name a bill with its subject.</summary>
internal static class BillNames
{
    public static string WithSubject(BillView bill) => WithSubject(bill.Number!.ToString(), bill.Subject);

    /// <summary>"AB 306: Building regulations", or the number alone until a subject is published.</summary>
    public static string WithSubject(string number, string subject) => subject.Length == 0 ? number : $"{number}: {subject.TrimEnd('.')}";
}
