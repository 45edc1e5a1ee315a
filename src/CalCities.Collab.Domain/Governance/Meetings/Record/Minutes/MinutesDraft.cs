using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingEvent;
using static CalCities.Collab.Meetings.Record.MinutesNames;
using static CalCities.Collab.Meetings.Record.MinutesWords;

namespace CalCities.Collab.Meetings.Record;

/// <summary>Writes the hub's part of the action minutes once, in the order of events, with a section for each item.</summary>
/// <remarks>What is virtual here, <see cref="OldMinutesDraft"/> words as earlier releases did.</remarks>
internal class MinutesDraft(MeetingView view, MinutesNames names)
{
    protected const string NoAction = "No action was taken.";

    private const string PublicComment = "Public comment.";

    private readonly List<MinutesBlock> blocks = [];
    private readonly MotionMinutes motions = new(view);
    private readonly StepSentences sentences = new(view);
    private readonly Proceeding? call = ActionMinutes.CallToOrder(view);
    private readonly ILookup<long, RecordLine> log = view.Record.Where(line => !line.IsTally).ToLookup(line => line.Version);

    /// <summary>Recusals wait here until their item is called.</summary>
    private readonly List<(int Item, MinutesBlock Block)> recusals = [];

    /// <summary>The section's paragraphs of speakers, by their labels.</summary>
    private readonly Dictionary<string, (int Place, List<string> Names)> speakers = new(StringComparer.Ordinal);

    private readonly HashSet<int> takenUp = [];

    /// <summary>The reports of elections wait here until the section in which the last one came is over.</summary>
    private readonly List<MinutesBlock> elections = [];

    private readonly long lastElection = view.Proceedings.FindLast(IsElection)?.Version ?? 0;

    private ImmutableArray<int> sectionItems = [];
    private long section;
    private bool isCalendar, hasMotion, isAdjourning;

    /// <summary>The motion that the reader has just read, so that its result need not repeat it.</summary>
    private Moved? justMoved;

    protected MeetingView View => view;

    protected MeetingPlan Plan => view.Plan!;

    protected Session Session => view.Session!;

    protected virtual bool ListsAbsentCitiesOnce => Session.Roll.IsByCity;

    protected virtual bool HasElectionSection => true;

    protected virtual string FromPaper => $" The vote was {DecisionWords.FromPaper}.";

    protected virtual string SetAside => "The item was set aside until later in the meeting.";

    private Dictionary<long, long> Unused => field ??= FindUnusedRecusals();

    public List<MinutesBlock> Write()
    {
        var first = view.Proceedings[0].Version;
        blocks.AddRange([.. DisputeMinutes.OfWaiting(view), .. CorrectionMinutes.OfResults(view)]);
        if (view.Session is not null)
            WriteDecisions(first);
        WriteOpening(first);
        var quorum = QuorumChanges();

        // What was entered later happened before the adjournment, whenever it was entered.
        var lastLate = view.Proceedings.FindLast(step => step.Event is LateRecordEnded)?.Version ?? 0;
        var inOrder = view.Proceedings.OrderBy(step => step.Event is Adjourned ? Math.Max(step.Version, lastLate + 1) : step.Version);
        foreach (var step in inOrder)
        {
            if (step.Version > call?.Version
                || step.Event is Adjourned or Cancelled or Recused or RecusalTakenBack or RollClosed or LateRecordConfirmed)
                Write(step);
            if (quorum.Remove(step.Version, out var change))
                blocks.Add(new(new(step.Version, ParagraphKey.QuorumPart), MinutesBlockKind.Result, [new(change)]));
            foreach (var line in log[step.Version].Where(line => !line.Corrections.IsEmpty && !blocks.Exists(one => one.Repeats(line))))
                WriteCorrection(line);
        }

        WriteRemainingNotes();
        WriteElections();
        return [.. blocks, .. CorrectionMinutes.OfOtherFacts(view), .. DisputeMinutes.OfDeclined(view)];
    }

    protected virtual Dictionary<long, string> QuorumChanges() => QuorumMinutes.Changes(view, call);

    protected virtual Dictionary<long, long> FindUnusedRecusals() => UnusedRecusals.Of(view);

    protected virtual string? SentenceOf(Proceeding step, RecordLine? logged) => sentences.Of(step, justMoved, logged);

    /// <summary>In a group without a league clerk, a member may have written the item.</summary>
    protected virtual bool IsStaffs(AgendaItem item) => item.IsWrittenByStaff() && !Plan.Group.KeepsOwnRecord();

