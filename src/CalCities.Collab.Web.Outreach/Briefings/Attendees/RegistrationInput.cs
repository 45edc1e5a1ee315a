namespace CalCities.Collab.Briefings.Attendees;

/// <summary>The form with which someone registers for a briefing or changes their details.</summary>
/// <param name="Reply">Answers by the question's words, since staff may reorder the questions while the form is open.</param>
/// <param name="Attendee">Whom the form was drawn for.</param>
/// <param name="Another">They confirm that a registered namesake is someone else.</param>
public sealed record RegistrationInput(
    string Name, string Organization, string Partner, string License, bool Captions, bool Interpreter, string Needs,
    IReadOnlyDictionary<string, string> Reply, string Attendee = "", bool Another = false)
{
    public static RegistrationInput Of(Particulars known) => new(
        known.Name, known.Organization, known.Partner, known.License, known.NeedsCaptions, known.NeedsInterpreter, known.OtherNeeds,
        known.Replies.DistinctBy(reply => reply.Question, StringComparer.Ordinal)
            .ToDictionary(reply => reply.Question, reply => reply.Answer, StringComparer.Ordinal));

    public Particulars ParticularsFor(BriefingPlan plan) => new(
        Name, Organization, Partner, License, Captions, Interpreter, Needs,
        [.. plan.Admission.Questions.Select(question => new Reply(question, Reply.GetValueOrDefault(question, "")))]);
}
