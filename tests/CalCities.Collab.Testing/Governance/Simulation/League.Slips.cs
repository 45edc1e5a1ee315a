using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using static CalCities.Collab.Meetings.MeetingCommand;

namespace CalCities.Collab.Simulation;

// The clerk of a scripted meeting. She enters each step, slips at one, and corrects it when the plan says or the hub stops her.
public sealed partial class League
{
    /// <summary>Each step has its time, whatever a slip and its correction take.</summary>
    private const int MinutesPerStep = 3;

    /// <summary>The corrections that will set the record right.</summary>
    private readonly List<RecordCorrection> owed = [];

    private readonly List<Slip[]> possibleSlips = [];
    private PlannedSlip? planned;
    private MeetingId scripted;
    private DateTimeOffset opened;

    /// <summary>For each step of the scripted meeting, the slips that the clerk could make there.</summary>
    public IReadOnlyList<Slip[]> PossibleSlips => possibleSlips;

    public bool HasSlipped { get; private set; }

    private MeetingView Scripted => View(scripted);

    /// <summary>When the next step really happens.</summary>
    private DateTimeOffset StepTime => opened.AddMinutes(MinutesPerStep * possibleSlips.Count);

    /// <summary>The clerk proposes it, and the chair confirms it.</summary>
    public void CorrectFact(MeetingId meeting, RecordCorrection fact)
    {
        Tell($"The clerk proposes {fact}.");
        Must(meeting.Stream, new ProposeCorrection(fact, "A slip"), Clerk);
        var (number, proposed) = View(meeting).Plan!.Minutes.Proposed.Single();
        var shown = CorrectionRules.Preview(View(meeting), proposed.Proposal, Person(Mayors[0]), Hub.Now).Preview!.Corrected;
        Must(meeting.Stream, new ConfirmCorrection(number, shown.Results.Length), Chair);
    }

    public void CorrectAll()
    {
        foreach (var fact in owed)
            CorrectFact(scripted, fact);
        owed.Clear();
    }

    private void Enter(MeetingCommand command)
    {
        Tell($"{possibleSlips.Count - 1}: {command.GetType().Name} {Kinds.Write(command)}");
        Must(scripted.Stream, command, Clerk);
    }

    private void ClerkEnters(MeetingCommand truly, params Mistake?[] mistakes) => ClerkEnters(() => truly, mistakes);

    /// <param name="truly">Null if an earlier slip leaves her nothing to enter.</param>
    private void ClerkEnters(Func<MeetingCommand?> truly, params Mistake?[] mistakes)
    {
        var (step, time) = (possibleSlips.Count, StepTime);
        List<Mistake> possible = [.. mistakes.OfType<Mistake>(), .. StraySteps()];
        possibleSlips.Add([.. possible.Select(mistake => mistake.Kind)]);
        Hub.WaitUntil(planned?.Kind == Slip.WrongDay ? California.At(California.Day(time).AddDays(1), California.TimeOf(time)) : time);
        if (step == planned?.Step)
        {
            Tell($"The clerk slips:");
            possible.Single(mistake => mistake.Kind == planned.Kind).Make(EnterTruly);
            HasSlipped = true;
        }
        else
        {
            EnterTruly();
        }

        if (step >= planned?.CorrectsAfter && Scripted.Session?.Vote is null)
            CorrectAll();

        void EnterTruly()
        {
            if (truly() is not { } command)
                return;
            if (Try(scripted.Stream, command, Clerk))
            {
                Tell($"{step}: {command.GetType().Name} {Kinds.Write(command)}");
                return;
            }

            // The hub refuses what really happened, so she notices her slip.
            CorrectAll();
            Enter(truly()!);
        }
    }

    /// <summary>She enters something else. Fix: the corrections, given the wrong step's line.</summary>
    private Mistake Wrong(Slip kind, MeetingCommand wrong, Func<long, RecordCorrection[]> fix) => new(kind, enterTruly =>
    {
        if (IsUndone(wrong, out var line))
            enterTruly();
        else
            owed.AddRange(fix(line));
    });

    private Mistake Missed(Slip kind, RecordCorrection fix) => new(kind, _ => owed.Add(fix));

    /// <summary>She enters it a minute after it happened.</summary>
    private Mistake Late(RecordCorrection? fix = null) => Mistimed(Slip.WrongTime, TimeSpan.FromMinutes(1), fix);

    private Mistake Mistimed(Slip kind, TimeSpan delay, RecordCorrection? fix)
    {
        var time = StepTime;
        return new(kind, enterTruly =>
        {
            Hub.WaitUntil(Hub.Now + delay);
            enterTruly();
            var timed = Scripted.State.Journal.Steps.FindLast(step => CorrectableSteps.TimedAct(step.Event) is not null)!;
            owed.Add(fix ?? new RecordCorrection.Time(timed.Version, time));
        });
    }

    /// <summary>Before the true step she enters one that never happened, and perhaps another to get past it.</summary>
    private Mistake Stray(Slip kind, MeetingCommand stray, Func<MeetingCommand>? then = null, RecordCorrection? fix = null) =>
        new(kind, enterTruly =>
        {
            if (!IsUndone(stray, out var line))
            {
                var struck = Scripted.State.Journal.Steps.Find(step => step.Version >= line && CorrectableSteps.CanBeStruck(step.Event));
                owed.Add(fix ?? new RecordCorrection.NeverHappened(struck!.Version));
                if (then is not null)
                    Enter(then());
            }

            if (Scripted.State is Meeting.Adjourned)
                CorrectAll();
            enterTruly();
        });

    private IEnumerable<Mistake> StraySteps()
    {
        if (Scripted.State is not Meeting.Sitting { Session: { Phase: Phase.InSession, Top: null } session })
            yield break;
        yield return Stray(Slip.StrayRecess, new Recess(), () => new Resume());
        yield return Stray(Slip.StrayAdjournment, new Adjourn());
        if (session.Item is null)
            yield return Stray(Slip.StrayItem, new CallItem(spare), () => new FinishItem());
    }

    private bool IsUndone(MeetingCommand wrong, out long line)
    {
        line = Scripted.Version + 1;
        Enter(wrong);
        if (!planned!.PrefersUndo || Scripted.LastStep?.Line != line)
            return false;
        Enter(new Undo(line));
        return true;
    }

    private void EnterAndUndo(MeetingCommand wrong)
    {
        Enter(wrong);
        Enter(new Undo(Scripted.LastStep!.Line));
    }

    /// <summary>Make is given the action that enters the true step.</summary>
    private sealed record Mistake(Slip Kind, Action<Action> Make);
}
