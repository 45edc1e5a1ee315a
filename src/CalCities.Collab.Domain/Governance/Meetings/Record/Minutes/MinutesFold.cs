using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Record;

internal static class MinutesFold
{
    public static MinutesState After(MinutesState minutes, Recorded<MeetingEvent> recorded) => recorded.Event switch
    {
        LineCorrected => minutes with { Corrections = minutes.Corrections.Add(recorded.Time) },
        MinutesApproved e => minutes with
        {
            Approved = new(e.In, e.Vote, e.Title, e.Adopted, e.Corrections)
            {
                WasMovedAsCorrected = e.AsCorrected,
                AwaitsCorrections = e.AsCorrected,
                Form = e.Form,
            },
        },
        MinutesAmended e => Reopened(minutes, amendments => amendments.Add(e)),
        AmendmentUndone e => Reopened(minutes, amendments => amendments.RemoveAll(one => (one.In, one.Vote) == (e.In, e.Vote))),
        ParagraphAdded => minutes.Revised(new(recorded.Version)),
        ParagraphEdited e => minutes.Revised(new(e.Line, e.Part)),
        ParagraphRemoved e => minutes.Revised(new(e.Line, e.Part)),
        CorrectionsFinished => minutes with { Approved = minutes.Approved! with { AwaitsCorrections = false } },
        StaffListed e => minutes with { Staff = e.Names },
        NotesTaken e => minutes with { Notes = minutes.Notes.SetItem(e.Item, e.Text), Lines = minutes.Lines.Add(recorded.Version) },
        MinutesPublished e => minutes with { Publication = e.IncludesDraft ? Publication.AlsoAsDraft : Publication.OnceFinal },
        MinutesWithdrawn => minutes with { Publication = Publication.Never },
        ApprovalRedated e => minutes with { Approved = minutes.Approved!.Redated(e) },
        ApprovalUndone => minutes with { Approved = null },
        CorrectionProposed e => minutes with { Proposed = minutes.Proposed.SetItem(recorded.Version, e) },
        CorrectionDropped e => minutes with { Proposed = minutes.Proposed.Remove(e.Proposal) },
        RecordCorrected e =>
            minutes with { Proposed = minutes.Proposed.Remove(e.Confirmed?.Proposal ?? 0), FactsCorrected = minutes.FactsCorrected + 1 },
        _ when IsCorrectable(recorded.Event) => minutes with { Lines = minutes.Lines.Add(recorded.Version) },
        _ => throw MeetingFold.CannotFollow(recorded),
    };

    /// <summary>What was said and done, but no ballot and no result: the clerk may write about it.</summary>
    public static bool IsCorrectable(MeetingEvent happened) => happened is
        Scheduled or Rearranged or AgendaPosted or ItemTabled or ItemTakenOver or ItemPulled or RollOpened or CalledToOrder or Recessed
        or Resumed or Adjourned or ChairTaken or ProTemNamed or ItemCalled or ItemFinished or CheckedIn or SteppedOut or Returned
        or Left or Recused or RecusalTakenBack or Recognised or ListClosed or ListOpened or Moved or Seconded or TakenUpWithoutSecond
        or DiedForWantOfSecond or RuledInOrder or ActRuledInOrder or MotionWithdrawn or AmendedByConsent or PointRaised or PointRuledOn
        or SpeechesLimited or NominationsOpened or Nominated or NominationsClosed or NotesTaken
        or NominationSeconded or NominationAnswered;

    private static MinutesState Reopened(MinutesState minutes, Func<ImmutableList<MinutesAmended>, ImmutableList<MinutesAmended>> change) =>
        minutes with { Approved = minutes.Approved! with { AwaitsCorrections = true, Amendments = change(minutes.Approved.Amendments) } };
}
