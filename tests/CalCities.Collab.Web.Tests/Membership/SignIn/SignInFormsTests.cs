using System.Net;
using CalCities.Collab.Accounts;
using CalCities.Collab.Shell;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace CalCities.Collab.SignIn;

public sealed class SignInFormsTests
{
    [Fact]
    public async Task The_sign_in_forms_refuse_what_they_cannot_read_and_too_many_tries()
    {
        var limits = new SignInLimits(new FakeTimeProvider());
        await using var host = await WholeHost.StartWith(services => services.AddSingleton(limits));
        using var browser = await host.Browser(null);
        var member = await host.Join("mayor", "Mayor", "Davis");
        var issued = await host.Grains.GetGrain<IEntryGrain>(member.Value).Issue(EntryKind.Invitation, "staff");
        var token = EntryToken.Of(member, issued!.Secret);

        Assert.Equal("/signin/code?problem=NoAddress", await Send("/signin/code", ("email", "nobody")));
        Assert.Equal("/signin?problem=LinkUnknown", await Send("/signin/link", ("token", "!")));

        for (var i = 0; i < SignInLimits.AddressPerMinute; i++)
            Assert.True(limits.TryTake(IPAddress.Loopback));

        Assert.Equal("/signin?problem=TooMany", await Send("/signin/mail", ("email", "mayor@davis.example")));
        Assert.Equal("/signin?problem=TooMany", await Send("/signin/passkey", ("credential", "{}")));
        Assert.Equal("/signin?problem=TooMany", await Send("/invitation", ("token", token)));

        async Task<string?> Send(string action, (string, string) field)
        {
            using var answer = await browser.Submit("/signin", action, field);
            return answer.LeadsTo();
        }
    }

    [Fact]
    public void An_expired_invitation_is_told_apart_from_an_expired_link()
    {
        Assert.Equal(SignInRefusals.InvitationExpired, SignInForms.Validate(new(EntryState.Expired, EntryKind.Invitation, "staff")));
        Assert.Equal(SignInRefusals.LinkExpired, SignInForms.Validate(new(EntryState.Expired, EntryKind.Mail, "")));
    }
}
