using CalCities.Collab.BillNumbers;
using CalCities.Collab.Hearings;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Positions;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using static System.FormattableString;

namespace CalCities.Collab.Demo;

/// <summary>The next step of a tour, from what has happened since it began and the address that the visitor is at.</summary>
/// <param name="reached">The furthest step that she was shown. Only a chair's steps go back, when she undoes one.</param>
internal sealed class TourSteps(TourTaken taken, MemberId me, string here, TourStep? reached)
{
    public const string ReviewPage = "/admin/review";

    /// <summary>The bill on which the staff tour takes a position.</summary>
    public static readonly BillId Advised = new("202520260AB1018");

    /// <summary>The longer tours have four steps. The story has a fifth, at the hearing.</summary>
    private const int Steps = 4, LastStep = 5;

    private const string BackToMeeting = "Back to the meeting";

    private int Furthest => reached?.Number ?? 0;

    private string YouAre => $"You are {Cast.PersonaOf(new(taken.Tour.Persona)).DisplayName}";

    private TourStep Adjourned => UnlessDone(new(Furthest, "Tour", "The meeting ended without your vote.") { StartsOver = true });

    private static TourStep NoActors => Done("This demonstration has no live meeting.");

    public TourStep OfHearing() => new(0, "Tour", $"{YouAre}. Hearings are reported vote by vote.");

    public TourStep OfStory(ThreadView? debate, MeetingView? meeting, PositionView? position, HearingView? hearing)
    {
        var vote = Story.Vote(position) is { } last && last.At > taken.Since ? last : null;
        if (vote is not null || HasFailed(meeting) || Furthest >= LastStep)
            return AfterTheVote(vote, position, hearing?.Find(Story.Bill));
        if (meeting is { IsSitting: false } && !HasVoted(meeting))
            return Adjourned;
        if (TimeToChange(meeting) is { } warning)
            return Step(2, warning, taken.MeetingPage, BackToMeeting);
        if (HasVoted(meeting))
            return Step(2, "Your vote is in. The result is on its way.");
        var hasPosted = debate?.Posts.Any(post => post.Author == me && post.At > taken.Since) == true;
        if (Furthest < 2 && !IsAt(taken.MeetingPage) && !hasPosted)
            return Step(1, $"{YouAre}. Read the debate, then post your view.", Story.DebatePage, "Open the debate");
        if (meeting is null)
            return NoActors;
        var words = IsAt(taken.MeetingPage) ? "This motion came from your debate. Vote on it." : "Your committee is about to vote on it.";
        return Step(2, words, taken.MeetingPage, "Go to the meeting");
    }

    public TourStep OfVote(MeetingView? meeting)
    {
        if (meeting is null)
            return NoActors;
        if (Furthest < TourStep.End && TimeToChange(meeting) is { } warning)
            return new(0, "Tour", warning) { Link = LinkTo(taken.MeetingPage, BackToMeeting) };
        if (Furthest == TourStep.End || HasVoted(meeting))
            return Done("Your vote is recorded.");
        if (!meeting.IsSitting)
            return Adjourned;
        return new(0, "Tour", $"{YouAre}. Your committee is voting. Cast your vote.") { Link = LinkTo(taken.MeetingPage, BackToMeeting) };
    }

    public TourStep OfChair(MeetingView? meeting)
    {
        if (meeting?.Session is not { } session)
            return NoActors;
        if (session.Results.Any(done => done.Stands && done.Vote.Opened > taken.Since))
            return Done("That vote is in the minutes already.") with { Link = LinkTo($"{taken.MeetingPage}/record", "See the minutes") };
        if (!meeting.IsSitting)
            return Adjourned;
        var presides = $"{YouAre}. As vice chair, you preside today.";
        var (number, words) = session.Vote switch
        {
            null when session.Top is null || session.Phase != Phase.InSession => (1, $"{presides} Follow the bar at the bottom."),
            null => (1, $"{presides} Press “Open the roll call”."),
            { Method: not VoteMethod.RollCall } => (4, "Finish the vote in the bar at the bottom."),
            var vote when !vote.HasAnswered(me) => (2, "Members are voting. Cast your own vote."),
            _ when !meeting.Awaited.IsEmpty => (3, "Wait for the others, or record them as not voting."),
            _ => (4, "Everyone has answered. Press “Close the vote”."),
        };
        return Step(number, IsAt(taken.MeetingPage) ? words : "Your meeting is waiting for you.", taken.MeetingPage, BackToMeeting);
    }

