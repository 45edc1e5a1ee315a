using CalCities.Collab.Shell;

namespace CalCities.Collab.Extracts;

/// <summary>What can stand against an extract that an admin uploads.</summary>
internal static class UploadRefusals
{
    public static readonly Refusal NoFile = new("NoFile", "Choose a file first.");
    public static readonly Refusal NotAZip = new("NotAZip", "That isn’t a zip file. Choose the zip of the Legislature’s extract (pubinfo_….zip).");
    public static readonly Refusal TooLate = new("TooLate", "This page expired, so the file wasn’t uploaded. Choose it and upload it again.");
    public static readonly Refusal NotWritten = new("NotWritten", "The file could not be written. Check the free disk space, then upload it again.");

    /// <summary>What the page says for the code in its address.</summary>
    public static readonly RefusalCodes All = new(typeof(UploadRefusals));
}
