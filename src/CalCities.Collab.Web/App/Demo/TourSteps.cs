using CalCities.Collab.BillNumbers;
using CalCities.Collab.Hearings;
using CalCities.Collab.Meetings;
using CalCities.Collab.Positions;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Demo;

/// <summary>The next step of a tour, from what has happened since it began and the address that the visitor is at.</summary>
internal sealed class TourSteps(TourTaken taken, MemberId me, string here)
{
    public const string ReviewPage = "/admin/review";

    /// <summary>The bill on which the staff tour takes a position.</summary>
    public static readonly BillId Advised = new("202520260AB1018");

    /// <summary>Every tour but the one that only watches a hearing.</summary>
    private const int Steps = 4;

    private static readonly (string, string) MoreToTry = (DemoFront.Path, "More to try");

    private static readonly TourStep Adjourned = new("Tour", "The meeting ended without your vote.", null) { StartsOver = true };

    private static readonly TourStep NoActors = Done("This demonstration has no live meeting.");

    public static TourStep OfHearing { get; } = new("Tour", "Hearings are reported vote by vote.", MoreToTry);

    public TourStep OfStory(ThreadView? debate, MeetingView? meeting, PositionView? position, HearingView? hearing)
    {
        var vote = Story.Vote(position) is { } last && last.At > taken.Since ? last : null;
        if (vote is not null || HasFailed(meeting))
            return AfterTheVote(vote, position, hearing?.Find(Story.Bill));
        if (meeting is { IsSitting: false })
            return HasVoted(meeting) ? Step(2, "Your vote is in. The result is on its way.") : Adjourned;
        if (!IsAt(taken.MeetingPage) && !HasVoted(meeting) && debate?.Posts.Any(post => post.Author == me && post.At > taken.Since) != true)
            return Step(1, "Read what others say, then post your own view.", Story.DebatePage, "Debate");
        if (meeting is null)
            return NoActors;
        if (HasVoted(meeting))
            return Step(2, "Your vote is in. Watch the count.", taken.MeetingPage, "Watch");
        var words = IsAt(taken.MeetingPage) ? "This motion came from your debate. Vote on it." : "The committee is meeting on it.";
        return Step(2, words, taken.MeetingPage, "Go in");
    }

    public TourStep OfVote(MeetingView? meeting)
    {
        if (meeting is null)
            return NoActors;
        if (HasVoted(meeting))
            return Done("Your vote is recorded.");
        return meeting.IsSitting ? new("Tour", "Your committee is voting. Cast your vote.", LinkTo(taken.MeetingPage, "Vote")) : Adjourned;
    }

    public TourStep OfChair(MeetingView? meeting)
    {
        if (meeting?.Session is not { } session)
            return NoActors;
        var minutes = $"{taken.MeetingPage}/record";
        if (session.Results.Any(done => done.Stands && done.Vote.Opened > taken.Since))
            return Done("That vote is in the minutes already.") with { Link = LinkTo(minutes, "Minutes") ?? MoreToTry };
        if (!meeting.IsSitting)
            return Adjourned;
        var (number, words) = session.Vote switch
        {
            null when session.Top is null || session.Phase != Phase.InSession => (1, "You preside. Follow the bar at the bottom."),
            null => (1, "You preside. Press “Open the roll call”."),
            { Method: not VoteMethod.RollCall } => (4, "Finish the vote in the bar at the bottom."),
            var vote when !vote.HasAnswered(me) => (2, "Members are voting. Cast your own vote."),
            _ when !meeting.Awaited.IsEmpty => (3, "Wait for the others, or record them as not voting."),
            _ => (4, "Everyone has answered. Press “Close the vote”."),
        };
        return Step(number, words, taken.MeetingPage, "Chair");
    }

    /// <param name="planned">The upcoming meetings that bills can be put on.</param>
    public TourStep OfStaff(IEnumerable<MeetingView> planned, PositionView? position)
    {
        if (position?.InForce?.At > taken.Since)
            return Done("The public now sees your position.") with { Link = LinkTo("/positions?q=AB+1018", "See it") ?? MoreToTry };
        var chosen = planned.Where(one => one.Plan?.Absences.AskedForStancesAt > taken.Since)
            .MaxBy(one => one.Plan!.Absences.AskedForStancesAt);
        if (chosen is null && IsAt("/admin/agenda"))
            return Step(2, "Check the meeting, then press “Put on the agenda”.");
        if (chosen is null)
            return Step(1, "Select a bill or two, then press “Put on the agenda”.", ReviewPage, "Review");
        if (chosen.Plan is { Revision: 0 } or { IsChanged: true })
        {
            var page = $"/meetings/{chosen.Meeting}";
            return Step(3, IsAt(page) ? "Post the agenda, under “Prepare the meeting”." : "Next, post the agenda.") with
            {
                Link = ($"{page}#keeping", "Go there"),
            };
        }

        var form = $"/bills/{Advised}?tab=positions&do=advise&under=policy";
        return here == form
            ? Step(4, "Cite the policy below, then press “Take the position”.")
            : Step(4, "Now take a position on AB 1018.") with { Link = (form, "Open it") };
    }

    private TourStep AfterTheVote(PositionEntry? vote, PositionView? position, BillHeard? heard)
    {
        if (taken.Hearing is null)
            return NoActors;
        var page = $"/hearings/{taken.Hearing}";
        if (heard is { IsDone: true } && (heard.Last!.At > taken.Since || IsAt(page)))
            return Done("Your legislator has voted.");
        // A hearing's page has no circuit, so the guide can't change there.
        if (IsAt(page))
            return Done("Your legislator’s vote comes in here.");
        if (vote is not { Standing: ResolutionStatus.Adopted })
            return Step(4, "The motion failed. Now the bill’s hearing.", page, "Watch");
        if (IsAt(Story.BillPage) || position!.InForce?.At > vote.At)
            return Step(4, "Staff act on your vote. Now the bill’s hearing.", page, "Watch");
        return Step(3, "The motion carried.", Story.BillPage, "See the bill");
    }

    /// <summary>The vote that was open when the tour began counts too.</summary>
    private bool HasVoted(MeetingView? meeting)
    {
        if (meeting?.Session is not { } session)
            return false;
        BallotBox[] votes = [.. session.Results.Select(done => done.Vote).Append(session.Vote).OfType<BallotBox>()];
        var first = taken.Tour == Tour.Vote ? votes.LastOrDefault(vote => vote.Opened <= taken.Since)?.Opened : null;
        return votes.Any(vote => vote.Opened >= (first ?? taken.Since) && vote.Ballots.ContainsKey(me.Value));
    }

    private bool HasFailed(MeetingView? meeting) =>
        meeting?.Session?.Results.Any(done => done is { Stands: true, IsAdopted: false } && done.Vote.Opened > taken.Since) == true;

    private static TourStep Done(string words) => new("Tour done", words, MoreToTry);

    private static TourStep Step(int number, string words) => new(FormattableString.Invariant($"Step {number} of {Steps}"), words, null);

    private TourStep Step(int number, string words, string page, string link) => Step(number, words) with { Link = LinkTo(page, link) };

    private (string, string)? LinkTo(string page, string name) => IsAt(page) ? null : (page, name);

    private bool IsAt(string page) => page.Split('?')[0] == here.Split('?')[0];
}
