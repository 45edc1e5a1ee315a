using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>
/// Codes by which a voter finds their ballot again: eight letters and digits ("7F3A-91C2") derived from the meeting and the command that
/// recorded it, so that anyone can compute them anew from the log. The first ones were derived from the ballot's place in the log too, by
/// which its voter could count the ballots before it; under a published roll they read as they did.
/// </summary>
public static class Receipts
{
    public static string Of(Recorded<MeetingEvent> recorded)
    {
        var of = recorded.Event is MeetingEvent.Voted { HasBlindReceipt: true }
            ? $"{recorded.Stream}\n{recorded.Command}"
            : string.Create(CultureInfo.InvariantCulture, $"{recorded.Stream}\n{recorded.Version}\n{recorded.Command}");
        var code = Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(of)).AsSpan(0, 4));
        return $"{code[..4]}-{code[4..]}";
    }
}
