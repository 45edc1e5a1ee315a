using System.Globalization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Demo.Actors;
using CalCities.Collab.Groups;
using CalCities.Collab.Positions;
using CalCities.Collab.Security;
using YamlDotNet.RepresentationModel;

namespace CalCities.Collab.Demo;

[Quick]
public sealed class DemoContentTests
{
    private static readonly DemoFiles Files = new(DemoFiles.BesideTheProgram, isSmall: false);
    private static readonly DemoContent Content = Files.Read(new(new(2027, 3, 9), California.At(new(2027, 3, 9), new(10, 0))));
    private static readonly BillObservation[] Bills = [.. Content.Bills.Select(bill => bill.Observation(Content))];

    [Fact]
    public void A_persona_sits_in_the_division_of_the_citys_county()
    {
        if (Repository.Shared("data", "cities", "cities_clean.csv") is not { } path)
        {
            Assert.Skip("The list of California's cities (../shared/data/cities) is not on this machine.");
            return;
        }

        var countyOf = File.ReadLines(path).Skip(1).Select(line => line.Split(',')).ToDictionary(fields => fields[1], fields => fields[3], StringComparer.Ordinal);
        var personas = Personas.All.Where(persona => persona.City is not null).ToList();
        var divisions = League.Groups.Where(group => group.Kind == GroupKind.Division).Select(group => group.Group).ToHashSet();

        // These divisions are one county each, by name; the others are made of several.
        string[] counties = ["los-angeles-county", "riverside-county", "san-diego-county", "orange-county", "imperial-county"];
        Assert.Empty(
            from persona in personas
            from seat in persona.Seats
            where divisions.Contains(seat.Group) && counties.Contains(seat.Group.Value, StringComparer.Ordinal)
            let county = countyOf[persona.City!].ToLowerInvariant().Replace(' ', '-')
            where seat.Group.Value.Replace("-county", "", StringComparison.Ordinal) != county
            select $"{persona.City} is in {county}, not in {seat.Group}");
    }

    [Fact]
    public void The_league_is_seven_committees_sixteen_divisions_ten_departments_five_caucuses_two_exchanges_six_regions_and_three_bodies_that_decide_or_prepare_it() =>
        Assert.Equal(
            [(GroupKind.PolicyCommittee, 7), (GroupKind.Division, 16), (GroupKind.Department, 10), (GroupKind.Caucus, 5), (GroupKind.Board, 1), (GroupKind.Exchange, 2), (GroupKind.ResolutionsCommittee, 1), (GroupKind.GeneralAssembly, 1), (GroupKind.Region, 6)],
            League.Groups.GroupBy(group => group.Kind).Select(kind => (kind.Key, kind.Count())).OrderBy(kind => kind.Key));

