using CalCities.Collab.Threads;

namespace CalCities.Collab.Mail;

public sealed class ReplySorterTests
{
    private const string Head = "Water\nNew discussion: Rates\n\nMayor, Arcata (Dec 28, 2026, 9:00 a.m.)";

    private const string Post = "Cities shall comply by 2028. The text is at https://bills.example/1\n\n1. Who pays?\n"
        + "2. Can you meet the deadline?\n\nSupport\nOppose\n\nThanks.";

    private const string Foot = "Reply to this email to post in the discussion.\n\nEmail settings: https://hub.example/me/notices";

    private const string Email = $"{Head}\n\n{Post}\n\n{Foot}";

    private const string Fields = "Sent: Monday, December 28, 2026 9:00 AM\nTo: Davis Manager\nSubject: [Water] Rates";

    private const string Outlook = $"From: CalCities Collab <hub@league.example>\n{Fields}\n\n{Email}";

    private const string Gmail = "On Mon, Dec 28, 2026 at 9:00 AM Mayor via CalCities Collab <\nhub@league.example> wrote:";

    private const string Attorney = $"From: City Attorney <law@davis.example>\n{Fields}\n\nI would settle.";

    private const string AttorneyWrote = "On Dec 28, 2026, at 4:10 PM, City Attorney <law@davis.example> wrote:";

    private const string Caution = "CAUTION: This email originated from outside of the organization. Do not click links.";

    private const string Confidential = "CONFIDENTIALITY NOTICE: This communication may contain confidential information.";

    private const string Signature = "Davis Manager\nCity of Davis\n(530) 555-0100";

    private static readonly SentText[] Sent = [SentText.Of([(Head, false), (Post, true), (Foot, false)])];

    private readonly ReplyAuthor author = new("Manager, Davis", "City Manager", "Davis", "manager@davis.example");

    public enum Outcome
    {
        Posts,
        Tells,
        Waits,
    }

    /// <summary>"{quoted}" stands for the hub's email with a mark before each line.</summary>
    [Theory]
    [InlineData($"We can.\n________________________________\n{Outlook}", Outcome.Posts)]
    [InlineData($"We can.\n\nGet Outlook for iOS<https://aka.ms/o0ukef>\n{Outlook}", Outcome.Posts)]
    [InlineData($"We can.\n\nThanks,\nDavis\n\n{Gmail}\n\n{{quoted}}", Outcome.Posts)]
    [InlineData($"We can.\n\n{Gmail}\n\n{Email}", Outcome.Posts)]
    [InlineData($"{Gmail}\n{{quoted}}\n\nWe can.", Outcome.Posts)]
    [InlineData("We can.\n\n{quoted}", Outcome.Posts)]
    [InlineData($"We can.\n\n>>> CalCities Collab <hub@league.example> 12/28/2026 9:00 AM >>>\n{Email}", Outcome.Posts)]
    [InlineData($"We can.\n\n{Gmail}\n> {Caution}\n>\n{{quoted}}", Outcome.Posts)]
    [InlineData($"We can.\n\n{Gmail}\n> shall comply by", Outcome.Posts)]
    [InlineData($"{Caution}\n\nWe can.\n\n{Outlook}", Outcome.Tells)]
    [InlineData($"We can.\n\n{Confidential}\n\nIf you got it in error, delete it.", Outcome.Tells)]
    [InlineData($"We can.\n\n{Gmail}\n{{quoted}}\n\n-- \n{Signature}\n\n{Confidential}", Outcome.Tells)]
    [InlineData($"We can.\n\nBest regards,\n\n{Signature}\n[cid:logo@1]\nCity Hall is closed on Fridays.\n\n{Outlook}", Outcome.Tells)]
    [InlineData($"We can.\n\n{Attorney}", Outcome.Tells)]
    [InlineData($"We can.\n\n> {AttorneyWrote}\n> I would settle.\n\nPay your water bill online.", Outcome.Tells)]
    [InlineData($"We can.\n\n{AttorneyWrote}\n> I would settle\nfor $400,000.\n> Call me.", Outcome.Waits)]
    [InlineData($"We can.\n\n{Attorney}\n\nSo we oppose it.\n\n{Outlook}", Outcome.Waits)]
    [InlineData("We can.\n\n> I would settle.", Outcome.Waits)]
    [InlineData($"We can.\n\n{Signature}\n\nThe hauler disputes that.", Outcome.Waits)]
    [InlineData($"We can.\n\n{Gmail}\n> An email that the hub has no record of.", Outcome.Waits)]
    [InlineData($"We can.\n\n{Signature}\nCount Biggs in too", Outcome.Waits)]
    [InlineData($"We can.\n\n{Signature}\n\nThe staff report has an error.", Outcome.Waits)]
    [InlineData($"We can.\n\n{Signature}\n\n“Cities may comply by 2030.”", Outcome.Waits)]
    [InlineData($"We can.\n\n{Outlook}\n\nI would settle for $400,000.", Outcome.Waits)]
    [InlineData("We can.Sent from my Galaxy", Outcome.Posts), InlineData("We can.\nTyped with thumbs, excuse typos", Outcome.Posts)]
    [InlineData("We can.\n\nDavis Manager\nAdministration\n(530) 555-0100\nServing our neighbors since 1917", Outcome.Tells)]
    [InlineData($"We can.\n\n{Signature}\n\nHome of the Bicycle", Outcome.Tells)]
    [InlineData("We can.\n\nSent via the Samsung Galaxy S23, an AT&T 5G smartphone", Outcome.Posts)]
    [InlineData("We can.\n\nV/r,\nDavis Manager, Lt Col USAF (Ret.)\n(530) 555-0100", Outcome.Tells)]
    public void Only_her_words_are_posted(string reply, Outcome outcome) =>
        Assert.Equal(("We can.", outcome), Read(reply.Replace("{quoted}", Quoted(Email), StringComparison.Ordinal)));

