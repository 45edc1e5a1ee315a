using System.Text.RegularExpressions;

namespace CalCities.Collab.Bills;

/// <summary>Says a step of a bill's history in plain words, with committees' full names. What it doesn't know stays as it is.</summary>
public static class PlainActions
{
    private const RegexOptions Options = RegexOptions.CultureInvariant | RegexOptions.IgnoreCase;

    private const string Day = "([a-z]+ [0-9]{1,2})";

    private static readonly string AnyCommittee = StandingCommittees.AnyAbbreviation;

    private static readonly Regex Committee = Pattern($@"\b(?:{AnyCommittee})\b");

    private static readonly Regex Referral = Pattern(
        $@"(?:Coms?\. on|\b(?<in>in)) (?<names>(?:{AnyCommittee})\b(?:\.?(?:,? and|,) (?:{AnyCommittee})\b)*)\.?(?<after>,? \S|\)|\z)");

    private static readonly Regex JournalPage = Pattern(@" ?\(Page [0-9]+\.?\)| Page [0-9]+\.?");

    private static readonly Regex Vote = Pattern($@"\(Ayes ([0-9]+)\. Noes ([0-9]+)\.?\)\.?(?: \({Day}\)\.?)?");

    /// <summary>In this order. Committees have their names by then, and a single vote has been taken out.</summary>
    private static readonly (Regex Said, string Plain)[] Phrases =
    [
        .. new (string Said, string Plain)[]
        {
            (@"\bComs\. on", "the committees on"),
            (@"\bCom\. on", "the committee on"),
            (@"From committee(?: chair,)? with author's amendments(?:: Amend, and re-refer to|\. Read second time[a-z. ]+ Re-referred to)",
                "Amended by the author. Sent to"),
            (@"(Amended by the author\..*?) (?:Read second time(?: and|,) )?amended[.,]", "$1"),
            (@"From committee: (?:Amend, and do pass as amended|Do pass as amended(?:, but first amend)?)",
                "Passed in committee with amendments"),
            ("From committee: (?:Do pass|Be adopted)", "Passed in committee"),
            ("From committee: That the (Senate|Assembly) amendments be concurred in", "A committee advised accepting the $1’s amendments"),
            (@"From committee: Be ordered to second reading[^:]*", "Sent to the floor without a hearing."),
            ("From (committee|Assembly|Senate) without further action", "Ended without further action"),
            ("(?:From|In) committee: ", ""),
            (@"(?:,? and )re-refer(?:red)? to", ". Sent to"),
            (@" with recommendation: To consent calendar\.| Re-referred\.", "."),
            (@" pursuant to (?:Assembly|Senate|Joint) Rule [0-9.]*[0-9](?:\([a-z]\))*", ""),
            (@"\(Pending re-refer to ([^)]*)\)", "Goes next to $1."),
            (@"\b(?:Re-referred|Referred) to (?:APPR\. )?suspense file|Placed on (?:APPR\. )?suspense file",
                "Set aside on the suspense file for its cost"),
            (@"\b(?:Re-referred|Referred) to", "Sent to"),
            (@"(\A|\. )To the ", "$1Sent to the "),
            ("Held under submission", "Held in committee"),
            ($@"{Day} set for [a-z]+ hearing canceled", "The $1 hearing was canceled"),
            ($@"{Day} hearing postponed by committee", "The committee postponed the $1 hearing"),
            ($@"{Day} (?:set for [a-z]+ hearing\.|hearing:)", "Heard on $1."),
            (@"Set, [a-z]+ hearing\. ", ""),
            ("at the request of author", "at the author’s request"),
            (@"Set for hearing ([a-z]+ [0-9]+)", "To be heard on $1"),
            (" pending receipt", ", if the bill reaches it"),
            ("Failed passage|(?:Read third time. )?Refused passage", "Failed"),
            ("Reconsideration granted", "It may get another vote"),
            (@"From printer\. May be (?:heard in committee|acted upon on or after)", "Printed. Can be heard from"),
            ("From printer", "Printed"),
            (@"\ARead first time\. To print\.\z", "Introduced."),
            (@"\ARead (first|second) time\.\z", "Had its $1 reading, a formality."),
            (@"\bRead (?:first|second) time\. | ?\bTo print\.|\bRead\. ", ""),
            (@"Read (?:second|third) time(?: and|,) amended(?:, and)?", "Amended."),
            (@"Read third time(?:\. Passed|, passed,)", "Passed on the floor"),
            (@"Read third time\. ", ""),
            (@" and to (?:the )?(Assembly|Senate)\b", ". Sent to the $1"),
            (@"(?:Ordered to the|\. To) (Assembly|Senate)\b", ". Sent to the $1"),
            (@"(?:Ordered (?:returned )?to|\bTo) (?:second|third) reading", "Awaits a floor vote"),
            (@"(?:Ordered to|\bTo) (?:special )?consent calendar", "Listed for a floor vote without debate"),
            ("Ordered to inactive file", "Shelved on the inactive file"),
            ("From inactive file", "Taken off the inactive file"),
            (@"\bIn (Assembly|Senate)\.", "Reached the $1."),
            ("Held at desk", "Awaits its next step"),
            ("Died at desk", "Died"),
            ("Died on third reading", "Died awaiting a floor vote"),
            ("Concurrence in (Assembly|Senate) amendments pending", "Awaits a vote on the $1’s amendments"),
            ("(Assembly|Senate) amendments concurred in|[a-z]+ concurs in (Assembly|Senate) amendments",
                "The $1$2’s amendments were accepted"),
            (@"(?:Ordered to|\bTo) (?:engrossing and enrolling|enrollment)", "The final text is being prepared"),
            (@"Enrolled(?: and presented to the| and to the|\. To) Governor.*", "Sent to the Governor."),
            (@"Enrolled(?: and filed with the|\. To) Secretary of State.*", "Filed with the Secretary of State."),
            ("Approved by (?:the )?Governor", "Signed by the Governor"),
            (@"Chaptered by Secretary of State(?:\.| -) Res\.", "Adopted as Resolution"),
            (@"Chaptered by Secretary of State(?:\.| -)", "Became law as"),
            ("Consideration of Governor's veto pending", "The veto could still be overridden"),
            ("Veto sustained", "The veto stands"),
            ("Stricken from file", "Taken off the agenda"),
            (@"\AWithout reference to committee", "Goes to the floor without a hearing"),
            (@"Art\. IV[.,] Sec\. 8\([ab]\) of the Constitution dispensed with", "A procedural rule of the Constitution was waived"),
            (@" ?\.(?: ?\.)+", "."),
        }.Select(phrase => (Pattern(phrase.Said), phrase.Plain)),
    ];

