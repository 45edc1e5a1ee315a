using System.Buffers.Text;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using CalCities.Collab.Bills;
using CalCities.Collab.Following;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Meetings;
using CalCities.Collab.Notices;
using CalCities.Collab.Sessions;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Push;

public sealed class PushTests
{
    private static readonly MailChoices NoQuietHours = MailChoices.Usual with { QuietFrom = 0, QuietUntil = 0 };

    [Fact]
    public void The_test_s_browser_reads_the_example_of_RFC_8291() => Assert.Equal("When I grow up, I want to be a watermelon",
        PushService.Decrypt(Base64Url.DecodeFromChars(
            "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A_"
            + "yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN")));

    [Theory]
    [InlineData("https://fcm.googleapis.com/fcm/send/x", true), InlineData("https://web.push.apple.com/x", true)]
    [InlineData("https://updates.push.services.mozilla.com/wpush/v2/x", true), InlineData("https://wns2.notify.windows.com/w/?x", true)]
    [InlineData("https://jmt17.google.com/fcm/send/x", true), InlineData("https://www.google.com/x", false)]
    [InlineData("http://fcm.googleapis.com/x", false), InlineData("https://fcm.googleapis.com:8443/x", false)]
    [InlineData("https://fcm.googleapis.com.example.org/x", false), InlineData("https://fcm.googleapis.com@example.org/x", false)]
    [InlineData("https://notpush.apple.com/x", false), InlineData("https://127.0.0.1/x", false), InlineData("", false)]
    public void Only_the_browsers_own_push_services_are_allowed(string endpoint, bool isAllowed) =>
        Assert.Equal(isAllowed, new PushServices().Allow(endpoint));

    [Theory]
    [InlineData(12, MailWay.InDigest, true), InlineData(12, MailWay.Never, false), InlineData(22, MailWay.AtOnce, false)]
    public void A_push_follows_the_member_s_choices_and_quiet_hours_and_a_fleeting_one_is_no_email(int hour, MailWay way, bool isPushed)
    {
        var now = California.At(new(2025, 3, 26), new(hour, 0));
        var row = new InboxRow(1, 0, 1, now, new Notice(Hearings.HearingNotices.Next, new("bill/x"), "AB 1", "AB 1 is next.", "/"));
        var choices = MailChoices.Usual with { Ways = MailChoices.Usual.Ways.Add(InboxKind.Bills, way) };

        Assert.Equal((isPushed, MailWay.Never), (choices.Pushes(row, now), choices.WayOf(row, sits: true)));
        Assert.False(choices.Pushes(row with { Notice = row.Notice with { Due = now } }, now));
    }

    [Fact]
    public async Task A_phone_hears_of_a_vote_and_of_a_mention_without_a_word_of_its_group_only_thread_until_it_signs_out()
    {
        await using var service = await PushService.Start();
        await using var host = await WholeHost.StartWith(services => services.AddSingleton(new PushServices(service.Address)));
        var (body, sender) = (await SittingBody.On(host), host.Services.GetRequiredService<PushSender>());
        await host.Grains.GetGrain<IInboxGrain>(body.Ana.Value).Choose(NoQuietHours);
        using HttpClient phone = await host.Browser(body.Ana), lost = await host.Browser(body.Ana);
        Assert.StartsWith("The hub can’t send", (await TurnOn(phone, "https://push.example/x")).Single(), StringComparison.Ordinal);
        await TurnOn(phone, $"{service.Address}phone");
        await TurnOn(lost, $"{service.Address}gone");

        await body.OpenVote();
        var vote = await service.Next();
        var thread = new ThreadId("private");
        await body.Do(body.Ben, thread, new ThreadCommand.Open(body.Group, null, "Secret title", Readers.GroupOnly));
        var post = new ThreadCommand.Post(new("p1"), null, null, Stance.None, "Secret words, @Mayor, Arcata", [body.Ana]);
        await body.Do(body.Ben, thread, post);
        var mention = await service.Next();
        var (caucus, talk) = (new GroupId("quillwort"), new ThreadId("of-caucus"));
        await host.Do(caucus, new GroupCommand.Found("Quillwort", GroupKind.Caucus, ""));
        foreach (var member in new[] { body.Ana, body.Ben })
            await host.Do(caucus, new GroupCommand.FillSeat(member, Members.Role.Member));
        await host.CaughtUp(await host.Services.GetRequiredService<Records.RecordQueries>().Head(default));
        await body.Do(body.Ben, talk, new ThreadCommand.Open(caucus, null, "Dues", Readers.GroupOnly) { FirstPost = post });
        var ofCaucus = await service.Next();

        Assert.Equal(new("A vote is open in “June meeting”. Vote now.", "", $"/meetings/{body.Meeting}#ballot"), Read(vote.Text));
        Assert.Equal(("You were mentioned", "Open the hub to read it."), (Read(mention.Text).Title, Read(mention.Text).Body));
        Assert.True(IsSignedBy(vote.Authorization, (await sender.Keys()).Public));
        Assert.Equal(vote.Authorization, mention.Authorization);
        Assert.Equal((DiscreetNotices.Sentence, ""), (Read(ofCaucus.Text).Title, Read(ofCaucus.Text).Body));
        Assert.Equal([$"{service.Address}phone"], (await sender.DevicesOf(body.Ana)).Select(device => device.Endpoint));
        await host.Grains.GetGrain<IAccessGrain>(body.Ana.Value).EndOthers(null);
        Assert.Empty(await sender.DevicesOf(body.Ana));
    }

