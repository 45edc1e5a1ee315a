using Bunit;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Library;

public sealed class CitingTests(GrainHost shared) : PagesOnAHub(shared), IClassFixture<GrainHost>
{
    protected override async Task Begin()
    {
        var staff = await Hub.Join("staff", "Staff", null, Duty.Staff);
        foreach (var (number, text) in new[] { (1, "Notify neighbors."), (2, "Fund roads.\nHear neighbors.") })
        {
            var edition = new DocumentCommand.AddEdition(new(number, Shelf.StandingPolicies, "Policy", new(2022, 5, 13)), text);
            Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(staff, new DocumentId("policy"), new($"{number}"), edition));
        }
        await Hub.CaughtUp();
    }

    [Fact]
    public async Task A_search_cites_the_current_edition_and_a_text_shows_each_edition_it_names_or_says_that_there_is_none()
    {
        ParagraphAddress? chosen = null;
        var search = Render<CitePolicy>(given => given.Add(one => one.Chosen, address => chosen = address));
        await search.InvokeAsync(() => search.Find("input").Input("NEIGHBORS"));
        await Shows(search, "blockquote", "Hear neighbors.");
        await search.InvokeAsync(() => search.Find("button").Click());

        var cited = Render<Cited>(given => given.Add(one => one.In, $"{chosen}, /library/policy/1/1.1, /library/policy/1/1.2"));
        await Shows(cited, "p", "Hear neighbors.", "Notify neighbors.", "The library has no paragraph at /library/policy/1/1.2.");
    }

    [Fact]
    public async Task A_motion_on_outdated_wording_gets_a_warning_and_can_be_brought_up_to_date_with_its_text_kept()
    {
        var (draft, text) = (new PolicyDraft(), "Fund bridges.");
        draft.Fill(new(new("policy"), PolicyAction.Amend, 2, "", "", "Fund streets."));
        await Shows(Render<PolicyWarning>(given => given.Add(one => one.Words, draft.WordsWith(text)!)), "p",
            "Policy 2 has changed, and now reads “Fund roads.” "
            + "If the motion is adopted as written, the book won’t change until league staff review it.");

        var fields = Render<PolicyFields>(given => given.Add(one => one.Id, "policy").Add(one => one.Draft, draft)
            .Add(one => one.OnChosen, change => text = change(text)));
        await Shows(fields, ".stale button", "Compare with the current policy");
        await fields.InvokeAsync(() => fields.Find(".stale button").ClickAsync());

        Assert.Equal(("Fund roads.", "Fund bridges."), (draft.Change!.Was, text));
    }
}