    private static readonly Regex BetweenSentences = new(@"(?<=[a-z0-9]{2}\.) +(?=\p{Lu})", RegexOptions.None, Regex.InfiniteMatchTimeout);

    /// <summary>"From committee: Do pass. (Ayes 9. Noes 0.)" is "Passed in committee. Vote: 9–0."</summary>
    public static string Of(string action)
    {
        var text = Referral.Replace(JournalPage.Replace(BillAction.Collapse(action), ""), Spelled);
        var votes = Vote.Matches(text);
        text = votes is [var only] ? $"{text.Remove(only.Index, only.Length).Trim()} {Told(only)}" : Vote.Replace(text, Told);
        foreach (var (said, plain) in Phrases)
            text = said.Replace(BillAction.Collapse(text), plain);
        return string.Join(' ', BetweenSentences.Split(text.TrimStart('.', ' ')).Distinct(StringComparer.Ordinal));
    }

    private static string Told(Match vote) =>
        $"Vote: {vote.Groups[1]}–{vote.Groups[2]}{(vote.Groups[3].Success ? $" on {vote.Groups[3]}" : "")}.";

    /// <summary>An abbreviation's last point also ends its sentence, unless a small letter follows.</summary>
    private static string Spelled(Match referral)
    {
        var after = referral.Groups["after"].Value;
        string[] names =
            [.. Committee.Matches(referral.Groups["names"].Value).Select(one => $"the {StandingCommittees.NameOf(one.Value)} Committee")];
        var all = names is [.. var first, var last] && first.Length > 0 ? $"{string.Join(", ", first)} and {last}" : names[0];
        var goesOn = after is ")" or [',', ..] || (after is [' ', var next] && char.IsLower(next));
        return $"{(referral.Groups["in"].Success ? "in " : "")}{all}{(goesOn ? "" : ".")}{after}";
    }

    private static Regex Pattern(string pattern) => new(pattern, Options, Regex.InfiniteMatchTimeout);
}
