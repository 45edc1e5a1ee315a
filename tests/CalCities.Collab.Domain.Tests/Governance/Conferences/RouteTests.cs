using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;
using static CalCities.Collab.Conferences.ConferenceCommand;
using static CalCities.Collab.Conferences.SomeConference;

namespace CalCities.Collab.Conferences;

public sealed class RouteTests
{
    private static readonly GroupId Assembly = GroupId.Assembly;

    [Theory]
    [InlineData(false, Verdict.Approve, Verdict.Disapprove, Verdict.Disapprove, ResolutionStage.BeforeAssembly)]
    [InlineData(true, Verdict.Approve, Verdict.Disapprove, Verdict.Disapprove, ResolutionStage.NotApproved)]
    [InlineData(true, Verdict.Approve, Verdict.Approve, Verdict.Disapprove, ResolutionStage.BeforeAssembly)]
    [InlineData(true, Verdict.NoPosition, null, Verdict.Approve, ResolutionStage.BeforeAssembly)]
    [InlineData(false, Verdict.NoPosition, null, null, ResolutionStage.NotApproved)]
    public void It_reaches_the_Assembly_if_the_Resolutions_Committee_or_enough_policy_committees_approve(
        bool needsAll, Verdict? eq, Verdict? rt, Verdict? committee, ResolutionStage expected)
    {
        var after = Referred.Do(new ConferenceCommand.Plan(SomeConference.Plan with { NeedsAllCommittees = needsAll }))
            .After(Act(Eq, eq), Act(Rt, rt), Act(Committee, committee));
        Assert.Equal(expected, after.Route().Stage);
        Assert.Equal(expected == ResolutionStage.BeforeAssembly, after.First().Placements.Exists(place => place.Body == Assembly));
    }

    [Fact]
    public void The_president_refers_it_and_can_drop_a_committee_until_that_has_acted()
    {
        Submitted.Refuses(new Refer(1, 1, [Eq]), ConferenceRefusals.OnlyThePresident, Mayor(Davis));
        Submitted.Refuses(new Refer(1, 1, [Committee]), ConferenceRefusals.BadCommittees);
        Drafted.Refuses(new Refer(1, 1, [Eq]), ConferenceRefusals.NotSubmitted);
        Referred.When(new Refer(1, 1, [Rt, Eq]), President).ThenNothing();
        var halfway = Referred.After(Act(Eq, Verdict.Approve));
        Assert.Equal([new(Rt, "rt")], halfway.Route().Next);
        halfway.Refuses(new Refer(1, 1, [Rt]), ConferenceRefusals.HasActed);
        var dropped = halfway.Do(new Refer(1, 1, [Eq]), President);
        Assert.Equal([Eq, Committee, Assembly], dropped.First().Placements.Select(place => place.Body));
    }

    [Fact]
    public void A_committee_that_only_referred_it_can_be_dropped_and_both_referrals_are_kept()
    {
        var held = Referred.After(Act(Rt, Verdict.Approve), Act(Eq, null, to: GroupId.Board));
        var freed = held.Do(new Refer(1, 1, [Rt]), President);

        Assert.Equal([GroupId.Board], held.Route().Next.Select(body => body.Group));
        Assert.Equal([Committee, Assembly], freed.Route().Next.Select(body => body.Group));
        Assert.Equal([2, 1], freed.First().Referrals.Select(referral => referral.Committees.Length));
        freed.Refuses(new Refer(1, 1, [Rt, Eq]), ConferenceRefusals.WasLeftOut);
        held.After(Act(GroupId.Board, Verdict.Approve)).Refuses(new Refer(1, 1, [Rt]), ConferenceRefusals.HasActed);
    }

    [Theory]
    [InlineData("{0}\nGrants.", "", "Grants.", false)]
    [InlineData("", "{0}\nGrants.", "Grants.", false)]
    [InlineData("Reworded.", "{0}\nGrants.", "Reworded.\nGrants.", false)]
    [InlineData("{0}\nGrants.", "{0}\nLoans.", "{0}\nGrants.\nLoans.", false)]
    [InlineData("Reworded.\nGrants.", "", "Grants.", true)]
    public void A_clause_that_one_committee_adds_survives_what_another_does_to_its_line(string eq, string rt, string now, bool isDisputed)
    {
        var line = Referred.First().Draft.Text.Split('\n')[2];
        var route = Referred.After(Act(Eq, Verdict.Approve, Line(eq)), Act(Rt, Verdict.Approve, Line(rt))).Route();

        Assert.Equal((Line(now), isDisputed), (route.Changes, route.Disputed.Contains(3)));

        LineChanges Line(string words) => Amended((3, words.Replace("{0}", line, StringComparison.Ordinal)));
    }

