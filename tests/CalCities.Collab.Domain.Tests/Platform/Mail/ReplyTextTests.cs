namespace CalCities.Collab.Mail;

public sealed class ReplyTextTests
{
    /// <summary>Mail programs write the sender's name in either order.</summary>
    private const string Sender = "Manager, Davis";

    private const string Outlook = "From: CalCities Collab <hub@league.example>\nSent: Monday, December 28, 2026 9:00 AM\n"
        + "To: Davis Manager\nSubject: [Environmental Quality] Rates\n\nWho pays?";

    private const string Gmail = "On Mon, Dec 28, 2026 at 9:00 AM CalCities Collab <hub@league.example> wrote:";

    private const string Caution = "CAUTION: This email originated from outside of the organization. Do not click links.";

    private const string Confidential = "CONFIDENTIALITY NOTICE: This communication may contain confidential information.";

    [Theory]
    [InlineData($"We can.\n\n{Outlook}")]
    [InlineData($"We can.\n________________________________\n{Outlook}")]
    [InlineData($"We can.\n\nGet Outlook for iOS<https://aka.ms/o0ukef>\n________________________________\n{Outlook}")]
    [InlineData($"We can.\n\nSent from my iPhone\n\n> {Gmail}\n>\n> Who pays?")]
    [InlineData($"We can.\n{Gmail}\n\n> Who pays?\n\n-- \nDavis Manager\nWe love our bikes!")]
    [InlineData("We can.\n\nOn Mon, Dec 28, 2026 at 9:00 AM Mayor via CalCities Collab <\nhub@league.example> wrote:\n\n> Who pays?")]
    [InlineData($"We can.\n\n{Gmail}\n\nWho pays?")]
    [InlineData($"{Gmail}\n> Who pays?\n\nWe can.")]
    [InlineData($"{Caution}\n\nWe can.\n\n{Outlook}")]
    [InlineData("[EXTERNAL EMAIL] DO NOT CLICK links or attachments\nunless you know the sender.\nWe can.")]
    [InlineData($"We can.\n\n{Confidential}\n\nIf you got it in error, delete it.")]
    [InlineData($"We can.\n\n{Gmail}\n\n> Who pays?\n\n{Confidential}")]
    [InlineData("We can.\n\nPlease note that email correspondence with the City of Davis may be subject to the Public Records Act.")]
    [InlineData($"We can.\n\nBest regards,\n\nDavis Manager\nCity of Davis\n(530) 555-0100\n[cid:logo@1]\n\n{Outlook}")]
    [InlineData("We can.\n\nDavis Manager | City Hall\n23 Russell Blvd.\nmanager@davis.example<mailto:manager@davis.example>")]
    public void History_signatures_banners_and_disclaimers_are_trimmed(string email) =>
        Assert.Equal("We can.", ReplyText.Of(email, Sender).Words);

    [Theory]
    [InlineData("Thanks,\nwe can do that by Friday.")]
    [InlineData("We can.\n\nThanks,\nDavis\n\nP.S. Not in June.")]
    [InlineData("Ask our analyst:\n\nDavis Manager\n(530) 555-0100")]
    [InlineData("Our costs:\n\n>$2 million a year\n>50 staff hours")]
    [InlineData("From: $40 a ton\nTo: $65 a ton\nDate: July 1")]
    [InlineData("On Monday at 9:00 our council met.\nThe mayor wrote:\nWe oppose it.")]
    [InlineData("We oppose it.\n\nThis message is the one that we should take to Sacramento.")]
    [InlineData("Warning: this bill came from outside the committee.")]
    [InlineData("Our votes\n\nAB 1 Support\nSB 2 Oppose")]
    [InlineData("Sent from my council with one change: strike section 3.")]
    [InlineData("We oppose it.\n--\nBut we could live with a delay.")]
    public void What_only_looks_like_them_stays(string email) => Assert.Equal(email, ReplyText.Of(email, Sender).Words);

    [Fact]
    public void Answers_between_quoted_lines_are_kept_with_what_they_answer() => Assert.Equal(
        "Two answers.\n\n> Who pays?\n\nHaulers.\n\n> When?\n\nIn June.",
        ReplyText.Of($"Two answers.\n\n{Gmail}\n> Hello all,\n>\n> Who pays?\n\nHaulers.\n\n> When?\nIn June.\n\n> Bye", Sender).Words);

    [Theory, InlineData("See my answers below in red.", true), InlineData("We can.", false)]
    public void Answers_that_may_stand_in_Outlook_s_unmarked_history_are_reported(string words, bool isReported) =>
        Assert.Equal(isReported, ReplyText.Of($"{words}\n\n{Outlook}", Sender).MayHaveAnswersInHistory);

    [Fact]
    public void Lines_that_a_mail_program_broke_are_joined_and_the_writer_s_own_are_not()
    {
        const string First = "Our council took this up last night, and asked staff to find out what the new";

        Assert.Equal($"{First} bins would cost.\nWe will know by Friday.",
            ReplyText.Of($"{First}\nbins would cost.\nWe will know by Friday.", Sender).Words);
    }

    [Fact]
    public void Only_the_pictures_among_the_words_are_named()
    {
        var text = ReplyText.Of("Here is the chart.\n\n[cid:chart@1]\n\nThanks,\nDavis\n[cid:logo@1]", Sender);

        Assert.Equal(("Here is the chart.", "chart@1"), (text.Words, text.Pictures.Single()));
    }
}
