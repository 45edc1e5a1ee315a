namespace CalCities.Collab.Threads;

// Marking a post as the answer to a question, and undoing that.
public sealed partial class Discussion
{
    /// <summary>The post under which the viewer is choosing a question.</summary>
    private PostId? answering;

    private IEnumerable<PostView> QuestionsBefore(PostView post) => view!.Posts.Take(post.Number - 1)
        .Where(one => one is { Stance: Stance.Question, State: PostState.Standing } && Reader.MayMarkAnswerFor(one.Author));

    private void ChooseQuestion(PostView answer) => (answering, editing, hiding) = (answer.Id, null, null);

    private void StopAnswering() => answering = null;

    /// <summary>If another answer was marked just before the press, the list of questions says so: nothing is replaced unseen.</summary>
    private Task MarkReplyAsAnswer(PostView reply) => PostSurroundings.OpenQuestionOf(view!, reply) is { } question
        ? MarkAnswer(reply, question.Id)
        : Now(() => ChooseQuestion(reply));

    private async Task MarkAnswer(PostView answer, PostId question)
    {
        if (await Run(answer.Id, new ThreadCommand.MarkAnswer(question, answer.Id)))
            answering = null;
    }

    private async Task UnmarkAnswer(PostView answer)
    {
        foreach (var question in answer.AnswerOf.Where(one => Reader.MayMarkAnswerFor(view!.Find(one)!.Author)))
            await Run(answer.Id, new ThreadCommand.MarkAnswer(question, null));
    }
}