    [Fact]
    public async Task A_renewed_subscription_gets_a_push_that_its_service_first_refused_and_a_warning_before_a_quiet_month_ends()
    {
        var clock = new LaterClock();
        await using var service = await PushService.Start();
        await using var host = await WholeHost.StartWith(services => services.AddSingleton(new PushServices(service.Address)));
        var body = await SittingBody.On(host);
        using HttpClient phone = await host.Browser(body.Ana), other = await host.Browser(body.Ana);
        await TurnOn(phone, $"{service.Address}gone");
        await phone.Press(await phone.Read("/me/devices"), "Send a test to " + (await phone.Read("/me/devices")).Says("li b").Single());

        Assert.Equal((HttpStatusCode.NoContent, HttpStatusCode.NotFound), (await Renew(phone), await Renew(other)));
        await body.OpenVote();
        var vote = await service.Next();
        Assert.Equal(("busy", $"/meetings/{body.Meeting}#ballot"), (vote.Device, Read(vote.Text).Address));

        using var quiet = ActivatorUtilities.CreateInstance<QuietDevices>(host.Services, clock);
        foreach (var days in new[] { 20, 25 })
        {
            clock.Later = TimeSpan.FromDays(days);
            await quiet.Warn(body.Ana, default);
        }

        Assert.Equal("Open the hub to keep notifications on", Read((await service.Next()).Text).Title);

        async Task<HttpStatusCode> Renew(HttpClient browser) => (await browser.PostAsJsonAsync("/me/devices/renew",
            new { endpoint = $"{service.Address}busy", key = PushService.PublicKey, secret = PushService.Secret })).StatusCode;
    }

    [Fact]
    public async Task A_phone_that_heard_of_a_gut_and_amend_hears_that_it_was_taken_back_when_its_quiet_hours_end()
    {
        var clock = new LaterClock();
        await using var service = await PushService.Start();
        await using var host =
            await WholeHost.StartWith(all => all.AddSingleton(new PushServices(service.Address)).AddSingleton<TimeProvider>(clock));
        var (body, staff) = (await SittingBody.On(host), await host.Join("staff", "Lobbyist", null, Members.Duty.Staff));
        var (bill, latest) = (SomeBills.Number.Id, "20250AB900198AMD");
        var first = SomeBills.After(SomeBills.Observed).Versions[0];
        var amended = SomeBills.Observed with { Versions = [first with { Id = latest, Order = 98 }, first] };
        await host.Do(bill, new BillCommand.Observe(amended));
        foreach (var (member, device) in new[] { (body.Ana, "asleep"), (body.Ben, "awake") })
        {
            await body.Do(member, FollowingId.Of(member), new FollowingCommand.Follow(SubjectId.Of(bill.Stream)));
            using var phone = await host.Browser(member);
            await TurnOn(phone, $"{service.Address}{device}");
        }

        await body.Do(staff, bill, new BillCommand.RuleOnRewrite(latest, IsRewrite: true, "It is about the coast now."));
        var wrong = Read((await service.Next()).Text).Title;
        await service.Next();
        await host.Grains.GetGrain<IInboxGrain>(body.Ana.Value).Choose(NoQuietHours with { QuietFrom = 8, QuietUntil = 18 });
        await body.Do(staff, bill, new BillCommand.RuleOnRewrite(latest, IsRewrite: false, "That was another bill."));
        Assert.Equal("awake", (await service.Next()).Device);
        clock.Later = TimeSpan.FromHours(10);

        Assert.Equal($"An earlier notice was taken back: “{wrong}”", Read((await service.Next()).Text).Title);
    }

    private static PushText Read(string json) => JsonSerializer.Deserialize<PushText>(json, JsonSerializerOptions.Web)!;

    private static async Task<string[]> TurnOn(HttpClient browser, string endpoint) => (await browser.Press(
        await browser.Read("/me/devices"), "Turn on notifications",
        ("endpoint", endpoint), ("key", PushService.PublicKey), ("secret", PushService.Secret))).Says(".refusal:not([hidden])");

    /// <summary>The header is "vapid t=TOKEN, k=KEY" (RFC 8292).</summary>
    private static bool IsSignedBy(string authorization, string key)
    {
        var token = authorization.Split('=', ',')[1];
        var end = token.LastIndexOf('.');
        using var signer = ECDsa.Create(PushService.PointOf(Base64Url.DecodeFromChars(key)));
        var signature = Base64Url.DecodeFromChars(token.AsSpan(end + 1));
        return signer.VerifyData(Encoding.ASCII.GetBytes(token[..end]), signature, HashAlgorithmName.SHA256);
    }
}
