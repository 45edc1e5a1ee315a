using System.Collections.Immutable;
using System.Security.Cryptography;
using CalCities.Collab.Accounts;
using CalCities.Collab.Inbox;
using CalCities.Collab.Kernel;
using CalCities.Collab.Live;
using CalCities.Collab.Mail;
using CalCities.Collab.SignIn;
using Microsoft.AspNetCore.DataProtection;

namespace CalCities.Collab.Threads;

/// <summary>A motion or poll as one member is asked it. A motion's choices are the values of <see cref="Support"/>.</summary>
internal sealed record AskedQuestion(Viewer Viewer, ThreadId Thread, ThreadHead Head, OpenRequest Open)
{
    /// <summary>Its group, and its bill with the subject. A motion's words may be no more than "Support".</summary>
    public required string Context { get; init; }

    public string Words => Open.Motion?.Words.InWords() ?? Open.Poll!.Poll.Words;

    public IReadOnlyList<string> Choices => Open.Poll?.Poll is { } poll
        ? [.. poll.Choices.Select((_, place) => PollWords.Choice(poll, place))]
        : [.. Enum.GetValues<Support>().Select(SupportWords.Of)];

    public ImmutableArray<int> Picks => Open.Poll?.PicksOf(Viewer.Member)
        ?? (Open.IsAnsweredBy(Viewer.Member) ? [(int)Open.Motion!.Soundings[Viewer.Member.Value].Answer] : []);

    public string InWords(ImmutableArray<int> picks) => string.Join(" and ", picks.Select(pick => $"“{Choices[pick]}”"));

    /// <param name="version">Of the motion that the member read.</param>
    public ThreadCommand Answer(ImmutableArray<int> picks, int version) => Open.Motion is { } motion
        ? new ThreadCommand.Sound(motion.Number, version, picks.IsEmpty ? null : (Support)picks[0]) { IsByEmail = true }
        : new ThreadCommand.AnswerPoll(Open.Request.Question.Number, picks) { IsByEmail = true };
}

/// <summary>Emailed links by which one member answers one question without signing in, for as long as the chair asks it.</summary>
internal sealed class AnswerLinks(IDataProtectionProvider protection, LiveTopics topics, IGrainFactory grains, TimeProvider clock)
{
    public const string Path = "/email/answer/";

    private readonly IDataProtector protector = protection.CreateProtector("emailed-answers");

    /// <summary>Null unless this member is being asked the question now.</summary>
    public async Task<AskedQuestion?> Find(Viewer viewer, ThreadView view, GroupQuestion? question)
    {
        if (OpenRequest.Find(view, question, clock.GetUtcNow()) is not { } open || await grains.FactOf(view.Head!.Group) is not { } group)
            return null;
        if (!open.IsFor(viewer, view.Head, group.SoundingsAreOff))
            return null;
        return new(viewer, view.Id, view.Head, open) { Context = await ThreadEmails.ContextOf(topics, viewer, view.Head, group.Name) };
    }

    /// <summary>Null also for a link that the hub never wrote, or whose member has signed out everywhere since.</summary>
    public async Task<AskedQuestion?> Find(string token)
    {
        var secret = Unprotect(token);
        if (secret.Split(' ') is not [var member, var thread, var question, ..]
            || await Presence.StandingOf(grains, new(member)) is not { } standing)
            return null;
        var viewer = new Viewer(new(member), standing);
        if ((await topics.Read(new ThreadId(thread), viewer)).View is not { Head: { } head } view
            || await grains.FactOf(head.Group) is not { KeepsTextOutOfEmail: false })
            return null;
        return await Find(viewer, view, GroupQuestion.Parse(question)) is { } asked && secret == await SecretOf(asked) ? asked : null;
    }

    /// <summary>It has no reply address: a reply of "Yes" would become a post, and look like an answer to its sender.</summary>
    public async Task<NoticeEmail> Email(MailReader reader, AskedQuestion asked, string heading)
    {
        ImmutableArray<MailBlock> blocks =
        [
            MailBlock.Paragraph(asked.Words),
            MailBlock.Note("Answer with the button, not by replying. It needs no sign-in, so don’t forward this email. This isn’t a vote."),
        ];
        if (!asked.Picks.IsEmpty)
            blocks = blocks.Insert(1, MailBlock.Paragraph($"Your answer stands: {asked.InWords(asked.Picks)}."));
        var button = reader.Link("Choose your answer", Path + protector.Protect(await SecretOf(asked)));
        return new(heading, blocks, button) { Context = asked.Context };
    }

    private async Task<string> SecretOf(AskedQuestion asked)
    {
        var (member, request) = (asked.Viewer.Member, asked.Open.Request);
        var stamp = await grains.GetGrain<IAccessGrain>(member.Value).LinkStamp();
        return FormattableString.Invariant($"{member} {asked.Thread} {request.Question} {request.Since} {stamp}");
    }

    private string Unprotect(string token)
    {
        try
        {
            return protector.Unprotect(token);
        }
        catch (CryptographicException)
        {
            return "";
        }
    }
}
