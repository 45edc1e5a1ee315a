using CalCities.Collab.Briefings.Attendees;

namespace CalCities.Collab.Briefings.Credits;

/// <summary>Hands out certificates, and finds one by its number.</summary>
public sealed class Certificates(Reception reception, BriefingQueries briefings, ICommandDispatcher dispatcher, IGrainFactory grains,
    TimeProvider clock)
{
    /// <summary>
    /// The asker's own, or for staff that of <paramref name="attendee"/> unless that is empty; null where there is none. It gets its number
    /// when it is first opened, so attendees of briefings from before there were numbers get one too.
    /// </summary>
    public async Task<Certificate?> Open(BriefingId id, Actor? who, string attendee, CancellationToken cancel)
    {
        var certificate = await Find(id, who, attendee == "" ? AttendeeId.Of(who) : new AttendeeId(attendee));
        if (certificate is not { Holder: { CertificateNumber: null, Attendee: var holder } })
            return certificate;
        BriefingCommand issue = new BriefingCommand.IssueCertificate(holder, CertificateNumbers.New());
        var outcome = await dispatcher.Execute(new Actor.Program("certificates"), id, new(Guid.NewGuid().ToString("N")), issue, cancel);
        if (outcome is not Outcome.Recorded recorded)
            throw new InvalidOperationException($"A certificate of {id} could not be given its number: {outcome}.");
        await grains.GetGrain<IFeedRunner>(IFeedRunner.Key).WaitFor(recorded.Position);
        return await Find(id, who, holder) is { Holder.CertificateNumber: not null } numbered ? numbered : null;
    }

    /// <summary>As it reads today. A number that was issued has no certificate if staff have since taken the attendance back.</summary>
    public async Task<(bool WasIssued, Certificate? Certificate)> Check(string typed) =>
        await briefings.HolderOf(CertificateNumbers.Read(typed)) is var (id, holder)
            ? (true, await Find(id, new Actor.Guest(holder.Value, id.Stream), holder))
            : (false, null);

    private async Task<Certificate?> Find(BriefingId id, Actor? who, AttendeeId? holder)
    {
        var briefing = await reception.Look(id, who);
        return holder is { } known ? Certificate.Of(id, briefing, briefing.Find(known), clock.GetUtcNow()) : null;
    }
}
