using CalCities.Collab.Groups;

namespace CalCities.Collab.Conferences;

/// <summary>What others do with a resolution: refer it, analyze it, act on it, and instruct a delegate.</summary>
public static class ReviewRules
{
    public const int MaxAnalysisLength = 10_000;

    /// <summary>A delegate reads it on a phone during the vote.</summary>
    public const int MaxInstructionLength = 300;

    /// <summary>The president can name other committees until the Resolutions Committee or the Assembly has acted.</summary>
    public static bool MayBeReferred(ConferencePlan plan, ConferenceResolution resolution) =>
        resolution is { Submitted: not null, Withdrawn: null, Draft.IsPetition: false }
        && !resolution.Actions.Exists(action => action.Body.Group == plan.Committee || action.Body.Group == GroupId.Assembly);

    /// <summary>Its policy committees by name; empty until it is referred.</summary>
    public static string ReferralOf(ConferenceResolution resolution) => resolution is { IsReferred: true, Committees.IsEmpty: true }
        ? "No policy committee"
        : string.Join("; ", resolution.Committees.Select(body => body.Name));

    internal static Decision<ConferenceEvent> Refer(ConferenceContext context, ConferenceResolution resolution, ConferenceCommand.Refer c)
    {
        ImmutableArray<GroupId> wanted = c.Committees.IsDefault ? [] : [.. c.Committees.Distinct()];
        var dropped = resolution.Committees.Where(body => !wanted.Contains(body.Group)).ToList();
        if (!ConferenceRights.MayRefer(context.By.Profile))
            return ConferenceRefusals.OnlyThePresident;
        if (resolution.Withdrawn is not null)
            return ConferenceRefusals.IsWithdrawn;
        if (c.Version != resolution.Version)
            return ConferenceRefusals.Reworded;
        if (resolution.Submitted is null || resolution.Draft.IsPetition)
            return ConferenceRefusals.NotSubmitted;
        if (resolution.IsReferred && dropped.Count == 0 && wanted.Length == resolution.Committees.Length)
            return ConferenceDecider.Unchanged;
        if (c.Replaces is { } seen && !Edits.AreSame(seen, ReferralOf(resolution)))
            return Edits.SavedMeanwhile;
        // One that only referred it can be dropped, or that referral could keep it from the conference.
        if (!MayBeReferred(context.Plan, resolution) || dropped.Exists(body => ResolutionRoute.HasVerdictOf(body, resolution)))
            return ConferenceRefusals.HasActed;
        if (resolution.Actions.Exists(action => resolution.SetsAside(action) && wanted.Contains(action.Body.Group)))
            return ConferenceRefusals.WasLeftOut;
        if (wanted.Any(group => FactOf(group) is not { Kind: GroupKind.PolicyCommittee, HasEnded: false }))
            return ConferenceRefusals.BadCommittees;
        return new ConferenceEvent.Referred(c.Number, [.. wanted.Select(group => new NamedBody(group, FactOf(group)!.Name))],
            context.Byline);

        GroupFact? FactOf(GroupId group) => context.Decision.GetFact<GroupFact>(group.Stream);
    }

    internal static Decision<ConferenceEvent> Analyze(ConferenceContext context, ConferenceResolution resolution,
        ConferenceCommand.Analyze c)
    {
        if (!context.IsStaff)
            return ConferenceRefusals.OnlyStaff;
        var text = PlainText.Lines(c.Text);
        if (text.Length > MaxAnalysisLength)
            return ConferenceRefusals.BadAnalysis;
        if (text == resolution.Analysis)
            return ConferenceDecider.Unchanged;
        if (c.Replaces is { } seen && seen != resolution.Analysis)
            return ConferenceRefusals.AnalysisChanged;
        return new ConferenceEvent.Analyzed(resolution.Number, text);
    }

    internal static Decision<ConferenceEvent> Instruct(ConferenceContext context, ConferenceResolution resolution,
        ConferenceCommand.Instruct c)
    {
        var text = PlainText.Line(c.Text);
        if (!ConferenceRights.MayInstruct(context.By.Profile, c.City))
            return ConferenceRefusals.OnlyTheCity;
        if (text.Length > MaxInstructionLength)
            return ConferenceRefusals.BadInstruction;
        var recorded = resolution.Instructions.GetValueOrDefault(c.City.Value, "");
        if (text == recorded)
            return ConferenceDecider.Unchanged;
        if (c.Replaces is { } seen && seen != recorded)
            return ConferenceRefusals.InstructionChanged;
        return new ConferenceEvent.Instructed(resolution.Number, c.City, text, context.Byline);
    }

    internal static Decision<ConferenceEvent> RecordEdition(
        ConferenceContext context, ConferenceResolution resolution, ConferenceCommand.RecordEdition c)
    {
        if (!context.IsStaff)
            return ConferenceRefusals.OnlyStaff;
        var isAdopted = resolution.Draft.AmendsBylaws && ResolutionRoute.Of(context.State, resolution).Stage == ResolutionStage.Adopted;
        if (!isAdopted || c.Edition < 1 || !c.Document.Stream.IsWellFormed())
            return ConferenceRefusals.NoBylawsAdopted;
        return new ConferenceEvent.EditionRecorded(c.Number, c.Document, c.Edition);
    }

    /// <summary>A vote is recorded even where the resolution should not have been before that body any more: it happened.</summary>
    internal static Decision<ConferenceEvent> RecordAction(Conference state, ConferenceCommand.RecordAction c, Actor actor)
    {
        if (ConferenceRights.Record.Validate(Relations.Of(actor)) is { } refusal)
            return refusal;
        if (state.Find(c.Number) is not { } resolution)
            return ConferenceRefusals.NoSuchResolution;
        var (was, now) = (resolution.Actions.Find(action => action.Meeting == c.Meeting), c.Action);
        if (c.IsDated)
            was ??= resolution.PutOff.Find(left => left.Meeting == c.Meeting);
        // A corrected count leaves the time of the decision as it was.
        if (!c.IsDated && was is not null && now is not null && (was.Verdict, was.ReferredTo) == (now.Verdict, now.ReferredTo))
            now = now with { At = was.At };
        return now == was ? ConferenceDecider.Unchanged : new ConferenceEvent.ActionRecorded(c.Number, c.Meeting, now);
    }
}
