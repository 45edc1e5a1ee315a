using CalCities.Collab.Demo;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Voting;
using Microsoft.Playwright;
using static CalCities.Collab.MeetingSteps;
using static CalCities.Collab.OnPage;
using static CalCities.Collab.SmallCommittee;

namespace CalCities.Collab;

/// <summary>Chair, phone and wall: the record says what the body did, although the roll changes and a connection drops.</summary>
[Collection(nameof(SecondLane))]
public sealed class TrueRecordTests(SmallDemo hub, Chromium chromium)
{
    private const string SetLine = "async isDown => { (await import('./circuit.js')).connection.isDown = isDown; }";

    [Fact]
    public async Task The_mover_shown_is_recorded_a_late_objection_is_told_and_a_referral_arrives()
    {
        var byName = SmallCommittee.Members.OrderBy(Name, StringComparer.Ordinal).ToArray();
        var (early, mover, seconder) = (byName[0], byName[1], byName[2]);
        await using var committee = await Found(hub.Address);
        await committee.Do(new GroupCommand.SetRules(BodyRules.OfTheLeague with { ObjectionSeconds = 0 }));
        await committee.Meet(Moment.Speaking);
        await committee.Do(new MeetingCommand.StepOut(early));
        await using var chair = await chromium.Visit(hub.Address);
        await using var phone = await chromium.Visit(hub.Address, new(390, 844));
        await chair.SignIn(Chair, $"/meetings/{committee.Meeting}");
        await phone.SignIn(seconder.Value, $"/meetings/{committee.Meeting}");

        await Choose(chair, "Other actions", "Motion to refer");
        await chair.Page.GetByLabel("Refer to").SelectOptionAsync("desert-mountain");
        await chair.Page.GetByLabel("Instructions (optional)").FillAsync("to report back in May");
        Assert.Empty(await chair.SeriousBarriers());
        await Submit(chair, "Next: who moves it");
        await committee.Do(new MeetingCommand.Return(early));
        await Button(chair, $"{Name(early)} moves").WaitForAsync();
        await Press(chair, $"{Name(mover)} moves");
        await Assertions.Expect(Part(phone, "On the floor").Locator(".motion")).ToContainTextAsync(Name(mover));
        await Press(phone, "Second");

        await Assertions.Expect(Part(chair, "On the floor")).ToContainTextAsync("seconded by");
        await Choose(chair, "Other actions", "Ask for unanimous consent");
        await phone.SendsPresses();
        await phone.Page.EvaluateAsync(SetLine, true);
        await Press(phone, "I object: call the roll");
        await Assertions.Expect(Part(phone, "Vote")).ToContainTextAsync("Your objection is not confirmed yet");
        await Press(chair, "Close the vote");
        await Assertions.Expect(Part(phone, "Vote")).ToContainTextAsync("Adopted without objection");
        await phone.Page.ReloadAsync();
        await Assertions.Expect(Part(phone, "Vote")).ToContainTextAsync("Your objection came too late and was not recorded");

        await phone.Page.GotoAsync("/groups/desert-mountain?tab=meetings");
        await Assertions.Expect(Part(phone, "Waiting for an agenda")).ToContainTextAsync("Referred by Water: “Refer Rates to Desert");
        await committee.Do(new MeetingCommand.VoidVote(1, "An objection was missed"));
        await Assertions.Expect(Part(phone, "Waiting for an agenda")).ToHaveCountAsync(0);

        await chair.Page.GotoAsync($"/meetings/{committee.Meeting}/screen");
        await committee.Do(new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        foreach (var member in byName[..3])
            await committee.Do(new MeetingCommand.StepOut(member));
        await Assertions.Expect(chair.Page.Locator(".wall h2")).ToContainTextAsync("Vote paused until there is a quorum");
        await committee.Do(new MeetingCommand.AbandonVote(2, Adjourns: true));
        await chair.Leave();
        await phone.Leave();
    }

    private static string Name(MemberId member) => Personas.Find(member.Value)!.DisplayName;
}
