using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Legislators;
using CalCities.Collab.Letters;

namespace CalCities.Collab.Counts;

public sealed class UnconfirmedCommitteeTests
{
    private static readonly BillId Id = new("202520260AB9");

    [Theory]
    [InlineData("20252026", false, 2, "Dear Chair Primero and Members:")]
    [InlineData("20252026", true, null, "Dear Chair and Members:")]
    [InlineData("20232024", false, null, "Dear Chair and Members:")]
    public void Only_a_confirmed_list_of_this_session_gives_the_ayes_needed_and_a_letters_chair(
        string years, bool isUnconfirmed, int? needed, string salutation)
    {
        var list = new LegislativeCommittee(Chamber.Assembly, "Housing",
            [new(new("1"), "Uno Primero", CommitteeRole.Chair), new(new("2"), "Dos Segundo", CommitteeRole.Member)]);
        var view = SomeLegislators.OfThree with { ImportedCommittees = [list with { Years = years, IsUnconfirmed = isUnconfirmed }] };
        var bill = BillView.Blank(Id.Stream) with { Number = Id.Number };

        var count = VoteCount.Of(bill, new("CX10", Chamber.Assembly, "Housing"), view.Lookup(), CountView.Empty);
        var (_, greeting) = LetterHeading.Usual(new(AddresseeKind.Committee, "CX10", "Assembly Housing Committee"), view.Lookup());

        Assert.Equal((needed, needed is null, salutation), (count.Needs?.Ayes, count.IsRosterInDoubt, greeting));
    }
}
