using System.IO.Compression;
using System.Net;
using CalCities.Collab.Api;
using CalCities.Collab.Api.V1;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Cities;
using CalCities.Collab.Conversations;
using CalCities.Collab.Following;
using CalCities.Collab.Inbox;
using CalCities.Collab.Live;
using CalCities.Collab.Shell;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.BillLists;

/// <summary>Lists on the whole program. Each test brings officials of a city of its own.</summary>
public sealed class BillListsOnAHostTests(SmallDemo hub) : IClassFixture<SmallDemo>
{
    private static readonly BillId Sb79 = new("202520260SB79");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_demonstrations_mayor_has_the_citys_list_and_nobody_from_another_city_does()
    {
        using var mayor = await hub.ProgramOf("eq-chair");
        using var other = await hub.ProgramOf("eq-member-02");

        Assert.Equal("""[{"id":"city-priorities","name":"City priorities","sharing":"city/davis","count":5}]""", await Items(mayor));
        Assert.Equal("[]", await Items(other));
    }

    [Fact]
    public async Task A_program_reads_and_edits_a_list_until_its_owner_leaves_the_city()
    {
        var analyst = await hub.Join("ojai-analyst", "Analyst", "Ojai", Duty.None);
        await Create(analyst, "ojai", Sharing.With(new CityId("ojai")), "First");
        using var program = await hub.ProgramOf(analyst.Value);
        const string Commands = "/api/v1/lists/ojai/commands";
        static string Edit(string id, int revision) =>
            $$"""
            {"commandId": "{{id}}", "kind": "lists.edit",
             "body": {"bills": ["{{Sb79}}"], "note": {"text": "Second", "revision": {{revision}} } } }
            """;

        Assert.Equal((HttpStatusCode.Conflict, "NoteChanged"), (await program.Send(Commands, Edit("a", 0))).Refused());
        Assert.Equal(HttpStatusCode.OK, (await program.Send(Commands, Edit("b", 1))).Status);
        Assert.Equal((HttpStatusCode.Forbidden, "NotByToken"),
            (await program.Command(Commands, "c", new BillListCommand.Delete())).Refused());
        await hub.CaughtUp();
        Assert.Equal("""[{"id":"ojai","name":"Ours","sharing":"city/ojai","count":1}]""", await Items(program));
        Assert.Equal($$"""[{"id":"{{Sb79}}","number":"SB 79","tags":[],"note":"Second","noteRevision":2,"owner":null,"position":null}]""",
            (await program.Ask("/api/v1/lists/ojai")).Body.GetProperty("bills").GetRawText());

        await Do(analyst, new MemberCommand.Describe(null, "Analyst", "Ukiah", Duty.None));

        Assert.Equal("[]", await Items(program));
        Assert.Equal(HttpStatusCode.NotFound, (await program.Ask("/api/v1/lists/ojai")).Status);
        Assert.Equal((HttpStatusCode.NotFound, "NoSuchList"), (await program.Send(Commands, Edit("d", 2))).Refused());
    }

