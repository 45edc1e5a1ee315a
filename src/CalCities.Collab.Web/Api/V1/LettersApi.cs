using System.ComponentModel;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Cities;
using CalCities.Collab.Letters;
using CalCities.Collab.Live;

namespace CalCities.Collab.Api.V1;

/// <summary>Cities' letters for programs, to read: what was sent by every member, drafts by their city's officials.</summary>
internal static class LettersApi
{
    public static void MapLettersOfApi(this RouteGroupBuilder v1)
    {
        v1.MapGet("/letters", List).Produces<PageAnswer<LetterRowAnswer>>().WithTags("Letters").WithSummary("Letters")
            .WithDescription("Those sent on a bill or by a city, the last first; without either, your own city's. "
                + "A city's list holds its drafts for its own officials. All on one page.");
        v1.MapGet("/letters/{id}", One).ProducesVersioned<CityLettersAnswer>().WithTags("Letters")
            .WithSummary("A city's letters on a measure")
            .WithDescription("By city and bill, such as davis.202520260AB831. Only that city's officials get drafts and an ETag.");
    }

    private static async Task<IResult> List(HttpContext http, LetterQueries letters, string? bill, string? city)
    {
        var (profile, cancel) = (AskingProgram.ViewerOf(http).Profile, http.RequestAborted);
        var found = (city is null ? profile.Home : new CityId(city)) switch
        {
            _ when city is null && bill is not null => await letters.SentOn(new BillId(bill), cancel),
            { } own when LetterRights.MayWriteFor(profile, own) => await letters.Of(own, cancel),
            { } other => await letters.SentBy(other, cancel),
            null => new LetterList([]),
        };
        var rows = found.Rows.Where(row => bill is null || row.Bill.Value == bill);
        return TypedResults.Ok(new PageAnswer<LetterRowAnswer>([.. rows.Select(Shown)], null));
    }

    private static Task<IResult> One(HttpContext http, LiveTopics topics, string id)
    {
        var of = new CityLettersId(id);
        // The version counts the work on drafts.
        var isOutsider = !LetterRights.MayWriteFor(AskingProgram.ViewerOf(http).Profile, of.City);
        return Versioned.Answer(http, topics, of, Answer, _ => isOutsider);

        IResult Answer(CityLetters view, long version) =>
            TypedResults.Ok(new CityLettersAnswer(id, version, of.City.Value, of.Bill.Value, view.Number, [.. view.Letters.Select(Shown)]));
    }

    private static LetterRowAnswer Shown(LetterRow row) => new(
        CityLettersId.Of(row.City, row.Bill).Value, row.Letter, row.City.Value, row.CityName, row.Bill.Value, row.Number,
        row.Position.ToString(), row.Condition, row.IsOwn, row.Name, row.Stage.ToString(), row.On);

    private static LetterAnswer Shown(Letter letter)
    {
        // A letter also keeps answers from the draft that it began like; its page shows only those that its own text asks for.
        var asked = LetterText.FieldsOf(letter.Text).Select(one => one.Name).Append(LetterText.City).Append(LetterText.Signer);
        return new(
            letter.Id, letter.Words.Position?.ToString(), letter.Words.Condition, letter.IsOwn, letter.To.Name, letter.Stage.GetType().Name,
            (letter.Stage as LetterStage.Sent)?.On, letter.Text, asked.ToDictionary(name => name, letter.Answer, StringComparer.Ordinal));
    }
}

/// <summary>A letter in a list; its id is that of its city's letters on the measure.</summary>
public sealed record LetterRowAnswer(
    string Id, int Letter, string City, string CityName, string Bill, string Number, string Position, string Condition,
    [property: Description("It speaks for the city's own position, not the league's.")] bool IsOwn, string To,
    [property: Description("\"Draft\", \"Finished\" or \"Sent\".")] string Stage, DateOnly? SentOn);

/// <summary>A city's letters on a measure as you may see them; version is 0 unless you are one of its officials.</summary>
public sealed record CityLettersAnswer(
    string Id, long Version, string City, string Bill, string Number, IReadOnlyList<LetterAnswer> Letters);

/// <summary>One letter.</summary>
public sealed record LetterAnswer(
    int Letter, string? Position, string Condition,
    [property: Description("It speaks for the city's own position, not the league's.")] bool IsOwn, string To,
    [property: Description("\"Draft\", \"Finished\" or \"Sent\".")] string Stage, DateOnly? SentOn,
    [property: Description("Markdown. {bill} and {to} stand for the number and the addressee; other braces are questions.")] string Text,
    [property: Description("By question, with \"city\" and \"signer\".")] IReadOnlyDictionary<string, string> Answers);
