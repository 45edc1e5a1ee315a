namespace CalCities.Collab.Threads.Posts;

/// <summary>The words that a quote shows. A quote is one object for all pages of a host, so each is worked out once.</summary>
internal static class QuotedWords
{
    private static readonly Memo<Quote, string> Known = new();

    /// <summary>A quote's words on one line; null where this view doesn't show the post that they are from.</summary>
    public static string? Of(ThreadView view, Quote quote) => view.Excerpt(quote) is null
        ? null
        : Known.Get(quote, _ => PostWords.Within(view.Find(quote.Of)!.Revisions[quote.Revision].Body, quote));
}