    [Fact]
    public async Task A_private_list_reaches_neither_the_live_hub_nor_the_citys_record()
    {
        var analyst = await hub.Join("winters-analyst", "Analyst", "Winters", Duty.None);
        using var clerk = await hub.Browser(await hub.Join("winters-clerk", "City Clerk", "Winters", Duty.CityClerk));
        using var leagueClerk = await hub.BrowserOf("clerk");
        await Create(analyst, "winters-own", Sharing.Private, "For my eyes");
        await Create(analyst, "winters", Sharing.With(new CityId("winters")), "For the city");

        await using var live = await (await HubSession.SignIn(hub.Address, "staff")).Connect(Cancel);
        Assert.Equal(TopicMessage.NoneType, (await live.Follow(new BillListId("winters-own").Stream, 0, Cancel).FirstAsync(Cancel)).Type);
        var record = await EventsOfWinters(clerk);
        Assert.Contains("For the city", record, StringComparison.Ordinal);
        Assert.DoesNotContain("winters-own", record, StringComparison.Ordinal);
        Assert.DoesNotContain("bill-list", await EventsOfWinters(leagueClerk), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_bills_new_owner_is_told_and_follows_it()
    {
        var analyst = await hub.Join("chico-analyst", "Analyst", "Chico", Duty.None);
        var planner = await hub.Join("chico-planner", "Planner", "Chico", Duty.None);
        var list = await Create(analyst, "chico", Sharing.With(new CityId("chico")), "");

        Assert.IsType<Outcome.Recorded>(await Send(analyst, list, new BillListCommand.Edit([Sb79]) { Owner = new(planner) }));
        await hub.CaughtUp();

        var viewer = new Viewer(planner, new Profile("Planner", "Chico", Duty.None, []));
        var inbox = InboxList.For(viewer, await hub.Services.GetRequiredService<InboxQueries>().Of(planner, Cancel));
        Assert.Equal(["Analyst, Chico assigned SB 79 on “Ours” to you, and you now follow it."],
            inbox.Rows.Select(row => row.Notice.Sentence));
        var following = await hub.Services.GetRequiredService<LiveTopics>()
            .Read(FollowingId.Of(planner), viewer, Cancel);
        Assert.Equal([Sb79.Stream.ToString()], following.View!.Followed.Subjects);
    }

    [Fact]
    public async Task The_third_of_five_council_members_cannot_state_a_position_on_the_citys_list()
    {
        var city = new CityId("dixon");
        var list = await Create(await hub.Join("dixon-analyst", "Analyst", "Dixon", Duty.None), "dixon", Sharing.With(city), "");
        List<string?> refusals = [];
        foreach (var position in new[] { Voting.Position.Support, Voting.Position.Oppose, Voting.Position.Watch })
        {
            var member = await hub.Join($"dixon-{position}", "Council Member", "Dixon", Duty.None);
            await Do(member, new MemberCommand.Sit(new LocalBody(city, LocalBody.Council)));
            var outcome = await Send(member, list, new BillListCommand.Edit([Sb79]) { Position = new(position) });
            refusals.Add((outcome as Outcome.Refused)?.Refusal.Code);
        }

        Assert.Equal([null, null, ConversationRefusals.MajorityOfCouncil.Code], refusals);
    }

    private static async Task<string> Items(HttpClient program) =>
        (await program.Ask("/api/v1/lists")).Body.GetProperty("items").GetRawText();

    private static async Task<string> EventsOfWinters(HttpClient browser)
    {
        using var answer = await browser.Submit("/cities/winters/record", "/cities/winters/record/download");
        var file = new MemoryStream(await answer.Content.ReadAsByteArrayAsync(Cancel));
        await using var zip = await ZipArchive.CreateAsync(file, ZipArchiveMode.Read, false, null, Cancel);
        using var reader = new StreamReader(await zip.GetEntry("events.json")!.OpenAsync(Cancel));
        return await reader.ReadToEndAsync(Cancel);
    }

    private async Task<BillListId> Create(MemberId by, string key, Sharing sharing, string note)
    {
        var list = new BillListId(key);
        Assert.IsType<Outcome.Recorded>(await Send(by, list, new BillListCommand.Create("Ours", sharing)));
        Assert.IsType<Outcome.Recorded>(await Send(by, list, new BillListCommand.Add([new(Sb79) { Note = note }])));
        return list;
    }

    private Task<Outcome> Send(MemberId by, BillListId list, BillListCommand command) =>
        hub.Services.GetRequiredService<ICommandDispatcher>()
            .Execute(Caller.InProcess(by), list, new(Guid.NewGuid().ToString("N")), command, Cancel);

    private async Task Do(MemberId member, MemberCommand command) => Assert.IsType<Outcome.Recorded>(await hub.Services
        .GetRequiredService<ICommandDispatcher>()
        .Execute(new Actor.Program("test"), member, new(Guid.NewGuid().ToString("N")), command, Cancel));
}