    /// <summary>What leaves the meeting, first: most readers look for nothing else.</summary>
    private void WriteDecisions(long first)
    {
        var positions = Resolutions.Of(Plan, Session).Where(one => one.On.Standing == ResolutionStatus.Adopted)
            .Select(one => (one.On.Item, MotionText.Of(one.On.Words), one.On.IsFromPaper));
        var referrals = Session.Results.Where(done => done is { Stands: true, IsAdopted: true, Motion.To: { Meeting: null } })
            .Select(done => (done.Motion.Item!.Value, $"Referred to {done.Motion.To!.Name}", done.IsFromPaper));
        WriteList(1, Session.Power == GroupPower.Recommends ? "Recommended to the Board of Directors" : "Positions taken", positions);
        WriteList(2, "Referrals", referrals);
        WriteWinners(first);

        void WriteList(int list, string heading, IEnumerable<(int Item, string Words, bool IsFromPaper)> decided)
        {
            var part = ParagraphKey.HeadingPart * (list + 1);
            foreach (var (place, (item, words, isFromPaper)) in decided.Index())
            {
                if (place == 0)
                    blocks.Add(new(new(first, part), MinutesBlockKind.Heading, [new(heading)]));
                var number = Plan.NumberOf(item) is > 0 and var known ? $" (item {known})" : "";
                blocks.Add(new(new(first, part + place + 1), MinutesBlockKind.Point,
                    Labeled($"{TitleOf(Plan, item)}{number}.", Ended(words) + (isFromPaper ? FromPaper : ""))));
            }
        }
    }

    private void WriteWinners(long first)
    {
        const int Part = 4 * ParagraphKey.HeadingPart;
        foreach (var (place, winner) in OfficerHandover.WinnersOf(Session).Index())
        {
            if (place == 0)
                blocks.Add(new(new(first, Part), MinutesBlockKind.Heading, [new("Officers elected")]));
            var term = winner.TermBegins is { } day ? $", from {California.LongDate(day)}" : "";
            var runs = Labeled($"{winner.Officer.Title}.", Ended(winner.Name + term));
            blocks.Add(new(new(first, Part + place + 1), MinutesBlockKind.Point, runs));
        }
    }

    private void Write(Proceeding step)
    {
        switch (step.Event)
        {
            case ItemCalled e:
                WriteItem(step, e.Item);
                break;
            case ItemFinished e:
                WriteEndOfItem(step, e);
                break;
            case StageOpened { Stage: Stage.PublicComment }:
                ListSpeaker(PublicComment, null);
                break;
            case Recognised when step.Speaker is { Side: not Side.PointOfOrder } speaker:
                WriteSpeaker(step, speaker);
                break;
            case Recused or RecusalTakenBack or RollClosed:
                WriteRecusal(step);
                break;
            case Moved e:
                WriteMotion(step, e);
                break;
            case VoteClosed e:
                WriteResult(step, Session.Votes.ResultOf(e.Vote)!);
                break;
            case VoteVoided e when Session.Votes.ResultOf(e.Vote) is { Why: null } done:
                WriteResult(step, done);
                break;
            case Adjourned:
                WriteAdjournment(step);
                break;
            case Reported e when IsElection(step) && HasElectionSection:
                elections.Add(new(new(step.Version), MinutesBlockKind.Result, [new(Ended(e.Words))]));
                hasMotion = true;
                break;
            default:
                WriteSentence(step);
                break;
        }
    }

    private void WriteSentence(Proceeding step)
    {
        if (SentenceOf(step, log[step.Version].FirstOrDefault()) is not { } sentence)
            return;
        var kind = MinutesFold.IsCorrectable(step.Event) ? MinutesBlockKind.Paragraph : MinutesBlockKind.Result;
        blocks.Add(new(new(step.Version), kind, [new(Ended(sentence))]));
        if (step.Event is not (Objected or RollCallDemanded))
            justMoved = null;
    }

    private void WriteItem(Proceeding step, int number)
    {
        if (!step.Calendar.IsEmpty)
        {
            Heading(step.Version, "Consent calendar");
            (sectionItems, isCalendar) = (step.Calendar, true);
            ListItems(step, "Item", step.Calendar);
        }
        else
        {
            Heading(step.Version, $"{(Plan.NumberOf(number) is > 0 and var known ? $"{known}. " : "")}{TitleOf(Plan, number)}");
            sectionItems = [number];
            if (string.Join(' ', Background(number)) is { Length: > 0 } background)
                Paragraph(new ParagraphKey(step.Version, 1), [new(background)]);
            if (IsForPublicComment())
                ListSpeaker(PublicComment, null);
        }

        takenUp.UnionWith(sectionItems);
        WriteWaitingRecusals();
    }

