using CalCities.Collab.Cities;

namespace CalCities.Collab.Groups;

using FakeCity = FakeAggregate<CityDecider, City, CityCommand, CityEvent>;
using FakeGroup = FakeAggregate<GroupDecider, Body, GroupCommand, GroupEvent>;

/// <summary>Two people have one form open, and the second saves after the first.</summary>
public sealed class SettingConflictTests
{
    private static readonly Actor Staff = By.Person("staff", Duty.Staff);
    private static readonly MemberId Mayor = new("mayor"), Manager = new("manager");

    private static readonly FakeGroup Department = new FakeGroup(new GroupId("managers").Stream).Given(
        new GroupEvent.Founded("Managers", GroupKind.Department, ""),
        new GroupEvent.SeatFilled(Mayor, Role.Member), new GroupEvent.SeatFilled(Manager, Role.Member));

    private static readonly Dictionary<string, (GroupCommand? Seen, GroupCommand Theirs, GroupCommand Mine)> Settings = new()
    {
        ["name"] = (new GroupCommand.Rename("Managers", ""), new GroupCommand.Rename("Managers", "Run cities"),
            new GroupCommand.Rename("City Managers", "")),
        ["power"] = (new GroupCommand.Empower(GroupPower.Discusses), new GroupCommand.Empower(GroupPower.Shares),
            new GroupCommand.Empower(GroupPower.Decides)),
        ["guard"] = (new GroupCommand.SetGuard(GuardMode.Hold), new GroupCommand.SetGuard(GuardMode.Warn),
            new GroupCommand.SetGuard(GuardMode.Off)),
        ["rules"] = (Notice(72), Notice(96), Notice(48)),
        ["titles"] = (new GroupCommand.SetEligibility(Eligibility.Everyone), new GroupCommand.SetEligibility(new([], ["Manager"])),
            new GroupCommand.SetEligibility(new([], ["Clerk"]))),
        ["lobbyist"] = (new GroupCommand.NameLobbyist(new(Mayor, "")), new GroupCommand.NameLobbyist(Lobbyist.Nobody),
            new GroupCommand.NameLobbyist(null)),
        ["secretary"] = (new GroupCommand.NameSecretary(null), new GroupCommand.NameSecretary(Mayor),
            new GroupCommand.NameSecretary(Manager)),
        ["seats"] = (new GroupCommand.Allot(Appointer.President, 0), new GroupCommand.Allot(Appointer.President, 2),
            new GroupCommand.Allot(Appointer.President, 3)),
        ["term"] = (null, new GroupCommand.PlanTerm("2026", By.Start.AddYears(1)), new GroupCommand.PlanTerm("2027", By.Start.AddYears(2))),
    };

    public static TheoryData<string> Names => [.. Settings.Keys];

    [Theory, MemberData(nameof(Names))]
    public void A_group_s_setting_replaces_only_one_that_its_sender_saw(string name)
    {
        var (seen, theirs, mine) = Settings[name];
        var group = Department.When(theirs, Staff).After;

        group.When(mine with { Replaces = Edits.TextOf(seen) }, Staff).ThenRefused(Edits.SavedMeanwhile);
        Assert.Null(group.When(theirs with { Replaces = Edits.TextOf(seen) }, Staff).Decision.Refusal);
        Assert.NotEmpty(group.When(mine with { Replaces = Edits.TextOf(theirs) }, Staff).Decision.Events);
        Assert.NotEmpty(group.When(mine, Staff).Decision.Events);
    }

    [Fact]
    public void A_city_s_name_and_delegates_replace_only_what_their_sender_saw()
    {
        var day = California.Day(By.Start);
        var city = new FakeCity(new CityId("davis").Stream)
            .Given(new CityEvent.Registered("Davis", "Yolo", new("valley")), new CityEvent.Admitted(day))
            .Given(new CityEvent.Renamed("Davisville"), new CityEvent.Designated(Mayor, [], day, []))
            .Knowing(Manager.Stream, new MemberFact(new("City Manager", "Davis", Duty.None, [])));
        var designate = new CityCommand.Designate(Manager, [], day);

        city.When(new CityCommand.Rename("New Davis") { Replaces = Edits.TextOf(new CityCommand.Rename("Davis")) }, Staff)
            .ThenRefused(Edits.SavedMeanwhile);
        city.When(designate with { Replaces = "" }, Staff).ThenRefused(Edits.SavedMeanwhile);
        city.When(designate with { Replaces = Edits.TextOf(new CityCommand.Designate(Mayor, [], day)) }, Staff)
            .ThenRecorded(new CityEvent.Designated(Manager, [], day, [Mayor]));
    }

    private static GroupCommand.SetRules Notice(int hours) =>
        new(BodyRules.OfTheLeague with { NoticeHours = hours });
}
