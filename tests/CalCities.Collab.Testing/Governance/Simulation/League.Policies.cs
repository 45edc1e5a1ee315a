using CalCities.Collab.Library;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Simulation;

// Motions on the policy book. It has only two policies, so motions often meet on one.
public sealed partial class League
{
    public const string FirstPolicies = "Fund roads.\n\nFund parks.";

    private static readonly DocumentId Policies = new("policy");

    private int wordings;

    public PolicyBook Book => Hub.View<DocumentView, DocumentEvent>(Policies.Stream).Book;

    private void WritePolicy(MeetingId meeting, int which, int how)
    {
        var first = new EditionHead(1, Shelf.StandingPolicies, "Book", new(2024, 1, 1));
        if (Book.Current.IsEmpty)
            Must(Policies.Stream, new DocumentCommand.AddEdition(first, FirstPolicies), Staff);
        var (title, words) = (FormattableString.Invariant($"Topic {Model.Written.Count + 1}"), PolicyWords(which));
        var item = new ItemText(how % 3 == 2 ? ItemKind.Consent : ItemKind.Action, title, null, words, []);
        if (!Try(meeting.Stream, new MeetingCommand.AddItem(item), Clerk))
            return;
        Model.Written[title] = null;
        Tell($"The clerk of {meeting} adds {title} ({item.Kind}): “{words.InWords()}”");
    }

    /// <summary>A change to the book as it reads now, in words that no other motion has.</summary>
    private MotionWords PolicyWords(int which)
    {
        var text = FormattableString.Invariant($"Wording {++wordings}.");
        if (which % 5 == 3 || Pick(PolicyBook.PoliciesIn(Book.Current).Where(one => one.Number <= 2), which) is not { } policy)
            return new(null, "", text) { Policy = new(Policies, PolicyAction.Add, 0, "", "", "") };
        var action = which % 5 == 4 ? PolicyAction.Repeal : PolicyAction.Amend;
        return new(null, "", which % 5 == 4 ? "" : text) { Policy = new(Policies, action, policy.Number, "", "", policy.Words) };
    }
}
