using CalCities.Collab.Kernel;

namespace CalCities.Collab.Meetings;

public static class AgendaRefusals
{
    public static readonly Refusal OneItemAtATime = new("OneItemAtATime",
        "The meeting has been called to order. Add items one at a time, under “Add an item”.");

    public static readonly Refusal ResolutionIsForAction = new("ResolutionIsForAction",
        "A resolution gets its own vote. Keep it an action item, without a bill or a recommendation.");

    public static readonly Refusal ResolutionStays = new("ResolutionStays",
        "A resolution stays until the body acts on it. In the meeting, move to postpone or refer it.");
}