    [Fact]
    public void Every_seat_is_in_a_group_of_the_league_and_no_group_is_empty_but_those_that_sit_once_a_year() =>
        Assert.Equal(
            League.Groups.Where(group => group.Kind is not (GroupKind.ResolutionsCommittee or GroupKind.GeneralAssembly or GroupKind.Region)).Select(group => group.Group.Value).Order(StringComparer.Ordinal),
            Personas.All.SelectMany(persona => persona.Seats).Select(seat => seat.Group.Value).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal));

    [Fact]
    public void Bills_say_what_the_Legislature_said_of_number_subject_and_author()
    {
        if (Repository.Shared("data", "derived", "bills_20250308_joined.csv") is not { } path)
        {
            Assert.Skip("The Legislature's data of March 2025 (../shared/data/derived) is not on this machine.");
            return;
        }

        var official = File.ReadLines(path).Skip(1)
            .ToDictionary(line => line.Split(',')[0], line => line.Replace("\"", "", StringComparison.Ordinal), StringComparer.Ordinal);
        Assert.Empty(
            from bill in Content.Bills
            where bill.History[0].StartsWith("2025", StringComparison.Ordinal)
            let said = $"{bill.Bill},{bill.Bill.Number},{bill.Subject},{string.Join("; ", bill.Authors.Select(author => author.Last))},"
            where !official.GetValueOrDefault(bill.Bill.Value, "").StartsWith(said, StringComparison.Ordinal)
            select said);
    }

    [Fact]
    public void There_are_sixty_bills_without_the_two_that_imports_are_tried_with()
    {
        Assert.InRange(Bills.Length, 60, 100);
        Assert.Distinct(Bills.Select(bill => bill.Number));
        Assert.DoesNotContain(Bills, bill => bill.Number.ToString() is "AB 831" or "AB 1656");
    }

    [Fact]
    public void A_bills_history_is_in_order_and_its_prints_count_down_from_the_first() => Assert.All(Bills, bill =>
    {
        var (history, versions) = (bill.History!.Value, bill.Versions!.Value);
        Assert.Equal(history.Select(action => action.Date).Order(), history.Select(action => action.Date));
        Assert.Equal(99, versions[^1].Order);
        Assert.Equal(versions.Select(version => version.Order).Distinct().Order(), versions.Select(version => version.Order));
        Assert.All(versions, version => Assert.Equal(bill.Number, BillNumber.OfVersion(version.Id)));
    });

    [Fact]
    public void The_picture_of_a_bills_way_passes_over_no_policy_committee_and_no_floor() => Assert.Empty(
        from seen in Bills
        let told = new FakeAggregate<BillDecider, BillView, BillCommand, BillEvent>(seen.Number.Id.Stream)
        from step in BillSteps.Of(told.When(new BillCommand.Observe(seen), By.TheHub).After.State)
        where step.State == StepState.PassedOver && !step.Name.EndsWith("fiscal", StringComparison.Ordinal)
        select $"{seen.Number}: {step.Name}");

    [Theory]
    [InlineData("2026-12-25")]
    [InlineData("2026-12-27")]
    [InlineData("2027-01-04")]
    [InlineData("2027-03-15")]
    [InlineData("2027-11-24")]
    public void Whenever_it_is_started_the_past_is_on_working_days_at_waking_hours_and_so_are_its_meetings(string day)
    {
        var first = DateOnly.Parse(day, CultureInfo.InvariantCulture);
        var calendar = new DemoCalendar(first, California.At(first, new(3, 0)));
        var content = Files.Read(calendar);
        var past = content.History().Where(act => act.At < calendar.Now.AddHours(-3) || act.At > calendar.Now).ToList();

        Assert.Empty(past.Where(act => act.At <= calendar.Beginning || act.At > calendar.Now).Select(act => $"{act.To} {act.At}"));
        Assert.Empty(
            from time in past.Select(act => act.At).Concat(content.Meetings.Select(meeting => meeting.Starts))
            where !California.IsBusinessDay(California.Day(time)) || California.Local(time).Hour is < 7 or > 21
            select time);
    }

    [Fact]
    public void Every_group_with_members_has_a_next_meeting_that_comes_again_and_a_conversation()
    {
        var groups = Personas.All.SelectMany(persona => persona.Seats).Select(seat => seat.Group).Distinct().ToList();

        Assert.Empty(groups.Except(Content.Meetings.Where(one => one.Starts > Content.Now && one.Every > 0).Select(one => one.Group)));
        Assert.Empty(groups.Except(Content.Threads.Select(thread => thread.Group)));
    }

    [Fact]
    public void An_agenda_recommends_what_staff_say_on_the_bills_own_page()
    {
        var said = (from script in Content.Scripts
                    from act in script.Acts
                    let words = act.Do switch
                    {
                        PositionCommand.Recommend one => one.Words,
                        PositionCommand.TakeUnderPolicy one => one.Words,
                        _ => null,
                    }
                    where words is not null
                    select (Bill: script.Stream.Key, Words: words)).ToHashSet();

        Assert.Empty(
            from item in Content.Meetings.SelectMany(meeting => meeting.Items)
            where item is { Bill: not null, Recommends: not null } && !said.Contains((item.Bill.Value.Value, item.Recommends))
            select item.Title);
    }

    [Fact]
    public void A_bill_is_in_one_hearing_of_the_committee_that_has_it_or_of_the_house_where_it_waits_for_one()
    {
        // The story's second hearing is listed only when its first has passed the bill.
        var later = Content.Hearings.Where(hearing => hearing.IsLive && hearing.Bills.Contains(Story.Bill)).Skip(1);
        var heard = Content.Hearings.Except(later).SelectMany(one => one.Bills, (one, bill) => (Hearing: one.Id, Bill: bill)).ToList();

        Assert.Distinct(heard.Select(one => one.Bill));
        Assert.Empty(
            from one in heard
            let place = Bills.Single(bill => bill.Number.Id == one.Bill).Place
            where place.Location != one.Hearing.Committee && (place.Status, place.House) != ("Pending Referral", one.Hearing.House)
            select one);
    }

    [Fact]
    public void Later_posts_are_by_members_whom_no_tour_needs() => Assert.Empty(
        from thread in Content.Threads
        from post in thread.Later
        where !Cast.Of(thread.Group).Contains(post.By) || !new DemoMoment(Content.Now, []).IsFree(post.By)
        select $"{thread.Id}: {post.By}");

    [Theory]
    [InlineData("2026-12-24", 1, "2026-12-28")]
    [InlineData("2026-12-27", -1, "2026-12-24")]
    [InlineData("2026-12-27", 5, "2027-01-04")]
    [InlineData("2026-12-27", 0, "2026-12-27")]
    public void Days_are_counted_without_weekends_and_holidays(string from, int days, string to) => Assert.Equal(
        DateOnly.Parse(to, CultureInfo.InvariantCulture), DemoCalendar.Shift(DateOnly.Parse(from, CultureInfo.InvariantCulture), days));

    [Theory]
    [InlineData("scripts:\n- stream: thread/a\n  acts:\n  - { by: nobody, do: threads.close }", "line 4: There is no persona “nobody”.")]
    [InlineData("scripts:\n- stream: thread/a\n  acts:\n  - { do: threads.shout }", "line 4: “threads.shout” is no command.")]
    [InlineData("scripts:\n- stream: thread/a\n  color: red", "line 2: DemoScript has no field “color”.")]
    [InlineData("meetings:\n- title: A", "line 2: “Id” is missing.")]
    public void A_mistake_in_a_file_is_named_with_its_line(string text, string expected)
    {
        var yaml = new YamlStream();
        yaml.Load(new StringReader(text));
        var reader = new DemoReader("a.yaml", new(Content.FirstDay, Content.Now), name => name);

        var refused = Assert.Throws<StartRefusedException>(() => reader.Read<DemoContent>(yaml.Documents[0].RootNode));

        Assert.Equal($"The demonstration could not be filled: a.yaml, {expected}", refused.Message);
    }
}
