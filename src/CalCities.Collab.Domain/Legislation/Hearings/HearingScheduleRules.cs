using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Hearings;

/// <summary>When and where a hearing is, by the Legislature's extract or by staff.</summary>
internal static class HearingScheduleRules
{
    public static Decision<HearingEvent> Observe(HearingView state, HearingCommand.Observe c)
    {
        var listed = HearingListRules.List(state, ListSource.Extract, c.Bills, by: null);
        if (listed.Refusal is not null)
            return listed;
        List<HearingEvent> events = [];
        var sittings = SittingsAfter(state, c);
        var hasNewName = c.Committee.Length > 0 && c.Committee != state.Committee;
        if (hasNewName || !sittings.SequenceEqual(state.Sittings))
            events.Add(new HearingEvent.Announced(c.Committee, sittings));
        var before = state with { Sittings = [.. state.Sittings.Select(known => WithRoomFromNote(known, sittings))] };
        if (ChangeOfTimeOrRoom(before, state with { Sittings = sittings }) is { } change)
            events.Add(change);
        return Decision<HearingEvent>.Accept([.. events, .. listed.Events]);
    }

    public static Decision<HearingEvent> Arrange(HearingView state, HearingCommand.Arrange c, HearingId hearing, Byline by)
    {
        var typed = c.Words;
        var clean = typed with { Time = PlainText.Line(typed.Time), Room = PlainText.Line(typed.Room), Note = PlainText.Line(typed.Note) };
        if (IsTooLong(clean) || AreLettersDueAfter(clean, hearing))
            return HearingRefusals.BadWords;
        if (clean.Time != state.StaffArrangement?.Time && HearingClock.IsUnclear(clean.Time))
            return HearingRefusals.UnclearTime;
        if (clean == state.StaffArrangement)
            return Decision<HearingEvent>.Accept();
        if (Edits.WouldOverwrite(c.Replaces, state.StaffArrangement?.InWords() ?? "", clean.InWords()))
            return Edits.SavedMeanwhile;
        List<HearingEvent> events = [new HearingEvent.Arranged(clean, by)];
        if (ChangeOfTimeOrRoom(state, state with { StaffArrangement = clean }) is { } change)
            events.Add(change);
        if (clean.IsCancelled && !state.IsCancelled)
            events.AddRange(HearingListRules.CancelAll(state, by).Events);
        if (!clean.IsCancelled && state.IsCancelled)
            events.AddRange(HearingListRules.RestoreAll(state, by).Events);
        return Decision<HearingEvent>.Accept([.. events]);
    }

    public static Decision<HearingEvent> SetVideo(HearingView state, HearingCommand.SetVideo c, Byline by)
    {
        var address = PlainText.Line(c.Address);
        if (state == HearingView.Nothing)
            return HearingRefusals.NoSuchHearing;
        if (address.Length > HearingDecider.MaxLinkLength || (address.Length > 0 && !CommitteeDecider.IsAddress(address)))
            return HearingRefusals.BadVideo;
        if (Edits.WouldOverwrite(c.Replaces, state.Video, address))
            return Edits.SavedMeanwhile;
        return address == state.Video ? Decision<HearingEvent>.Accept() : new HearingEvent.VideoSet(address, by);
    }

    private static bool IsTooLong(Arrangement arrangement) =>
        new[] { arrangement.Time, arrangement.Room, arrangement.Note }.Any(text => text.Length > HearingDecider.MaxWordsLength);

    private static bool AreLettersDueAfter(Arrangement arrangement, HearingId hearing) =>
        arrangement.LettersDue is { } due && California.Day(due) > hearing.Day;

    /// <summary>A daily update may list only the sittings that changed. Each replaces the known one with its time or its room.</summary>
    private static ImmutableArray<Sitting> SittingsAfter(HearingView state, HearingCommand.Observe c)
    {
        if (c.Sittings is not { } listed)
            return state.Sittings;
        if (!c.IsNews || listed.Length >= state.Sittings.Length)
            return listed;
        var unchanged = state.Sittings.Where(known => !listed.Any(one => one.Time == known.Time || one.Room == known.Room));
        return HearingClock.InOrder([.. listed, .. unchanged]);
    }

    /// <summary>Earlier versions stored a room as the start of the note. Reading it as the room now is no change of room.</summary>
    private static Sitting WithRoomFromNote(Sitting known, ImmutableArray<Sitting> sittings)
    {
        if (known.Room.Length > 0)
            return known;
        var same = sittings.FirstOrDefault(one => one.Room.Length > 0 && known.Note.StartsWith(one.Room, StringComparison.Ordinal));
        return known with { Room = same?.Room ?? "" };
    }

    /// <summary>The followers of its bills are told of another time or room, but not of the first one.</summary>
    private static HearingEvent.Rearranged? ChangeOfTimeOrRoom(HearingView before, HearingView after)
    {
        ImmutableArray<BillId> bills = [.. before.Bills.Where(bill => bill.Status == HearingStatus.Set).Select(bill => bill.Bill)];
        if (after.IsCancelled || bills.IsEmpty)
            return null;
        var (was, now) = (TimesAndRooms(before), TimesAndRooms(after));
        if (was.Count == 0 || now.Count == 0 || was.SequenceEqual(now))
            return null;
        return new(after.CorrectedSittings, bills);
    }

    private static List<(string Time, string Room)> TimesAndRooms(HearingView view) =>
        [.. view.CorrectedSittings.Select(sitting => (sitting.Time, sitting.Room)).Where(known => known != ("", ""))];
}
