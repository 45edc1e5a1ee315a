using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Demo;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record.Minutes;
using CalCities.Collab.Papers;
using CalCities.Collab.Voting;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Validation;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>The minutes of a three-hour meeting of a committee with 34 of its 42 members present.</summary>
[Quick]
public sealed class MinutesLengthTests
{
    private static readonly GroupId Eq = new("eq");
    private static readonly BillId Bill = new("202520260SB594");
    private static readonly Actor Clerk = By.Person("clerk", Duty.Clerk);

    private static readonly ImmutableArray<Actor.Person> Members =
    [
        .. Personas.All.Where(one => one.Seats is [{ } first, ..] && first.Group == Eq)
            .Select(one => new Actor.Person(new(one.Slug), new Profile(one.Office, one.City, one.Duty, one.Seats))),
    ];

    private static readonly Actor.Person Chair = Members[0];
    private static readonly ImmutableArray<MemberId> Present = [.. Members.Take(34).Select(one => one.Member)];

    private FakeMeeting meeting = new(new MeetingId("june").Stream);
    private int speakers;

    [Fact]
    public void Eight_items_and_seven_roll_calls_take_four_pages_at_most_and_make_a_valid_Word_document()
    {
        var fonts = PaperFonts.Shipped;
        Open();
        Do(Chair, new MeetingCommand.CallItem(1));
        for (var item = 2; item <= 8; item++)
            TakeUp(item);
        Do(Chair, new MeetingCommand.Adjourn());

        var view = meeting.Log.Aggregate(MeetingView.Blank(meeting.Stream), MeetingView.Fold);
        var paper = new MinutesPaper(view, Members.ToDictionary(one => one.Member, one => Byline.Of(one.Profile, Eq))).Paper;

        Assert.Equal(7, view.Session!.Results.Length);
        Assert.InRange(ReadPdf.Pages(PaperPdf.Of(paper, fonts)).Length, 1, 4);
        using var word = WordprocessingDocument.Open(new MemoryStream(PaperWord.Of(paper, hasPageNumbers: true)), isEditable: false);
        Assert.Empty(new OpenXmlValidator().Validate(word, TestContext.Current.CancellationToken).Select(error => error.Description));
    }

    private static MotionWords Words => new(Position.SupportIfAmended, "the state names the map by which a burden is found", "");

    private void Open()
    {
        var seats = Members.ToImmutableSortedDictionary(
            one => one.Member.Value, one => new Held(one.Profile.Seats[0].Role, Appointer.President, null), StringComparer.Ordinal);
        var group = new GroupFact("Environmental Quality", GroupKind.PolicyCommittee) { Power = GroupPower.Recommends, Seats = seats };
        meeting = Members.Aggregate(
            meeting.Knowing(Eq.Stream, group).Knowing(Bill.Stream, new BillFact("SB 594", "Landfills")),
            (known, one) => known.Knowing(one.Member.Stream, new MemberFact(one.Profile)));
        Do(Chair, new MeetingCommand.Schedule(Eq, "June meeting", false, By.Start.AddDays(7), new("1400 K Street", "", "", "", true)));
        Do(Clerk, new MeetingCommand.AddItem(new(ItemKind.Informational, "Welcome and introductions", null, null, [])));
        for (var item = 2; item <= 8; item++)
            Do(Clerk, new MeetingCommand.AddItem(new(ItemKind.Action, "Public hearings on new landfills", Bill, Words, [])));
        Do(Clerk, new MeetingCommand.PostAgenda());
        Do(Clerk, new MeetingCommand.OpenRoll(Eq));
        foreach (var member in Present)
            Do(Clerk, new MeetingCommand.CheckIn(member, member, false));
        Do(Chair, new MeetingCommand.CallToOrder());
    }

    /// <summary>Four members speak, and all vote by roll call.</summary>
    private void TakeUp(int item)
    {
        var number = item - 1;
        Do(Chair, new MeetingCommand.CallItem(item));
        Do(Clerk, new MeetingCommand.MakeMotion(Present[item], MotionKind.Main, Words) { SecondedBy = Present[item + 1] });
        foreach (var member in Present.Skip(item + 10).Take(4))
        {
            Do(Clerk, new MeetingCommand.AskToSpeak(member, Side.For));
            Do(Chair, new MeetingCommand.Recognise(++speakers, 60));
            Do(Chair, new MeetingCommand.EndSpeech());
        }

        Do(Chair, new MeetingCommand.OpenVote(number, VoteMethod.RollCall));
        meeting = meeting.GivenBy(Clerk, Present.Select((seat, place) => new MeetingEvent.Voted(number, seat, (Choice)(place % 9 / 4))));
        Do(Chair, new MeetingCommand.CloseVote(number));
    }

    private void Do(Actor actor, MeetingCommand command)
    {
        var decided = meeting.When(command, actor);
        Assert.Null(decided.Decision.Refusal);
        meeting = decided.After;
    }
}
