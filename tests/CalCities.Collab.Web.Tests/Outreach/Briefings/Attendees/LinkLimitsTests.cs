using System.Net;
using CalCities.Collab.Briefings.Attendees;
using Microsoft.Extensions.Time.Testing;

namespace CalCities.Collab.Briefings;

[Quick]
public sealed class LinkLimitsTests
{
    private readonly FakeTimeProvider clock = new();
    private readonly LinkLimits limits;

    public LinkLimitsTests() => limits = new(clock);

    [Theory]
    [InlineData("one+7@gmail.com", true)]
    [InlineData("O.n.E@GMail.com", true)]
    [InlineData("one@googlemail.com", true)]
    [InlineData("two@gmail.com", false)]
    [InlineData("one@davis.example", false)]
    public void A_mailbox_is_counted_under_any_spelling_and_from_any_network_for_an_hour(string email, bool isTheSame)
    {
        Assert.All(Enumerable.Range(0, LinkLimits.PerMailbox), n => Assert.Null(Take($"{n}", "one@gmail.com", $"192.0.2.{n}")));

        clock.Advance(TimeSpan.FromMinutes(59));
        Assert.Equal(isTheSame ? LinkLimits.MailboxFull : null, Take("next", email));
        clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Null(Take("later", email));
    }

    [Fact]
    public void Pressing_again_for_the_same_email_uses_nothing_up()
    {
        Assert.All(Enumerable.Range(0, 20), _ => Assert.Null(Take("the same", "clerk@davis.example")));
        Assert.Null(Take("another", "clerk@davis.example"));
    }

    [Fact]
    public void A_hall_of_a_thousand_gets_its_links_at_once_and_a_network_is_stopped_at_its_limit()
    {
        Assert.Equal(1_500, Enumerable.Range(0, 1_600).Count(n => Take($"{n}", $"clerk{n}@county.example") is null));

        Assert.Equal(LinkLimits.NetworkFull, Take("more", "mayor@davis.example"));
        Assert.Null(Take("more", "mayor@davis.example", "192.0.2.201"));
    }

    private Refusal? Take(string mail, string email, string from = "192.0.2.200") => limits.Take(mail, email, IPAddress.Parse(from));
}
