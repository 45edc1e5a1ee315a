using CalCities.Collab.Accounts;
using CalCities.Collab.Inbox;
using CalCities.Collab.Mail;

namespace CalCities.Collab.Weekly;

/// <summary>A member's email for the week that begins on a Monday. It is assembled when it is sent.</summary>
/// <remarks>Its stored name and its id are those of the list of hearings that it replaced, so an upgrade loses and repeats none.</remarks>
[MailType("hearings.week.v1")]
public sealed record WeeklyMail(MemberId Member, DateOnly Monday) : IMailMessage
{
    public string OutboxId() => OutgoingMail.IdOf($"weekly-hearings/{Member}/{Monday:o}");
}

/// <summary>Queues the week's emails when it begins. Their ids come from member and week, so hosts and restarts add none.</summary>
internal sealed class WeeklyMailSource(
    AccountDirectory accounts, IAccountBook book, INoticeOutbox notices, IOutbox outbox, IGrainFactory grains, TimeProvider clock)
    : IMailSource
{
    /// <summary>Each batch is one transaction.</summary>
    private const int AtOnce = 200;

    public async Task QueueDue(CancellationToken cancel)
    {
        var now = clock.GetUtcNow();
        var monday = California.MondayOf(California.Day(now));
        var until = California.EndOf(monday.AddDays(4));
        var progress = grains.GetGrain<IWeeklyMailProgressGrain>(IWeeklyMailProgressGrain.Key);
        if (!notices.IsConfigured || !await progress.IsDue(monday) || now >= until)
            return;
        foreach (var members in (await accounts.Reachable(cancel)).Chunk(AtOnce))
        {
            List<OutgoingMail> mails = [];
            foreach (var (member, to) in await book.EmailsOf(members, cancel))
            {
                var choices = await grains.GetGrain<IInboxGrain>(member.Value).Choices();
                if (!choices.GetsWeekly())
                    continue;
                var (message, hour) = (new WeeklyMail(member, monday), California.At(monday, new(choices.DigestHour, 0)));
                mails.Add(new(member, MailKinds.Weekly, to, message, until)
                {
                    Id = message.OutboxId(),
                    NotBefore = hour > now ? hour : MailTimes.AtOnce(now, choices),
                });
            }

            await outbox.SendAll(mails);
        }

        await progress.MarkQueued(monday);
    }
}
