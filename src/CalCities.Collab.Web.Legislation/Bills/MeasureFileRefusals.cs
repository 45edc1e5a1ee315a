using CalCities.Collab.Shell;

namespace CalCities.Collab.Bills;

/// <summary>What can stand against a text that staff send as a file.</summary>
internal static class MeasureFileRefusals
{
    public static readonly Refusal NoFile = new("NoFile", $"Choose a file of up to {Uploads.SizeOf(MeasureEndpoints.TextKind.MaxBytes)}.");
    public static readonly Refusal NotAText = new("NotAText", "The file must be a PDF, Word (.docx) or plain text (.txt). Save it in one of these formats and try again.");
}
