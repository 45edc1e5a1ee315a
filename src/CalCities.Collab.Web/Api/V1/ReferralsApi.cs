using System.ComponentModel;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Live;
using CalCities.Collab.Positions;
using CalCities.Collab.Referrals;

namespace CalCities.Collab.Api.V1;

/// <summary>What groups say of a bill, for programs to read. Members' comments to a committee are left out.</summary>
internal static class ReferralsApi
{
    public static void MapReferralsOfApi(this RouteGroupBuilder v1) =>
        v1.MapGet("/bills/{id}/views", One).ProducesVersioned<GroupViewsAnswer>().WithTags("Bills").WithSummary("What our groups say")
            .WithDescription("Where the bill is referred, who is asked, and the groups' views, which are advice and not the league's "
                + "position. The ETag also changes with the bill.");

    private static async Task<IResult> One(HttpContext http, LiveTopics topics, string id)
    {
        var measure = new BillId(id);
        var bill = await topics.Read(measure, AskingProgram.ViewerOf(http), http.RequestAborted);
        if (bill.View is not { Number: not null } known)
            return Versioned.NotFound;
        return await Versioned.Answer(
            http, topics, ReferralId.Of(measure), Answer, beside: bill.Version);

        IResult Answer(ReferralView view, long version) => TypedResults.Ok(new GroupViewsAnswer(
            id, version, view.Number, [.. view.Committees.Select(one => new ReferredToAnswer(one.Committee.Value, one.Name, one.At))],
            [.. view.Requests.Select(one => new ViewRequestAnswer(one.Group.Value, one.Name, one.Due))],
            [.. view.Views.Select(sent => Shown(sent, known))]));
    }

    private static GroupViewAnswer Shown(SentView sent, BillView bill) => new(
        sent.Group.Value, sent.Name, sent.Stance.ToString(), sent.Reasons,
        sent.AdoptedBy is { } motion ? new(motion.Vote.Meeting.Value, motion.Vote.Vote, motion.Day, motion.Text) : null,
        sent.Print, FreshnessOf.Print(sent.Print, bill.Prints, sent.At).ToString(), sent.By.DisplayName, sent.At,
        [.. sent.Answers.Select(answer => new ChairsReplyAnswer(answer.Committee.Value, answer.Text, answer.By.DisplayName, answer.At))]);
}

/// <summary>A bill's referrals, requests and views; its id is the bill's.</summary>
public sealed record GroupViewsAnswer(
    string Id, long Version, string Number, IReadOnlyList<ReferredToAnswer> ReferredTo, IReadOnlyList<ViewRequestAnswer> Asked,
    IReadOnlyList<GroupViewAnswer> Views);

/// <summary>A policy committee that has the bill.</summary>
public sealed record ReferredToAnswer(string Committee, string Name, DateTimeOffset At);

/// <summary>A group that staff asked for its view, whether or not it has sent one.</summary>
public sealed record ViewRequestAnswer(string Group, string Name, DateOnly Due);

/// <summary>A group's advice on a version of the bill.</summary>
public sealed record GroupViewAnswer(
    string Group, string Name, [property: Description("\"For\", \"IfAmended\" or \"Against\".")] string Stance, string Reasons,
    [property: Description("The motion that adopted it, while that vote stands; otherwise null.")] MotionOfViewAnswer? Motion,
    string Print, [property: Description("As in a position: \"Fresh\", \"Stale\" or \"Replaced\".")] string Freshness, string By,
    DateTimeOffset At, IReadOnlyList<ChairsReplyAnswer> Answers);

/// <summary>A vote of the group's own meeting, and the words that it adopted.</summary>
public sealed record MotionOfViewAnswer(string Meeting, int Vote, DateOnly Day, string Text);

/// <summary>What a committee's chair answered.</summary>
public sealed record ChairsReplyAnswer(string Committee, string Text, string By, DateTimeOffset At);
