using System.Globalization;
using CalCities.Collab.Ledger;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record.Minutes;
using CalCities.Collab.Papers;

namespace CalCities.Collab.Meetings.Record;

/// <summary>The results of a meeting as cards to hand out: a page for each vote with its words, why it came out so, and the roll by name.</summary>
public static class ResultPaper
{
    public static Paper Of(MeetingView view, LedgerView ledger) => new(view.Plan!.Title,
    [
        .. (view.Session?.Results ?? []).SelectMany((done, place) => CardOf(view, view.Session!, done, place > 0)
            .Concat(LedgerWords.OnPaper(ledger.About(MeetingEntries.SubjectOf(view.Meeting, done.Vote.Vote)).LastOrDefault()))),
    ]);

    private static IEnumerable<PaperPart> CardOf(MeetingView view, Session session, VoteDone done, bool turns)
    {
        if (turns)
            yield return new PaperPart.NewPage();
        var number = done.Vote.Vote.ToString(CultureInfo.InvariantCulture);
        yield return PaperPart.Plain($"{view.Plan!.GroupName}, {California.DateAndTime(view.Plan.Starts)}");
        yield return new PaperPart.Heading(1, $"Vote {number}: {ResultWords.Of(done)}");
        if (session.Wording().NamesCalendar(done.Motion))
        {
            var titles = done.Motion.Covers.Select(view.Plan.Subject).OfType<AgendaItem>().Select(MeetingWords.TitleOf);
            yield return new PaperPart.Paragraph([new($"Consent calendar: {string.Join("; ", titles)}", PaperLook.Bold)]);
        }
        else if (done.Motion.Item is { } item && view.Plan.Subject(item) is { } about)
        {
            yield return new PaperPart.Paragraph([new(MeetingWords.TitleOf(about), PaperLook.Bold)]);
        }

        foreach (var part in MinutesText.WhatOf(view.Plan, session, done))
            yield return part;
        if (view.Hidden.Contains(done.Vote.Vote))
            yield return PaperPart.Plain(MeetingWords.HiddenBallots);
        if (done.Vote.Ballots.IsEmpty)
            yield break;
        yield return new PaperPart.Heading(2, "Roll");
        yield return new PaperPart.Roll($"Roll of vote {number}",
            [.. MinutesText.RollOf(view, done).OrderBy(ballot => ballot.Value)
                .Select(ballot => $"{MeetingWords.Of(ballot.Value)}: {Entry(new MemberId(ballot.Key))}")]);

        // Hundreds of cities on one page: their names, and all else in the minutes.
        string Entry(MemberId seat) => session.Roll.IsByCity && session.Roll.FindEver(seat)?.Name?.City is { } city ? city
            : Cast(seat).Name + MeetingWords.EntryOf(Cast(seat));

        Ballot Cast(MemberId seat) => view.BallotOf(done.Vote.Vote, seat)!;
    }
}