    [Theory]
    [InlineData("Thanks,\nwe can do that by Friday.")]
    [InlineData("Thank you")]
    [InlineData("Ask our analyst:\n\nDavis Manager\n(530) 555-0100")]
    [InlineData("These will testify.\n\nDavis Manager, City of Davis\nYuba Gardens, City of Biggs")]
    [InlineData("Our witness is\nDavis Manager")]
    [InlineData("Our costs:\n\n>$2 million a year\n>50 staff hours\n\n> 40% of homes")]
    [InlineData("Add this:\n\n> Small cities have until 2030.")]
    [InlineData("From: $40 a ton\nTo: $65 a ton\nDate: July 1")]
    [InlineData("On Monday at 9:00 our council met.\nThe mayor wrote:\nWe oppose it.")]
    [InlineData("We like it.\n\nThis email is a public record.\n\nThe cost is too high.")]
    [InlineData("We like it.\n\nThis email is a public record. The cost is too high.")]
    [InlineData("Warning: this bill came from outside the committee.")]
    [InlineData("Sent from my council with one change: strike section 3.")]
    [InlineData("We oppose it.\n--\nBut we could live with a delay.")]
    [InlineData("Can you meet the deadline? Hardly.")]
    [InlineData("We like it.\n\nThis email is a public record, so we will not discuss the lawsuit.")]
    [InlineData("Our positions.\n--\nNeutral\n--\nWatch"), InlineData("Which of them?\n\nAll")]
    public void What_only_looks_like_a_signature_or_a_quotation_stays(string words) =>
        Assert.Equal((words, Outcome.Posts), Read($"{words}\n\n{Outlook}"));

    [Theory]
    [InlineData("Thanks,\nDavis", "The hauler disputes that.")]
    [InlineData("Sent from my iPhone", "Not in June.")]
    [InlineData($"-- \n{Signature}", "P.S. Not in June.")]
    [InlineData(Signature, "AB 1: Support\nSB 2: Oppose")]
    [InlineData("Thanks,\nDavis", "Davis - Neutral\nBiggs - Watch")]
    public void Words_after_a_signature_are_posted(string signature, string words) =>
        Assert.Equal($"We can.\n\n{words}", Read($"We can.\n\n{signature}\n\n{words}\n\n{Outlook}").Words);

