using CalCities.Collab.Live.Presses;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.Motions;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>An amendment changes the whole motion, position included.</summary>
public sealed partial class RoomTests
{
    private static readonly Position[] Supporting = [Position.Support, Position.SupportIfAmended, Position.Sponsor];
    private static readonly Position[] Opposing = [Position.Oppose, Position.OpposeUnlessAmended];
    private static readonly Position[] Conditional = [Position.SupportIfAmended, Position.OpposeUnlessAmended];

    /// <summary>What members say, and the positions that a motion with these words can mean. Null: any.</summary>
    private static readonly (string Words, Position[]? Fits)[] Phrases =
    [
        ("and thank the author", null),
        ("by letter", null),
        ("unless amended to exempt existing landfills", Conditional),
        ("if it is amended to pay cities", Conditional),
        ("provided that the state pays", Conditional),
        ("as long as small cities are exempt", Conditional),
        ("but oppose the bill", Opposing),
        ("and support it in the Senate", Supporting),
    ];

    [Theory]
    [InlineData("", "unless amended to exempt existing landfills", "Oppose unless amended: to exempt existing landfills")]
    [InlineData("", "And write to the author", "Oppose, and write to the author")]
    [InlineData("Oppose", "Support", "Support")]
    [InlineData("Oppose", "support if amended to pay cities", "Support if amended: to pay cities")]
    public void An_amendment_can_change_the_position_and_added_words_go_on_with_the_sentence(string struck, string added, string result)
    {
        var spoken = new SpokenAmendment { By = struck.Length > 0 ? AmendBy.Striking : AmendBy.Adding, Struck = struck, Added = added };

        Assert.Equal(result, MotionText.Of(spoken.Apply(new(Position.Oppose, "", ""))));
    }

    [Theory]
    [InlineData("Oppose", 0, MotionDraft.NothingLeft)]
    [InlineData("", MeetingLimits.MaxWordsLength + 1, null)]
    public void An_empty_or_overlong_result_is_refused_in_the_dialog(string struck, int added, string? refusal)
    {
        var pending = Seconded(BillCalled(), MotionKind.Main, new(Position.Oppose, "", ""));
        var (draft, form) = (Amending(pending, struck, new string('w', added)), new Sending());

        Assert.Null(draft.Checked(RoomOf(pending, Chair), MotionKind.Amend, form));
        Assert.Equal(refusal ?? MotionDraft.TooLong, form.Refusal);
    }

    [Fact]
    public void However_a_motion_is_amended_the_bills_position_fits_the_adopted_words_unless_the_chair_was_asked()
    {
        var (asked, changed) = (0, 0);
        foreach (var seed in Enumerable.Range(0, Effort.Of(everyday: 200, gate: 400, full: 20_000)))
        {
            var random = new Random(seed);
            var first = random.GetItems([Position.Support, Position.Oppose, .. Conditional], 1)[0];
            var meeting = Seconded(BillCalled(), MotionKind.Main, new(first, Conditional.Contains(first) ? "to fund it" : "", ""));
            var wasAsked = false;
            for (var left = random.Next(1, 4); left > 0; left--)
                (meeting, wasAsked) = AmendedAtRandom(meeting, random, wasAsked);

            var adopted = Adopted(meeting);
            var words = MotionText.Of(View(adopted).Session!.Results[^1].Motion.Words);
            var shown = adopted.Log.Select(one => one.Event).OfType<MeetingEvent.Resolved>().LastOrDefault()?.On[0].Words.Position;
            var fits = Phrases.Where(one => words.Contains(one.Words, StringComparison.OrdinalIgnoreCase))
                .All(one => one.Fits is null || (shown is null ? one.Fits == Conditional : one.Fits.Contains(shown.Value)));
            Assert.True(wasAsked || fits, $"Seed {seed}: the bill shows {shown}, and the body adopted “{words}”.");
            Assert.True(shown is null || words.StartsWith(MotionText.Of(shown.Value), StringComparison.Ordinal), $"Seed {seed}: {words}");
            (asked, changed) = (asked + (wasAsked ? 1 : 0), changed + (!wasAsked && shown != first ? 1 : 0));
        }

        Assert.True(asked > 10 && changed > 10, $"The chair was asked {asked} times, and {changed} positions changed without a doubt.");
    }

    /// <summary>When the chair is asked, she confirms or gives the amendment up. A confirmation holds only for those words.</summary>
    private (FakeMeeting Meeting, bool WasAsked) AmendedAtRandom(FakeMeeting meeting, Random random, bool wasAsked)
    {
        var (room, form) = (RoomOf(meeting, Chair), new Sending());
        var spoken = MotionText.Of(room.Session!.Top!.Words).Split(' ');
        var struck = random.Next(2) == 0 ? "" : string.Join(' ', spoken.Skip(random.Next(2) * random.Next(4)).Take(random.Next(1, 4)));
        string[] said = [.. Phrases.Select(one => one.Words), .. struck.Length > 0 ? ["", "Support", "Oppose"] : Array.Empty<string>()];
        var draft = Amending(meeting, struck, random.GetItems(said, 1)[0]);
        if (draft.Checked(room, MotionKind.Amend, form) is { } words)
            return (Adopted(Seconded(meeting, MotionKind.Amend, words)), false);
        if (form.Refused!.Code != "PositionInDoubt")
            return (meeting, wasAsked);
        var doubtful = draft.WordsFor(room, MotionKind.Amend, "", "");
        Assert.Equal("PositionInDoubt", meeting.When(new MakeMotion(Ana.Member, MotionKind.Amend, doubtful), Ana).Decision.Refusal?.Code);
        draft.Confirmation.Set(doubtful, true);
        return random.Next(2) == 0
            ? (meeting, wasAsked)
            : (Adopted(Seconded(meeting, MotionKind.Amend, draft.Checked(room, MotionKind.Amend, new())!)), true);
    }

    private static MotionDraft Amending(FakeMeeting meeting, string struck, string added)
    {
        var draft = MotionDraft.For(MotionKind.Amend, View(meeting).Session!);
        (draft.Spoken.By, draft.Spoken.Struck, draft.Spoken.Added) = (struck.Length > 0 ? AmendBy.Striking : AmendBy.Adding, struck, added);
        return draft;
    }

    private static FakeMeeting Seconded(FakeMeeting meeting, MotionKind kind, MotionWords words) =>
        Do(meeting, Chair, new MakeMotion(Ana.Member, kind, words) { SecondedBy = Ben.Member });

    private static FakeMeeting Adopted(FakeMeeting meeting)
    {
        var session = View(meeting).Session!;
        var (motion, vote) = (session.Top!, session.Votes.LastVote + 1);
        var open = Do(meeting, Chair, new MeetingCommand.OpenVote(motion.Motion, VoteMethod.RollCall));
        var voted = new[] { Chair, Ana, Ben }
            .Aggregate(open, (now, one) => Do(now, one, new Cast(vote, one.Member, Choice.Yes, motion.Wording)));
        return Do(voted, Chair, new CloseVote(vote));
    }
}