    /// <param name="planned">The upcoming meetings that bills can be put on.</param>
    public TourStep OfStaff(IEnumerable<MeetingView> planned, PositionView? position)
    {
        if (position?.InForce?.At > taken.Since)
            return Done("The public now sees your position.") with { Link = LinkTo("/positions?q=AB+1018", "See it") };
        if (Furthest >= Steps)
            return TakePosition(position);
        var chosen = planned.Where(one => one.Plan?.Absences.AskedForStancesAt > taken.Since)
            .MaxBy(one => one.Plan!.Absences.AskedForStancesAt);
        if (chosen is null)
            return PutOnAgenda();
        if (chosen.Plan is { Revision: 0 } or { IsChanged: true })
        {
            var page = $"/meetings/{chosen.Meeting}";
            var words = IsAt(page) ? "Post the agenda, under “Prepare the meeting”." : "Next, post the agenda.";
            return Step(3, words, ($"{page}#keeping", "Go there"));
        }

        if (chosen.Plan!.Postings.Any(posted => posted.At > taken.Since))
            return TakePosition(position);
        return Step(2, "That agenda is unchanged. Put another bill on an agenda.", ReviewPage, "Review bills");
    }

    private TourStep PutOnAgenda()
    {
        if (IsAt("/admin/agenda") && here.Contains("bills=", StringComparison.Ordinal))
            return Step(2, "Check the meeting, then press “Put on the agenda”.") with { Form = here };
        if (reached?.Form is { } form)
            return Step(2, "Your bills aren’t on an agenda yet.", form, "Back to the form") with { Form = form };
        return Step(1, "You are league staff. Select a bill or two, then press “Put on the agenda”.", ReviewPage, "Review bills");
    }

    /// <summary>After an earlier tour, the bill has a position already.</summary>
    private TourStep TakePosition(PositionView? position)
    {
        var form = $"/bills/{Advised}?tab=positions&do=advise&under=policy";
        var isChange = position?.InForce is not null;
        if (here != form)
            return Step(4, isChange ? "AB 1018 has a position. Now change it." : "Now take a position on AB 1018.", (form, "Open it"));
        return Step(4, $"Choose {(isChange ? "another" : "a")} position. Then scroll down the form to cite a policy and take it.");
    }

    private TourStep AfterTheVote(PositionEntry? vote, PositionView? position, BillHeard? heard)
    {
        if (taken.Hearing is null)
            return NoActors;
        var page = $"/hearings/{taken.Hearing}";
        var hasArrived = IsAt(page) || Furthest >= LastStep;
        if (heard is { HasReportedResult: true } && (heard.LastReport!.At > taken.Since || hasArrived))
            return Done("Your legislator has voted.");
        var watch = LinkTo(page, "Watch the hearing");
        if (hasArrived)
        {
            const string Words = "Watch the hearing’s roll call. The tour ends with your legislator’s vote.";
            return UnlessDone(new(LastStep, "Last step", Words) { Link = watch, IsWaiting = watch is null });
        }

        if (vote is not { Standing: ResolutionStatus.Adopted })
            return Step(4, "The motion failed, so the committee recommends nothing.", watch);
        if (!IsAt(Story.BillPage) && Furthest < Steps)
            return Step(3, "The motion carried. It is now the committee’s recommendation.", Story.BillPage, "See the bill");
        return position!.InForce?.Words == vote.Words
            ? Step(4, "The motion carried. Existing policy covers it, so staff made it the league’s position.", watch)
            : Step(4, "The motion carried. It is now the committee’s recommendation.", watch);
    }

    /// <summary>Null unless she has voted in the vote that is open.</summary>
    private string? TimeToChange(MeetingView? meeting) =>
        meeting?.Session?.Vote is { } vote && vote.Ballots.TryGetValue(me.Value, out var choice)
            ? $"Your vote is {MeetingWords.Of(choice)}. You can change it until the vote closes, which will be soon."
            : null;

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

    private static TourStep Done(string words) => new(TourStep.End, "Tour done", words);

    private TourStep UnlessDone(TourStep step) => Furthest == TourStep.End ? Done("Look around, or take another tour.") : step;

    private TourStep Step(int number, string words, (string, string)? link = null)
    {
        var shown = taken.Tour == Tour.Chair ? number : Math.Max(number, Furthest);
        var count = taken.Tour == Tour.Story ? LastStep : Steps;
        return UnlessDone(new(shown, Invariant($"Step {shown} of {count}"), words) { Link = link });
    }

    private TourStep Step(int number, string words, string page, string link) => Step(number, words, LinkTo(page, link));

    private (string, string)? LinkTo(string page, string name) => IsAt(page) ? null : (page, name);

    private bool IsAt(string page) => page.Split('?')[0] == here.Split('?')[0];
}
