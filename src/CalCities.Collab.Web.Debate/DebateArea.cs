using CalCities.Collab.Inbox;
using CalCities.Collab.Mail;
using CalCities.Collab.Threads;
using CalCities.Collab.Threads.Asking;
using CalCities.Collab.Threads.Attachments;
using CalCities.Collab.Threads.Email;
using CalCities.Collab.Threads.Passages;
using CalCities.Collab.Threads.Posts;

namespace CalCities.Collab;

/// <summary>Threads, the open-meeting guard, and the policy library that debates cite.</summary>
public static class DebateArea
{
    public static void AddDebate(this WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<PassageReader>().AddSingleton<DiscussedPassages>().AddSingleton<DownloadAudit>();
        builder.Services.AddSingleton<AnswerLinks>();
        builder.Services.AddSingleton<INoticeEmails, ThreadEmails>().AddSingleton<EmailedPostReader>().AddSingleton<WaitingEmails>();
        builder.Services.AddSingleton<IMailHandler, EmailedReplies>().AddSingleton<IMailHandler, EmailedDiscussions>();
        builder.Services.AddSingleton<IMailWriter, ReviewMailWriter>().AddSingleton<IMailWriter, PostedMailWriter>();
    }

    public static void MapDebate(this WebApplication app)
    {
        app.MapAttachments();
        app.MapUnread();
        app.MapBillNumbers();
    }
}
