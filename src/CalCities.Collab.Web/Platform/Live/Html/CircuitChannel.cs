using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;
using Microsoft.JSInterop;

namespace CalCities.Collab.Live;

/// <summary>
/// Sends the rows of one list over a page's circuit as shared HTML, which rows.js patches in. The browser doesn't answer: an answer
/// would cost as much again. So whoever feeds a list sends all of it again when the browser is back on the line.
/// </summary>
internal sealed class RowFeed(JSRuntime script)
{
    private const string Function = "patchRows";

    /// <summary>The value of the attribute "feed" of the element "row-feed" that follows the list.</summary>
    public string Id { get; } = Guid.NewGuid().ToString("N")[..12];

    /// <param name="order">The numbers of all rows that the list has now, those that Blazor draws included.</param>
    /// <param name="changed">The HTML of the rows that are new or look different.</param>
    public void Send(IEnumerable<int> order, IEnumerable<SharedHtml> changed)
    {
        var arguments = new StringBuilder().Append("[\"").Append(Id).Append("\",[");
        AppendRuns(arguments, order);
        arguments.Append("],[").AppendJoin(',', changed.Select(row => row.Json)).Append("]]");
        try
        {
            CallWithoutAnswer(script, 0, Function, arguments.ToString(), JSCallResultType.JSVoidResult, 0);
        }
        catch (Exception gone) when (gone is JSDisconnectedException or InvalidOperationException)
        {
            // The browser is off the line.
        }
    }

    /// <summary>Numbers that follow each other are written as the first and the last.</summary>
    private static void AppendRuns(StringBuilder text, IEnumerable<int> numbers)
    {
        int? last = null;
        foreach (var number in numbers)
        {
            if (last is null)
                text.Append(CultureInfo.InvariantCulture, $"[{number},");
            else if (number != last + 1)
                text.Append(CultureInfo.InvariantCulture, $"{last}],[{number},");
            last = number;
        }

        if (last is not null)
            text.Append(CultureInfo.InvariantCulture, $"{last}]");
    }

    /// <summary>A call with the id 0 gets no answer. The method is meant for subclasses, and a circuit takes only Blazor's own.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "BeginInvokeJS")]
    private static extern void CallWithoutAnswer(
        JSRuntime script, long id, string function, string? arguments, JSCallResultType result, long target);
}
