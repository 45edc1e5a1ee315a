using System.ComponentModel;
using CalCities.Collab.BillLists;
using CalCities.Collab.Live;

namespace CalCities.Collab.Api.V1;

/// <summary>Lists of bills for programs.</summary>
internal static class BillListsApi
{
    public static void MapBillLists(this RouteGroupBuilder v1)
    {
        v1.MapGet("/lists", List).Produces<PageAnswer<BillListRowAnswer>>().WithTags("Lists").WithSummary("Your lists of bills")
            .WithDescription("Your private lists and those shared with you, by name. All on one page.");
        v1.MapGet("/lists/{id}", One).ProducesVersioned<BillListAnswer>().WithTags("Lists").WithSummary("A list of bills")
            .WithDescription("With each bill's tags, note, owner and position.");
        v1.MapCommands<BillListCommand>("/lists", BillListId.StreamType);
    }

    private static async Task<IResult> List(HttpContext http, BillListQueries lists)
    {
        var rows = await lists.Of(AskingProgram.ViewerOf(http), http.RequestAborted);
        return TypedResults.Ok(new PageAnswer<BillListRowAnswer>([.. rows.Select(Shown)], null));
    }

    private static Task<IResult> One(HttpContext http, LiveTopics topics, string id) =>
        Versioned.Answer(http, topics, new BillListId(id), (view, version) =>
            view.Head is { IsDeleted: false } head
                ? TypedResults.Ok(new BillListAnswer(id, version, head.Name, head.Sharing.Key, [.. view.Entries.Select(Shown)]))
                : Versioned.NotFound);

    private static BillListRowAnswer Shown(BillListRow row) =>
        new(row.Head.Id.Value, row.Head.Name, row.Head.Sharing.Key, row.Bills.Length);

    private static ListEntryAnswer Shown(ListEntry entry) => new(
        entry.Bill.Value, entry.Bill.Number!.ToString(), entry.Tags, entry.Note, entry.NoteRevision, entry.Owner?.Value,
        entry.Position?.ToString());
}

/// <summary>A list, and how many bills are on it.</summary>
public sealed record BillListRowAnswer(
    string Id, string Name, [property: Description("\"private\", \"city/davis\" or \"group/eq\".")] string Sharing, int Count);

/// <summary>A list with its bills, in the order of adding.</summary>
public sealed record BillListAnswer(string Id, long Version, string Name, string Sharing, IReadOnlyList<ListEntryAnswer> Bills);

/// <summary>A bill on a list; its id is the bill's.</summary>
public sealed record ListEntryAnswer(
    string Id, string Number, IReadOnlyList<string> Tags, string Note,
    [property: Description("Send it as \"revision\" with a changed note.")] int NoteRevision,
    [property: Description("A member's id.")] string? Owner,
    [property: Description("The list's own, such as \"Support\".")] string? Position);
