using CalCities.Collab.Groups;

namespace CalCities.Collab.Applications;

/// <summary>A round with its applicants by member, for deciding and for pages; no plan before it is opened.</summary>
public sealed record RoundView(RoundPlan? Plan, bool IsFinished, ImmutableSortedDictionary<string, Applicant> Applicants)
    : IView<RoundView, RoundEvent>
{
    public static RoundView Blank(StreamId stream) => RoundDecider.Initial;

    public static RoundView Fold(RoundView view, Recorded<RoundEvent> recorded)
    {
        var after = view.After(recorded.Event);
        return recorded.Event.News() is var (member, words)
            ? after.With(member, one => one with { Steps = one.Steps.Add(new(recorded.Time, words)) })
            : after;
    }

    public Applicant? Find(MemberId member) => Applicants.GetValueOrDefault(member.Value);

    private RoundView After(RoundEvent happened) => happened switch
    {
        RoundEvent.Opened e => this with { Plan = e.Plan },
        RoundEvent.DeadlineMoved e => this with { Plan = Plan! with { LastDay = e.LastDay } },
        RoundEvent.Applied { Application: var sent } =>
            this with { Applicants = Applicants.SetItem(sent.Member.Value, new(sent, 0, new Progress.Waiting(null), [])) },
        RoundEvent.Withdrawn e => With(e.Member, new Progress.Withdrawn()),
        RoundEvent.PassedOn e => With(e.Member, one => one with { Passed = one.Passed + 1, Progress = new Progress.Waiting(null) }),
        RoundEvent.Chosen e => With(e.Member, new Progress.Chosen(e.Offer)),
        RoundEvent.Returned e => With(e.Member, new Progress.Waiting(e.Hindrance)),
        RoundEvent.Appointed e => With(e.Member, new Progress.Appointed(e.Offer)),
        RoundEvent.NotPlaced e => With(e.Member, new Progress.NotPlaced()),
        RoundEvent.ApprovalUndone e => With(e.Member, new Progress.NotPlaced()),
        RoundEvent.Finished => this with { IsFinished = true },
    };

    private RoundView With(MemberId member, Progress progress) => With(member, one => one with { Progress = progress });

    private RoundView With(MemberId member, Func<Applicant, Applicant> change) =>
        this with { Applicants = Applicants.SetItem(member.Value, change(Applicants[member.Value])) };
}

/// <summary>An application on its way. Passed: how many desks have passed it on. Steps: what its writer was told.</summary>
public sealed record Applicant(Application Application, int Passed, Progress Progress, ImmutableArray<ApplicantStep> Steps)
{
    /// <summary>The desk that has it, or had it last.</summary>
    public Reviewer With => Application.Route[Passed];

    public Reviewer? Next => Application.Route.ElementAtOrDefault(Passed + 1);

    public IEnumerable<Reviewer> Reached => Application.Route.Take(Passed + 1);

    public bool WaitsFor(Appointer by) => Progress is Progress.Waiting && With.By == by;
}

public sealed record ApplicantStep(DateTimeOffset At, string Words);

public closed record Progress
{
    /// <summary>Hindrance: why this desk's last appointment came to nothing.</summary>
    public sealed record Waiting(string? Hindrance) : Progress;

    public sealed record Chosen(Offer Offer) : Progress;

    public sealed record Appointed(Offer Offer) : Progress;

    public sealed record NotPlaced : Progress;

    public sealed record Withdrawn : Progress;
}

/// <inheritdoc cref="RoundRights"/>
public sealed class RoundVisibility : IVisibility<RoundView, RoundEvent>
{
    public static RoundView? For(Viewer viewer, RoundView view) => view with
    {
        Applicants = view.Applicants.Where(one => MayRead(viewer, view, one.Value))
            .ToImmutableSortedDictionary(one => one.Key, one => SeenBy(viewer, view, one.Value), StringComparer.Ordinal),
    };

    public static Recorded<RoundEvent>? For(Viewer viewer, RoundView view, Recorded<RoundEvent> recorded) =>
        RoundRights.MayManage(viewer.Profile) || recorded.Event.News()?.Applicant == viewer.Member ? recorded : null;

    /// <summary>Any desk may be a caucus's, so an officer learns of none but her own, nor of another caucus's board.</summary>
    private static Applicant SeenBy(Viewer viewer, RoundView view, Applicant applicant)
    {
        var sent = applicant.Application;
        if (sent.Member == viewer.Member || sent.Route.All(IsOwn))
            return applicant;
        var isForBoards = view.Plan!.Purpose == Purpose.CaucusBoards;
        var isElsewhere = !IsOwn(applicant.With) && (isForBoards || applicant.Progress is Progress.Waiting or Progress.Chosen);
        return applicant with
        {
            Application = sent with
            {
                Route = [.. sent.Route.Select(desk => IsOwn(desk) ? desk : Reviewer.Another)],
                Choices = sent.Choices.RemoveAll(wish => isForBoards && !IsOwn(new(new(wish.Group.Value), wish.Name))),
            },
            Progress = isElsewhere ? new Progress.Waiting(null) : applicant.Progress,
            Steps = [applicant.Steps[0] with { Words = "" }],
        };

        bool IsOwn(Reviewer desk) => RoundRights.Read.Allows(RoundRights.To(viewer.Profile, desk.By, view.Plan));
    }

    private static bool MayRead(Viewer viewer, RoundView view, Applicant applicant)
    {
        var self = applicant.Application.Member == viewer.Member ? ActorKinds.Oneself : ActorKinds.Nobody;
        return applicant.Reached.Any(desk => RoundRights.Read.Allows(self | RoundRights.To(viewer.Profile, desk.By, view.Plan)));
    }
}
