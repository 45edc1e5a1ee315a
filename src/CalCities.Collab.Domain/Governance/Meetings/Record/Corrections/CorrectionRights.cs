using CalCities.Collab.Groups;

namespace CalCities.Collab.Meetings.Record;

/// <summary>One person undoes her last step. It takes two to correct anything older.</summary>
public sealed class CorrectionRights : IRights
{
    public static readonly Right Undo = MeetingRights.KeepRoll with { State = "one’s own last step", Acts = ["meetings.undo"] };

    public static readonly Right Correct = MeetingRights.KeepRoll with
    {
        State = "minutes not yet final; another person confirms",
        Otherwise = CorrectionRefusals.OnlyOfficersCorrect,
        Acts = ["meetings.propose-correction", "meetings.confirm-correction", "meetings.drop-correction"],
    };

    public static readonly Right NoteSource = MeetingRights.Revise with { Acts = ["meetings.note-changed-source"] };

    public static ImmutableArray<Right> Rows { get; } = [Undo, Correct, NoteSource];

    public static bool MayCorrect(MemberId member, Profile profile, GroupId group, Session? session) =>
        MeetingRights.MayCorrect(profile, group) || Correct.Allows(MeetingRights.ToChair(member, profile, group, session));

    public static bool MayConfirm(MemberId member, Profile profile, GroupId group, Session? session, ProposedCorrection proposal) =>
        ValidateConfirming(member, profile, group, session, proposal) is null;

    /// <summary>Whoever may confirm a member's dispute may also decline it, and nobody else.</summary>
    public static Refusal? ValidateConfirming(
        MemberId member, Profile profile, GroupId group, Session? session, ProposedCorrection proposal)
    {
        if (!MayCorrect(member, profile, group, session))
            return CorrectionRefusals.OnlyOfficersCorrect;
        if (member == proposal.Member)
            return CorrectionRefusals.NeedsSecondOfficer;
        if (proposal.Dispute is { } dispute)
            return dispute.Makers.Contains(member) ? DisputeRefusals.MadeTheEntry : null;

        return proposal.IsByOfficer || MeetingRights.MayPreside(member, profile, group, session)
            ? null
            : CorrectionRefusals.NeedsSecondOfficer;
    }
}