    private void ListItems(Proceeding step, string label, ImmutableArray<int> items)
    {
        foreach (var (place, item) in items.Index())
        {
            var text = string.Join(' ', Background(item).Prepend(Ended(TitleOf(Plan, item))));
            Paragraph(new ParagraphKey(step.Version, place + 1), Labeled($"{label} {Plan.NumberOf(item)}.", text));
        }
    }

    /// <summary>What the agenda put before the body. The hub does not hear what was said, so that is the clerk's to add.</summary>
    private IEnumerable<string> Background(int number)
    {
        if (Plan.Subject(number) is not { } item)
            yield break;
        if (item.Text.Description is { } description)
            yield return Ended(PlainText.Line(description));
        if (item.Text.Presenter is { } presenter)
            yield return Ended($"Presenter: {presenter}");
        if (item.Text.Referral is { } referral)
            yield return $"Referred by {referral.By}: {Quoted(referral.Motion)}";
        if (item.Text.Referral?.Pending is { } pending)
            yield return $"Pending when it was referred: {Quoted(pending)}";
        if (item.Text.Recommends is { } words)
            yield return $"{(IsStaffs(item) ? "Staff recommendation" : "Recommendation")}: {Ended(MotionText.Of(words))}";
    }

    private void WriteEndOfItem(Proceeding step, ItemFinished e)
    {
        if (step.LackedQuorum && e.Ending is null)
            Paragraph(step, $"Without the members who were recused there was no quorum, so {ItemOf(Plan, e.Item)} was put off.");
        else if (EndingOf(step, e) is { } ending)
            Paragraph(step, ending);
    }

    private string? EndingOf(Proceeding step, ItemFinished e)
    {
        var isResumed = view.Proceedings.Exists(later => later.Version > step.Version && (later.Event as ItemCalled)?.Item == e.Item);
        var isImplied = !isResumed && !isCalendar && !IsForPublicComment();
        return (e.Ending ?? (isImplied ? ItemEndings.Of(Session, e.Item) : null)) switch
        {
            ItemEnding.Received when e.Ending is null && hasMotion => null,
            ItemEnding.Received => "The item was received without a vote.",
            ItemEnding.Consensus => $"Direction by consensus, without a vote: {Ended(e.Direction ?? "")}",
            ItemEnding.Continued => "Nothing was decided, and the item was continued.",
            ItemEnding.Withdrawn => "The item was withdrawn.",
            _ when hasMotion || IsForPublicComment() => null,
            _ => isResumed ? SetAside : NoAction,
        };
    }

    private bool IsForPublicComment() => sectionItems is [var only] && Plan.Subject(only)?.Text.Kind == ItemKind.PublicComment;

    private void WriteSpeaker(Proceeding step, ListedSpeaker speaker)
    {
        if (speaker.Seat is not null)
        {
            ListSpeaker("Members who spoke:", speaker.Name);
            return;
        }

        var name = speaker.Affiliation.Length > 0 ? $"{speaker.Name}, {speaker.Affiliation}" : speaker.Name;
        ListSpeaker(step.Stage == Stage.PublicComment || IsForPublicComment() ? PublicComment : "Other speakers:", name);
    }

    private void ListSpeaker(string label, string? name)
    {
        if (!speakers.TryGetValue(label, out var known))
        {
            Paragraph(new ParagraphKey(section, ParagraphKey.SpeakersPart + speakers.Count), []);
            speakers[label] = known = (blocks.Count - 1, []);
        }

        if (name is not null && !known.Names.Contains(name, StringComparer.Ordinal))
            known.Names.Add(name);
        var text = known.Names.Count == 0 ? NoSpeakers : Ended(List(known.Names));
        if (known.Names.Count > 0 && label == PublicComment)
            text = $"{Plural.Word(known.Names.Count, "Speaker")}: {text}";
        var isAsItsHeading = label == PublicComment && IsForPublicComment();
        blocks[known.Place] = blocks[known.Place] with { Runs = isAsItsHeading ? [new(text)] : Labeled(label, text) };
    }

