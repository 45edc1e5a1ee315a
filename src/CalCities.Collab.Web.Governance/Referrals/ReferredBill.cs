using CalCities.Collab.BillNumbers;
using CalCities.Collab.Live.Presses;

namespace CalCities.Collab.Referrals;

/// <summary>One bill's referral as one person sees it now, for the parts of <see cref="GroupViewsCard"/>.</summary>
public sealed record ReferredBill(BillId Id, ReferralStage Stage, Viewer Viewer, Func<CommandId, ReferralCommand, Task<Outcome>> Execute)
{
    public ReferralView Referral => Stage.Referral;

    public Task<bool> Send(Sending sending, ReferralCommand command, string done) => sending.Send(command, Execute, done);
}