    [Theory]
    [InlineData("1. Who pays?", "$212,000")]
    [InlineData("1. Who pays?", "Davis Manager")]
    [InlineData("1. Who pays?", "https://davis.example/rates")]
    [InlineData("2. Can you meet the deadline?", "We can meet the deadline.")]
    [InlineData("2. Can you meet the deadline?", "Support from the state would help. Thanks.")]
    [InlineData("Cities shall comply by 2028.", "👎")]
    public void An_answer_inside_the_quotation_is_posted_below_what_it_answers(string question, string answer)
    {
        string[] replies =
        [
            Typed(Outlook, $" {answer}"), Typed(Outlook, $"\n{answer}\n"),
            Typed($"{Gmail}\n{Quoted(Email)}", $" {answer}"), Typed($"{Gmail}\n{Quoted(Email)}", $"\n\n{answer}\n\n>"),
            $"{Gmail}\n> {question}\n\n{answer}",
        ];

        Assert.All(replies, reply => Assert.Equal(($"> {question}\n\n{answer}", Outcome.Posts), Read(reply)));

        string Typed(string email, string text) => email.Replace(question, question + text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("shall comply", "~~shall~~ may comply"), InlineData("shall comply", "shall not comply")]
    [InlineData("shall comply", "comply"), InlineData("] Rates", "] Rates are too high")]
    [InlineData("] Rates", "] Rates\n\nThis is important"), InlineData("] Rates", "] Rates\n\nDate: not Friday")]
    [InlineData("Oppose", "+ Oppose"), InlineData("Oppose", "- Oppose"), InlineData("2028.", "2028?"), InlineData("pays?", "pays?-")]
    [InlineData("Oppose", "X Oppose"), InlineData("Oppose", "~~Oppose~~"), InlineData("9:00 a.m.)", "9:00 a.m.) Agreed.")]
    public void A_change_to_the_hub_s_text_waits(string sent, string changed) =>
        Assert.Equal(("See below.", Outcome.Waits), Read($"See below.\n\n{Outlook.Replace(sent, changed, StringComparison.Ordinal)}"));

    [Theory]
    [InlineData("+"), InlineData("-"), InlineData("–"), InlineData("?"), InlineData("!"), InlineData("*"), InlineData("=")]
    [InlineData(":("), InlineData("<-"), InlineData("→"), InlineData("^"), InlineData("$$$"), InlineData("+++"), InlineData("+/-")]
    public void A_mark_without_words_inside_the_quotation_waits_and_is_shown_with_what_it_marks(string mark)
    {
        string[] emails = [Outlook, $"{Gmail}\n{Quoted(Email)}"];
        string[] changes = [$"Who pays? {mark}", $"Who pays?\n{mark}", $"Who pays?\n\n{mark}\n", $"Who {mark} pays?"];

        Assert.All(emails.SelectMany(email => changes.Select(to => email.Replace("Who pays?", to, StringComparison.Ordinal))), reply =>
        {
            var part = Assert.Single(ReplySorter.Sort(reply, author, Sent, ""));
            Assert.Equal((PartKind.Changed, true), (part.Kind, part.Text.StartsWith("1. Who ", StringComparison.Ordinal)));
            Assert.Contains(mark, part.Text, StringComparison.Ordinal);
        });
    }

    [Theory, InlineData("+"), InlineData("-"), InlineData("?"), InlineData(":)")]
    public void A_mark_on_a_line_among_her_own_words_is_posted(string mark)
    {
        string[] replies = [mark, $"{mark}\n\nWe can.", $"We can.\n{mark}", $"We can.\n\nThanks,\nDavis\n\n{mark}"];

        Assert.All(replies, reply => Assert.Contains(mark, PostWords.Plain(Read($"{reply}\n\n{Outlook}").Words), StringComparison.Ordinal));
    }

    [Fact]
    public void The_hub_s_own_marks_are_not_hers_however_a_mail_program_writes_them()
    {
        SentText[] sent = [SentText.Of([(Head, false), ("Costs — up 5%! :)\n\n+ Bins\n- Trucks\n1. Staff\n\n---", true), (Foot, false)])];
        var quoted = Quoted($"{Head}\n\nCosts\n-- up 5%!\n:)\n\n* Bins\n• Trucks\n- Staff\n\n________\n\n{Foot}");

        Assert.Equal([new(PartKind.Own, "We can.")], ReplySorter.Sort($"We can.\n\n{Gmail}\n{quoted}", author, sent, "").ToArray());
    }

    [Theory]
    [InlineData("~~Cities shall comply by 2028.~~ "), InlineData("Cities shall comply. "), InlineData("")]
    public void A_struck_shortened_or_deleted_sentence_is_offered_in_its_paragraph(string sentence)
    {
        var quoted = Quoted(Email).Replace("Cities shall comply by 2028. ", sentence, StringComparison.Ordinal);

        Assert.Equal([new(PartKind.Own, "As below."), new(PartKind.Changed, $"{sentence}The text is at https://bills.example/1")],
            ReplySorter.Sort($"As below.\n\n{Gmail}\n{quoted}", author, Sent, "").ToArray());
    }

    [Fact]
    public void A_question_that_she_copies_is_shown_as_a_quotation() =>
        Assert.Equal(("> Can you meet the deadline?\n\nNo.", Outcome.Posts), Read($"Can you meet the deadline?\nNo.\n\n{Outlook}"));

    [Fact]
    public void A_pasted_note_to_her_waits() =>
        Assert.Equal(("", Outcome.Waits), Read("Manager, here is a draft. Don’t mention the lawsuit. - Counsel\n\nWe oppose it."));

    [Fact]
    public void A_number_sign_makes_no_heading() => Assert.Equal("# of trucks: 18", PostWords.Plain(Read("# of trucks: 18").Words));

    [Fact]
    public void An_answer_below_someone_else_s_email_may_be_theirs_and_waits() => Assert.Equal(("We can.", Outcome.Waits),
        Read($"We can.\n\n{Signature}\n\n{Attorney}\n\n{Outlook.Replace("pays?", "pays? We do, by contract.", StringComparison.Ordinal)}"));

    [Fact]
    public void A_closing_that_she_left_out_once_is_left_out_without_a_word_until_she_puts_it_back()
    {
        const string Reply = $"We can.\n\n{Signature}\n\nWe love our bikes!";
        var parts = ReplySorter.Sort(Reply, author, Sent, "");
        Assert.Equal(("We can.", Outcome.Waits), Read(Reply));

        author.Learn(parts, "We can.");
        Assert.Equal(("We can.", Outcome.Posts), Read(Reply));
        Assert.Equal(("We love our bikes!", Outcome.Posts), Read("We love our bikes!"));

        author.Learn(parts, "We can. We love our bikes!");
        Assert.Equal(("We can.", Outcome.Waits), Read(Reply));
    }

    [Fact]
    public void She_is_told_of_her_signature_once_though_her_posts_name_her_city()
    {
        const string Words = "The City of Davis can’t pay for it.", Reply = $"{Words}\n\nCity of Davis\n(530) 555-0100";
        var first = Read(Reply);
        Assert.Equal(Outcome.Tells, first.Outcome);

        author.Learn(ReplySorter.Sort(Reply, author, Sent, ""), first.Words);

        Assert.Equal((first.Words, Outcome.Posts), Read(Reply));
    }

    [Theory, InlineData("Home of the bicycle", false), InlineData("I vote to oppose.", true)]
    public void A_line_that_comes_again_below_her_name_is_her_signature_unless_it_states_something(string line, bool isPosted)
    {
        author.Learn(ReplySorter.Sort($"Yes.\n\nDavis\n\n{line}", author, Sent, ""), $"Yes.\n\n{line}");

        Assert.Equal(isPosted ? ($"We can.\n\n{line}", Outcome.Posts) : ("We can.", Outcome.Tells), Read($"We can.\n\nDavis\n\n{line}"));
    }

    [Fact]
    public void Lines_that_a_mail_program_broke_are_joined_and_the_writer_s_own_are_not()
    {
        const string First = "Our council took this up last night, and asked staff to find out what the new";

        Assert.Equal($"{First} bins would cost.\nWe will know by Friday.",
            Read($"{First}\nbins would cost.\nWe will know by Friday.").Words);
    }

    [Theory]
    [InlineData("Unsubscribe", true), InlineData("Please take me off this list. Thanks!", true), InlineData("STOP", true)]
    [InlineData("Stop this bill.", false), InlineData("Remove section 3", false)]
    public void A_request_to_unsubscribe_is_known(string words, bool isOne) => Assert.Equal(isOne, ReplyIntent.IsUnsubscribe(words));

    [Theory]
    [InlineData("RE: *EXTERNAL* Re: [Water] New rates", ""), InlineData("RE: [Water] Rates", "")]
    [InlineData("RE: [Water] New rates - OPPOSE", "OPPOSE"), InlineData("Our view", "Our view"), InlineData("RE: New rates +", "+")]
    public void Words_in_the_subject_are_told_from_tags_and_an_earlier_title(string subject, string typed) =>
        Assert.Equal(typed, ReplyIntent.TypedInSubject(subject, "New rates", Sent));

    [Theory]
    [InlineData("RE: [Water] The chair proposed a motion in “Secure bins”.", "")]
    [InlineData("RE: [Water] The chair proposed a motion in “Secure bins”. No!", "The chair proposed a motion in “ ”. No!")]
    public void A_subject_that_is_the_hub_s_own_heading_has_no_words_of_hers(string subject, string typed)
    {
        var sent = SentText.Of([("The chair proposed a motion in “Secure bins”.", false), (Post, true)]);

        Assert.Equal(typed, ReplyIntent.TypedInSubject(subject, "Secure bins", [sent]));
    }

    [Fact]
    public void A_removed_post_leaves_a_quotation_however_it_is_wrapped_and_a_standing_one_stays()
    {
        var removed = new RemovedWording(["> Who pays for the bins?\n\nWe would **settle** for $400,000."], ["Who pays for the bins?"]);

        var left = removed.TakeOutOf("Who pays for the bins?\n\nHello\n> We would settle\n> for $400,000. No?");

        Assert.Equal($"Who pays for the bins?\n\nHello\n> {RemovedWording.Placeholder}", left);
    }

    private static string Quoted(string text) => $"> {text.Replace("\n", "\n> ", StringComparison.Ordinal)}";

    private (string Words, Outcome Outcome) Read(string reply)
    {
        var parts = ReplySorter.Sort(reply, author, Sent, "hub@league.example");
        var words = ReplyPart.Join(parts.Where(part => part.IsPosted()));
        if (parts.Any(part => part.IsUncertain()))
            return (words, Outcome.Waits);
        return (words, parts.Any(part => part.Kind is PartKind.Foreign or PartKind.NewSignature) ? Outcome.Tells : Outcome.Posts);
    }
}