    private void WriteRecusal(Proceeding step)
    {
        if (Unused.ContainsValue(step.Version))
            return;
        if (step.Event is Recused undone && Unused.ContainsKey(step.Version))
        {
            Wait(undone.Item, $"A recusal from item {Plan.NumberOf(undone.Item)} was entered and taken back before any vote.");
        }
        else if (step.Event is Recused e)
        {
            var late = e.IsLate ? ", after it was under way" : "";
            Wait(e.Item, $"{AsSubject(step.Who)} was recused from item {Plan.NumberOf(e.Item)}{late}: {Quoted(e.Interest)}");
        }
        else if (step.Event is RecusalTakenBack back)
        {
            Wait(back.Item, $"The recusal of {AsSubject(names.Full(back.Member))} from item {Plan.NumberOf(back.Item)} was withdrawn.");
        }
        else
        {
            recusals.Clear();
        }

        WriteWaitingRecusals();

        void Wait(int item, string text) =>
            recusals.Add((item, new(new(step.Version), MinutesBlockKind.Paragraph, Labeled("Recusal.", text))));
    }

    private void WriteWaitingRecusals()
    {
        blocks.AddRange(recusals.Where(recusal => sectionItems.Contains(recusal.Item)).Select(recusal => recusal.Block));
        recusals.RemoveAll(recusal => sectionItems.Contains(recusal.Item));
    }

    private void WriteMotion(Proceeding step, Moved e)
    {
        var carried = Session.Results.Any(done => done.Motion.Motion == e.Motion && done is { Stands: true, IsAdopted: true });
        if (e.Kind == MotionKind.Adjourn && carried)
        {
            WriteAdjournmentHeading(step);
        }
        else if (isCalendar && e is { Kind: MotionKind.Main, Covers.IsEmpty: true, Item: { } pulled })
        {
            // All were pulled, and the one by which the calendar was called is up without being called again.
            WriteItem(step, pulled);
        }
        else if (e.Item is null && !sectionItems.IsEmpty)
        {
            Heading(step.Version, "Other business");
        }

        ListItems(step, "Taken up together with item", [.. (e.AlsoOn ?? []).Except(sectionItems)]);
        sectionItems = [.. sectionItems.Union(e.AlsoOn ?? [])];
        takenUp.UnionWith(sectionItems);
        WriteWaitingRecusals();
        Paragraph(new ParagraphKey(step.Version), motions.Made(step, e));
        (justMoved, hasMotion) = (e, true);
    }

    private void WriteResult(Proceeding step, VoteDone done)
    {
        var votes = new VoteMinutes(view, names, ListsAbsentCitiesOnce);
        var isAsJustRead = justMoved?.Motion == done.Motion.Motion && justMoved.Covers.SequenceEqual(done.Motion.Covers);
        ImmutableArray<MinutesRun> motion = isAsJustRead ? [] : [.. motions.Restated(done), new(" ")];
        blocks.Add(new(new(step.Version), MinutesBlockKind.Result, [.. motion, .. votes.Of(done, step.Unfilled)]));
        foreach (var (place, apart) in done.Apart.Where(_ => done.Voided is null).Index())
            blocks.Add(new(new(step.Version, place + 1), MinutesBlockKind.Result, votes.Of(done, apart)));
        foreach (var (place, line) in votes.Adopted(done).Index())
            blocks.Add(new(new(step.Version, ParagraphKey.HeadingPart + place), MinutesBlockKind.Result, line));
        (justMoved, hasMotion) = (null, true);
    }

    /// <summary>A line that the clerk corrected in the log keeps its corrected words, at its place.</summary>
    private void WriteCorrection(RecordLine line) => blocks.Add(
        new(new(line.Version, ParagraphKey.CorrectionPart), MinutesBlockKind.Paragraph, Labeled("Correction:", line.Reads)));

    private static bool IsElection(Proceeding step) => step.Event is Reported { Subject: CredentialRules.Election };

    private void WriteElections()
    {
        if (elections is [var first, ..])
            blocks.Add(new(first.Key with { Part = ParagraphKey.HeadingPart }, MinutesBlockKind.Heading, [new("Election")]));
        blocks.AddRange(elections);
        elections.Clear();
    }

    private void Heading(long line, string text)
    {
        WriteNotes(sectionItems);
        if (line > lastElection)
            WriteElections();
        blocks.Add(new(new(line, ParagraphKey.HeadingPart), MinutesBlockKind.Heading, [new(text)]));
        speakers.Clear();
        (section, sectionItems, isCalendar, hasMotion, justMoved) = (line, [], false, false, null);
        isAdjourning = false;
    }

