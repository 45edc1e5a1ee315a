using System.Globalization;
using Microsoft.AspNetCore.WebUtilities;

namespace CalCities.Collab.Desks;

/// <summary>Where someone is at a desk, as its forms and the addresses that they lead to carry it.</summary>
/// <param name="Sort">The title of a column.</param>
/// <param name="Page">From 1.</param>
/// <param name="Shown">What the desk has narrowed its rows to before the filter, such as a group.</param>
public sealed record DeskPlace(string Filter = "", string Sort = "", bool IsDescending = false, int Page = 1, string Shown = "")
{
    public static DeskPlace Start { get; } = new();

    /// <summary>Those that differ from the start.</summary>
    public IEnumerable<KeyValuePair<string, string?>> Fields() => AllFields().Where(part => part.Value is not "");

    /// <summary>Empty where they are as at the start.</summary>
    public KeyValuePair<string, string?>[] AllFields() =>
    [
        new("q", Filter), new("sort", Sort), new("descending", IsDescending ? "true" : ""),
        new("page", Page > 1 ? Page.ToString(CultureInfo.InvariantCulture) : ""), new("shown", Shown),
    ];

    public string At(string address) => QueryHelpers.AddQueryString(address, Fields());

    internal static DeskPlace Of(IQueryCollection query) => Of(name => query[name].ToString());

    /// <summary>From a form's <see cref="PlaceFields"/>, or from the address if no form was sent.</summary>
    public static DeskPlace Of(HttpRequest request) =>
        HttpMethods.IsPost(request.Method) ? Of(name => request.Form[name].ToString()) : Of(request.Query);

    private static DeskPlace Of(Func<string, string> sent) => new(
        sent("q"), sent("sort"), sent("descending") is not "",
        int.TryParse(sent("page"), CultureInfo.InvariantCulture, out var page) ? Math.Max(page, 1) : 1, sent("shown"));
}
