using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Briefings.Emails;
using CalCities.Collab.Briefings.Attendees;
using CalCities.Collab.Library;
using CalCities.Collab.Mail;
using CalCities.Collab.Settings;
using CalCities.Collab.SignIn;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Briefings;

/// <summary>A briefing's own page: registering before it, one's place, and the recap after it.</summary>
public sealed partial class BriefingPage
{
    private string? linkSent, shownLink;
    private ImmutableArray<BillRow> subjects;
    private ImmutableArray<Edition> policies;

    [Inject] private BillQueries Bills { get; set; } = null!;

    [Inject] private LibraryQueries Library { get; set; } = null!;

    [Inject] private GuestPasses Passes { get; set; } = null!;

    [Inject] private IOutbox Outbox { get; set; } = null!;

    [Inject] private LinkLimits Limits { get; set; } = null!;

    [Inject] private IOptions<MailSettings> Mail { get; set; } = null!;

    [Inject] private Demonstration Demonstration { get; set; } = null!;

    protected override FormHandler[] Handlers =>
        [On<RegistrationInput>(Register), On<CancelInput>(Cancel), On<LinkRequestInput>(SendLink), On<LeaveInput>(_ => Leave())];

    private string Here => $"/briefings/{Id}";

    private Pass? Pass => Reception.PassOf(Http, BriefingId);

    private string? BadLink => Asked("to") == "ask-again" && linkSent is null
        ? "That link is incomplete or no longer works. Copy all of it, or ask for a new one below. If none comes, ask league staff."
        : null;

    private string? Done => linkSent ?? (Asked("done"), Own) switch
    {
        ("saved", { HasPlace: true, Particulars.HasNeeds: true }) when California.Day(Now) > Plan.Admission.NeedsBy =>
            "Saved. We can no longer guarantee the help you asked for, but staff will try. Please also tell the registration contact.",
        ("saved", { HasPlace: true }) => "Your registration is saved.",
        ("saved", { Booking: Booking.Waiting }) => "All places are taken. If one opens up for you, we will email you.",
        ("canceled", { Booking: Booking.Canceled }) => "Your registration is canceled. Thank you for letting us know.",
        _ => null,
    };

    private bool IsLive => Phase == BriefingPhase.Live;

    /// <summary>Without those held for partners.</summary>
    private int Free => Registering.Free(Briefing, "", Now);

    private string Places => Free switch
    {
        0 => "No places left",
        1 => "1 place left",
        var free => FormattableString.Invariant($"{free:N0} places left"),
    };

    private string OfAllPlaces => Free > 0 ? FormattableString.Invariant($"of {Plan.Admission.Places:N0}") : "Join the waiting list.";

    private int ShareTaken => 100 - (100 * Free / Plan.Admission.Places);

    private RegistrationInput Initial => RegistrationInput.Of(Own?.Particulars ?? OfAccount((Who as Actor.Person)?.Profile));

    protected override async Task Load()
    {
        await base.Load();
        if (!IsThere)
            return;
        subjects = await Bills.Named([.. new[] { Plan.Bill, Plan.Rulemaking }.OfType<BillId>()], Http.RequestAborted);
        var editions = from document in await Library.All()
                       where document.Latest.Shelf == Shelf.EventPolicies
                       select Library.Find(document.Id, document.Latest.Number);
        policies = [.. (await Task.WhenAll(editions)).OfType<Edition>()];
    }

    private static Particulars OfAccount(Profile? profile) =>
        profile is null ? Particulars.Of("", "") : Particulars.Of(profile.Name ?? profile.Office, profile.City ?? "The league");

    private string TitleOf(Registration own)
    {
        if (Phase == BriefingPhase.Over || (!own.HasPlace && Registering.IsTooLate(Briefing, Now)))
            return "This briefing is over";
        return own.HasPlace ? "You have a place" : FormattableString.Invariant($"You are number {Briefing.PlaceInLine(own)} in line");
    }

