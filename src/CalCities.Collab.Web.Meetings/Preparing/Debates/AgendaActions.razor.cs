using CalCities.Collab.Bills;
using CalCities.Collab.Dockets;
using CalCities.Collab.Hearings;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Presses;
using CalCities.Collab.Referrals;
using CalCities.Collab.Threads;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Meetings.Preparing.Debates;

/// <summary>The chair sends a proposed motion to the agenda, approves its brief, and takes it off.</summary>
public sealed partial class AgendaActions
{
    private readonly Sending sending = new();
    private ElementReference root;
    private bool takesFocus;
    private AgendaForecast? forecast;

    /// <summary>The open form, and the last one that was canceled or whose motion was taken off: opening it again loses no text.</summary>
    private BriefForm? form, putAside;

    [Parameter, EditorRequired] public required ThreadView View { get; set; }
    [Parameter, EditorRequired] public required Proposal Proposal { get; set; }
    [Parameter, EditorRequired] public required Submission? Sent { get; set; }
    [Parameter, EditorRequired] public required Debater Debater { get; set; }

    /// <summary>The group has decided the motion, so it can no longer be taken off that agenda.</summary>
    [Parameter] public bool IsDecided { get; set; }

    [Inject] private LiveTopics Topics { get; set; } = null!;
    [Inject] private HearingQueries Hearings { get; set; } = null!;
    [Inject] private TimeProvider Clock { get; set; } = null!;

    private string BriefButton => Sent?.Brief switch
    {
        { IsWithdrawn: false } => "Correct the brief",
        { Because: not null } => "Review the withdrawn brief",
        _ => "Add a brief",
    };

    private bool IsPrivate => View.Head!.Readers == Readers.GroupOnly;

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (!takesFocus)
            return;
        takesFocus = false;
        await root.FocusAsync();
    }

    private string IdOf(string field) => FormattableString.Invariant($"agenda-{field}-{Proposal.Number}");

    private string WhatBecomesPublic(BriefForm open) => (open.Version, IsPrivate && !open.Publishes) switch
    {
        (null, false) => "Once you approve this text, anyone can read it there.",
        (null, true) => "This brief is only for the group and league staff, unless you publish it.",
        (_, false) => "Sending approves the title, the motion’s wording and this brief for anyone to read.",
        (_, true) => "Anyone can read the title and wording. The brief is only for the group and league staff, unless you publish it.",
    };

    private async Task Open(int? version)
    {
        sending.Forget();
        var opened = putAside ?? new BriefForm(Sent?.Title ?? BriefDraft.TitleOf(View.Head!), Approved() ?? await Draft())
        {
            Publishes = Sent?.Brief is { IsPublished: true, IsWithdrawn: false },
        };
        opened.Version = version;
        if (version > Sent?.Version)
            opened.Text = BriefDraft.WithAnswersTo(Proposal, opened.Text);
        forecast = Sent is null ? await Forecast() : null;
        (form, putAside, takesFocus) = (opened, null, true);
    }

    private void Close()
    {
        sending.Forget();
        (putAside, form, takesFocus) = (form is { IsEdited: true } ? form : null, null, true);
    }

    /// <summary>The brief that was approved last, to start from. A removed post is no longer among its sources.</summary>
    private BriefDraft? Approved() => Sent?.Brief is { } brief and ({ IsWithdrawn: false } or { Because: not null })
        ? new BriefDraft(brief.Text, brief.Cites).WithoutRemoved(Debater.LatestView())
        : null;

    private async Task<BriefDraft> Draft()
    {
        var referral = View.Head!.Bill is { } bill
            ? (await Topics.Read(ReferralId.Of(bill), Debater.Viewer)).View
            : null;
        return BriefDraft.Of(Debater.LatestView(), referral?.ViewsInWords() ?? [], Proposal);
    }

    private async Task<AgendaForecast> Forecast()
    {
        var (head, viewer, now) = (View.Head!, Debater.Viewer, Clock.GetUtcNow());
        var docket = (await Topics.Read(DocketId.Of(head.Group), viewer)).View ?? DocketView.Nothing;
        if (head.Bill is not { } id || (await Topics.Read(id, viewer)).View is not { } bill)
            return AgendaForecast.Of(docket, [], null, now);
        var calendar = (await Topics.Read(CalendarId.Legislature, viewer)).View ?? LegislativeCalendar.Empty;
        return AgendaForecast.Of(docket, bill, (await Hearings.Of(id)).Rows, calendar, now);
    }

    private async Task DraftAgain(BriefForm open) => open.Replace(await Draft());

    private async Task Submit(BriefForm open, int number, int? version)
    {
        var cites = open.CitesFor(Debater.LatestView());
        ThreadCommand command = version is { } read
            ? new ThreadCommand.SendToAgenda(number, read, open.Title, open.Text, cites) { PublishesBrief = open.Publishes }
            : new ThreadCommand.ApproveBrief(number, open.Text, cites) { PublishesBrief = open.Publishes };
        if (await sending.Send(command, Debater.Execute, version is null ? "The brief is saved." : "Sent to the agenda."))
            (form, takesFocus) = (null, true);
        else if (sending.Refused is not null)
            open.Refused(Debater.LatestView(), number);
    }

    private async Task TakeOff(int number)
    {
        var before = Approved() is { } brief ? new BriefForm(Sent!.Title, brief) : null;
        if (await sending.Send<ThreadCommand>(new ThreadCommand.TakeOffAgenda(number), Debater.Execute, "Taken off the agenda."))
            (putAside, takesFocus) = (putAside ?? before, true);
    }
}
