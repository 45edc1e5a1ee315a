using CalCities.Collab.Accounts;
using CalCities.Collab.Inbox;
using CalCities.Collab.Mail;
using CalCities.Collab.Sessions;
using CalCities.Collab.Threads.Posts;

namespace CalCities.Collab.Weekly;

internal sealed class WeeklyMailWriter(
    LeagueWeekReader weeks, IAccountBook book, IGrainFactory grains, MailLinks links, StopLinks stopLinks) : MailWriter<WeeklyMail>
{
    /// <summary>In each section. The week's page has the rest.</summary>
    private const int MaxItems = 8;

    public override async Task<WrittenMail?> Write(WeeklyMail message)
    {
        var member = message.Member;
        if (!(await grains.GetGrain<IInboxGrain>(member.Value).Choices()).GetsWeekly())
            return null;
        if (await Presence.ProfileOf(grains, member) is not { } profile
            || !(await book.EmailsOf([member])).TryGetValue(member, out var to))
            return null;
        var reader = new MailReader(new(member, profile), to, links.RequiredOrigin, MailPurpose.Digest);
        var stop = stopLinks.Of(new(member) { IsWeekly = true });
        return Of(await weeks.Whole(reader.Viewer, WeekPeriod.OfEmail(message.Monday), CancellationToken.None), reader, stop);
    }

    /// <summary>Null for an empty week.</summary>
    /// <param name="stopPath">The address in the hub that stops it.</param>
    public static WrittenMail? Of(LeagueWeek week, MailReader reader, string stopPath)
    {
        if (week.IsEmpty)
            return null;
        List<MailBlock> blocks = [];
        if (week.Paragraph.Length > 0)
            blocks.Add(MailBlock.Words(week.Paragraph, PostText.OfRequest(week.Paragraph).Value));
        blocks.AddRange(week.Sections.SelectMany(section => BlocksOf(section, reader)));
        blocks.Add(MailBlock.Links(reader.Link("Open this week in the hub", LeagueWeek.Address)));
        var stop = reader.Link("Stop this weekly email", stopPath);
        var footer = MailedNotices.Footer(reader, "Members get this on Mondays, unless the week is empty.", stop, ledgerHead: null);
        var context = $"Monday, {California.LongDate(week.Period.Monday)}";
        var mail = MailLayout.Of(reader.Address, SubjectOf(week), context, LeagueWeek.Title, blocks, footer);
        return mail with { Unsubscribe = stop.Address };
    }

    private static string SubjectOf(LeagueWeek week)
    {
        List<string> counts = [];
        if (!week.Positions.Items.IsEmpty)
            counts.Add($"{Plural.Of(week.Positions.Items.Length, "position")} taken");
        if (!week.ToDos.Items.IsEmpty)
            counts.Add($"{Plural.Of(week.ToDos.Items.Length, "thing")} to do");
        return $"{LeagueWeek.Title}: {(counts.Count > 0 ? string.Join(", ", counts) : California.LongDate(week.Period.Monday))}";
    }

    private static IEnumerable<MailBlock> BlocksOf(WeekSection section, MailReader reader)
    {
        yield return MailBlock.Heading(section.Title);
        var shown = section.IsAskedFor ? section.Items.Length : MaxItems;
        foreach (var item in section.Items.Take(shown))
        {
            string[] lines = [item.Position?.InWords ?? "", .. item.Lines, item.Summary];
            var details = string.Join('\n', lines.Where(line => line.Length > 0));
            yield return MailBlock.Item(item.Title, item.Action is null ? reader.Link(item.Title, item.Address).Address : null, details);
            if (item.Action is { } action)
                yield return MailBlock.Button(reader.Link(action, item.Address));
        }

        if (section.Items.Length - shown is > 0 and var more)
            yield return MailBlock.Links(reader.Link($"And {Plural.Of(more, "other")}", $"{LeagueWeek.Address}#{section.Id}"));
        else if (section is { IsAskedFor: true, More: var (text, address) })
            yield return MailBlock.Links(reader.Link(text, address));
    }
}