    private string Instead(Refusal against)
    {
        if (against == BriefingRefusals.IsOver)
            return Who is null
                ? "This briefing is over. If you attended, you can get your certificate here."
                : "This briefing is over, and we have no record that you attended. If you did, tell the registration contact.";
        if (against == BriefingRefusals.MembersFirst && Plan.Admission is { TakesGuests: true, GuestsFrom: { } day })
            return $"{against.Sentence} Everyone can register from {California.Date(day)}.";
        return against.Sentence;
    }

    private Task Leave()
    {
        Http.Response.Cookies.Delete(GuestPasses.Cookie, GuestPasses.For(Http.Request, BriefingId));
        Navigation.NavigateTo(Here);
        return Task.CompletedTask;
    }

    /// <summary>Null, and refused, if another person's link was opened after this form was.</summary>
    private AttendeeId? Confirm(string attendee)
    {
        if (AttendeeId.Of(Who) is { } me && me.Value == attendee)
            return me;
        Refuse(BriefingRefusals.WhoAreYou);
        return null;
    }

    private Task Cancel(CancelInput form) =>
        Confirm(form.Attendee) is { } me ? Do(new BriefingCommand.Cancel(me), $"{Here}?done=canceled") : Task.CompletedTask;

    /// <summary>What to say when the form names a partner or answers a question that staff have changed since it was opened.</summary>
    private string? FormChanged(RegistrationInput form)
    {
        var answers = form.Reply.Where(reply => reply.Value != "" && !Plan.Admission.Questions.Contains(reply.Key, StringComparer.Ordinal))
            .Select(reply => $" You had answered “{reply.Value}”.").ToList();
        var hasPartner = form.Partner == "" || Plan.Admission.Partners.Any(partner => partner.Name == form.Partner);
        return hasPartner && answers.Count == 0
            ? null
            : $"Staff changed the partners or questions while this form was open. Check them and send it again.{string.Concat(answers)}";
    }

    private async Task Register(RegistrationInput form)
    {
        if (Confirm(form.Attendee) is not { } me)
            return;
        if (FormChanged(form) is { } changed)
        {
            Refuse(changed);
            return;
        }
        if (Pass is { } pass)
            await Reception.KeepAddress(me, pass.Email);
        await Do(new BriefingCommand.Register(form.ParticularsFor(Plan), form.Another), $"{Here}?done=saved");
    }

    private async Task SendLink(LinkRequestInput form)
    {
        if (EmailAddress.Read(form.Email) is not { } email)
            RefuseField(nameof(form.Email), "Enter a complete email address, such as clerk@example.org.");
        else if (!Mail.Value.IsSet && !Demonstration.IsOn)
            Refuse($"This hub can’t send email yet. Please tell {Plan.Admission.Contact}.");
        else
            await SendLink(await Reception.AttendeeAt(BriefingId, email), email);
    }

    private async Task SendLink(AttendeeId attendee, string email)
    {
        var pass = new Pass(new(attendee.Value, BriefingId.Stream), email, await Reception.StampOf(attendee));
        var link = Passes.Link(BriefingId, attendee, email, pass.Stamp);
        if (Demonstration.IsOn && !Mail.Value.IsSet)
        {
            (linkSent, shownLink) = ("This demonstration sends no email. Your link is below.", link);
            return;
        }
        var mail = BriefingMails.WithLink(pass, Plan, Navigation.ToAbsoluteUri(link), Now);
        if (Limits.Take(mail.Id!, email, Http.Connection.RemoteIpAddress) is { } refusal)
        {
            Refuse($"{refusal.Sentence} For help, ask {Plan.Admission.Contact}.");
            return;
        }
        // The answer is the same either way: anyone can ask, and is not to learn who is suspended.
        if (await Reception.Admits(pass))
            await Outbox.Send(mail);
        linkSent = $"Check your email at {email} and open the link to continue. If that address is mistyped, correct it below.";
    }

    private sealed record CancelInput(string Attendee);

    private sealed record LinkRequestInput(string Email = "");

    private sealed record LeaveInput;
}
