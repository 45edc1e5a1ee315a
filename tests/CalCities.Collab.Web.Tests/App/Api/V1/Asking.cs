using System.Net;
using System.Text;
using System.Text.Json;

namespace CalCities.Collab.Api.V1;

/// <summary>What a program asks and hears.</summary>
internal static class Asking
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public static async Task<(HttpStatusCode Status, JsonElement Body)> Ask(this HttpClient program, string path, string? ifNoneMatch = null)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(path, UriKind.Relative));
        if (ifNoneMatch is not null)
            request.Headers.TryAddWithoutValidation("If-None-Match", ifNoneMatch);
        return await Heard(await program.SendAsync(request, Cancel));
    }

    public static Task<(HttpStatusCode Status, JsonElement Body)> Command(this HttpClient program, string path, string commandId, ICommand command) =>
        program.Send(path, $$"""{"commandId":"{{commandId}}","kind":"{{Kinds.OfTheHub.NameOf(command)}}","body":{{Kinds.Write(command)}}}""");

    public static async Task<(HttpStatusCode Status, JsonElement Body)> Send(this HttpClient program, string path, string body, string type = "application/json")
    {
        using var content = new StringContent(body, Encoding.UTF8, type);
        return await Heard(await program.PostAsync(new Uri(path, UriKind.Relative), content, Cancel));
    }

    /// <summary>The code of a refusal; the problem's other members are as RFC 9457 has them.</summary>
    public static (HttpStatusCode, string?) Refused(this (HttpStatusCode Status, JsonElement Body) heard)
    {
        Assert.Equal((int)heard.Status, heard.Body.GetProperty("status").GetInt32());
        Assert.NotEmpty(heard.Body.GetProperty("detail").GetString()!);
        return (heard.Status, heard.Body.GetProperty("code").GetString());
    }

    private static async Task<(HttpStatusCode Status, JsonElement Body)> Heard(HttpResponseMessage answer)
    {
        using (answer)
        {
            var text = await answer.Content.ReadAsStringAsync(Cancel);
            return (answer.StatusCode, text.Length > 0 && text[0] is '{' or '[' ? JsonSerializer.Deserialize<JsonElement>(text) : default);
        }
    }
}
