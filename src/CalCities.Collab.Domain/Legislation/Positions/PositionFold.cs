using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Positions;

/// <summary>Applies an event to a measure's <see cref="PositionView"/>.</summary>
internal static class PositionFold
{
    public static PositionView After(PositionView view, Recorded<PositionEvent> recorded) => recorded.Event switch
    {
        PositionEvent.Recommended e =>
            Add(view, e.Number, ByStaff(recorded, PositionEntryKind.Recommendation, e.Words, e.Analysis, e.Print, e.By)),
        PositionEvent.TakenUnderPolicy e =>
            Add(view, e.Number, ByStaff(recorded, PositionEntryKind.UnderPolicy, e.Words, e.Policy, e.Print, e.By)),
        PositionEvent.Resolved { IsRedated: true } e => Redate(view, e),
        PositionEvent.Resolved e => Add(WithoutEarlierResult(view, e.By), e.Number, VoteInHub(recorded, e)),
        PositionEvent.DecisionEntered e => Add(view, e.Number, DecisionElsewhere(recorded, e)),
        PositionEvent.EntryTakenBack e => TakeBack(view, e),
        PositionEvent.Imported e => view with { Number = e.Number, Entries = view.Entries.Add(ImportRules.WordOf(e, recorded)) },
        PositionEvent.Confirmed e => Confirm(view, e, recorded.Time),
        PositionEvent.WentStale e => view with { Staleness = new(view.InForce!.Said, e.Print, e.IsReplaced) },
        PositionEvent.FreshAgain or PositionEvent.Untracked => EndReview(view),
        PositionEvent.ReaffirmationAsked e => view with { Reopening = new(e.Group, true, "", recorded.Time, e.By) { Words = e.Words } },
        PositionEvent.Reopened e => view with { Reopening = new(e.Group, false, e.Reason, recorded.Time, e.By) },
        PositionEvent.TierSet e => view with { Tier = e.Tier },
        PositionEvent.Concluded e => view with { Number = e.Number, Conclusion = new(e.End, e.Words, e.Asked, recorded.Time) },
        PositionEvent.Summarized e => view with { Number = e.Number, Summary = PlainText.IsBlank(e.Text) ? null : e },
        PositionEvent.Resumed => view with { Conclusion = null },
        PositionEvent.PassedOn e => view with { PassedTo = e.Copy is null ? null : e.To },
        PositionEvent.Inherited e => Inheritance.After(view, e, recorded.Version),
        PositionEvent.PutOnBallot e => view with { Number = e.Number, OnBallot = e.Measure },
    };

    /// <summary>The entry keeps its id, so that staff's confirmations of it hold.</summary>
    public static PositionView Redate(PositionView view, PositionEvent.Resolved e) => view with
    {
        Entries = [.. view.Entries.Select(entry => IsOfMotion(entry, e.By) ? entry with { At = e.At, Print = e.Print } : entry)],
    };

    private static PositionEntry ByStaff(
        Recorded<PositionEvent> recorded, PositionEntryKind kind, MotionWords words, string note, string print, Byline by) =>
        new(recorded.Version, kind, words, note, print, recorded.Time, by, By: null, ResolutionStatus.Adopted);

    private static PositionEntry VoteInHub(Recorded<PositionEvent> recorded, PositionEvent.Resolved e) =>
        new(recorded.Version, PositionEntryKind.OfABody, e.Words, Note: "", e.Print, e.At, Line: null, e.By, e.Standing)
        {
            IsForBoard = e.By.Power == GroupPower.Recommends,
            Heard = recorded.Time,
            IsFromPaper = e.IsFromPaper,
        };

    private static PositionEntry DecisionElsewhere(Recorded<PositionEvent> recorded, PositionEvent.DecisionEntered e)
    {
        var body = new BodyMotion(e.By.Group, e.By.Name, e.By.Power, new MeetingId(""), Motion: 0, Item: 0, Vote: 0);
        var at = PositionEntry.On(e.Day);
        return new(recorded.Version, PositionEntryKind.OfABody, e.Words, e.Source, e.Print, at, e.Line, body, ResolutionStatus.Adopted)
        {
            IsForBoard = e.ForBoard,
            Heard = recorded.Time,
        };
    }

    private static PositionView Add(PositionView view, string number, PositionEntry entry)
    {
        if (!AnswersRequest(view, entry))
            return view with { Number = number, Entries = view.Entries.Add(entry) };
        return view with { Number = number, Entries = view.Entries.Add(entry with { Answered = view.Reopening }), Reopening = null };
    }

    /// <summary>A body's vote answers the request that it decide again. One that staff entered must not be older than that.</summary>
    private static bool AnswersRequest(PositionView view, PositionEntry entry)
    {
        if (entry.By is not { } body || !PositionView.IsFinalVote(entry))
            return false;
        return view.IsAnsweredBy(body.Group, entry.IsEntered ? entry.At : DateTimeOffset.MaxValue);
    }

    /// <summary>A motion has one entry, so a reconsideration, a second vote or a voiding replaces its earlier result.</summary>
    private static PositionView WithoutEarlierResult(PositionView view, BodyMotion motion) =>
        view.Entries.FirstOrDefault(entry => IsOfMotion(entry, motion)) is { } old
            ? view with { Entries = view.Entries.Remove(old) }
            : view;

    private static bool IsOfMotion(PositionEntry entry, BodyMotion motion) => entry.By?.IsSameAs(motion) == true;

    private static PositionView TakeBack(PositionView view, PositionEvent.EntryTakenBack e)
    {
        var entries = view.Entries.Select(entry =>
            entry.Said == e.Said ? entry with { Standing = ResolutionStatus.TakenBack, TakenBackFor = e.Reason } : entry);
        return view with { Entries = [.. entries], Reopening = e.AsksAgain ?? view.Reopening };
    }

    private static PositionView Confirm(PositionView view, PositionEvent.Confirmed e, DateTimeOffset at)
    {
        var confirmation = new Confirmation(view.InForce!.Said, e.Print, at, e.Reason, e.Direction, e.By);
        return EndReview(view) with { Confirmations = view.Confirmations.Add(confirmation) };
    }

    private static PositionView EndReview(PositionView view) =>
        view.Staleness is { } found ? view with { Staleness = found with { IsSettled = true } } : view;
}
