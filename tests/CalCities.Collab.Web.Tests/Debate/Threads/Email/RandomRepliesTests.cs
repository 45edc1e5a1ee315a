using System.Text.RegularExpressions;
using CalCities.Collab.Inbox;

namespace CalCities.Collab.Threads;

[Collection(nameof(EmailLeague))]
public sealed class RandomRepliesTests(EmailLeague hub)
{
    [Fact]
    public async Task Each_of_her_sentences_is_posted_or_she_is_told_and_nobody_else_s_is_posted()
    {
        var questions = RandomReply.Questions;
        var thread = await MailedThread.Start(hub, "Rates",
            "Please read [the **analysis**](https://bills.example/1) and https://bills.example/2 before you answer, since they’re new.\n\n"
            + $"> Cities ~~shall~~ may comply.\n\nYear\tCost\n2026\t$40\n\n1. {questions[0]}\n2. {questions[1]}\n\n{questions[2]} Thanks.");
        List<string> faults = [];

        for (var seed = 1; seed <= Effort.Of(gate: 200, full: 2_000); seed++)
        {
            var reply = new RandomReply(thread.Email, seed);
            var result = await thread.Send(reply.Message);
            if (FaultOf(reply, result) is { } fault)
                faults.Add($"Seed {seed}: {fault}\nPosted: {result.Words}\nSent: {reply.Message.TextBody ?? reply.Message.HtmlBody}");
        }

        Assert.True(faults.Count == 0, $"{faults.Count} went wrong. The shortest:\n{faults.MinBy(fault => fault.Length)}");
    }

    private static string? FaultOf(RandomReply reply, ReplyResult result)
    {
        if (result.Words is not { } words)
            return result.Waits && !reply.IsOrdinary ? null : "It was not posted.";
        var (post, notice) = (PlainText.Line(Regex.Replace(words, "(?m)^> .*", "")), PlainText.Line(result.Answer?.Text));
        if (reply.Own.Aggregate(post, (rest, own) => rest.Replace(own, "", StringComparison.Ordinal)).Trim() is [_, ..] extra)
            return $"“{extra}” is not hers.";
        if (reply.Foreign.Exists(sentence => $"{PlainText.Line(words)} {notice}".Contains(sentence, StringComparison.Ordinal)))
            return "Someone else’s sentence was quoted or mailed.";
        var lost = reply.Own.Find(own => !post.Contains(own, StringComparison.Ordinal) && (reply.IsOrdinary || !IsTold(own)));
        return lost is null ? null : $"“{lost}” is lost.";

        bool IsTold(string sentence) => notice.Contains(sentence, StringComparison.Ordinal)
            || notice.Contains("anything that you typed inside it", StringComparison.Ordinal);
    }
}
