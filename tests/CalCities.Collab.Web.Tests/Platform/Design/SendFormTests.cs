using Bunit;
using CalCities.Collab.Groups;
using CalCities.Collab.Live.Presses;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Design;

[Quick]
public sealed class SendFormTests : BunitContext
{
    private readonly List<CommandId> sent = [];
    private readonly IRenderedComponent<NamingForm> page;
    private Task<Outcome> answer = Task.FromResult<Outcome>(new Outcome.Unknown());

    public SendFormTests() => page = Render<NamingForm>(form => form.Add(one => one.Execute, (id, _) =>
    {
        sent.Add(id);
        return answer;
    }));

    /// <summary>Each error: the id of the field or form that holds it, and its words.</summary>
    private IEnumerable<(string? Place, string Words)> Errors => page.FindAll("[role=alert]").Select(error =>
        (error.Closest(".field")?.QuerySelector("input, select")?.Id ?? error.ParentElement!.Id, error.TextContent));

    private IEnumerable<(string? Id, string? DescribedBy)> InvalidControls =>
        page.FindAll("[aria-invalid=true]").Select(control => (control.Id, control.GetAttribute("aria-describedby")));

    [Fact]
    public async Task A_refusal_stands_at_its_field_in_the_form_that_was_sent_and_what_was_typed_stays()
    {
        await page.Find("#name").ChangeAsync(new ChangeEventArgs { Value = "Water" });
        await Submit("#first", GroupRefusals.NameMissing);

        Assert.Equal([("name", GroupRefusals.NameMissing.Sentence)], Errors);
        Assert.Equal([("name", "name-error")], InvalidControls);
        Assert.Equal(GroupRefusals.NameMissing.Sentence, page.Find("#name-error").TextContent);
        Assert.Equal("Water", page.Find("#name").GetAttribute("value"));

        await Submit("#second", GroupRefusals.NameMissing);
        Assert.Equal([("other", GroupRefusals.NameMissing.Sentence)], Errors);
    }

    [Fact]
    public async Task A_control_inside_a_field_is_tied_to_the_error_and_keeps_its_hint()
    {
        await Submit("#first", GroupRefusals.ScopeTooLong);
        Assert.Equal([("scope", "scope-error hint")], InvalidControls);

        answer = Task.FromResult<Outcome>(new Outcome.Recorded(1, 1));
        await page.Find("#first").SubmitAsync();
        Assert.Empty(Errors);
        Assert.Empty(InvalidControls);
        Assert.Equal("hint", page.Find("#scope").GetAttribute("aria-describedby"));
    }

    [Fact]
    public async Task The_forms_own_check_names_a_field_and_sends_nothing()
    {
        await page.Find("#name").ChangeAsync(new ChangeEventArgs { Value = "?" });
        await page.Find("#first").SubmitAsync();

        Assert.Equal([("name", "Use letters.")], Errors);
        Assert.Empty(sent);
    }

    [Fact]
    public async Task A_refusal_of_no_field_stands_at_the_button_that_was_pressed()
    {
        await Submit("#first", GroupRefusals.Ended);
        Assert.Equal([("first", GroupRefusals.Ended.Sentence)], Errors);
        Assert.Empty(InvalidControls);

        await page.Find("#alone").ClickAsync(new());
        Assert.Equal([("owner", GroupRefusals.Ended.Sentence)], Errors);
    }

    [Fact]
    public async Task A_refusal_outlasts_its_field_and_its_form()
    {
        await Submit("#first", GroupRefusals.ScopeTooLong);

        page.Render(form => form.Add(one => one.HasScope, false));
        Assert.Equal([("first", GroupRefusals.ScopeTooLong.Sentence)], Errors);
        page.Render(form => form.Add(one => one.HasForm, false));
        Assert.Equal([("owner", GroupRefusals.ScopeTooLong.Sentence)], Errors);
    }

    [Fact]
    public async Task A_refusal_that_comes_after_its_form_has_gone_is_shown()
    {
        var late = new TaskCompletionSource<Outcome>();
        answer = late.Task;
        var submitted = page.Find("#first").SubmitAsync();

        page.Render(form => form.Add(one => one.HasForm, false));
        late.SetResult(new Outcome.Refused(GroupRefusals.NameMissing));
        await submitted;

        Assert.Equal([("owner", GroupRefusals.NameMissing.Sentence)], Errors);
    }

    [Fact]
    public async Task A_retry_has_the_same_command_id_and_a_later_request_a_new_one()
    {
        await page.Find("#first").SubmitAsync();
        answer = Task.FromResult<Outcome>(new Outcome.Recorded(1, 1));
        await page.Find("#first").SubmitAsync();
        await page.Find("#first").SubmitAsync();

        Assert.Equal([true, true, false], sent.Select(id => id == sent[0]));
    }

    /// <summary>On a slow connection Blazor runs the handler of the drawing that was pressed on, and finds it by this id.</summary>
    [Fact]
    public void A_form_gets_a_new_handler_exactly_when_its_owner_gives_it_one()
    {
        var pressed = new List<string>();
        Action first = () => pressed.Add("first"), second = () => pressed.Add("second");
        var form = Render<SendForm>(given => given.Add(one => one.Label, "Vote").Add(one => one.Button, "Open")
            .Add(one => one.Sending, new Sending()).Add(one => one.OnSubmit, new EventCallback(null, first)).AddChildContent(""));
        var drawn = Handler();

        form.Render(given => given.Add(one => one.OnSubmit, new EventCallback(null, first)));
        Assert.Equal(drawn, Handler());
        form.Render(given => given.Add(one => one.OnSubmit, new EventCallback(null, second)));
        Assert.NotEqual(drawn, Handler(), StringComparer.Ordinal);
        form.Find("form").Submit();
        Assert.Equal(["second"], pressed);

        string? Handler() => form.Find("form").GetAttribute("blazor:onsubmit");
    }

    private Task Submit(string form, Refusal refusal)
    {
        answer = Task.FromResult<Outcome>(new Outcome.Refused(refusal));
        return page.Find(form).SubmitAsync();
    }
}
