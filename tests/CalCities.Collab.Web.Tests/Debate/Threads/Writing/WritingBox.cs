using Bunit;
using CalCities.Collab.Threads.Writing;

namespace CalCities.Collab.Threads;

/// <summary>Hands drafts to a writing box as draft-saver.js does.</summary>
internal static class WritingBox
{
    public static WrittenPost Written { get; } = new("key1", 1, 1, "None", []);

    public static Task<PostAnswer> Post(
        this IRenderedComponent<Composer> box, string text, WrittenPost? written = null, string? audience = null) => box.InvokeAsync(() =>
    {
        box.Instance.ReceiveTextPart((written ??= Written).Revision, 0, text);
        return box.Instance.Post(written, audience ?? box.Find(".composer").GetAttribute("data-audience"));
    });

    public static Task<bool> Save(this IRenderedComponent<Composer> box, string text, WrittenPost written) => box.InvokeAsync(() =>
    {
        box.Instance.ReceiveTextPart(written.Revision, 0, text);
        return box.Instance.SaveDraft(written);
    });
}
