using System.Security.Cryptography;
using System.Text.Json;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Sessions;
using Microsoft.AspNetCore.Http.HttpResults;

namespace CalCities.Collab.Api.V1;

/// <summary>Groups and the people in them, for programs.</summary>
internal static class GroupsApi
{
    public static void MapGroups(this RouteGroupBuilder v1)
    {
        v1.MapGet("/groups", async (GroupQueries groups) => TypedResults.Ok(new PageAnswer<GroupRowAnswer>(
                [.. (await groups.All()).Select(row => new GroupRowAnswer(row.Group.Value, row.Name, row.Kind.ToString(), row.Scope, row.Seats))], null)))
            .WithTags("Groups").WithSummary("All groups").WithDescription("A few dozen: all on one page.");
        v1.MapGet("/groups/{id}", One).Produces<GroupAnswer>().Produces(StatusCodes.Status304NotModified).ProducesProblem(StatusCodes.Status404NotFound).WithTags("Groups")
            .WithSummary("A group").WithDescription("By its short name, such as eq; with an ETag.");
        v1.MapGet("/groups/{id}/roster", Roster).WithTags("Groups").WithSummary("Who sits in a group")
            .WithDescription("Chair, vice chair, then by city: all on one page. A caucus’s hidden seats are left out for outsiders.");
        v1.MapCommands<GroupCommand>("/groups", "group");
        v1.MapGet("/members/{id}", Member).Produces<MemberAnswer>().Produces(StatusCodes.Status304NotModified).ProducesProblem(StatusCodes.Status404NotFound).WithTags("Members")
            .WithSummary("A person's office and seats");
        v1.MapGet("/cities/{id}", City).Produces<CityAnswer>().Produces(StatusCodes.Status304NotModified).ProducesProblem(StatusCodes.Status404NotFound).WithTags("Cities")
            .WithSummary("A city").WithDescription("By its name in small letters with hyphens, such as la-canada-flintridge; with an ETag.");
    }

    private static Task<IResult> One(HttpContext http, LiveTopics topics, string id) =>
        Versioned.Answer(http, topics, new GroupId(id), (view, version) =>
            TypedResults.Ok(new GroupAnswer(
                view.Group.Value, version, view.Name, view.Kind.ToString(), view.Scope, view.Power.ToString(),
                view.Seats.Count + view.HiddenSeats, view.SoundingsAreOff)));

    private static async Task<Ok<PageAnswer<SeatAnswer>>> Roster(HttpContext http, LiveTopics topics, GroupQueries groups, string id)
    {
        var seen = (await topics.Read(new GroupId(id), AskingProgram.ViewerOf(http), http.RequestAborted)).View;
        var rows = seen is null ? [] : VisibleSeats.Among(seen, await groups.Roster(seen.Group));
        return TypedResults.Ok(new PageAnswer<SeatAnswer>(
            [.. rows.Select(row => new SeatAnswer(row.Member.Value, row.DisplayName, row.Role.ToString()))], null));
    }

    private static async Task<IResult> Member(HttpContext http, LiveTopics topics, IGrainFactory grains, string id)
    {
        var member = new MemberId(id);
        if (await Presence.ProfileOf(grains, member) is not { } whole)
            return Versioned.NotFound;
        var visible = await VisibleSeats.Of(member, whole.Seats, topics, AskingProgram.ViewerOf(http), http.RequestAborted);
        MemberSeatAnswer[] seats = [.. visible.Select(one => new MemberSeatAnswer(one.Seat.Group.Value, one.Seat.Role.ToString()))];

        // Hiding a seat changes the answer but not the member's version, so the ETag takes in the seats.
        var shown = BitConverter.ToInt64(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(seats)));
        return await Versioned.Answer(http, topics, member,
            (view, version) => view.Profile is not { } profile ? Versioned.NotFound : TypedResults.Ok(new MemberAnswer(
                view.Member.Value, version, profile.DisplayName, profile.Office, profile.City, profile.Duty.ToString(), seats)),
            beside: shown);
    }

    private static Task<IResult> City(HttpContext http, LiveTopics topics, string id) =>
        Versioned.Answer(http, topics, new CityId(id),
            (view, version) => view.Name is not { } name ? Versioned.NotFound : TypedResults.Ok(new CityAnswer(
            view.Id.Value, version, name, view.County, view.Division.Value, view.IsMember)));
}
