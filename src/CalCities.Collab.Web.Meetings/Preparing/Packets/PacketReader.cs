using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Live;
using CalCities.Collab.Mail;
using CalCities.Collab.Meetings.Preparing.Agenda;
using CalCities.Collab.Meetings.Preparing.Debates;
using CalCities.Collab.Meetings.Record.Minutes;
using CalCities.Collab.Papers;
using CalCities.Collab.Positions;
using CalCities.Collab.Referrals;

namespace CalCities.Collab.Meetings.Preparing.Packets;

/// <summary>Gathers what a packet holds. Every view is read through its visibility rule, as the public or as the member who asks.</summary>
public sealed class PacketReader(LiveTopics topics, DebateQueries queries, FileStore files, MailLinks links, PublicMinutes published)
{
    /// <summary>More bills than a session's agendas have. A digest is short, and the text that it is read from is not.</summary>
    private const int MaxDigests = 2_000;

    private readonly BoundedCache digests = new(MaxDigests);

    /// <summary>The last posted agenda with its public files, the public briefs and the Legislature's digests.</summary>
    public async Task<Packet> ForThePublic(MeetingId id, MeetingFact meeting, CancellationToken cancel)
    {
        var sources = new Sources(id, meeting.Published, Viewer: null, await AgendaDebates.Read(topics, queries, id, cancel));
        List<PacketItem> items = [];
        foreach (var (index, item) in meeting.Published.Index())
            items.Add(await Read(item, index + 1, sources, cancel));
        var agenda = AgendaPaper.Posted(meeting, await ResultNotes.Read(topics, meeting.Published, cancel));
        return new(id, IsPublic: true, $"Agenda packet: {meeting.Title}", FootOf(meeting.GroupName, meeting.Starts),
            [$"{meeting.GroupName}, {California.Appointment(meeting.Starts)}"], agenda, [.. items.Where(HasMore)], links.Origin ?? "");
    }

    /// <summary>The items as they are now, under the numbers that the room uses. Posted is null before the first posting.</summary>
    public async Task<Packet> ForMembers(MeetingView view, MeetingFact? posted, Viewer viewer, CancellationToken cancel)
    {
        var plan = view.Plan!;
        var debates = await AgendaDebates.ReadForMembers(topics, queries, view.Meeting, cancel);
        var sources = new Sources(view.Meeting, plan.Items, viewer, debates);
        List<PacketItem> items = [];
        foreach (var item in plan.Items)
        {
            var read = await Read(WithoutContradiction(item, plan), plan.NumberOf(item.Item), sources, cancel);
            var contradicting = StaffRecommendations.Contradicting(plan.Items, item);
            if (contradicting is not null)
                read = read with { Lines = read.Lines.Add(NotSettled(plan.NumberOf(contradicting.Item))) };
            var asPosted = posted?.Published.FirstOrDefault(known => known.Item == item.Item);
            if (posted is not null && asPosted is null)
                items.Add(read with { Lines = read.Lines.Add("This item is not on the posted agenda.") });
            else if (asPosted?.Text.Recommends is { } earlier && earlier.InWords() != item.Text.Recommends?.InWords())
                items.Add(read with { Lines = read.Lines.Add("The recommendation on the posted agenda no longer applies.") });
            else if (HasMore(read) || contradicting is not null)
                items.Add(read);
        }

        ImmutableArray<string> opening =
        [
            $"{plan.GroupName}, {California.Appointment(plan.Starts)}",
            "This packet is for members. It can hold files and advice that the public packet leaves out.",
        ];
        if (posted is not null && plan.IsChanged)
            opening = opening.Add("The agenda has changed since it was posted. The pages after it show the items as they are now.");
        var privacy = (await topics.Read(plan.Group, viewer, cancel)).View?.Privacy;
        var letterhead = (await topics.Read(LetterheadId.League, viewer, cancel)).View?.For(privacy);
        var notes = await ResultNotes.Read(topics, posted?.Published ?? plan.Items, cancel);
        var draft = plan with { Items = [.. plan.Items.Select(item => WithoutContradiction(item, plan))] };
        var agenda = posted is null ? AgendaPaper.Draft(draft, letterhead, notes) : AgendaPaper.Posted(posted, notes);
        return new(view.Meeting, IsPublic: false, $"Members’ packet: {plan.Title}", $"For members · {FootOf(plan.GroupName, plan.Starts)}",
            opening, agenda, [.. items], links.Origin ?? "");
    }

