using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;
using System.Threading.Channels;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Api;

/// <summary>
/// How a meeting's vote stands, as /hubs/live sends it to who follows the tally: the open vote, or the last one that was closed. Counts are absent where the body's
/// rule does not show them yet. Version: of the meeting, with all up to it counted; 0 where the counts are absent.
/// </summary>
public sealed record TallyMessage(
    string Type,
    long Version = 0,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? Vote = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? State = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? Present = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? Yes = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? No = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? Abstain = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Sentence = null)
{
    /// <summary>The type of a tally; the others are those of <see cref="TopicMessage"/>.</summary>
    public const string TallyType = "tally";

    /// <summary>In State: ballots are cast.</summary>
    public const string Open = "open";
}

/// <summary>
/// The tally of a meeting for programs: not each ballot, but how it stands, some times a second and at the end. What each may see is the meeting's own visibility rule; what
/// it comes to is worked out once a view, for all who share it.
/// </summary>
internal static class Tallies
{
    /// <summary>A person reads no faster, and five hundred programs are told so often without keeping the ballots waiting.</summary>
    public static readonly TimeSpan Every = TimeSpan.FromMilliseconds(100);

    private static readonly Memo<MeetingView, TallyMessage> Known = new();

    public static async IAsyncEnumerable<TallyMessage> Follow(LiveTopics topics, MeetingId meeting, MemberId member, [EnumeratorCancellation] CancellationToken cancel)
    {
        var news = Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });
        await using var watch = await topics.Open(meeting, member, Step, announcePresence: false, cancel);
        if (!await watch.TryCatchUp(cancel))
        {
            yield return Stopped;
            yield break;
        }

        for (TallyMessage? told = null; ; await news.Reader.ReadAsync(cancel))
        {
            if (watch.State is LiveState.Broken || watch.View is null)
            {
                yield return watch.State is LiveState.Live ? new TallyMessage(TopicMessage.NoneType) : Stopped;
                yield break;
            }

            var now = Known.Get(watch.View, Of);
            if (now == told)
                continue;
            yield return told = now;
            await Task.Delay(Every, topics.Clock, cancel);
        }

        Task Step(Action take)
        {
            take();
            news.Writer.TryWrite(true);
            return Task.CompletedTask;
        }
    }

    private static TallyMessage Stopped { get; } = new(TopicMessage.StoppedType, Sentence: "This can't be followed at the moment. Try again in a minute.");

    private static TallyMessage Of(MeetingView view)
    {
        // The version of a hidden vote would count its ballots.
        var told = new TallyMessage(TallyMessage.TallyType, view.IsTallyHidden ? 0 : view.Version);
        return view.Session switch
        {
            { Vote: { } vote } session =>
                Counted(told with { Vote = vote.Vote, State = TallyMessage.Open, Present = session.Attending }, view, vote),
            { Results: [.., var last] } => told with
            {
                Vote = last.Vote.Vote,
                State = last.Voided is not null ? "voided" : last.Why!.Outcome.ToString(),
                Present = last.Why?.QuorumPresent - last.Why?.LeftBeforeClose,
                Yes = ResultWords.ScoreOf(last)?.Yes,
                No = ResultWords.ScoreOf(last)?.No,
                Abstain = ResultWords.ScoreOf(last)?.Abstain,
            },
            _ => told,
        };
    }

    private static TallyMessage Counted(TallyMessage message, MeetingView view, BallotBox vote)
    {
        if (view.IsTallyHidden || vote.Method == VoteMethod.Voice)
            return message;
        if (vote.Method == VoteMethod.HandCount)
            return message with { Yes = vote.Hands?.Yes, No = vote.Hands?.No, Abstain = vote.Hands?.Abstain };
        if (vote.Method == VoteMethod.UnanimousConsent)
            return message with { Yes = 0, No = 0, Abstain = 0 };
        var score = SharedTally.Of(view).Score;
        return message with { Yes = score.Yes, No = score.No, Abstain = score.Abstain };
    }
}
