using System.Security.Cryptography;
using CalCities.Collab.Groups;
using CalCities.Collab.Mail;
using CalCities.Collab.Notices;
using Microsoft.AspNetCore.DataProtection;

namespace CalCities.Collab.Inbox;

/// <summary>Keeps a caucus that hides seats out of mailboxes, calendars and lock screens, by <see cref="SeatRights"/>.</summary>
public sealed class DiscreetNotices(IGrainFactory grains, IDataProtectionProvider protection)
{
    public const string Sentence = "Something is waiting for you in the hub.", Path = "/inbox/open/";

    private readonly IDataProtector protector = protection.CreateProtector("inbox-open");

    /// <summary>Whatever the member chose for her own mailbox. Her assistant and her lock screen go by this.</summary>
    public async Task<bool> MayTellOthers(Viewer member, GroupId? group, bool namesOthers) =>
        group is not { } id || !id.KeepsOwnRecord() || await grains.FactOf(id) is not { } known
        || SeatRights.MayLeaveTheHub(member, known.Privacy, namesOthers);

    public async Task<bool> MayEmail(Viewer member, string address, GroupId? group, bool namesOthers = true) =>
        await MayTellOthers(member, group, namesOthers) || await ChosenFor(member.Member, group!.Value) == OutgoingMail.IdOf(address);

    public Task<bool> MayEmail(MailReader reader, Notice notice) =>
        MayEmail(reader.Viewer, reader.Address, notice.Group, namesOthers: !notice.Type.IsForCalendar);

    public async Task<bool> MayEmail(MemberId member, string address, GroupId? group) => group is null
        || (await grains.FactOf(member) is { Profile: var profile } && await MayEmail(new Viewer(member, profile), address, group));

    public async Task<bool> MayBeInCalendar(Viewer member, GroupId group) =>
        await MayTellOthers(member, group, namesOthers: false) || await ChosenFor(member.Member, group) is not null;

    /// <summary>What an email says in place of some notices. Its link names nothing, and leads on only for the member herself.</summary>
    public NoticeEmail Email(MailReader reader, string address) =>
        new(Sentence, [], reader.Link("Open it in the hub", LinkTo(reader.Viewer.Member, address)));

    /// <summary>It keeps the subject, which says only what became of her email.</summary>
    public AnswerMail InPlaceOf(AnswerMail answer) =>
        new(answer.Member, answer.Subject, Sentence, "", new("Open it in the hub", LinkTo(answer.Member, answer.Button.Address)));

    /// <summary>An address of the hub as it may stand in a member's sign-in email. Any address might name a caucus of hers.</summary>
    public async Task<string> InEmail(MemberId member, string address)
    {
        if (address == "/" || await grains.FactOf(member) is not { Profile: var profile })
            return address;
        foreach (var seat in profile.Seats)
        {
            if (!await MayTellOthers(new(member, profile), seat.Group, namesOthers: false))
                return LinkTo(member, address);
        }

        return address;
    }

    /// <summary>The page that a link of <see cref="Email"/> leads this member to.</summary>
    public string Destination(MemberId member, string token)
    {
        try
        {
            return protector.Unprotect(token).Split(' ', 2) is [var owner, var address] && owner == member.Value ? address : "/inbox";
        }
        catch (CryptographicException)
        {
            return "/inbox";
        }
    }

    private string LinkTo(MemberId member, string address) => Path + protector.Protect($"{member} {address}");

    private async Task<string?> ChosenFor(MemberId member, GroupId caucus) =>
        (await grains.GetGrain<IInboxGrain>(member.Value).Choices()).NamedCaucuses?.GetValueOrDefault(caucus.Value);
}
