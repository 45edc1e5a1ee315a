using CalCities.Collab.Kernel;

namespace CalCities.Collab.Meetings;

public static class AgendaRefusals
{
    public static readonly Refusal OneItemAtATime = new("OneItemAtATime",
        "The meeting has been called to order. Add items one at a time, under “Add an item”.");
}
