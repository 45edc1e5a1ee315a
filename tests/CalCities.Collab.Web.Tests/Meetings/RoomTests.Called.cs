using Bunit;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.Alerts;
using CalCities.Collab.Meetings.Floor.Watching;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>Who is called to a vote, and what the wall shows of it afterward.</summary>
public sealed partial class RoomTests
{
    [Fact]
    public void A_member_is_called_to_an_open_vote_until_their_seat_has_voted()
    {
        var open = VoteOpen(TallyPolicy.AfterClose);
        var voted = Do(open, Ana, new MeetingCommand.Cast(1, Ana.Member, Choice.No, 1));
        var away = Do(open, Ana, new MeetingCommand.StepOut(Ana.Member));
        var consent = Do(Debated(TallyPolicy.Live), Chair, new MeetingCommand.OpenVote(1, VoteMethod.UnanimousConsent));

        Assert.Equal(
            [null, "Vote now", null, "Vote now", "A vote is open", null, "A vote is open", null],
            new[]
            {
                RoomOf(Debated(TallyPolicy.Live), Ana), RoomOf(open, Ana), RoomOf(voted, Ana), RoomOf(voted, Ben), RoomOf(away, Ana),
                RoomOf(Do(voted, Ana, new MeetingCommand.StepOut(Ana.Member)), Ana), RoomOf(consent, Ana), RoomOf(open, Clerk),
            }.Select(MemberCall.For),
            StringComparer.Ordinal);
    }

    [Fact]
    public void The_wall_names_who_voted_how_only_once_a_hidden_vote_is_closed()
    {
        var meeting = VoteOpen(TallyPolicy.AfterClose);
        foreach (var (person, choice) in new[] { (Chair, Choice.Yes), (Ana, Choice.No), (Ben, Choice.Yes) })
            meeting = Do(meeting, person, new MeetingCommand.Cast(1, person.Member, choice, 1));
        Assert.Empty(Names(RoomOf(meeting, Clerk)));
        Assert.Empty(Names(RoomOf(Do(meeting, Chair, new MeetingCommand.VoidVote(1, "Wrong motion")), Clerk)));

        var closed = RoomOf(Do(meeting, Chair, new MeetingCommand.CloseVote(1)), Clerk);

        Assert.Equal(["Arcata: No", "Biggs: Yes", "Davis: Yes"], Names(closed), StringComparer.Ordinal);

        IEnumerable<string> Names(Room room) =>
            Render<WallTally>(p => p.Add(c => c.Room, room).Add(c => c.Result, room.Session!.Results.LastOrDefault()))
                .FindAll(".voters li").Select(Words);
    }
}
