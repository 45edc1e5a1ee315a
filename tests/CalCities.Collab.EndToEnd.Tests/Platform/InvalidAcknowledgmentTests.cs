using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

[Collection(nameof(FirstLane))]
public sealed class InvalidAcknowledgmentTests(SmallDemo hub, Chromium chromium)
{
    /// <summary>In the message, the method's name is followed by one byte for its list of arguments, then the rendering's number.</summary>
    private const string AcknowledgeRendering127 = """
        () => {
          const { send } = WebSocket.prototype, method = 'OnRenderCompleted';
          WebSocket.prototype.send = function (data) {
            const bytes = new Uint8Array(data), at = String.fromCharCode(...bytes).indexOf(method);
            if (at >= 0) bytes[at + method.length + 1] = 127;
            send.call(this, bytes);
          };
        }
        """;

    [Fact]
    public async Task A_page_that_acknowledges_a_rendering_that_was_never_sent_loses_its_circuit()
    {
        var thread = await SmallDemo.OpenThread(hub.Address, "A browser that miscounts");
        await using var member = await chromium.VisitThread(hub.Address, "eq-member-03", thread);
        await member.Page.EvaluateAsync(AcknowledgeRendering127);

        // The first page is rendered again to show who else is here.
        await using var other = await chromium.VisitThread(hub.Address, "eq-member-04", thread);

        await Expect(member.Page.GetByText("This page has stopped")).ToBeVisibleAsync();
        await other.WritingBox().FillAsync("Still here.");
        await other.PostButton().ClickAsync();
        await Expect(other.Posts()).ToContainTextAsync("Still here.");
        await other.Leave();
    }
}