    private void Paragraph(Proceeding step, string text) => Paragraph(new ParagraphKey(step.Version), [new(text)]);

    private void Paragraph(ParagraphKey key, ImmutableArray<MinutesRun> runs) => blocks.Add(new(key, MinutesBlockKind.Paragraph, runs));

    private string TimeOf(Proceeding step) => Time(step.At, call?.At ?? Plan.Starts);

    private const string Blank = "______________________________";

    /// <summary>The time that the agenda gave, where the meeting began before it.</summary>
    protected virtual string NoticedFor =>
        Session.Business.BeganEarly is null ? "" : $", for a meeting on {California.DateAndTime(Plan.Starts)}";

    protected virtual (Byline? Officer, Byline? Clerk) Signers => ActionMinutes.Signers(view);

    public IEnumerable<MinutesRun> Head()
    {
        var (place, league) = (Plan.Place, view.Session?.League);
        var day = FormattableString.Invariant($"{California.Day(ActionMinutes.Began(view)):dddd, MMMM d, yyyy}");
        string[] where =
            [place.Room, place.Address, place.Video.Length > 0 ? "by video" : "", place.Telephone.Length > 0 ? "by phone" : ""];
        if (league is not null)
            yield return new(league, IsBold: true);
        yield return new(Plan.Title);
        yield return new($"{(Plan.IsSpecial ? "Special" : "Regular")} meeting · {day}");
        yield return new(string.Join(" · ", where.Where(part => part.Length > 0)));
        if (league is not null && Plan.Postings is [var first, ..])
            yield return new($"Agenda posted {California.DateAndTime(first.At)}{NoticedFor}");
    }

    public ImmutableArray<string> Signatures()
    {
        if (view.State is not Meeting.Adjourned)
            return [];
        var (officer, clerk) = Signers;
        var chair = officer is null ? "Chair" : $"{officer.DisplayName}, presiding";
        return [$"{chair}: {Blank}", $"{clerk?.DisplayName ?? "Clerk"}: {Blank}"];
    }

    /// <summary>The latest notes on each item, until they are written.</summary>
    private Dictionary<int, Proceeding> UnwrittenNotes => field ??= view.Proceedings.Where(step => step.Event is NotesTaken)
        .GroupBy(step => ((NotesTaken)step.Event).Item).ToDictionary(saves => saves.Key, saves => saves.Last());

    /// <summary>The notes may tell of a guest whom nobody put on the list.</summary>
    private string NoSpeakers => sectionItems.Any(item => UnwrittenNotes.GetValueOrDefault(item)?.Event is NotesTaken { Text.Length: > 0 })
        ? "No one was on the speakers’ list."
        : "No one spoke.";

    private void WriteNotes(params IEnumerable<int> items)
    {
        foreach (var item in items)
        {
            if (!UnwrittenNotes.Remove(item, out var step))
                continue;
            foreach (var (place, text) in MinutesNotes.Paragraphs(((NotesTaken)step.Event).Text).Index())
                Paragraph(new ParagraphKey(step.Version, place), [new(text)]);
        }
    }

    /// <summary>Notes outlast their section, as when the call of their item was undone. No words are lost.</summary>
    private void WriteRemainingNotes()
    {
        WriteNotes(sectionItems);
        foreach (var (item, step) in UnwrittenNotes.OrderBy(notes => notes.Value.Version).ToList())
        {
            if (step.Event is NotesTaken { Text.Length: 0 })
                continue;
            var subject = item == MinutesNotes.Closing ? "the adjournment" : MinutesWords.ItemOf(Plan, item);
            blocks.Add(new(new(step.Version, ParagraphKey.HeadingPart), MinutesBlockKind.Heading, [new($"Notes on {subject}")]));
            WriteNotes(item);
        }
    }

    /// <summary>After the staff who were present.</summary>
    private const int RemovedPart = AttendanceMinutes.LastPart + 2;

    /// <summary>Officers are those of the call to order, whoever is elected afterward.</summary>
    protected virtual Roll? Officers => call?.Roll;

    protected virtual bool TellsLackOfQuorum => true;

    protected virtual bool NamesWhomAlternatesSatFor => true;

