using System.Globalization;
using System.Security.Cryptography;
using CalCities.Collab.Live;
using CalCities.Collab.Mail;
using CalCities.Collab.Sessions;
using CalCities.Collab.Threads.Email;
using CalCities.Collab.Threads.Posts;
using Microsoft.AspNetCore.DataProtection;

namespace CalCities.Collab.Threads.Asking;

/// <summary>
/// Emailed links by which one member answers one question without signing in. A link's secret names the chair's request, and ends with it.
/// Without a request it names its last day instead.
/// </summary>
public sealed class AnswerLinks(
    IDataProtectionProvider protection, LiveTopics topics, IGrainFactory grains, IDecidedMotions decided, TimeProvider clock)
{
    public const string Path = "/email/answer/";

    /// <summary>How long a link works without a request: time enough for a debate.</summary>
    public const int Days = 30;

    private const string DayFormat = "yyyy-MM-dd";

    private readonly IDataProtector protector = protection.CreateProtector("emailed-answers");

    /// <summary>Null unless this member can answer the question now.</summary>
    /// <param name="name">"motion-1", "poll-2" or <see cref="AskedQuestion.OwnStance"/>.</param>
    public async Task<AskedQuestion?> Find(Viewer viewer, ThreadView view, string name)
    {
        if (AskedQuestion.In(view, viewer, name) is not { } asked
            || await grains.FactOf(asked.Head.Group) is not { } group || !asked.MayBeAnswered(group.SoundingsAreOff))
            return null;
        if (asked.Motion is { } motion && (await decided.In(view.Id)).Contains(motion.Number))
            return null;
        var now = clock.GetUtcNow();
        var request = OpenRequest.Find(view, asked.Question, now)?.Request;
        return asked with
        {
            Request = request,
            Until = request?.Due ?? California.Day(now).AddDays(Days),
            Context = await ThreadEmails.ContextOf(topics, viewer, asked.Head, group.Name),
        };
    }

    /// <summary>Null also for a link that the hub never wrote, or whose member has signed out everywhere since.</summary>
    public async Task<AskedQuestion?> Find(string token)
    {
        var secret = Unprotect(token);
        if (secret.Split(' ') is not [var member, var thread, var name, var term, ..]
            || await Presence.ProfileOf(grains, new(member)) is not { } profile)
            return null;
        var viewer = new Viewer(new(member), profile);
        if ((await topics.Read(new ThreadId(thread), viewer)).View is not { Head: { } head } view
            || await grains.FactOf(head.Group) is not { KeepsTextOutOfEmail: false } || await Find(viewer, view, name) is not { } asked)
            return null;
        if (DateOnly.TryParseExact(term, DayFormat, CultureInfo.InvariantCulture, DateTimeStyles.None, out var until))
            asked = asked with { Request = null, Until = until };
        return California.Day(clock.GetUtcNow()) <= asked.Until && secret == await SecretOf(asked) ? asked : null;
    }

    /// <summary>A button for each choice. It leads to a page that asks once more, because scanners open links.</summary>
    public async Task<IEnumerable<MailBlock>> Buttons(AskedQuestion asked, string origin)
    {
        IEnumerable<MailBlock> buttons = asked.TakesSeveral
            ? [MailBlock.Bullets([.. asked.Choices]), MailBlock.Button(new("Choose your answers", await AddressOf(asked, origin)))]
            : (await Choices(asked, origin)).Select(MailBlock.Button);
        var noun = asked.Question is null ? "stance" : "answer";
        return
        [
            .. asked.Picks.IsEmpty ? [] : new[] { MailBlock.Paragraph($"Your {noun} is {asked.InWords(asked.Picks)}.") },
            .. buttons,
            MailBlock.Note($"Only a button records your {noun}, and it isn’t a vote. It needs no sign-in, so don’t forward this email."),
        ];
    }

    /// <summary>A link for each choice of a question that takes one.</summary>
    public async Task<MailLink[]> Choices(AskedQuestion asked, string origin)
    {
        var address = await AddressOf(asked, origin);
        return [.. asked.Choices.Select((choice, at) => new MailLink(choice, FormattableString.Invariant($"{address}?pick={at}")))];
    }

    private async Task<string> AddressOf(AskedQuestion asked, string origin) => origin + Path + protector.Protect(await SecretOf(asked));

    private async Task<string> SecretOf(AskedQuestion asked)
    {
        var stamp = await grains.GetGrain<IAccessGrain>(asked.Viewer.Member.Value).LinkStamp();
        var term = asked.Request?.Since.ToString(CultureInfo.InvariantCulture)
            ?? asked.Until.ToString(DayFormat, CultureInfo.InvariantCulture);
        return $"{asked.Viewer.Member} {asked.View.Id} {asked.Question?.ToString() ?? AskedQuestion.OwnStance} {term} {stamp}";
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
