using System.Diagnostics;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Letters;

/// <summary>A sample letter, what deciding rests on and what pages show; Words is null before one was written.</summary>
public sealed record SampleView(MotionWords? Words, string Text, DateTimeOffset At, Byline? By) : IView<SampleView, SampleEvent>
{
    public static SampleView Nothing { get; } = new(null, "", default, null);

    public static SampleView Blank(StreamId stream) => Nothing;

    public static SampleView Fold(SampleView view, Recorded<SampleEvent> recorded) => recorded.Event switch
    {
        SampleEvent.Written e => new(e.Words, e.Text, recorded.Time, e.By),
    };
}

/// <summary>What a city's letter begins from. It speaks for this position alone, on what the bill was about when staff wrote it (At): when either has changed it is offered no more.</summary>
public sealed record SampleFact(MotionWords Words, string Text, DateTimeOffset At) : Fact
{
    public bool IsFor(PositionFact league, ImmutableArray<BillPrint> prints) => league.OnBallot.Length == 0 && league.AsksAs(Words) && !PositionFact.IsReplacedSince(At, prints);
}

/// <summary>The rules of a sample letter: staff write it, for a position in force.</summary>
public sealed class SampleDecider : IDecider<SampleView, SampleCommand, SampleEvent>
{
    public static SampleView Initial => SampleView.Nothing;

    public static Decision<SampleEvent> Decide(SampleView state, SampleCommand command, DecisionContext context)
    {
        if (context.Actor is not Actor.Person by || LetterRights.WriteSample.Validate(Relations.Of(context.Actor)) is not null)
            return LetterRefusals.OnlyStaff;
        var bill = new BillId(context.To.Key);
        if (context.GetFact<BillFact>(bill.Stream) is not { } measure)
            return LetterRefusals.NoSuchMeasure;
        if (context.GetFact<PositionFact>(PositionId.Of(bill).Stream) is not { } league)
            return LetterRefusals.NothingInForce;
        switch (command)
        {
            case SampleCommand.Write c:
                var text = PlainText.Lines(c.Text);
                if (state.Words is not null && Edits.WouldOverwrite(c.Replaces, state.Text, text))
                    return Edits.SavedMeanwhile;
                return league.OnBallot.Length > 0 ? LetterRefusals.OnBallot
                    : !PositionFact.Asks(league.Words.Position) ? LetterRefusals.NothingToAsk
                    : !LetterText.IsSample(text) ? LetterRefusals.BadSample
                    : text == state.Text && (GetFact(state) as SampleFact)?.IsFor(league, measure.Prints) == true ? Decision<SampleEvent>.Accept()
                    : new SampleEvent.Written(measure.Number, league.Words, text, Byline.Of(by.Profile, GroupId.Board));
            default:
                throw new UnreachableException($"No rule for {command.GetType().Name}.");
        }
    }

    public static SampleView Fold(SampleView state, Recorded<SampleEvent> recorded) => SampleView.Fold(state, recorded);

    public static Fact? GetFact(SampleView state) => state.Words is { } words ? new SampleFact(words, state.Text, state.At) : null;
}

/// <summary>Every member may read the sample letters.</summary>
public sealed class SampleVisibility : IVisibility<SampleView, SampleEvent>
{
    public static SampleView? For(Viewer viewer, SampleView view) => view.Words is null ? null : view;

    public static Recorded<SampleEvent>? For(Viewer viewer, SampleView view, Recorded<SampleEvent> recorded) => recorded;
}
