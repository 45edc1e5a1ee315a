using CalCities.Collab.BillNumbers;
using CalCities.Collab.Contributions;
using CalCities.Collab.Threads.Posts;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Threads;

/// <summary>What later areas add to a discussion's overview.</summary>
public static class ThreadSlots
{
    /// <summary>What meetings did with the discussion's motions.</summary>
    /// <param name="Progressed">Tells the discussion, whose heading and posts show the same.</param>
    public sealed record Outcome(ThreadView View, Debater Debater, EventCallback<ThreadProgress> Progressed) : ISlot;

    /// <summary>Where a proposed motion is on its way to a vote.</summary>
    public sealed record BelowMotion(ThreadView View, Proposal Proposal, Debater Debater, bool IsDecided) : ISlot;

    public sealed record AboutBill(BillId Bill) : ISlot;
}
