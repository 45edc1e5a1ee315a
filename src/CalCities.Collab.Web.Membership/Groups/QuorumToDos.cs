using CalCities.Collab.ToDos;

namespace CalCities.Collab.Groups;

/// <summary>Leads a chair to <see cref="QuorumQuestion"/>.</summary>
internal sealed class QuorumToDos : IToDoSource
{
    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        foreach (var seat in viewer.Profile.Seats.Where(seat => seat.Role == Role.Chair))
        {
            if (await page.View(seat.Group) is { } group && QuorumChoice.IsAsked(group))
            {
                yield return new($"quorum/{seat.Group}", $"The quorum of {group.Name}",
                    "Its vacant seats count toward the quorum. Say whether they should.", "Choose", $"/groups/{seat.Group}#quorum");
            }
        }
    }
}
