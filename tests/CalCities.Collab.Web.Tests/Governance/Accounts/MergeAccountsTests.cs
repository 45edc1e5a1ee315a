using CalCities.Collab.Elections;
using CalCities.Collab.Following;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings;
using CalCities.Collab.Rosters;
using CalCities.Collab.Sessions;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Accounts;

/// <summary>One person has two accounts, and staff merge them.</summary>
public sealed class MergeAccountsTests(RosterLeague league) : IClassFixture<RosterLeague>
{
    private static readonly GroupId Eq = new("eq");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private IAccountBook Book => league.Host.Services.GetRequiredService<IAccountBook>();

    [Fact]
    public async Task Seats_follows_and_the_address_move_and_reinstating_the_account_takes_its_address_back()
    {
        var (old, kept) = (await Has("old@lodi.example"), await Has("kept@lodi.example"));
        await league.Host.Do(Eq, new GroupCommand.FillSeat(old, Role.Partner));
        await league.Host.Do(old, new MemberCommand.Sit(new(new("lodi"), LocalBody.Council)));
        FollowingCommand follow = new FollowingCommand.Follow(SubjectId.Of(Eq.Stream));
        await league.Host.Dispatcher.Execute(old, FollowingId.Of(old), new("follow"), follow, Cancel);

        Assert.Contains("is merged into", await Merge(old, kept), StringComparison.Ordinal);

        await league.CaughtUp();
        var profile = (await Presence.ProfileOf(league.Host.Grains, kept))!;
        var following = await league.Host.Services.GetRequiredService<LiveTopics>().Read(FollowingId.Of(kept), new(kept, profile), Cancel);
        Assert.Equal((Role.Partner, LocalBody.Council, true),
            (profile.RoleIn(Eq), profile.Body?.Name, following.View!.Follows(SubjectId.Of(Eq.Stream))));
        Assert.Null(await Presence.ProfileOf(league.Host.Grains, old));
        Assert.Equal([kept, kept], (await Book.MembersOf(["old@lodi.example", "kept@lodi.example"], Cancel)).Values);
        var audit = await league.Host.Services.GetRequiredService<AuditQueries>().Before(null, action: AuditActions.AccountsMerged);
        Assert.Contains($"{old} into {kept}. Seats that it still held: eq ({GroupWords.Of(Role.Partner)}).",
            audit.Select(entry => entry.Detail),
            StringComparer.Ordinal);

        await league.Host.Do(old, new MemberCommand.Reinstate());
        await league.CaughtUp();
        Assert.Equal([old], (await Book.MembersOf(["old@lodi.example"], Cancel)).Values);
    }

    [Fact]
    public async Task A_roster_that_lists_the_merged_address_makes_it_the_main_one_and_keeps_the_other()
    {
        var (old, kept) = (await Has("first@lodi.example"), await Has("second@lodi.example"));
        await Merge(old, kept);

        await Book.Save([(kept, "first@lodi.example")], Cancel);

        Assert.Equal(["first@lodi.example"], (await Book.EmailsOf([kept], Cancel)).Values);
        Assert.Equal([kept], (await Book.MembersOf(["second@lodi.example"], Cancel)).Values);
    }

    [Fact]
    public async Task Staff_merge_nothing_into_an_admin_s_account_their_own_or_the_same_one()
    {
        var (old, admin) = (await Has("third@lodi.example"), await league.Host.Join("second-admin", "Administrator", null, Duty.Admin));
        await league.Host.Do(Eq, new GroupCommand.FillSeat(old, Role.Partner));

        Assert.Contains(MemberRefusals.OnlyAnAdmin.Sentence, await Merge(old, admin), StringComparison.Ordinal);
        Assert.Contains(MemberRefusals.MergesOwn.Sentence, await Merge(old, RosterLeague.Staff.Member), StringComparison.Ordinal);
        Assert.Contains(MemberRefusals.BadMerge.Sentence, await Merge(old, old), StringComparison.Ordinal);
        Assert.Contains(old.Value, (await league.ReadGroup(Eq)).Seats.Keys);
    }

    [Fact]
    public async Task A_merge_waits_while_a_group_of_the_account_votes()
    {
        var (old, kept, chair) = (await Has("voter@lodi.example"), await Has("other@lodi.example"), await Has("chair@lodi.example"));
        var (caucus, election) = (new GroupId("womens"), new ElectionId("officers"));
        await league.Host.Do(caucus, new GroupCommand.FillSeat(old, Role.Member));
        await league.Host.Do(caucus, new GroupCommand.FillSeat(chair, Role.Chair));
        await league.CaughtUp();
        await Do(chair, new ElectionCommand.Plan(new(caucus, "Officers", [new("President", 1, Role.Chair)], null, false,
            ElectionMethod.InstantRunoff, TieBreak.Lot, false, 1, false, null, null, [])));
        foreach (var candidate in new[] { old, chair })
            await Do(candidate, new ElectionCommand.Nominate(0, candidate, false));
        await Do(RosterLeague.Staff.Member, new ElectionCommand.Open(1, null, []));

        Assert.Contains($"{AccountRefusals.VoteUnderWay.Sentence} It is “Officers”.", await Merge(old, kept), StringComparison.Ordinal);
        Assert.Contains(old.Value, (await league.ReadGroup(caucus)).Seats.Keys);

        async Task Do(MemberId by, ElectionCommand command) =>
            Assert.IsType<Outcome.Recorded>(await league.Host.Dispatcher.Execute(by, election, new($"{Guid.NewGuid()}"), command, Cancel));
    }

