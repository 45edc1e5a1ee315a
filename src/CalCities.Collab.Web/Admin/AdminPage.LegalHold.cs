using CalCities.Collab.Design;

namespace CalCities.Collab.Admin;

/// <summary>The row and buttons for a legal hold.</summary>
public sealed partial class AdminPage
{
    private const string HoldName = "Legal hold";

    private const string WhatIsHeld = "backups, unused uploads, logs of email, entries of the audit and copies in the Sent folder";

    /// <summary>Null for staff while there is no hold, since they can't place one.</summary>
    private async Task<StatusRow?> LegalHoldRow()
    {
        if (await Recovery.LegalHoldSince() is { } since)
        {
            string?[] lines =
            [
                $"On since {California.DateAndTime(since)}",
                $"The hub keeps all {WhatIsHeld}. They need more disk space every day.",
                "A request to erase a file hides it, but can’t be confirmed.",
            ];
            return new(HoldName, Tone.Gold, lines) { Form = new LiftHoldInput(since.ToUnixTimeMilliseconds(), IsConfirmed: false) };
        }

        if (!all)
            return null;
        return new(HoldName, Tone.Green, $"None. The hub deletes old {WhatIsHeld}. A hold stops that.") { Form = new PlaceHoldInput() };
    }

    private async Task PlaceHold(PlaceHoldInput _)
    {
        if (await IsDenied("Place a legal hold"))
            return;
        await Actions.PlaceLegalHold(Viewer!.Member);
        Navigation.NavigateTo("/admin?done=hold-placed");
    }

    private async Task LiftHold(LiftHoldInput input)
    {
        if (await IsDenied("Lift the hold"))
            return;
        if (!input.IsConfirmed)
        {
            Refuse("The hold is still on. To lift it, check the box first.");
            return;
        }

        var latest = DateTimeOffset.MaxValue.ToUnixTimeMilliseconds();
        var since = DateTimeOffset.FromUnixTimeMilliseconds(Math.Clamp(input.Since, 0, latest));
        var wasOn = await Actions.LiftLegalHold(Viewer!.Member, since);
        Navigation.NavigateTo(wasOn ? "/admin?done=hold-lifted" : "/admin?done=hold-lifted-before");
    }

    private sealed record PlaceHoldInput;

    /// <param name="Since">When the hold on the page was placed, in milliseconds since 1970. A later hold isn't lifted.</param>
    private sealed record LiftHoldInput(long Since, bool IsConfirmed);
}
