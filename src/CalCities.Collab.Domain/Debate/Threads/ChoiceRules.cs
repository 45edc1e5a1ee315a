namespace CalCities.Collab.Threads;

/// <summary>Keeps a member's stance, agreements and answers in the order in which she pressed them, however they arrive.</summary>
internal static class ChoiceRules
{
    private const string OwnStance = "stance";

    /// <summary>What becomes of a press that the other rules have accepted.</summary>
    public static Decision<ThreadEvent> RefuseIfSuperseded(
        ThreadBook book, ThreadCommand command, Actor.Person by, Decision<ThreadEvent> accepted)
    {
        if (SubjectOf(command) is not { } subject)
            return accepted;
        if (accepted.Events.IsEmpty)
            return new ThreadEvent.ChoiceRepeated(subject);
        return HistoryOf(book, KeyOf(by.Member, subject)).IsInDoubt(command.KnownAtPress, by) ? ThreadRefusals.ChoiceStands : accepted;
    }

    public static ThreadBook RememberChoice(ThreadBook book, Recorded<ThreadEvent> recorded)
    {
        if (SubjectOf(recorded.Event) is not { } subject)
            return book;
        var key = KeyOf(ThreadDecider.AuthorOf(recorded), subject);
        return book with { Choices = book.Choices.SetItem(key, HistoryOf(book, key).With(recorded)) };
    }

    private static ChoiceHistory HistoryOf(ThreadBook book, string key) => book.Choices.GetValueOrDefault(key, ChoiceHistory.Empty);

    private static string KeyOf(MemberId member, string subject) => $"{member} {subject}";

    /// <summary>A choice and the command that takes it back share a subject. So must their events, in the next method.</summary>
    private static string? SubjectOf(ThreadCommand command) => command switch
    {
        ThreadCommand.SetStance => OwnStance,
        ThreadCommand.Agree c => $"post-{c.Id}",
        ThreadCommand.TakeBackAgreement c => $"post-{c.Id}",
        ThreadCommand.Sound c => $"{GroupQuestion.Motion(c.Proposal)}",
        ThreadCommand.Pick c => $"{GroupQuestion.Poll(c.Poll)}",
        ThreadCommand.AnswerPoll c => $"{GroupQuestion.Poll(c.Poll)}",
        _ => null,
    };

    private static string? SubjectOf(ThreadEvent happened) => happened switch
    {
        ThreadEvent.StanceSet => OwnStance,
        ThreadEvent.Agreed e => $"post-{e.Post}",
        ThreadEvent.AgreementTakenBack e => $"post-{e.Post}",
        ThreadEvent.Sounded e => $"{GroupQuestion.Motion(e.Proposal)}",
        ThreadEvent.PollAnswered e => $"{GroupQuestion.Poll(e.Poll)}",
        ThreadEvent.ChoiceRepeated e => e.Subject,
        _ => null,
    };
}
