using System.ComponentModel;
using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Preparing.Debates;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Api.V1;

/// <summary>Meetings for programs, to read: through the same visibility rule as their pages. There is no command here: a ballot, a motion, a ruling are a person's act in a session.</summary>
internal static class MeetingsApi
{
    public static void MapMeetingsOfApi(this RouteGroupBuilder v1)
    {
        v1.MapGet("/meetings", List).Produces<PageAnswer<MeetingRowAnswer>>().ProducesProblem(StatusCodes.Status400BadRequest)
            .WithTags("Meetings").WithSummary("Meetings").WithDescription(
                "Those under way first, then those to come, then the past ones, the last first; narrow them to a group by its id.");
        v1.MapGet("/meetings/{id}", One).Produces<MeetingAnswer>().Produces(StatusCodes.Status304NotModified).ProducesProblem(StatusCodes.Status404NotFound).WithTags("Meetings")
            .WithSummary("A meeting").WithDescription("Its agenda, roll and what is pending, with an ETag.");
        v1.MapGet("/meetings/{id}/votes", Votes).Produces<PageAnswer<MeetingVoteAnswer>>().Produces(StatusCodes.Status304NotModified).ProducesProblem(StatusCodes.Status404NotFound).WithTags("Meetings")
            .WithSummary("A meeting's votes").WithDescription("In the order in which they were put, the open one last. How an open roll call stands is told when the body's rule lets you see it. All on one page.");
    }

    private static async Task<IResult> List(
        HttpContext http, MeetingQueries meetings, string? group, string? cursor,
        [Description("How many at most: 1 to 100. Without it, all are on one page.")] int? limit)
    {
        if ((limit is null ? int.MaxValue - 1 : ApiHosting.LimitOf(limit)) is not { } size)
            return ApiProblem.Of(ApiRefusals.BadLimit, StatusCodes.Status400BadRequest);
        if (!ThreadsApi.TryPlace(cursor, out var place) || place > int.MaxValue)
            return ApiProblem.Of(ApiRefusals.BadCursor, StatusCodes.Status400BadRequest);
        var skip = (int)(place ?? 0);
        var reader = AskingProgram.ViewerOf(http).Profile;
        var rows = (await meetings.Page(reader, group is null ? null : new GroupId(group), skip, size + 1, http.RequestAborted)).Rows;
        return TypedResults.Ok(new PageAnswer<MeetingRowAnswer>(
            [
                .. rows.Take(size).Select(row => new MeetingRowAnswer(row.Meeting.Value, row.Title, row.Group.Value, row.GroupName,
                    row.IsSpecial, row.Starts, row.Place, row.Stage.ToString(), row.Revision, row.InTime)),
            ],
            rows.Length > size ? (skip + size).ToString(CultureInfo.InvariantCulture) : null));
    }

    private static async Task<IResult> One(HttpContext http, LiveTopics topics, DebateQueries queries, string id)
    {
        var (meeting, profile) = (new MeetingId(id), AskingProgram.ViewerOf(http).Profile);
        var debates = (await AgendaDebates.ReadForMembers(topics, queries, meeting, http.RequestAborted)).For(profile);
        return await Versioned.Answer(
            http, topics, meeting, Answer, static view => view.IsTallyHidden, beside: Fingerprint(debates));

        IResult Answer(MeetingView view, long version) => view.Plan is not { } plan ? Versioned.NotFound : TypedResults.Ok(
            new MeetingAnswer(
                view.Meeting.Value, version, plan.Title, plan.Group.Value, plan.GroupName, plan.IsSpecial, plan.Starts,
                StageOf(view).ToString(), plan.Revision, plan.InTime, [.. plan.Items.Select(item => Of(view, item, debates, profile))],
                view.Session is { } session ? Of(session) : null, [.. (view.Session?.Business.Motions ?? []).Select(Of)],
                ActionMinutes.StateOf(view)));
    }

