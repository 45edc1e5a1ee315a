using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Bills;

/// <summary>A number alone tells a reader nothing, so lists and headings name a bill with its subject.</summary>
public static class BillNames
{
    /// <summary>A measure without an official number goes by its title alone.</summary>
    public static string WithSubject(BillView bill) =>
        bill.Number!.Rules.HasOwnNumber ? WithSubject(bill.Number.ToString(), bill.Subject) : bill.Subject.TrimEnd('.');

    /// <summary>"AB 306", or the title of a measure without an official number.</summary>
    public static string Short(BillNumber number, string? subject) =>
        number.Rules.HasOwnNumber || string.IsNullOrEmpty(subject) ? number.ToString() : subject.TrimEnd('.');

    /// <summary>"AB 306: Building regulations", or the number alone until a subject is published.</summary>
    public static string WithSubject(string number, string subject) => subject.Length == 0 ? number : $"{number}: {subject.TrimEnd('.')}";
}
