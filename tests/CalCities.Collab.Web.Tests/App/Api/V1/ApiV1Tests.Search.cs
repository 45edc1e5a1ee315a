using System.Net;
using System.Text.Json;

namespace CalCities.Collab.Api.V1;

public sealed partial class ApiV1Tests
{
    [Fact]
    public async Task A_program_searches_and_gets_the_results_of_one_kind_and_the_counts_of_all()
    {
        await hub.CaughtUp();
        using var program = await hub.ProgramOf("eq-chair", mayWrite: false);

        var (status, found) = await program.Ask("/api/v1/search?q=sb594&kind=bills");

        Assert.Equal(HttpStatusCode.OK, status);
        var hit = Assert.Single(found.GetProperty("items").EnumerateArray());
        Assert.Equal(("202520260SB594", "Number"), (hit.GetProperty("bill").GetString(), hit.GetProperty("field").GetString()));
        Assert.Contains(found.GetProperty("counts").EnumerateArray(), count => count.GetProperty("kind").GetString() == "discussions");
        Assert.Equal(JsonValueKind.Null, found.GetProperty("next").ValueKind);
        Assert.Equal((HttpStatusCode.BadRequest, "BadQuery"), (await program.Ask("/api/v1/search?q=x&kind=laws")).Refused());
    }
}
