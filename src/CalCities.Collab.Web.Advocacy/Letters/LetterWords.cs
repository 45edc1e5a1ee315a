using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.CityActions;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Letters;

/// <summary>Letters in words and addresses, as pages write them.</summary>
public static class LetterWords
{
    public static string Address(CityLettersId id, int letter) => $"/letters/{id.Bill}/{id.City}/{letter}";

    /// <summary>Null for a letter that was not written in the hub.</summary>
    public static string? Address(CityAction sent) =>
        sent.Letter is { } letter ? Address(CityLettersId.Of(sent.City, sent.Bill), letter) : null;

    /// <summary>Opens the reader's draft to this body, and begins it if there is none.</summary>
    public static string WriteAddress(BillId bill, string body) => $"/letters/{bill}/write?to={Uri.EscapeDataString(body)}";

    /// <summary>The link to what a city does next about its letter to this body.</summary>
    public static (string Action, string Address) NextStep(
        CityLetters letters, BillId id, string body, BillFact bill, PositionFact? league) =>
        letters.UnsentTo(body, bill, league) switch
        {
            null => ("Write letter", WriteAddress(id, body)),
            { Stage: LetterStage.Finished } letter => ("Send letter", Address(letters.Id, letter.Id)),
            var draft => ("Continue letter", Address(letters.Id, draft.Id)),
        };

    /// <summary>"To the Senate, Jun 3, 2025".</summary>
    public static string Of(CityAction sent) =>
        $"{(sent.To is null ? "Sent" : $"To {sent.To},")} {California.Date(sent.On)}{(sent.Letter is null ? ", outside the hub" : "")}";

    public static string Of(LetterStage stage) => stage switch
    {
        LetterStage.Sent sent => $"Sent {California.Date(sent.On)}",
        LetterStage.Finished => "Finished, not sent",
        _ => "Draft",
    };

    public static string Of(LetterProgress stage) => stage switch { LetterProgress.Sent => "Sent", LetterProgress.Finished => "Finished, not sent", _ => "Draft" };

    public static string To(LetterRow row) => new Addressee(row.To, "", row.Name).InSentence();

    /// <summary>The form for a city's own position, open. A browser doesn't send an anchor, so the query says it too.</summary>
    public static string OwnPositionAddress(BillId bill) => $"/letters/{bill}?form=own#own";
}
