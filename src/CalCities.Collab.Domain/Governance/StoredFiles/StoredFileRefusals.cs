namespace CalCities.Collab.StoredFiles;

public static class StoredFileRefusals
{
    public static readonly Refusal MayNotRequest = new("MayNotRequest",
        "League staff, the league’s clerk or those who prepare the file’s meeting can ask to erase it. Tell one of them.");
    public static readonly Refusal MayNotConfirm = new("MayNotConfirm", "Only league staff or the league’s clerk can confirm this.");
    public static readonly Refusal MayNotClear =
        new("MayNotClear", "The chair, the clerk or league staff decide what the public gets. Tell one of them.");
    public static readonly Refusal NeedsSecondPerson = new("NeedsSecondPerson",
        "You made this request, so someone else must confirm it: league staff or the league’s clerk.");
    public static readonly Refusal NoSuchUpload = new("NoSuchUpload", "That is not an uploaded file. Choose one from the list.");
    public static readonly Refusal BadReason =
        new("BadReason", $"Give a reason of up to {StoredFileDecider.MaxReasonLength} characters.");
    public static readonly Refusal AlreadyRequested =
        new("AlreadyRequested", "Someone has already asked to erase this file. This page shows where that stands.");
    public static readonly Refusal NoRequest = new("NoRequest", "This request was already confirmed or canceled.");
}
