using CalCities.Collab.Kernel;

namespace CalCities.Collab.Library;

public static class DocumentRefusals
{
    public static readonly Refusal OnlyStaff = new("OnlyStaff", "Only league staff can add to the library.");
    public static readonly Refusal NotNext = new("NotNext",
        "The library already has this document or a newer edition of it. Open it there and choose “Add an edition”.");
    public static readonly Refusal BadTitle = new("BadTitle", $"Give a title of up to {DocumentDecider.MaxTitleLength} characters.");
    public static readonly Refusal BadDate = new("BadDate",
        "Enter the date it was adopted: not in the future, and not before the previous edition.");
    public static readonly Refusal NoText = new("NoText", "Paste the whole text of the document.");
    public static readonly Refusal TooLong = new("TooLong",
        $"An edition has at most {DocumentDecider.MaxLength:N0} characters. Split it into two documents.");
    public static readonly Refusal TooMany = new("TooMany",
        $"A document has at most {DocumentDecider.MaxEditions} editions. Continue it as a new document.");
}