    /// <summary>Until two items on a bill agree, each reads like one whose recommendation comes with the posting.</summary>
    private static AgendaItem WithoutContradiction(AgendaItem item, MeetingPlan plan)
    {
        if (StaffRecommendations.Contradicting(plan.Items, item) is null)
            return item;
        return item with { Text = item.Text with { Recommends = null, PublishesAdvice = true } };
    }

    private static string NotSettled(int other) =>
        FormattableString.Invariant($"Staff’s recommendation is left out here until it agrees with that of item {other}.");

    private static bool HasMore(PacketItem item) =>
        !item.Sections.IsEmpty || !item.Files.IsEmpty || !item.Links.IsEmpty || item.Minutes is not null;

    private static string FootOf(string group, DateTimeOffset starts)
    {
        const int MaxName = 55;
        return $"{(group.Length > MaxName ? $"{group[..MaxName]}…" : group)} · {California.Date(starts)}";
    }

    private static IEnumerable<PacketSection> Debates(AgendaItem item, AgendaDebates debates)
    {
        foreach (var motion in item.Text.Motions())
        {
            var debate = debates.Of(motion);
            string[] since = debate is null ? ["The chair has since taken this motion off the agenda."]
                : debate.Words != motion.Words ? [$"The chair has since sent this wording: {debate.Words.InWords()}"]
                : [];
            yield return new("Proposed motion", [motion.Words.InWords(), .. since]);
            if (debate?.Brief is not null)
                yield return Brief("Brief of the debate", debate);
        }

        foreach (var debate in debates.OfCommittees(item).Where(one => one.Brief is not null))
            yield return Brief($"Brief of the debate in {debate.GroupName}", debate);

        // All members get the same packet, and pass it on.
        static PacketSection Brief(string heading, AgendaDebate debate) => debate is { HasPrivateBrief: false, Brief: { } brief }
            ? new(heading, [brief.Text, $"Approved by {brief.By.DisplayName}, {California.Date(brief.At)}."])
            : new(heading, [$"This brief is for {debate.GroupName} only. Its members can read it on the meeting’s page."]);
    }

    private async Task<PacketItem> Read(AgendaItem item, int number, Sources sources, CancellationToken cancel)
    {
        var reports = sources.Debates.ReportsOn(item).ToArray();
        List<PacketSection> sections = [];
        if (item.Text.Bill is { } bill && await Summary(bill, item.BillNumber, sources.Viewer, cancel) is { } summary)
            sections.Add(summary);
        if (await Analysis(item, sources, cancel) is { } analysis)
            sections.Add(analysis);
        sections.AddRange(reports.Select(report => new PacketSection($"Report of {report.GroupName}", [report.Action, report.Tally])));
        sections.AddRange(Debates(item, sources.Debates));
        if (item.Text.Bill is { } referred && await Views(referred, sources.Viewer, cancel) is { } views)
            sections.Add(views);

        var own = from file in sources.Viewer is null ? item.Text.PublicFiles() : item.Text.AllFiles()
                  select new PacketFile(file, file.IsReport ? "Staff report" : "Attachment", ItemFiles.AddressOf(sources.Meeting, file));
        foreach (var report in own.Select(listed => listed.File).Where(file => file is { IsReport: true, Format: FileFormat.Word }))
        {
            if (await files.SectionFor(report, cancel) is { } section)
                sections.Add(section);
        }

        var ofCommittees = reports.SelectMany(report => report.Files.Select(file =>
            new PacketFile(file, $"Staff report to {report.GroupName}", ItemFiles.AddressOf(report.Meeting!.Value, file))));
        string?[] lines = [MeetingWords.Of(item.Text.Kind), MeetingWords.Recommended(item), .. ItemFiles.WithdrawnFrom(item)];
        var whole = new PacketItem(number, MeetingWords.TitleOf(item), [.. lines.OfType<string>()], [.. sections],
            [.. own.Concat(ofCommittees).DistinctBy(file => file.File.Hash, StringComparer.Ordinal)], item.Text.Attachments)
        {
            Minutes = item.Text.Recommends?.Approves is { } held ? await Minutes(held, sources.Viewer, cancel) : null,
        };
        return await files.WithoutTakenDown(whole, cancel);
    }

