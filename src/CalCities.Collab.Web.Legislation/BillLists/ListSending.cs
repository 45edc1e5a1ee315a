using CalCities.Collab.BillNumbers;
using CalCities.Collab.Live.Presses;

namespace CalCities.Collab.BillLists;

/// <summary>Sends a command to a list, as the page's member.</summary>
public delegate Task<Outcome> SendToList(BillListId list, CommandId id, BillListCommand command);

/// <summary>Commands about many bills. The dispatcher reads a limited number of facts for one, so they go in parts.</summary>
internal static class ListSending
{
    public static Task<bool> Send(this Sending sending, SendToList send, BillListId list, BillListCommand command, string done = "") =>
        sending.Send(command, (id, sent) => send(list, id, sent), done);

    /// <summary>Stops at the first refusal. Sending the same again adds the rest.</summary>
    public static async Task<bool> Add(this Sending sending, SendToList send, BillListId list, IEnumerable<NewBill> bills, string done = "")
    {
        foreach (var part in bills.Chunk(ICommand.MaxNeeds))
        {
            if (!await sending.Send(send, list, new BillListCommand.Add([.. part]), done))
                return false;
        }

        return true;
    }

    public static IEnumerable<NewBill> AsNew(this IEnumerable<BillId> bills) => bills.Select(bill => new NewBill(bill));

    /// <summary>"1 bill", "1,000 bills".</summary>
    public static string Bills(int count) => Plural.Of(count, "bill");
}
