using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Presses;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Letters;

/// <summary>A component that begins a letter of the viewer's city, or for staff of the league, and goes to its draft.</summary>
public abstract class DraftingComponent : LiveComponent
{
    protected Sending Sending { get; } = new();

    /// <param name="replacesPage">True where Back must not return to this page.</param>
    protected async Task Begin(Profile profile, BillView bill, Addressee to, bool replacesPage = false)
    {
        var id = CityLettersId.Of(LetterRights.SenderOf(profile) ?? default, bill.Number!.Id);
        var name = id.City == CityLettersId.League
            ? ((await Watch(LetterheadId.League)).View ?? Letterhead.Usual).League
            : CityTitle.Of(profile.City!);
        var letters = await Watch(id);
        var position = await Watch(PositionId.Of(id.Bill));
        var before = letters.View?.Letters.Length ?? 0;
        if (!await Send(new LetterCommand.Begin(to, name)))
            return;
        var league = PositionDecider.GetFact(position.View ?? PositionView.Nothing) as PositionFact;
        if (letters.View?.UnsentTo(to, (BillFact)BillDecider.GetFact(bill)!, league) is not { } draft)
            return;
        // A council member usually signs what she writes. City staff write for someone else.
        if (draft.Id > before && draft.Answer(LetterText.Signer) == "" && profile.Body?.Name == LocalBody.Council)
        {
            var signer = profile.Name is null ? profile.Office : $"{profile.Name}, {profile.Office}";
            await Send(new LetterCommand.Fill(draft.Id, LetterText.Signer, signer) { Was = "" });
        }

        Navigation.NavigateTo(LetterWords.Address(id, draft.Id), replace: replacesPage);

        Task<bool> Send(LetterCommand command) => Sending.Send(command, (key, sent) => Execute(id, key, sent), "Draft started.");
    }
}