    /// <summary>The public gets them only if the body has published them.</summary>
    private async Task<Paper?> Minutes(MeetingId held, Viewer? viewer, CancellationToken cancel)
    {
        if (viewer is null)
            return await published.Read(held, cancel);
        if ((await topics.Read(held, viewer, cancel)).View is not { Plan.Minutes.AreTheLog: false } view)
            return null;
        return (await MinutesPaper.Of(view, topics, viewer, cancel)).Paper;
    }

    /// <summary>Staff's latest advice on the bill, which only members read. It never competes with that of an item.</summary>
    private async Task<PacketSection?> Analysis(AgendaItem item, Sources sources, CancellationToken cancel)
    {
        if (sources.Viewer is not { } viewer || item.Text.Bill is not { } id)
            return null;
        if ((await topics.Read(PositionId.Of(id), viewer, cancel)).View?.Advice is not { Note.Length: > 0 } advice)
            return null;
        var own = item.IsWrittenByStaff() ? item.Text.Recommends : null;
        if (own is not null && StaffRecommendations.Differ(own, advice.Words))
            return LeftOut(advice.At, "this item");
        var onBill = sources.Items.Where(other => other.Text.Bill == id).Select(StaffRecommendations.In);
        if (onBill.Any(words => words is not null && StaffRecommendations.Differ(words, advice.Words)))
            return LeftOut(advice.At, "the agenda");

        var isCurrent = FreshnessOf.Print(advice.Print, (await topics.ReadAs(id, who: null, cancel)).Prints) == Freshness.Fresh;
        return new("Staff analysis",
        [
            $"Staff recommended “{advice.Words.InWords().TrimEnd('.')}” on {California.Date(advice.At)}."
            + (isCurrent ? "" : " The bill has been amended since."),
            advice.Note,
        ]);
    }

    private static PacketSection LeftOut(DateTimeOffset written, string what) => new("Staff analysis",
        [$"The analysis of {California.Date(written)} doesn’t match {what}, so it is left out. It is on the bill’s page."]);

    /// <summary>In staff's words for members, while those are about this bill; otherwise in the Legislature's.</summary>
    private async Task<PacketSection?> Summary(BillId id, string? number, Viewer? viewer, CancellationToken cancel)
    {
        var bill = await topics.ReadAs(id, who: null, cancel);
        var position = await topics.Read(PositionId.Of(id), viewer, cancel);
        var heading = $"Summary of {number}";
        if (position.View?.Summary is { } staff && FreshnessOf.Print(staff.Print, bill.Prints) is var fresh and not Freshness.Replaced)
            return new(heading, [staff.Text, fresh == Freshness.Stale ? "Staff summary of an earlier version." : "Staff summary."]);
        if (bill.Prints is [{ Text.Length: > 0 } latest, ..] && await Digest(latest.Text, cancel) is { Length: > 0 } digest)
            return new(heading, [digest, $"From the Legislative Counsel’s digest of {California.Date(latest.Date)}, shortened."]);
        return bill.Subject.Length == 0 ? null : new(heading, [$"No summary is available. Its subject is: {bill.Subject}"]);
    }

    private async Task<string?> Digest(string text, CancellationToken cancel) =>
        digests.Get<string>(text) ?? digests.Set(text, ShortDigest.Of((await files.ReadBillText(text, cancel))?.Digest ?? []));

    /// <summary>Every member reads the same views, and the public none. Comments are left out, since their readers differ.</summary>
    private async Task<PacketSection?> Views(BillId bill, Viewer? viewer, CancellationToken cancel)
    {
        var referral = await topics.Read(ReferralId.Of(bill), viewer, cancel);
        if (referral.View?.ViewsInWords() is not { IsEmpty: false } views)
            return null;
        return new("What our groups say",
        [
            "Views are advice to our committees and the Board. They are not the league’s position.",
            .. views.Select(view => $"{view.Group}: {view.Stance}. {view.Source}. {view.Reasons}"),
        ]);
    }

    /// <summary>Viewer is null for the public.</summary>
    private sealed record Sources(MeetingId Meeting, ImmutableArray<AgendaItem> Items, Viewer? Viewer, AgendaDebates Debates);
}