    [Fact]
    public void Amendments_of_policy_committees_go_forward_together_and_a_disputed_line_is_named()
    {
        var after = Referred.After(
            Act(Eq, Verdict.Approve, Amended((1, ""), (3, "RESOLVED, to ask now."))),
            Act(Rt, Verdict.Approve, Amended((3, "RESOLVED, no."))));
        Assert.Equal(Amended((1, ""), (3, "RESOLVED, no.")), after.First().Placements.Single(place => place.Body == Committee).Carried);
        Assert.Equal([3], after.Route().Disputed);
        var restored = after.After(Act(Committee, Verdict.Approve));
        Assert.Equal(LineChanges.None, restored.First().Placements.Single(place => place.Body == Assembly).Carried);
    }

    [Fact]
    public void The_Assembly_gets_the_amendment_with_which_the_Resolutions_Committee_referred_it()
    {
        var (amended, refer) = (Amended((3, "RESOLVED, to ask now.")), Act(Committee, null, to: GroupId.Board));
        var approved = Referred.After(Act(Eq, Verdict.Approve, Amended((3, "RESOLVED, no."))), Act(Rt, Verdict.Approve, Amended((3, ""))));

        var referred = approved.After(refer with { Action = refer.Action! with { Changes = amended, IsReferredAsAmended = true } });

        Assert.Equal((amended, amended), (Carried(referred.First()), referred.Route().Changes));
        Assert.Empty(referred.Route().Disputed);
        Assert.Equal(Carried(approved.First()), Carried(referred.After(refer with { Action = null }).First()));

        static LineChanges Carried(ConferenceResolution resolution) => resolution.Placements.Single(one => one.Body == Assembly).Carried;
    }

    [Fact]
    public void It_is_not_withdrawn_from_the_floor_of_any_meeting_that_got_it()
    {
        var (june, by) = (new MeetingId("june"), new Byline("The hub", null, null, Members.Duty.None));
        var item = new AgendaItem(1, Referred.Log.Select(one => one.Event).OfType<ConferenceEvent.Placed>().First().Item, null);
        var sitting = new MeetingFact(Eq, "June", By.Start, true, false, null);
        MeetingEvent[] arrivals = [new MeetingEvent.ItemAdded(item, by), new MeetingEvent.ItemTakenOver(item, new("may"), 1, by)];

        Assert.All(new FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>(june.Stream).Given(arrivals).Log, arrival =>
        {
            var note = Assert.Single(NoteMeetingWhenResolutionAdded.When(arrival)).Command;
            var noted = Referred.Do(note, By.Rule);
            noted.Knowing(june.Stream, sitting with { OnTheFloor = item.Text.Resolution })
                .Refuses(new Withdraw(1), ConferenceRefusals.OnTheFloor, Mayor(Davis));
            noted.Knowing(june.Stream, sitting).Do(new Withdraw(1), Mayor(Davis));
            noted.When(note, By.Rule).ThenNothing();
            Referred.Refuses(note, ConferenceRefusals.OnlyTheHub);
        });
    }

    [Fact]
    public void A_conference_remembers_only_its_latest_meetings()
    {
        MeetingId[] meetings = [.. Enumerable.Range(0, Conference.MaxMeetings + 1).Select(number => new MeetingId($"m{number}"))];

        Assert.Equal(meetings.Skip(1), Referred.Given(meetings.Select(one => new ConferenceEvent.MeetingNoted(one))).State.Meetings);
    }

    [Fact]
    public void A_vote_that_is_voided_after_it_was_forwarded_takes_it_off_the_later_agendas()
    {
        var forwarded = Referred.After(Act(Eq, Verdict.Disapprove), Act(Rt, Verdict.Approve));
        var voided = forwarded.When(Act(Rt, null) with { Action = null }, By.Rule);
        Assert.Equal([Committee, Assembly], voided.Decision.Events.OfType<ConferenceEvent.Recalled>().Select(gone => gone.Body));
        Assert.Equal(ResolutionStage.InPolicyCommittee, voided.After.Route().Stage);
        forwarded.Refuses(Act(Committee, Verdict.Approve), ConferenceRefusals.OnlyTheHub);
    }

