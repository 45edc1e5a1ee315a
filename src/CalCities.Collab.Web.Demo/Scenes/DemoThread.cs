using System.Globalization;
using System.Text.RegularExpressions;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Threads;
using CalCities.Collab.Threads.Attachments;

namespace CalCities.Collab.Demo.Scenes;

/// <summary>Members who take one stance without a post.</summary>
internal sealed record DemoSide(Stance Stance, ImmutableArray<MemberId> Members);

/// <summary>A conversation: its posts, then agreements and stances, then its other acts. Actors write the later posts.</summary>
internal sealed record DemoThread(
    ThreadId Id, GroupId Group, BillId? Bill, string Title, Readers Readers, ImmutableArray<DemoPost> Posts,
    ImmutableArray<ScriptedAct> Acts, ImmutableArray<DemoPost> Later, ImmutableArray<DemoSide> Sides) : IDemoScene
{
    public static PostId PostOf(int number) => new(string.Create(CultureInfo.InvariantCulture, $"p{number}"));

    public IEnumerable<DemoAct> Play(DemoContent content)
    {
        var at = Posts[0].At ?? throw new FormatException($"The first post of {Id} has no time.");
        yield return new(at, Posts[0].By, Id.Stream, new ThreadCommand.Open(Group, Bill, Title, Readers));
        foreach (var (index, post) in Posts.Index())
        {
            // Uneven pauses, and the same ones at every start.
            at = post.At ?? DemoCalendar.InWorkingHours(at, 30 + (post.Text.Length * 7 % 150));
            yield return new(at, post.By, Id.Stream, player => WithFiles(post, Command(post, post.Id ?? PostOf(index + 1)), player));
        }

        foreach (var (index, post) in Posts.Index())
        {
            foreach (var member in post.Agree)
                yield return new(at, member, Id.Stream, new ThreadCommand.Agree(post.Id ?? PostOf(index + 1))) { IsOneOfMany = true };
        }

        foreach (var (stance, members) in Sides)
        {
            foreach (var member in members)
                yield return new(at, member, Id.Stream, new ThreadCommand.SetStance(stance)) { IsOneOfMany = true };
        }

        foreach (var act in ScriptedAct.Play(Acts, Id.Stream, DemoCalendar.InWorkingHours(at, 20)))
            yield return act;
    }

    public ThreadCommand.Post Command(DemoPost post, PostId id)
    {
        var answers = post.Reply > 0 ? PostOf(post.Reply) : (PostId?)null;
        var quote = answers is { } of && post.Quote.Length > 0
            ? new Quote(of, 0, Posts[post.Reply - 1].Body.IndexOf(post.Quote, StringComparison.Ordinal), post.Quote.Length)
            : null;
        return new(id, answers, quote, post.Stance, post.Body, post.Mentions);
    }

    private async Task<ICommand> WithFiles(DemoPost post, ThreadCommand.Post command, DemoPlayer player)
    {
        if (post.File is { } file)
        {
            var stored = await player.Store.SaveAttachment(Id, post.By, file.Name, FileFormat.Pdf, player.Files.Bytes(file.File), default);
            return command with { Attachments = [stored] };
        }

        if (post.Passage is not { } passage || Bill is not { } bill)
            return command;
        var print = ((BillFact)(await player.Ask(bill.Stream)).Fact!).Prints.FirstOrDefault(one => one.Order == passage.Print);
        var text = print is { Text.Length: > 0 } ? await player.Store.ReadBillText(print.Text) : null;
        var paragraphs = text is null ? [] : new BillParagraphs(text).All;
        // An imported bill doesn't have the made-up words.
        if (print is null || paragraphs.FirstOrDefault(one => one.Text.Contains(passage.Words, StringComparison.Ordinal)) is not { } found)
            return command;
        var start = found.Start + found.Text.IndexOf(passage.Words, StringComparison.Ordinal);
        return command with { Passage = new(bill, print.Id, print.Text, start, passage.Words.Length) };
    }
}

/// <summary>Reply is the number of the post that it answers, from 1. In the text, "@{eq-chair}" mentions that persona.</summary>
internal sealed partial record DemoPost(
    DateTimeOffset? At, PostId? Id, MemberId By, Stance Stance, int Reply, string Quote, ImmutableArray<MemberId> Agree, string Text,
    DemoPassage? Passage, DemoFile? File)
{
    public string Body => Mention().Replace(Text, found => $"@{Cast.PersonaOf(Mentioned(found)).DisplayName}");

    public ImmutableArray<MemberId> Mentions => [.. Mention().Matches(Text).Select(Mentioned).Distinct()];

    private static MemberId Mentioned(Match found) => Cast.Named(found.Groups["name"].Value);

    [GeneratedRegex(@"@\{(?<name>[a-z0-9/-]+)\}", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Mention();
}

/// <summary>Words of a print of the thread's bill.</summary>
internal sealed record DemoPassage(int Print, string Words);

/// <summary>A PDF of the folder "files", and what it is called in the hub.</summary>
internal sealed record DemoFile(string Name, string File, bool IsReport, bool IsPublic);
