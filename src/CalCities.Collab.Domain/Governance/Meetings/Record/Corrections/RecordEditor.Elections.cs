using CalCities.Collab.Meetings.Floor;
using static CalCities.Collab.Meetings.MeetingEvent;
using static CalCities.Collab.Meetings.Record.MinutesNames;

namespace CalCities.Collab.Meetings.Record;

// Who was nominated, and what they answered.
internal sealed partial class RecordEditor
{
    private Refusal? Nominee(RecordCorrection.Nominee fact)
    {
        var place = Edit.PlaceOf(fact.Line);
        if (place < 0 || Steps[place].Event is not Nominated { Member: { } was } nominated)
            return CorrectionRefusals.NoSuchFact;
        if (Session.Roll.FindEver(fact.Meant) is null || proposal.Name is not { DisplayName: var name })
            return FloorElectionRefusals.NotEligible;
        var office = Before(place).Business.Election!.Office;
        if (Session.Business.Elections.First(one => one.Office == office).Find(fact.Meant) is { } known)
            return known.Member == was ? CorrectionRefusals.NothingToCorrect : FloorElectionRefusals.NominatedAlready(known.Name);

        RenameNominee(was, fact.Meant, name, at => Before(at).Business.Election?.Office == office);
        Edit.Members.AddRange([was, fact.Meant]);
        return Done($"{AsSubject(name)} was nominated for {office.Title}, not {nominated.Name}");
    }

    private Refusal? NomineesAnswer(RecordCorrection.NomineesAnswer fact)
    {
        var place = Edit.PlaceOf(fact.Line);
        if (place < 0 || Steps[place].Event is not NominationAnswered answer)
            return CorrectionRefusals.NoSuchFact;
        if (answer.Accepts == fact.Accepts)
            return CorrectionRefusals.NothingToCorrect;
        if (Steps[place].Actor.Member == answer.Member)
            return FloorElectionRefusals.OwnAnswer;

        Edit.Replace(place, answer with { Accepts = fact.Accepts });
        Edit.Members.Add(answer.Member);
        return Done($"{NomineeAt(place, answer)} {(fact.Accepts ? "accepted" : "declined")} the nomination{During(place)}");
    }

    private string NomineeAt(int place, NominationAnswered answer) => AsSubject(Before(place).Business.Election!.Find(answer.Member)!.Name);

    /// <summary>A renamed step is the proposer's, so that it isn't taken for the nominee's own answer.</summary>
    private void RenameNominee(MemberId was, MemberId meant, string name, Func<int, bool> isMeant)
    {
        var renamed = from at in Enumerable.Range(0, Steps.Count)
                      let step = Steps[at].Event switch
                      {
                          Nominated e when e.Member == was => e with { Member = meant, Name = name },
                          NominationSeconded e when e.Member == was => e with { Member = meant },
                          NominationAnswered e when e.Member == was => e with { Member = meant },
                          CandidatePut e when e.Member == was => (MeetingEvent)(e with { Member = meant }),
                          _ => null,
                      }
                      where step is not null && isMeant(at)
                      select (at, step);
        foreach (var (at, step) in renamed.ToList())
            Steps[at] = Steps[at] with { Event = step, Actor = step is NominationAnswered ? new(proposal.Member, null) : Steps[at].Actor };
    }
}
