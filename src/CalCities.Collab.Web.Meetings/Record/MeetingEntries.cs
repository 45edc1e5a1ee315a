using CalCities.Collab.Ledger;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record.Minutes;
using CalCities.Collab.Papers;
using CalCities.Collab.Voting;
using static System.FormattableString;
using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Record;

/// <summary>A meeting's entries in the ledger: its votes and its approved minutes. Practice meetings are another type of stream.</summary>
public sealed class MeetingEntries(LiveTopics topics) : ILedgerSource
{
    public string StreamType => "meeting";

    public static string SubjectOf(MeetingId meeting, int vote) => Invariant($"{meeting.Stream}/vote/{vote}");

    public async Task<LedgerEntry?> EntryOf(Recorded<object> recorded, PastViews views)
    {
        if (recorded.Event is not (VoteClosed or BallotCorrected or VoteCorrected or VoteVoided or ResultRetracted
                or MinutesApproved or CorrectionsFinished or ApprovalUndone or ApprovalRedated)
            || await views.After<MeetingVisibility, MeetingView, MeetingEvent>(recorded) is not { } view)
            return null;
        var minutes = $"{recorded.Stream}/minutes";
        var entry = recorded.Event switch
        {
            VoteClosed e => OfVote(view, e.Vote, EntryKind.VoteClosed, recorded.Time),
            BallotCorrected e => OfVote(view, e.Vote, EntryKind.VoteCorrected, recorded.Time),
            VoteCorrected e => Corrected(view, e.Vote, recorded.Time),
            ResultRetracted e => new(EntryKind.VoteVoided, SubjectOf(view.Meeting, e.Vote),
                Invariant($"{view.Plan!.GroupName}, vote {e.Vote}: entered by mistake"), [NameOf(view), e.What], recorded.Time),
            VoteVoided e => OfVote(view, e.Vote, EntryKind.VoteVoided, recorded.Time),
            ApprovalUndone => new(EntryKind.ApprovalUndone, minutes, $"{view.Plan!.GroupName}: approval of minutes undone",
                [NameOf(view), "The vote that approved these minutes no longer stands. They are a draft again."], recorded.Time),
            _ => new(EntryKind.MinutesApproved, minutes, $"{view.Plan!.GroupName}: minutes approved", await MinutesOf(view), recorded.Time),
        };
        return entry with { Address = $"/meetings/{view.Meeting}/record" };
    }

    /// <summary>A void vote has no ballots here, since they may be hidden. A correction that changes a result voids it.</summary>
    internal static LedgerEntry OfVote(MeetingView view, int vote, EntryKind kind, DateTimeOffset at)
    {
        var (plan, session) = (view.Plan!, view.Session!);
        var done = session.Results.Last(one => one.Vote.Vote == vote);
        var corrected = done.Corrections.IsEmpty ? "" : ", corrected";
        var title = done.Voided is null
            ? Invariant($"{Announcement.Of(plan, session, done)} (vote {vote}{corrected})")
            : Invariant($"{plan.GroupName}, vote {vote}: void{corrected}");
        ImmutableArray<string> text =
        [
            NameOf(view), .. done.Motion.Items.Select(TitleOf).Where(words => words != ""),
            .. MinutesText.WhatOf(plan, session, done).SelectMany(LinesOf), .. done.Corrections.Select(CorrectionText.Of),
        ];
        var entry = new LedgerEntry(kind, SubjectOf(view.Meeting, vote), title, text, at);
        if (done.Voided is not null)
            return entry;
        var ballots = MinutesText.RollOf(view, done).Select(cast => Named(view.BallotOf(vote, new(cast.Key))!));
        var apart = done.Apart.Select(one => new CountedVote(TitleOf(one.Item), one.Why, []));
        return entry with
        {
            Votes = [new(Invariant($"Vote {vote}"), done.Why!, [.. ballots]), .. apart],
            Reopens = Decisions.ReopenedBy(session, done) is { } again ? SubjectOf(view.Meeting, again.Vote.Vote) : "",
        };

        string TitleOf(int number) => plan.Subject(number) is { } subject ? MeetingWords.TitleOf(subject) : "";
    }

    private static LedgerEntry Corrected(MeetingView view, int vote, DateTimeOffset at)
    {
        var entry = OfVote(view, vote, EntryKind.VoteCorrected, at);
        return entry with { Text = entry.Text.AddRange(view.CorrectionsOf(vote).Select(what => $"Correction: {what}")) };
    }

    private static NamedBallot Named(Ballot ballot) => new(
        ballot.Name, ballot.Choice switch { Choice.Yes => SeatVote.Yes, Choice.No => SeatVote.No, _ => SeatVote.Abstain }, ballot.Receipt);

    private static string NameOf(MeetingView view) =>
        $"{view.Plan!.Title}, {California.Date(view.Session?.Business.BeganEarly ?? view.Plan.Starts)}";

    private static IEnumerable<string> LinesOf(PaperPart part) => part switch
    {
        PaperPart.Heading heading => [heading.Text],
        PaperPart.Paragraph paragraph => [TextOf(paragraph.Runs)],
        PaperPart.Points points => points.Items.Select(TextOf),
        PaperPart.Roll roll => [roll.Caption, .. roll.Entries],
        PaperPart.Table table => [table.Caption, .. table.Rows.Select(row => string.Join(" · ", row))],
        _ => [],
    };

    private static string TextOf(ImmutableArray<PaperRun> runs) => string.Concat(runs.Select(run => run.Text));

    private async Task<ImmutableArray<string>> MinutesOf(MeetingView view)
    {
        var paper = view.Plan!.Minutes.AreTheLog
            ? MinutesText.Of(view, await MinutesPaper.NamesOf(view, topics, CancellationToken.None))
            : (await MinutesPaper.Of(view, topics, PastViews.AnyMember, CancellationToken.None)).Paper;
        return [.. paper.Parts.SelectMany(LinesOf).Where(line => line != "")];
    }
}