    [Fact]
    public void A_referred_petition_stays_open_until_that_body_acts_wherever_it_is_sent()
    {
        var referred = Petition.SignedBy(Davis, Ojai, Biggs).After(Act(Committee, Verdict.Disapprove), Act(Assembly, null, to: Eq));
        Assert.Equal((ResolutionStage.Referred, Eq), (referred.Route().Stage, Assert.Single(referred.Route().Next).Group));
        referred.Refuses(new Withdraw(1), ConferenceRefusals.NotWithdrawable);
        var sentOn = referred.After(Act(Eq, null, to: Rt));
        Assert.Equal((ResolutionStage.Referred, Rt), (sentOn.Route().Stage, Assert.Single(sentOn.Route().Next).Group));
        Assert.Equal(ResolutionStage.ActedOnAfterReferral, sentOn.After(Act(Rt, Verdict.Approve)).Route().Stage);
    }

    [Fact]
    public void The_Assemblys_vote_takes_it_from_a_body_that_it_was_referred_to_and_a_void_gives_it_back()
    {
        var referred = Petition.SignedBy(Davis, Ojai, Biggs).After(Act(Committee, null, to: Eq));
        var rejected = referred.When(Act(Assembly, Verdict.Disapprove), By.Rule);
        var voided = rejected.After.When(Act(Assembly, null) with { Action = null }, By.Rule);

        Assert.Equal([Eq], rejected.Decision.Events.OfType<ConferenceEvent.Recalled>().Select(gone => gone.Body));
        Assert.Contains(voided.Decision.Events, happened => happened is ConferenceEvent.Placed placed && placed.To.Body == Eq);
        Assert.Equal(LineChanges.None, rejected.After.After(Act(Eq, Verdict.Approve, Amended((1, "")))).Route().Changes);
    }

    [Fact]
    public void It_is_recalled_from_a_docket_that_it_enters_after_the_Assembly_has_decided()
    {
        var (open, recheck) = (Petition.SignedBy(Davis, Ojai, Biggs), new Recheck(1, Committee));

        open.When(recheck, By.Rule).ThenNothing();
        var recalled = Assert.Single(open.After(Act(Assembly, Verdict.Approve)).When(recheck, By.Rule).Decision.Events);
        Assert.Equal(Committee, Assert.IsType<ConferenceEvent.Recalled>(recalled).Body);
    }

    [Fact]
    public void Only_disqualification_keeps_a_petition_from_the_Assembly()
    {
        var qualified = Petition.SignedBy(Davis, Ojai, Biggs);
        Assert.Equal(ResolutionStage.BeforeAssembly, qualified.After(Act(Committee, Verdict.Disapprove)).Route().Stage);
        var stopped = qualified.After(Act(Committee, Verdict.NotGermane));
        Assert.Equal((ResolutionStage.Disqualified, Committee), (stopped.Route().Stage, Assert.Single(stopped.First().Placements).Body));
    }

    [Fact]
    public void Withdrawing_takes_it_off_every_agenda_and_restoring_brings_it_back()
    {
        var withdrawn = Referred.Do(new Withdraw(1), Mayor(Davis));
        Assert.Empty(withdrawn.First().Placements);
        withdrawn.Refuses(new Refer(1, 1, [Eq]), ConferenceRefusals.IsWithdrawn);
        Assert.Equal(Referred.First().Placements, withdrawn.Do(new Restore(1), Mayor(Davis)).First().Placements);
        Referred.Do(new Withdraw(1)).Refuses(new Restore(1), ConferenceRefusals.OnlyStaff, Mayor(Davis));
        Assert.Equal(ResolutionStage.Adopted, withdrawn.After(Act(Assembly, Verdict.Approve)).Route().Stage);
    }

    [Fact]
    public void Staff_write_the_analysis_and_name_the_edition_of_adopted_bylaws()
    {
        var qualified = Petition.SignedBy(Davis, Ojai, Biggs);
        var edition = new RecordEdition(1, new("bylaws"), 2);
        qualified.Refuses(edition, ConferenceRefusals.NoBylawsAdopted);
        Assert.Equal(new(new("bylaws"), 2), qualified.After(Act(Assembly, Verdict.Approve)).Do(edition).First().Edition);
        qualified.Refuses(new Analyze(1, new('x', ReviewRules.MaxAnalysisLength + 1)), ConferenceRefusals.BadAnalysis);
        qualified.Refuses(new Analyze(1, "Good"), ConferenceRefusals.OnlyStaff, Mayor(Davis));
    }
}