    [Fact]
    public async Task A_merge_waits_while_a_group_of_the_account_meets()
    {
        var (old, kept, chair) = (await Has("present@lodi.example"), await Has("absent@lodi.example"), await Has("gavel@lodi.example"));
        var (caucus, meeting) = (new GroupId("latino"), new MeetingId("june"));
        await league.Host.Do(caucus, new GroupCommand.Found("Latino Caucus", GroupKind.Caucus, ""));
        await league.Host.Do(caucus, new GroupCommand.FillSeat(old, Role.Member));
        await league.Host.Do(caucus, new GroupCommand.FillSeat(chair, Role.Chair));
        await league.CaughtUp();
        MeetingCommand[] steps =
        [
            new MeetingCommand.Schedule(caucus, "June", false, TestClock.Now.AddDays(7), new("Hall", "", "", "", true)),
            new MeetingCommand.AddItem(new(ItemKind.Action, "Bins", null, null, [])),
            new MeetingCommand.PostAgenda(), new MeetingCommand.OpenRoll(caucus),
        ];
        foreach (var step in steps)
            Assert.IsType<Outcome.Recorded>(await league.Host.Dispatcher.Execute(chair, meeting, new($"{Guid.NewGuid()}"), step, Cancel));

        Assert.Contains($"{GroupRefusals.MeetingUnderWay.Sentence} It is “June”.", await Merge(old, kept), StringComparison.Ordinal);
        Assert.Contains(old.Value, (await league.ReadGroup(caucus)).Seats.Keys);
    }

    [Fact]
    public async Task A_council_seat_does_not_follow_a_merge_into_another_city_s_manager()
    {
        var (old, kept) = (await Has("left@lodi.example"), await league.Has("manager@davis.example", "Left", "City Manager", "Davis"));
        using var staff = await league.Host.Browser(RosterLeague.Staff.Member);

        var preview = await staff.Read($"/admin/accounts/merge?from={old}&into={kept}");
        Assert.Contains("Its seat on the council of Lodi ends, since the account that stays has another office, city or seat.",
            preview.Says("main li"), StringComparer.Ordinal);
        await staff.Press(preview, "Merge the accounts");

        Assert.Null(await Presence.ProfileOf(league.Host.Grains, old));
        Assert.Null((await Presence.ProfileOf(league.Host.Grains, kept))!.Body);
    }

    [Theory]
    [InlineData("moves", LocalBody.Council)]
    [InlineData("ends", null)]
    public async Task A_merge_asks_about_the_council_seat_where_the_office_does_not_say(string answer, string? body)
    {
        var old = await Has($"{answer}@lodi.example");
        var kept = await league.Has($"{answer}-too@lodi.example", answer, "City official", "Lodi");
        using var staff = await league.Host.Browser(RosterLeague.Staff.Member);

        var page = await staff.Press(await staff.Read($"/admin/accounts/merge?from={old}&into={kept}"), "Merge the accounts");
        Assert.Equal(["seat: Choose whether this person is still on the council of Lodi."], page.Errors());
        await staff.Press(page, "Merge the accounts", ("seat", answer));

        Assert.Null(await Presence.ProfileOf(league.Host.Grains, old));
        Assert.Equal(body, (await Presence.ProfileOf(league.Host.Grains, kept))!.Body?.Name);
    }

    [Fact]
    public async Task Sending_the_form_again_finishes_a_merge_that_stopped_after_the_account_was_closed_and_does_so_once()
    {
        var (old, kept) = (await Has("stopped@lodi.example"), await Has("finished@lodi.example"));
        using var staff = await league.Host.Browser(RosterLeague.Staff.Member);
        var preview = await staff.Read($"/admin/accounts/merge?from={old}&into={kept}");
        await league.Host.Do(old, new MemberCommand.MergeInto(kept));
        await league.CaughtUp();

        await staff.Press(preview, "Merge the accounts");
        await staff.Press(preview, "Merge the accounts");

        var audit = await league.Host.Services.GetRequiredService<AuditQueries>().Before(null, action: AuditActions.AccountsMerged);
        Assert.Single(audit, entry => entry.Detail.StartsWith($"{old} into {kept}.", StringComparison.Ordinal));
    }

    private Task<MemberId> Has(string email) => league.Has(email, email[..email.IndexOf('@', StringComparison.Ordinal)], "Mayor", "Lodi");

    private async Task<string> Merge(MemberId from, MemberId into)
    {
        await league.CaughtUp();
        using var staff = await league.Host.Browser(RosterLeague.Staff.Member);
        var preview = await staff.Read($"/admin/accounts/merge?from={from}&into={into}");
        return (await staff.Press(preview, "Merge the accounts")).Body!.TextContent;
    }
}
