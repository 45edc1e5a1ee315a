using System.Globalization;
using CalCities.Collab.Design.Seats;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>What a meeting's parts are called on its pages.</summary>
public static class MeetingWords
{
    /// <summary>An item by its bill's number and title, the number once.</summary>
    public static string TitleOf(AgendaItem item) =>
        item.BillNumber is { } number && !item.Text.Title.StartsWith(number, StringComparison.OrdinalIgnoreCase) ? $"{number}: {item.Text.Title}" : item.Text.Title;

    /// <summary>"Consent calendar: AB 306; SB 79". Null for fewer than two items, since one goes by its own title.</summary>
    public static string? Calendar(ImmutableArray<AgendaItem> items) => items.Length < 2 ? null : $"Consent calendar: {NamesOf(items)}";

    public static string NamesOf(ImmutableArray<AgendaItem> items)
    {
        const int MostNamed = 6;
        var named = string.Join("; ", items.Take(MostNamed).Select(item => item.BillNumber ?? item.Text.Title));
        return items.Length > MostNamed ? $"{named} and {items.Length - MostNamed} more" : named;
    }

    /// <summary>How far an item is, to follow its kind on the agenda: ", done". Empty until it is finished.</summary>
    public static string Progress(Session? session, int item)
    {
        if (session is null || !session.Business.IsFinished(item))
            return "";
        if (session.SentOn(item)?.To is { } to)
            return $", {(to.Meeting is null ? "referred" : "postponed")} to {to.Name}";
        if (Decisions.WasLeftUndecided(session, item))
            return ", not decided";
        return session.IsPutOff(item) ? ", continued" : ", done";
    }

    public static string NameAndAffiliation(this ListedSpeaker speaker) =>
        speaker.Affiliation.Length > 0 ? $"{speaker.Name}, {speaker.Affiliation}" : speaker.Name;

    public static string Of(Referral referral) =>
        $"Referred by {referral.By}: “{referral.Motion}”{(referral.Pending is { } pending ? $" Pending there: “{pending}”" : "")}";

    public static string Of(DebatedMotion motion) => $"Proposed motion: {MotionText.Of(motion.Words)}";

    public static string Of(CountedHands hands) => new Score(hands.Yes, hands.No, hands.Abstain).InWords;

    /// <summary>
    /// The posting by which the meeting is noticed: "posted Nov 23, 2026, 1:30 p.m., 115 hours before the start (72 needed), revised
    /// Nov 25, 2026, 9 a.m." That notice doesn't cover a meeting that began early, so it then says so.
    /// </summary>
    public static string Notice(ImmutableArray<PostedAgenda> postings, DateTimeOffset starts, int needed, DateTimeOffset? beganEarly)
    {
        var last = postings[^1];
        var posted = PostedAgenda.Noticing(postings, starts).FirstOrDefault() ?? last;
        var start = beganEarly is null ? "start" : "posted start";
        var hours = string.Create(CultureInfo.InvariantCulture,
            $"{Plural.Of(posted.HoursBefore, "hour")} before the {start} ({needed:N0} needed)");
        var revised = posted == last ? "" : $", revised {California.DateAndTime(last.At)}";
        var early = beganEarly is { } began ? $", but the meeting began early, on {California.DateAndTime(began)}" : "";
        return $"posted {California.DateAndTime(posted.At)}, {hours}{revised}{early}";
    }

    public static string Notice(MeetingFact meeting) => Notice(meeting.Postings, meeting.Starts, meeting.NoticeHours, meeting.BeganEarly);

    /// <summary>"Staff: Support"; of what the docket brought, "Recommended: Support", for its title names who recommends it.</summary>
    public static string? Recommended(AgendaItem item) =>
        item.Text.Recommends is { } words ? $"{WhoRecommends(item)}: {MotionText.Of(words)}" : OnConsent(item);

    /// <summary>What adopting the calendar does with a consent item that has no recommendation; null for any other item.</summary>
    public static string? OnConsent(AgendaItem item)
    {
        if (item.Text is not { Kind: ItemKind.Consent, Recommends: null })
            return null;
        if (!ConsentItems.LacksRecommendation(item))
            return "Recommended action: Approve as presented";
        return item.Text.PublishesAdvice ? null : "Nothing is recommended, so it needs a motion of its own.";
    }

    public static string WhoRecommends(AgendaItem item, string staff = "Staff") =>
        item.Text.Recommends is { Position: null } ? "Recommended action" : item.IsWrittenByStaff() ? staff : "Recommended";

    /// <summary>"Presenter: Legislative Advocate · Time: 20 minutes"; empty if the item has neither.</summary>
    public static string PresenterAndTime(ItemText text) => string.Join(" · ",
        new[] { (Label: "Presenter", Words: text.Presenter), (Label: "Time", Words: text.Time) }
            .Where(part => part.Words is not null).Select(part => $"{part.Label}: {part.Words}"));

