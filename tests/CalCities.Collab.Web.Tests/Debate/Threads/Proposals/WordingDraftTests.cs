using CalCities.Collab.Live.Presses;
using CalCities.Collab.Threads.Proposals;

namespace CalCities.Collab.Threads;

[Quick]
public sealed class WordingDraftTests
{
    [Theory]
    [InlineData(Stance.For, "Support. Pay")]
    [InlineData(Stance.IfAmended, "Support if amended: Pay")]
    [InlineData(Stance.Against, "Oppose. Pay")]
    [InlineData(Stance.Question, "Pay")]
    public void A_motion_starts_with_the_position_that_fits_its_post(Stance stance, string words)
    {
        var post = new PostView(new("p"), 1, 2, new("m"), new Byline("Mayor", "Davis", null, Duty.None), DateTimeOffset.UnixEpoch, stance,
            null, null, PostState.Standing, null, [new Revision(DateTimeOffset.UnixEpoch, "**Pay**", [])], []);
        var draft = new WordingDraft();
        Assert.True(draft.Fill(post, takesPositions: true));
        Assert.Equal(words, draft.Words.InWords());
    }

    [Theory]
    [InlineData("", 0, 5, "Choose the position that this motion takes, or “Words only”.")]
    [InlineData("words", 5, 5, "Conditions require a position. Choose one, or move this text into the motion's wording.")]
    [InlineData("words", 0, 0, "Write the motion as it would be moved.")]
    [InlineData("SupportIfAmended", 0, 5, "Say how the bill should be amended.")]
    [InlineData("Support", 0, 1_001, "This has 1,001 characters. Shorten it to 1,000.")]
    [InlineData("Support", 1_000, 1_000, null)]
    public void The_form_says_what_is_missing(string effect, int conditions, int wording, string? refusal)
    {
        var draft = new WordingDraft { Effect = effect, Condition = new('a', conditions), Text = new('b', wording) };
        var sending = new Sending();
        Assert.Equal((refusal is null, refusal), (draft.Check(sending, "propose", takesPositions: true), sending.Refusal));
    }
}
