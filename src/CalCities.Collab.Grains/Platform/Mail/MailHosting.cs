using CalCities.Collab.Kernel.Log;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Mail;

/// <summary>Mail's part of a host.</summary>
public static class MailHosting
{
    /// <summary>
    /// The outbox, its sender, the mailbox and the loop. A slice adds its own <see cref="IMailSource"/>, <see cref="IMailWriter"/>
    /// and <see cref="IMailHandler"/> as singletons. Needs AddEventLog and AddCluster.
    /// </summary>
    public static IHostApplicationBuilder AddMail(this IHostApplicationBuilder builder)
    {
        var services = builder.Services;
        services.AddOptions<MailSettings>().BindConfiguration("Mail")
            .Validate(mail => mail.IsPossible, "Mail: with Mail:Host, Mail:From is an address and Mail:Port a port.")
            .ValidateOnStart();
        services.AddSingleton<Outbox>();
        services.AddSingleton<IOutbox>(provider => provider.GetRequiredService<Outbox>());
        services.AddSingleton<MailCodec>();
        services.AddSingleton<MailSender>().AddSingleton<MessageIds>().AddSingleton<SentCopies>();
        services.AddSingleton<ReplyKeys>().AddSingleton<IncomingLog>().AddSingleton<SentLog>().AddSingleton<MailboxReader>();
        services.AddSingleton(provider => new MailPreview(provider.GetRequiredService<Outbox>(), provider.GetRequiredService<MailCodec>()));
        services.AddSingleton<MailDispatcher>().AddSingleton<IMailDispatcher>(provider => provider.GetRequiredService<MailDispatcher>());
        services.AddSingleton(provider => new UnusedLinks(
            provider.GetRequiredService<StateSource>(), provider.GetRequiredService<IHubDatabase>(),
            provider.GetRequiredService<IOptions<MailSettings>>(), provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton<IMailSource, MailboxPoll>();
        services.AddHostedService<MailLoop>();
        return builder;
    }
}
