using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.Positions;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Referrals;

/// <summary>Follows a bill's referral together with the bill and its position, so that it holds no copy of either.</summary>
public abstract class ReferralComponent : LiveComponent
{
    private Watch<ReferralView>? referral;
    private Watch<BillView>? bill;
    private Watch<PositionView>? position;

    [Parameter, EditorRequired] public required BillId Bill { get; set; }

    /// <summary>Null until all three have come.</summary>
    protected ReferredBill? Now()
    {
        if (position is null || referral?.Viewer is not { } viewer || bill?.View is not { } known)
            return null;
        if (BillDecider.GetFact(known) is not BillFact fact)
            return null;
        var decided = PositionDecider.GetFact(position.View ?? PositionView.Nothing) as DecisionsFact;
        var to = ReferralId.Of(Bill);
        return new(Bill, new(referral.View ?? ReferralView.Nothing, fact, decided), viewer, (id, command) => Execute(to, id, command));
    }

    protected override async Task Follow()
    {
        referral = await Watch(ReferralId.Of(Bill));
        bill = await Watch(Bill);
        position = await Watch(PositionId.Of(Bill));
    }
}
