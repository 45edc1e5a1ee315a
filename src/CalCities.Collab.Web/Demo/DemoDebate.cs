using CalCities.Collab.Meetings;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using static CalCities.Collab.Demo.ThreadScript;
using static CalCities.Collab.Threads.ThreadCommand;

namespace CalCities.Collab.Demo;

/// <summary>How the demonstration's debates go on toward a decision.</summary>
internal static class DemoDebate
{
    /// <summary>The meeting whose agenda is posted once the motion on landlines has reached it.</summary>
    public static readonly MeetingId Meeting = new("tcpw-next");

    private const string Conditions = "the state names the map and the measure for an overburdened community, "
        + "the hearing is held within 180 days, and the applicant pays for the hearing";

    private const string WithNotices = Conditions + " and its notices";

    /// <summary>Follows the thread's first eleven posts. Its motion is left for a visitor to send to the agenda.</summary>
    public static ThreadScript OnLandfills(ThreadScript script) => script
        .Posts("eq-member-01", Stance.For, "People learn of a landfill when the trucks arrive. One evening’s hearing is not much to ask.")
        .Posts("eq-member-18", Stance.For, "I support it as written. The notice should go out in the languages that the neighbors speak.")
        .Posts("eq-member-13", Stance.Against, "A site already takes years of review. One more finding is one more thing to sue over.")
        .Posts("eq-member-29", Stance.Against, "If no new site can open, the trash goes over the county line, and so does the burden.")
        .Replies(10, "staff", Stance.None, "As we read the bill, the permit can’t be issued without the finding.")
        .Does("eq-member-10", new MarkAnswer(PostOf(10), PostOf(16)))
        .Posts("eq-member-19", Stance.Question, "Does it cover adding a cell to a landfill that is already open?")
        .Posts("eq-member-20", Stance.IfAmended, "Give the agency a deadline for the hearing. Then delay is no reason to oppose.")
        .Replies(18, "eq-member-30", Stance.IfAmended, "With a deadline, I would move from against to support if amended.")
        .Posts("eq-member-05", Stance.Question, "What happens to applications that were filed before the bill takes effect?")
        .Posts("eq-member-31", Stance.IfAmended, "The measure, the deadline and the fee. I would like to see that as a motion.")
        .Agrees(3, "eq-member-01", "eq-member-02", "eq-member-13", "eq-member-14", "eq-member-17")
        .Agrees(17, "eq-member-13", "eq-member-29", "eq-member-30")
        .Agrees(18, "eq-member-07", "eq-member-11", "eq-member-30", "eq-member-31")
        .Does("eq-chair", new Summarize(
            "Most of us want neighbors heard before a permit is issued. The sticking point is the finding, because the bill "
            + "doesn’t say how to measure a community’s burden (#3). Those against fear delay and longer hauls (#6), "
            + "which a deadline may answer (#18).",
            Replaces: 0, Covers: 21))
        .Does("eq-member-07", new Propose(PostOf(3), IfAmended(Conditions)))
        .Does("eq-member-25", new SuggestChange(1, 1, IfAmended(WithNotices), "Mailing costs more than the room."))
        .Does("eq-member-07", new AcceptChange(1, 1, 1))
        .Does("eq-member-20", new SuggestChange(
            1, 2, IfAmended(WithNotices.Replace("180", "90", StringComparison.Ordinal)), "Half a year is a whole building season."))
        .Then(Sounds(Support.Can, "eq-vice-chair", "eq-member-01", "eq-member-07", "eq-member-11", "eq-member-17", "eq-member-31"))
        .Then(Sounds(Support.OnlyWithChange, "eq-member-20", "eq-member-30"))
        .Then(Sounds(Support.Cannot, "eq-member-13"))
        .Does("eq-vice-chair",
            new OpenPoll("How long may an agency take to hold the hearing?", PollKind.OneChoice, ["90 days", "180 days"]))
        .Does("eq-member-20", new AnswerPoll(1, [0]))
        .Does("eq-member-30", new AnswerPoll(1, [0]))
        .Does("eq-member-25", new AnswerPoll(1, [1]))
        .Posts("eq-member-17", Stance.None, "The proposed motion says what we have been saying. I can support it with either deadline.");

    /// <summary>Its motion is on the committee's next agenda, with a brief.</summary>
    public static ThreadScript OnLandlines(ThreadScript script) => script
        .Does("tcpw-vice-chair", new Propose(PostOf(6), new(Position.OpposeUnlessAmended,
            "cities may contest the map, backup power lasts as long as the old line’s, and carriers pay to change public alarm lines", "")))
        .Does("tcpw-chair", new ThreadCommand.SendToAgenda(1, 1, "AB 2443: carriers of last resort",
            "Rural members rely on copper lines when the power is out. Urban members could accept a change where networks overlap. "
            + "The three conditions of the motion drew the most agreement. This was a discussion, not a vote.",
            [PostOf(2), PostOf(3), PostOf(6)]));

    private static MotionWords IfAmended(string conditions) => new(Position.SupportIfAmended, conditions, "");

    private static Func<ThreadScript, ThreadScript> Sounds(Support answer, params string[] members) =>
        script => members.Aggregate(script, (so, member) => so.Does(member, new Sound(1, 2, answer)));
}
