using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Search;

namespace CalCities.Collab.Meetings;

/// <summary>Search finds a meeting by its title and agenda, and by its minutes once it has adjourned.</summary>
internal sealed class MeetingSearchSource : SearchSource<MeetingView, MeetingEvent>
{
    private const string Minutes = "minutes";

    /// <summary>Stands for someone who never checked in, and whose name is therefore not in the meeting's stream.</summary>
    private static readonly Byline Unnamed = new("…", City: null, Role: null, Duty.None);

    public override SearchKind Kind => SearchKind.Meeting;

    public override bool MayRead(Profile reader, string audience) =>
        GroupOf(audience) is { } group && MeetingFact.MayBeSeenBy(reader, group);

    public override GroupId? GroupOf(string audience) => audience.Split('/') is ["meeting", var group] ? new GroupId(group) : null;

    protected override string? PartOf(MeetingEvent happened) => happened switch
    {
        MeetingEvent.Scheduled or MeetingEvent.Rearranged or MeetingEvent.Cancelled or MeetingEvent.ItemAdded or MeetingEvent.ItemChanged
            or MeetingEvent.ItemRemoved or MeetingEvent.ItemTabled or MeetingEvent.ItemTakenOver or MeetingEvent.ItemSent
            or MeetingEvent.ItemRecalled or MeetingEvent.AdviceChanged => Whole,
        // Thousands of these come while it sits.
        MeetingEvent.Voted or MeetingEvent.BallotRepeated or MeetingEvent.CheckedIn or MeetingEvent.DidNotAnswer
            or MeetingEvent.MarkedSilent => null,
        _ => Minutes,
    };

    protected override IEnumerable<SearchDocument> Describe(MeetingView view, Recorded<MeetingEvent> recorded)
    {
        var plan = view.Plan!;
        var title = view.State is Meeting.Cancelled ? $"Canceled: {plan.Title}" : plan.Title;
        var meeting = new SearchDocument($"/meetings/{view.Meeting}", title, plan.GroupName, California.Day(plan.Starts), [])
        {
            Audience = $"meeting/{plan.Group}",
        };
        var context = $"{plan.Title} {plan.GroupName}";
        if (PartOf(recorded.Event) == Whole)
        {
            var agenda = SearchPassage.Of(SearchField.Text, plan.Items.Select(Line), context);
            return [meeting with { Passages = [SearchPassage.Heading(plan.GroupName), .. agenda] }];
        }

        if (view.State is not Meeting.Adjourned)
            return [];
        var paragraphs = plan.Minutes.AreTheLog
            ? view.Record.Select(line => line.Text)
            : ActionMinutes.Of(view, ActionMinutes.Unnamed(view).ToDictionary(member => member, _ => Unnamed))
                .Select(block => block.Text);
        return
        [
            meeting with
            {
                Address = $"{meeting.Address}/record",
                Title = $"Minutes: {plan.Title}",
                Passages = [SearchPassage.Heading(plan.GroupName), .. SearchPassage.Of(SearchField.Text, paragraphs, context)],
            },
        ];
    }

    private static string Line(AgendaItem item)
    {
        var title = item.Text.Title.TrimEnd('.');
        var line = item.BillNumber is { } number && !title.Contains(number, StringComparison.Ordinal) ? $"{number}: {title}." : $"{title}.";
        return $"{line} {item.Text.Description}".TrimEnd();
    }
}
