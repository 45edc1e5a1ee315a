using Bunit;
using CalCities.Collab.Bills;

namespace CalCities.Collab.Hearings;

public sealed class MyNoteTests : PagesOnAHub
{
    protected override async Task Begin() => await SignIn(await Hub.Join("davis", "Mayor", "Davis"));

    [Fact]
    public async Task The_form_keeps_the_focus_until_the_page_has_read_the_saved_note()
    {
        var mayor = new Byline("Mayor", "Davis", null, Duty.None);
        var entry = new HearingReport(1, new(MomentKind.ItemUp, null, null, ""), TestClock.Now, null, mayor, false, null);
        TaskCompletionSource reading = new(), read = new();
        var note = Render<MyNote>(given => given
            .Add(one => one.Hearing, HearingId.Of("CX15", California.Day(TestClock.Now)))
            .Add(one => one.Heard, new(SomeBills.Number.Id, "AB 9001", 1, null, null, null, null, [entry], null))
            .Add(one => one.Entry, entry)
            .Add(one => one.Notes, [])
            .Add(one => one.Changed, async () =>
            {
                reading.SetResult();
                await read.Task.WaitAsync(Patience, Xunit.TestContext.Current.CancellationToken);
            }));
        await note.InvokeAsync(() => note.Find("button").ClickAsync());
        await note.InvokeAsync(() => note.Find("textarea").Change("Ask about haulers."));

        var saving = note.InvokeAsync(() => note.Find("form").SubmitAsync());
        await reading.Task.WaitAsync(Patience, Xunit.TestContext.Current.CancellationToken);
        note.Render();
        JSInterop.VerifyFocusAsyncInvoke(1);

        read.SetResult();
        await saving;
        await note.WaitForAssertionAsync(() => JSInterop.VerifyFocusAsyncInvoke(2), Patience);
        Assert.Empty(note.FindAll("form"));
    }

    [Fact]
    public async Task A_note_from_another_tab_is_shown_before_it_is_replaced()
    {
        var mayor = new Byline("Mayor", "Davis", null, Duty.None);
        var entry = new HearingReport(1, new(MomentKind.ItemUp, null, null, ""), TestClock.Now, null, mayor, false, null);
        await Save("From the first tab");

        var second = await Save("From the second tab");

        Assert.Equal("Saved now: From the first tab", second.Find(".saved-version").TextContent);
        Assert.Equal("From the second tab", second.Find("textarea").GetAttribute("value"));
        await second.InvokeAsync(() => second.Find("form").SubmitAsync());
        Assert.Empty(second.FindAll("form"));

        async Task<IRenderedComponent<MyNote>> Save(string text)
        {
            var tab = Render<MyNote>(given => given
                .Add(one => one.Hearing, HearingId.Of("CX16", California.Day(TestClock.Now)))
                .Add(one => one.Heard, new(SomeBills.Number.Id, "AB 9001", 1, null, null, null, null, [entry], null))
                .Add(one => one.Entry, entry)
                .Add(one => one.Notes, [])
                .Add(one => one.Changed, () => { }));
            await tab.InvokeAsync(() => tab.Find("button").ClickAsync());
            await tab.InvokeAsync(() => tab.Find("textarea").Change(text));
            await tab.InvokeAsync(() => tab.Find("form").SubmitAsync());
            return tab;
        }
    }
}
