using CalCities.Collab.BillNumbers;
using CalCities.Collab.Cities;
using CalCities.Collab.Hearings;
using CalCities.Collab.Legislators;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Alerts;

/// <summary>The alerts on a measure, the first first: what deciding rests on and what pages show, cut by <see cref="AlertVisibility"/>.</summary>
public sealed record AlertView(string Number, ImmutableArray<Alert> Alerts) : IView<AlertView, AlertEvent>
{
    public static AlertView Nothing { get; } = new("", []);

    public IEnumerable<Alert> Open => Alerts.Where(alert => alert.End is null);

    public Alert? Find(int id) => Alerts.FirstOrDefault(alert => alert.Id == id);

    public static AlertView Blank(StreamId stream) => Nothing;

    public static AlertView Fold(AlertView view, Recorded<AlertEvent> recorded) => recorded.Event switch
    {
        AlertEvent.Called e => new(e.Number, view.Alerts.Add(
            new(e.Alert, e.Words, e.Ask, e.Due, e.To, e.Members, e.By, recorded.Time, Alert.NoAnswers, null)
            {
                Script = e.Script,
                Subject = e.Subject,
                Letter = e.Letter,
                Request = RequestOf(new(recorded.Stream.Key), e, recorded.Time),
            })),
        AlertEvent.Reworded e => view.With(e.Alert, alert => alert with
        {
            Ask = e.Ask,
            Script = alert.Script is { } script ? script with { Points = e.Points } : null,
            Subject = e.Subject is "" ? null : e.Subject ?? alert.Subject,
        }),
        AlertEvent.DeadlineSet e => view.With(e.Alert, alert => alert with { Due = e.Due }),
        AlertEvent.CallReported e => view.With(e.Alert, alert =>
            alert.With(new CallReport(recorded.Actor.Member!.Value, e.Legislator, e.Heard, e.Note, e.By, recorded.Time)
            {
                City = Profile.HomeOf(e.Home, e.By.City),
                Own = e.Own,
                FirstAt = alert.ReportOf(recorded.Actor.Member.Value, e.Legislator)?.FirstAt ?? recorded.Time,
            })),
        AlertEvent.CallTakenBack e => view.With(e.Alert, alert => alert.Without(recorded.Actor.Member!.Value, e)),
        AlertEvent.Voted e => view.With(e.Alert, alert => alert with { Result = e.Result }),
        AlertEvent.Answered e => view.With(e.Alert, alert =>
            alert.With(recorded.Actor.Member!.Value, new AlertResponse(e.Done, Profile.HomeOf(e.Home, e.By.City), recorded.Time)
            {
                Own = e.Own,
            })),
        AlertEvent.AnswerTakenBack e => view.With(e.Alert, alert => alert.Without(recorded.Actor.Member!.Value)),
        AlertEvent.Ended e => view.With(e.Alert, alert => alert with { End = e.Why, EndedAt = e.Hearing }),
        AlertEvent.Reopened e => view.With(e.Alert, alert => alert with { End = null, EndedAt = null }),
    };

    /// <summary>What an alert asks of each city, and what ends it.</summary>
    public static CityRequest RequestOf(BillId bill, AlertEvent.Called e, DateTimeOffset at)
    {
        var kind = e switch { { Script: not null } => RequestKind.Call, { Letter: not null } => RequestKind.Letter, _ => RequestKind.Any };
        return new(bill, kind, e.Words, e.Script?.Location ?? e.Letter?.Body, at) { Hearing = e.Hearing, Stage = e.Stage };
    }

    private AlertView With(int id, Func<Alert, Alert> change) => this with { Alerts = [.. Alerts.Select(alert => alert.Id == id ? change(alert) : alert)] };
}

