using CalCities.Collab.Inbox;
using CalCities.Collab.Live;
using CalCities.Collab.Mail;
using CalCities.Collab.Positions;
using CalCities.Collab.Threads;
using CalCities.Collab.Threads.Asking;

namespace CalCities.Collab.Meetings.Preparing.Debates;

/// <summary>One email for a whole agenda: each item on which its reader has no stance, with staff's advice and her three links.</summary>
public sealed class StanceEmails(LiveTopics topics, IGrainFactory grains, AnswerLinks links)
{
    /// <summary>A paragraph. The discussion has the rest.</summary>
    private const int MaxAnalysisLength = 600;

    /// <summary>Whether a discussion that the meeting asked about still waits for this member's stance.</summary>
    public static bool Awaits(MeetingPlan plan, ThreadView thread, Viewer viewer) =>
        thread is { Head: { } head, Closing: null } && head.Group == plan.Group && thread.StanceOf(viewer.Member) == Stance.None
        && ThreadRights.MayTakeStance(viewer.Profile, head.Group) && plan.HasDiscussion(thread.Id);

    /// <summary>Null if nothing waits for her.</summary>
    public async Task<NoticeEmail?> Write(NoticeEmail email, MailReader reader, MeetingView meeting)
    {
        if (meeting is not { State: Meeting.Planned, Plan: { } plan } || await grains.FactOf(plan.Group) is not { } group)
            return null;
        List<ThreadView> waiting = [];
        foreach (var id in plan.Absences.Discussions)
        {
            if ((await topics.Read(id, reader.Viewer)).View is { } thread && Awaits(plan, thread, reader.Viewer))
                waiting.Add(thread);
        }

        if (waiting.Count == 0)
            return null;
        email = email with { Button = email.Button with { Label = "Open the meeting" } };
        if (group.KeepsTextOutOfEmail)
            return email;
        var blocks = email.Blocks.ToList();
        foreach (var thread in waiting)
            blocks.AddRange(await BlocksOf(thread, reader));
        blocks.Add(MailBlock.Note("A stance isn’t a vote, and you can change it. The links need no sign-in, so don’t forward this email."));
        return email with { Blocks = [.. blocks] };
    }

    private async Task<List<MailBlock>> BlocksOf(ThreadView thread, MailReader reader)
    {
        List<MailBlock> blocks = [MailBlock.Heading(reader.Link(thread.Head!.Title, $"/threads/{thread.Id}"))];
        if (thread.Head.Bill is { } bill && (await topics.Read(PositionId.Of(bill), reader.Viewer)).View?.Advice is { } advice)
        {
            var analysis = PostWords.Short(advice.Note, MaxAnalysisLength);
            blocks.Add(MailBlock.Paragraph($"Staff recommend: {advice.Words.InWords()}\n{analysis}".TrimEnd()));
        }

        if (await links.Find(reader.Viewer, thread, AskedQuestion.OwnStance) is { } asked)
            blocks.Add(MailBlock.Links(await links.Choices(asked, reader.Origin)));
        return blocks;
    }
}