    /// <summary>The ETag changes when a brief does, and not with the posts of a thread that the reader may not know of.</summary>
    private static long Fingerprint(AgendaDebates debates) => BitConverter.ToInt64(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(
        new
        {
            Debates = debates.All.Select(debate => new { debate.Address, debate.Words, debate.Brief?.Text, debate.IsOfCommittee }),
            Reports = debates.Reports.Select(CommitteeReportAnswer.Of),
        })));

    private static AgendaItemAnswer Of(MeetingView view, AgendaItem item, AgendaDebates debates, Profile profile)
    {
        var recommends = item.Text.Recommends?.InWords();
        return new(item.Item, item.Text.Kind.ToString(), item.Text.Title, item.Text.Bill?.Value, item.BillNumber,
            item.IsWrittenByStaff() ? recommends : null, item.IsWrittenByStaff() ? null : recommends, view.Plan!.Posted.Contains(item.Item),
            view.Session?.Item == item.Item, view.Session?.Business.IsFinished(item.Item) == true,
            [
                .. item.Text.Motions().Select(motion => Debated(view.Plan.Group, motion.Words, debates.Of(motion))),
                .. debates.OfCommittees(item).Select(debate => Debated(debate.Group, debate.Words, debate)),
            ],
            ItemFileAnswer.Of(view.Meeting, item.Text.AllFiles()), [.. debates.ReportsOn(item).Select(CommitteeReportAnswer.Of)],
            item.Text.Description, item.Text.Presenter, item.Text.Time);

        ItemDebateAnswer Debated(GroupId group, MotionWords words, AgendaDebate? debate)
        {
            var readable = debate?.MayBeReadBy(profile) == true ? debate : null;
            return new(group.Value, words.InWords(), readable?.Thread.Value, readable?.Proposal, debate?.Brief?.Text);
        }
    }

    private static RollAnswer Of(Session session) =>
        new(session.Roll.Seats.Count, session.Roll.Vacancies, session.Attending, session.QuorumNeeded, session.HasQuorum);

    private static Task<IResult> Votes(HttpContext http, LiveTopics topics, string id) =>
        Versioned.Answer(http, topics, new MeetingId(id),
            (view, _) => view.Plan is null ? Versioned.NotFound : TypedResults.Ok(new PageAnswer<MeetingVoteAnswer>(
            [
                .. (view.Session?.Results ?? []).Select(done => new MeetingVoteAnswer(done.Vote.Vote, done.Voided is null ? "Closed" : "Void", done.Motion.Item, Of(done.Motion), done.Vote.Method.ToString(),
                    done.Vote.TakenOnPaper, done.Why?.Outcome.ToString(), done.Voided, [.. done.Why?.Sentences ?? []], done.IsReconsidered,
                    [.. done.Apart.Select(apart => new ItemApartAnswer(apart.Item, apart.Why.Outcome.ToString(), [.. apart.Why.Sentences]))], view.Hidden.Contains(done.Vote.Vote), Ballots(view, done.Vote))),
                .. view.Session is { Vote: { } open, Top: { } motion } ? [new MeetingVoteAnswer(open.Vote, "Open", motion.Item, Of(motion), open.Method.ToString(), open.TakenOnPaper, null, null, [], false, [], view.IsTallyHidden, Ballots(view, open))]
                    : Array.Empty<MeetingVoteAnswer>(),
            ], null)), static view => view.IsTallyHidden);

    private static MotionAnswer Of(StatedMotion motion) => new(motion.Motion, motion.Kind.ToString(), MotionText.Of(motion.Words), motion.Mover.Value, motion.Second?.Value);

    private static MeetingBallotAnswer[] Ballots(MeetingView view, BallotBox vote) =>
    [
        .. from cast in vote.Ballots
           let seat = new MemberId(cast.Key)
           let ballot = view.BallotOf(vote.Vote, seat)
           select new MeetingBallotAnswer(seat.Value, ballot?.Name ?? seat.Value, cast.Value.ToString(), ballot?.Receipt ?? "",
               ballot?.IsEntered == true, ballot?.IsOnPaper == true, ballot?.IsRecusedSince == true, ballot?.HadNoTie == true,
               ballot?.CorrectedFrom?.ToString()),
    ];

    private static MeetingStage StageOf(MeetingView view) => view.State switch
    {
        Meeting.Adjourned => MeetingStage.Adjourned,
        Meeting.Cancelled => MeetingStage.Cancelled,
        Meeting.Sitting m => m.Session.Phase switch { Phase.InSession => MeetingStage.InSession, Phase.InRecess => MeetingStage.InRecess, _ => MeetingStage.RollOpen },
        _ => MeetingStage.Planned,
    };
}