    public static string[] Paragraphs(string? text) =>
        text?.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries) ?? [];

    /// <summary>"Mayor, Davis (Chair); Mayor, Ojai (Vice Chair)"; empty if the agenda names none.</summary>
    public static string Officers(PostedAgenda posted) => string.Join("; ", posted.Officers.Select(officer =>
        officer.DisplayName + officer.Role switch { Role.Chair => " (Chair)", Role.ViceChair => " (Vice Chair)", _ => "" }));

    public static string KindOfMeeting(bool isSpecial) => isSpecial ? "Special meeting" : "Regular meeting";

    /// <summary>The line below an item's title. Empty if it would only repeat the title.</summary>
    public static string KindLine(ItemText item, string more = "") => Of(item.Kind) + more is var line && line != item.Title ? line : "";

    public static string Of(ItemKind kind) => kind switch
    {
        ItemKind.Informational => "Informational",
        ItemKind.Action => "Action",
        ItemKind.Consent => "Consent",
        _ => "Public comment",
    };

    public static string Of(Stage stage) => stage switch
    {
        Stage.Report => "Report",
        Stage.Questions => "Questions",
        Stage.PublicComment => "Public comment",
        Stage.Motion => "Motion",
        Stage.Debate => "Debate",
        _ => "Vote",
    };

    public static string Of(Side side) => side switch
    {
        Side.For => "For",
        Side.Against => "Against",
        Side.Question => "Question",
        Side.PointOfOrder => "Point of order",
        _ => "Comment",
    };

    public static string Of(Choice choice) => choice switch
    {
        Choice.Yes => "Yes",
        Choice.No => "No",
        _ => "Abstain",
    };

    /// <summary>Hidden from the accessible name: the word stands beside it.</summary>
    public static string SignOf(Choice choice) => choice switch
    {
        Choice.Yes => "✓",
        Choice.No => "✕",
        _ => "–",
    };

    public static string Of(VoteMethod method) => method switch
    {
        VoteMethod.RollCall => "Roll call",
        VoteMethod.UnanimousConsent => "Unanimous consent",
        VoteMethod.Voice => "Voice vote",
        _ => "Show of hands",
    };

    /// <summary>"Motion to amend" of "a motion to amend".</summary>
    public static string Of(StatedMotion motion, BodyRules rules) => motion.Elects is null ? Of(motion.Kind, rules) : "Election";

    public static string Of(MotionKind kind, BodyRules rules)
    {
        var name = RuleSet.Of(rules.Order)[kind].Name;
        name = name.StartsWith("a ", StringComparison.Ordinal) ? name[2..] : name.StartsWith("an ", StringComparison.Ordinal) ? name[3..] : name.StartsWith("the ", StringComparison.Ordinal) ? name[4..] : name;
        return char.ToUpperInvariant(name[0]) + name[1..];
    }

    public static string Of(MeetingStage stage) => stage switch
    {
        MeetingStage.Planned => "Planned",
        MeetingStage.RollOpen => "Roll open",
        MeetingStage.InSession => "In session",
        MeetingStage.InRecess => "In recess",
        MeetingStage.Adjourned => "Ended",
        _ => "Canceled",
    };

    /// <summary>What is to be told of a ballot beside its choice: that it took another's place, and that its seat did not cast it here.</summary>
    public static string EntryOf(Ballot? ballot) => (ballot?.Before is { } before ? $", in place of {Of(before)}" : "") + ballot switch
    {
        { IsOnPaper: true } => ", taken on paper",
        { IsEnteredByChair: true } => ", entered by the chair",
        { IsEnteredBySecretary: true } => ", entered by the secretary",
        { IsEntered: true } => ", entered by the clerk",
        _ => "",
    } + (ballot?.CorrectedFrom is { } announced ? $", corrected from {Of(announced)}" : "")
        + (ballot is { IsRecusedSince: true } ? ", recused since" : "") + (ballot is { HadNoTie: true } ? NoTie : "");

    /// <summary>Of a ballot that would break a tie where there is none.</summary>
    public const string NoTie = ", not counted: no tie";

    /// <summary>"3 minutes", "90 seconds".</summary>
    public static string Minutes(int seconds) =>
        seconds % 60 == 0 ? Plural.Of(seconds / 60, "minute") : Plural.Of(seconds, "second");

    public static string Clock(int seconds) => string.Create(CultureInfo.InvariantCulture, $"{seconds / 60}:{seconds % 60:00}");

    /// <summary>Of a vote that was voided while it was open, where the body hides ballots until the close.</summary>
    public const string HiddenBallots = "The tally was hidden when this vote was voided, so its ballots are not shown.";

    /// <summary>The one sentence in which every page tells the quorum.</summary>
    public static string Quorum(Session session)
    {
        // A body whose quorum counts only filled seats isn't told of its vacancies here.
        var seats = session.Rules.Quorum.Of == QuorumOf.FilledSeats ? session.Roll.Filled : session.Roll.AllSeats;
        var vacant = seats - session.Roll.Filled;
        return $"{(session.HasQuorum ? "Quorum" : "No quorum")}: {session.Attending} of {seats} present, {session.QuorumNeeded} needed"
            + (vacant > 0 ? $" ({vacant} vacant)" : "");
    }
}
