namespace CalCities.Collab.Meetings.Preparing;

/// <summary>Why an item's files can't be changed as asked.</summary>
public static class FileRefusals
{
    public static readonly Refusal TooManyOnItem = new("TooManyOnItem",
        $"An item can have up to {ItemFile.MaxPerItem} files. Remove one, or combine several into one PDF.");
    public static readonly Refusal TooManyInMeeting = new("TooManyInMeeting",
        $"A meeting can have up to {ItemFile.MaxPerMeeting} files. Remove one, or combine several into one PDF.");
    public static readonly Refusal NotUploaded = new("NotUploaded", "That file was not uploaded to this meeting. Upload it again.");
    public static readonly Refusal AlreadyAttached =
        new("AlreadyAttached", "This item already has that file. To rename it or change who can read it, use the list of files.");
    public static readonly Refusal NoSuchFile = new("NoSuchFile", "That file is no longer on the item. Choose one from the list.");
    public static readonly Refusal BadFileName =
        new("BadFileName", $"Enter a name for the file, up to {FileNames.MaxLength} characters long.");
    public static readonly Refusal ReportsComeFirst = new("ReportsComeFirst",
        "Staff reports come before attachments. To move this file past the other, first change which one is a staff report.");
    public static readonly Refusal OnlyByErasure =
        new("OnlyByErasure", "It takes two people to erase a file. Ask for it under “Reports and attachments”.");
    public static readonly Refusal StillPublic =
        new("StillPublic", "The meeting is over, and this file is public. Make it members-only first, then remove it.");
}
