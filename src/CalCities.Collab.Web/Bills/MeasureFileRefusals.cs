using CalCities.Collab.Kernel;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Bills;

/// <summary>What can stand against a text that staff send as a file.</summary>
internal static class MeasureFileRefusals
{
    public static readonly Refusal NoFile = new("NoFile", $"Choose a file of up to {Uploads.SizeOf(MeasureEndpoints.TextKind.MaxBytes)}.");
    public static readonly Refusal NotAText = new("NotAText", "A text is a PDF, a Word document (.docx) or plain text (.txt). Save it as one of these and choose it again.");
}