    private void WriteOpening(long first)
    {
        Heading(first, "Call to order and attendance");
        if (call is { Event: CalledToOrder called, Count: var (present, members, quorum, seats) })
        {
            present -= CountedByMistake(call);
            var who = view.Session!.Roll.IsByCity ? "member cities" : "members";
            var vacancies = seats > members ? $" of {seats} seats" : "";
            Paragraph(call, $"{AsSubject(called.By.DisplayName)} called the meeting to order at {TimeOf(call)} with {present} of {members} "
                + $"{who} present. A quorum requires {quorum}{vacancies}."
                + (TellsLackOfQuorum && present < quorum ? " There was no quorum." : "")
                + (Session.Rules.IsInformal ? " The group met under informal rules." : "")
                + (names.UsesCities ? " In votes, members are listed by their city." : ""));
        }
        else
        {
            var isOver = view.State.HasEnded;
            var lack = isOver && TellsLackOfQuorum && view.Session is { HasQuorum: false }
                ? $" There was no quorum, with {Session.Attending} present and {Session.QuorumNeeded} required."
                : "";
            Paragraph(new ParagraphKey(first), [new($"The meeting {(isOver ? "was not" : "has not been")} called to order.{lack}")]);
        }

        if (view.Session is null)
            return;
        var attendance = new AttendanceMinutes(view, names, Officers, NamesWhomAlternatesSatFor);
        blocks.AddRange(attendance.Lists(first));
        if (call is not null && attendance.ComingAndGoing(call) is { } moves)
            Paragraph(new ParagraphKey(first, AttendanceMinutes.LastPart), Labeled("Arrivals and departures:", moves));
        WriteBeforeTheCall(first);
        WriteNotes(MinutesNotes.Opening);
    }

    protected virtual int CountedByMistake(Proceeding called) => view.Proceedings
        .Where(step => step.Version > called.Version && step.Event is Left { WasMistaken: true })
        .Select(step => step.Seat!).DistinctBy(seat => (seat.Holder, seat.Occupant))
        .Count(seat => called.Roll!.Find(seat.Holder) is { IsPresent: true } then && then.Occupant == seat.Occupant);

    /// <summary>What happened before the call to order, and what left the posted agenda.</summary>
    protected virtual void WriteBeforeTheCall(long first)
    {
        var proTem = view.Proceedings.FindLast(step => step.Event is ProTemNamed && step.Version < call?.Version);
        if (proTem is not null && call!.Roll!.ProTem is not null)
        {
            var named = new MinutesBlock(new(proTem.Version), MinutesBlockKind.Paragraph, [new(Ended(SentenceOf(proTem, null)!))]);
            blocks.Insert(blocks.FindIndex(block => block.Key == new ParagraphKey(call.Version)), named);
        }

        var gone = Plan.Published.Where(item => Plan.Subject(item.Item) is null)
            .Select(item => $"item {Plan.NumberOf(item.Item)} ({TitleOf(item)})").ToList();
        if (gone.Count > 0)
            blocks.Add(new(new(first, RemovedPart), MinutesBlockKind.Result, Labeled("Removed from the agenda:", Ended(List(gone)))));
        foreach (var step in view.Proceedings.Where(step => step.Event is ItemTabled e && step.Version < (call?.Version ?? long.MaxValue)
            && Plan.Published.Any(item => item.Item == e.Item.Item)))
            WriteSentence(step);
    }

    private void WriteAdjournment(Proceeding step)
    {
        WriteAdjournmentHeading(step);
        var left = Plan.Items.Where(item => !takenUp.Contains(item.Item)).Select(item => ItemOf(Plan, item.Item)).ToList();
        if (left.Count > 0)
            Paragraph(new ParagraphKey(step.Version, 1), Labeled("Not taken up:", Ended(string.Join("; ", left))));
        if (Undecided((Adjourned)step.Event, takenUp) is (var label, [_, ..] items))
            Paragraph(new(step.Version, 2), Labeled(label, Ended(string.Join("; ", items.Select(item => ItemOf(Plan, item))))));
        WriteNotes(MinutesNotes.Closing);
        Paragraph(step, Ended($"The meeting was adjourned at {Time(ActionMinutes.Ended(view)!.Value, call?.At ?? Plan.Starts)}"));
    }

    protected virtual (string Label, List<int> Items) Undecided(Adjourned e, IEnumerable<int> called) => ("Continued to the next meeting:",
        [.. (DocketItemRules.Unfinished(view.Meeting, Plan, Session) ?? []).Select(item => item.Item).Distinct()]);

    private void WriteAdjournmentHeading(Proceeding step)
    {
        if (!isAdjourning)
            Heading(step.Version, "Adjournment");
        isAdjourning = true;
    }
}

// The lines above the minutes, and the signatures below them.

// The notes that were typed during the meeting.

// How the meeting began and ended.
