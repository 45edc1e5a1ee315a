using CalCities.Collab.Testing;
using MailKit.Security;
using Microsoft.Extensions.Time.Testing;
using MimeKit;

namespace CalCities.Collab.Mail;

[Quick]
public sealed class PatientSmtpClientTests
{
    [Fact]
    public async Task A_filter_has_ten_minutes_for_a_mail_that_it_got_and_no_longer()
    {
        var (clock, filter) = (new FakeTimeProvider(), new TaskCompletionSource());
        await using var server = new MailServer { Filter = filter.Task };
        using var client = new PatientSmtpClient(clock);
        using var mail = new MimeMessage { Subject = "Sign in", Body = new TextPart() };
        mail.From.Add(MailboxAddress.Parse("hub@league.example"));
        mail.To.Add(MailboxAddress.Parse("clerk@davis.example"));
        await client.ConnectAsync("127.0.0.1", server.Port, SecureSocketOptions.None);

        var slow = client.HandOver(mail);
        await server.Next();
        Assert.Equal(Timeout.Infinite, client.Timeout);
        clock.Advance(TimeSpan.FromSeconds(599));
        filter.SetResult();
        await slow;
        Assert.Equal(20_000, client.Timeout);

        server.Filter = new TaskCompletionSource().Task;
        var silent = client.HandOver(mail);
        await server.Next();
        clock.Advance(TimeSpan.FromMinutes(10));
        await Assert.ThrowsAsync<TimeoutException>(() => silent);
    }
}