/// <summary>One alert: for which position, what is asked until when, of whom, by whom, and who answered what (by member).</summary>
public sealed record Alert(
    int Id, MotionWords Words, string Ask, DateTimeOffset Due, ImmutableArray<string> To, ImmutableArray<AskedMember> Members, Byline By, DateTimeOffset At,
    ImmutableSortedDictionary<string, AlertResponse> Answers, AlertEnd? End)
{
    public static ImmutableSortedDictionary<string, AlertResponse> NoAnswers { get; } =
        ImmutableSortedDictionary.Create<string, AlertResponse>(StringComparer.Ordinal);

    public required CityRequest Request { get; init; }

    /// <summary>Set where each city is asked for a letter.</summary>
    public RequestedLetter? Letter { get; init; }

    /// <summary>The hearing whose result ended it.</summary>
    public HearingId? EndedAt { get; init; }

    /// <summary>Staff's own subject for its email.</summary>
    public string? Subject { get; init; }

    /// <summary>Set where each is asked to call their own legislators.</summary>
    public CallScript? Script { get; init; }

    public ImmutableArray<CallReport> Reports { get; init; } = [];

    public CallResult? Result { get; init; }

    /// <summary>"By Jun 3, 5:00 p.m.: Call your senator".</summary>
    public static string InWords(DateTimeOffset due, string ask) =>
        FormattableString.Invariant($"By {California.Day(due):MMM d}, {California.Time(due)}: {ask}");

    /// <summary>All that staff can correct, as one text.</summary>
    public static string WordingOf(string? subject, string ask, string? points) => $"{subject}\n{ask}\n{points}".Trim();

    /// <inheritdoc cref="WordingOf"/>
    public string Wording() => WordingOf(Subject, Ask, Script?.Points);

    public ImmutableArray<CallTarget> TargetsOf(MemberId member) => Members.FirstOrDefault(asked => asked.Member == member)?.Calls ?? [];

    public CallReport? ReportOf(MemberId member, LegislatorId legislator) =>
        Reports.FirstOrDefault(report => (report.Member, report.Legislator) == (member, legislator));

    public bool Asks(MemberId member) => Members.Any(asked => asked.Member == member);

    public AlertAnswer? AnswerOf(MemberId member) => ResponseOf(member)?.Done;

    public AlertResponse? ResponseOf(MemberId member) => Answers.GetValueOrDefault(member.Value);

    /// <summary>How each division answers, by its name: how many were asked, and how many did what.</summary>
    public IEnumerable<DivisionAnswers> ByDivision =>
        Members.GroupBy(asked => asked.Division, asked => ResponseOf(asked.Member), StringComparer.Ordinal)
            .OrderBy(responses => responses.Key, StringComparer.Ordinal)
            .Select(responses => DivisionAnswers.Of(responses.Key, [.. responses]));

    /// <summary>As one of those who are asked may see it: themselves alone.</summary>
    internal Alert For(MemberId member) => this with
    {
        Members = Members.RemoveAll(asked => asked.Member != member),
        Answers = Answers.GetValueOrDefault(member.Value) is { } own ? NoAnswers.Add(member.Value, own) : NoAnswers,
        Reports = Reports.RemoveAll(report => report.Member != member),
        Result = Result?.For(TargetsOf(member)),
    };

    internal Alert With(CallReport report) => this with
    {
        Reports = Reports.RemoveAll(other => (other.Member, other.Legislator) == (report.Member, report.Legislator)).Add(report),
        Answers = Answers.SetItem(report.Member.Value, new(AlertAnswer.Called, report.City, report.At) { Own = report.Own }),
    };

    internal Alert With(MemberId member, AlertResponse response) => this with { Answers = Answers.SetItem(member.Value, response) };

    /// <summary>Calls that they reported still answer it, unless it is "Called" that they take back.</summary>
    internal Alert Without(MemberId member)
    {
        if (AnswerOf(member) != AlertAnswer.Called && Reports.LastOrDefault(report => report.Member == member) is { } call)
            return With(call);
        return this with { Answers = Answers.Remove(member.Value), Reports = Reports.RemoveAll(report => report.Member == member) };
    }

    internal Alert Without(MemberId member, AlertEvent.CallTakenBack e) => this with
    {
        Reports = Reports.RemoveAll(report => (report.Member, report.Legislator) == (member, e.Legislator)),
        Answers = e.IsUnanswered ? Answers.Remove(member.Value) : Answers,
    };
}

/// <summary>What a member said that they did. City is theirs at that time, and null for the league's own people.</summary>
public sealed record AlertResponse(AlertAnswer Done, CityId? City, DateTimeOffset At)
{
    /// <inheritdoc cref="AlertEvent.CallReported.Own"/>
    public MotionWords? Own { get; init; }

    /// <summary>Nobody recorded which position it was for, so it counts for none.</summary>
    public bool IsUnclear { get; init; }

    public bool IsForLeague() => Own is null && !IsUnclear;
}

/// <summary>A division's answers to an alert.</summary>
public sealed record DivisionAnswers(string Division, int Asked, ImmutableDictionary<AlertAnswer, int> Done)
{
    /// <summary>How many acted for their city's own position. They are not in <see cref="Done"/>.</summary>
    public int ForOwnPosition { get; init; }

    /// <summary>How many acted for a position that wasn't recorded. They are not in <see cref="Done"/> either.</summary>
    public int Unclear { get; init; }

    public int Answered => Done.Values.Sum() + ForOwnPosition + Unclear;

    /// <param name="responses">One for each who was asked, and null for those who haven't answered.</param>
    internal static DivisionAnswers Of(string division, List<AlertResponse?> responses)
    {
        var given = responses.OfType<AlertResponse>().ToList();
        var done = given.Where(response => response.IsForLeague()).CountBy(response => response.Done).ToImmutableDictionary();
        return new(division, responses.Count, done)
        {
            ForOwnPosition = given.Count(response => response.Own is not null),
            Unclear = given.Count(response => response.IsUnclear),
        };
    }
}

/// <summary>Staff see who answered what; whoever is asked sees the alerts that ask them, and their own answers.</summary>
public sealed class AlertVisibility : IVisibility<AlertView, AlertEvent>
{
    public static AlertView? For(Viewer viewer, AlertView view) =>
        AlertRights.See.Validate(AlertRights.To(viewer.Profile, viewer.Member, view.Alerts)) is not null ? null
        : AlertRights.MayCall(viewer.Profile) ? view
        : view with { Alerts = [.. view.Alerts.Where(alert => alert.Asks(viewer.Member)).Select(alert => alert.For(viewer.Member))] };

    public static Recorded<AlertEvent>? For(Viewer viewer, AlertView view, Recorded<AlertEvent> recorded) =>
        AlertRights.MayCall(viewer.Profile) ? recorded
        : recorded.Event switch
        {
            AlertEvent.Called e when e.Members.Any(asked => asked.Member == viewer.Member) => recorded with { Event = e with { Members = e.Members.RemoveAll(asked => asked.Member != viewer.Member) } },
            var answer when answer.IsAnswer() && recorded.Actor.Member == viewer.Member => recorded,
            AlertEvent.Voted e when view.Find(e.Alert)?.TargetsOf(viewer.Member) is { IsEmpty: false } own => recorded with
            {
                Event = new AlertEvent.Voted(e.Alert, e.Result.For(own), [.. e.Changed.Intersect(own.Select(one => one.Legislator))]),
            },
            AlertEvent.Reworded or AlertEvent.DeadlineSet or AlertEvent.Ended or AlertEvent.Reopened
                when view.Find(recorded.Event.AlertNumber())?.Asks(viewer.Member) == true => recorded,
            _ => null,
        };
}
