using CalCities.Collab.Alerts;
using CalCities.Collab.Api;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Testing;

namespace CalCities.Collab;

/// <summary>Fills in and submits every live form. It has a hub of its own, since the hub takes many of its made-up answers.</summary>
public sealed class FormWalkTests(Chromium chromium)
{
    private const string Bill = "202520260AB306", OtherBill = "202520260SB594", Measure = "202520260RULE1", OtherMeasure = "202520260RULE2";
    private const string Staff = "staff", Clerk = "clerk", Chair = "eq-chair", Member = "eq-member-02", President = "board-president";

    private static readonly string Hearing = $"CX16-{California.Day(TestClock.Now):o}";

    private static readonly FormStop[] Stops =
    [
        new(Staff, "/cities/ojai", "/cities/chico") { First = ["Delegates"] },
        new(Staff, "/groups"),
        new(Staff, "/groups/eq?tab=people", "/groups/rt?tab=people"),
        new(Staff, "/groups/eq?do=announce", "/groups/rt?do=announce"),
        new(Staff, "/groups/womens?tab=settings", "/groups/latino?tab=settings"),

        new(Chair, "/threads/sb594-landfills")
        {
            Opens =
            [
                "each Hide", "Answers a question", "Change the date or stop", "Send to the agenda", "Propose a motion", "Start a poll",
                "Update the summary",
            ],
        },
        new(Member, "/threads/sb594-landfills") { Opens = ["Suggest a change"] },
        new(Chair, "/threads/sb594-landfills") { Opens = ["By division and name"] },
        new(Staff, "/admin/agenda?bills=202520260SB79&group=eq"),
        new(President, $"/bills/{OtherBill}?tab=discussion"),
        new("gtlr-member-36", $"/bills/{OtherBill}?tab=discussion"),
        new(President, $"/bills/{Bill}?tab=positions"),
        new(Chair, "/threads/sb594-landfills") { Opens = ["Comments to the committee", "Close discussion"] },

        new(Chair, $"/letters/{Bill}", $"/letters/{OtherBill}") { First = ["Our city’s position"] },
        new(Staff, $"/letters/{Bill}/sample", "/letters/202520260SB72/sample"),
        new(Staff, $"/alerts/{Bill}", "/alerts/202520260SB72"),
        new(Chair, $"/alerts/{Bill}") { Opens = ["I called"] },
        new(Staff, $"/bills/{Bill}/count", $"/bills/{OtherBill}/count") { Opens = ["each Notes on"] },
        new(Staff, $"/letters/{OtherBill}", $"/letters/{Bill}"),

        new(Chair, $"/bills/{Bill}?do=list"),
        new(Chair, "/bills/desk?list=city-priorities") { Opens = ["each Edit ", "Select all rows>Change", "List settings", "New list"] },
        new(Staff, "/admin/positions") { Opens = ["each Position on", "each Staff note on"] },
        new(Staff, "/bills/202520260AB648?tab=positions") { First = ["Confirm the position"] },
        .. from form in (string[])["advise", "summary", "decision", "refer", "ask", "areas"]
           select new FormStop(Staff, $"/bills/{Bill}?tab=positions&do={form}", $"/bills/{OtherBill}?tab=positions&do={form}"),
        new(Staff, $"/bills/{Bill}?tab=text&do=rewrite"),
        new(Staff, "/bills/new"),
        .. from form in (string[])["correct", "note", "tie", "renumber"]
           select new FormStop(Staff, $"/bills/{Measure}?do={form}", $"/bills/{OtherMeasure}?do={form}"),

        new(Staff, "/hearings?do=enter"),
        new(Staff, "/hearings/letters/CX25", "/hearings/letters/CX10"),
        new(Staff, $"/hearings/{Hearing}/report") { Opens = ["each Note on", "Votes so far"] },

        new(Staff, "/conferences/annual/2", "/conferences/annual/1"),
        new("delegate-001", "/conferences/annual/1"),
        new(President, "/conferences/annual/1"),
        new(Staff, "/elections/secret-president", "/elections/latino-officers") { First = ["Nomination 1", "Nominate"] },
        new("eq-member-36", "/elections/latino-officers"),
        new(Staff, "/elections/latino-officers"),

        new(Staff, "/meetings/new"),
        new(Clerk, "/meetings/rt-last"),
        new(Chair, "/meetings/eq-next") { Opens = ["each Add a private note", "each Change"] },
        new(Staff, "/meetings/tcpw-next", "/meetings/rt-next"),
    ];

    /// <summary>For the forms that are given their label from elsewhere, the one that the walk submits.</summary>
    private static readonly Dictionary<string, string> SampleLabels = new()
    {
        ["ActionForm"] = "Add a speaker",
        ["MotionForm"] = "Motion in other words",
        ["ChangeForm"] = "Suggest a change",
        ["EntryForm"] = "{house}B {number}",
    };

    /// <summary>The forms that the walk leaves out, and why.</summary>
    private static readonly Dictionary<string, string> NotWalked = new()
    {
        ["DesignPage: Sample"] = "It is a picture of a form, and sends nothing.",
        ["LetterPage: Say that it was sent"] = "The demonstration has no finished letter that is unsent. WalkTests sends one.",
        ["OwnConditions: Add a condition"] = "A press on a stance opens it, not a button of its own. BeforeMeetingTests submits it.",
        ["ChooseOffice: Another office"] = "No meeting of the demonstration can elect officers.",
        ["PaperForm: @($\"Paper ballots {Round.Number}\")"] = "The demonstration has no election on paper.",
        ["NextCommittee: @($\"Where {Bill.Number} goes after {Route.After.Name}\")"] =
            "The walk's bills don't ask for their next committee. NextCommitteeTests submits it.",
        ["NewSession: Similar bills"] = "No list of the demonstration has a bill of an earlier session.",
    };

    [Fact]
    public async Task No_live_form_loses_an_early_answer_ignores_a_press_or_carries_its_answers_to_another_subject()
    {
        await using var database = await HubDatabase.ForDemonstration();
        await using var hub = await WholeHost.StartDemo(database);
        await using var committee = await SmallCommittee.Found(hub.Address);
        await using var walk = new FormWalk(hub.Address, chromium);
        await AddWhatTheDemonstrationLacks(hub);

        foreach (var stop in Stops)
            await walk.Try(stop);
        await committee.Meet(SmallCommittee.Moment.RollOpen);
        await walk.Try(new(Clerk, $"/meetings/{committee.Meeting}") { Opens = ["Other actions>Check in several"] });
        await committee.Meet(SmallCommittee.Moment.Speaking);
        string[] actions = ["Other actions>Add a speaker", "Other actions>Motion in other words"];
        await walk.Try(new(Clerk, $"/meetings/{committee.Meeting}") { Opens = actions });

        var missed = walk.Missed(SampleLabels).ToList();
        string[] faults =
        [
            .. walk.Faults,
            .. missed.Except(NotWalked.Keys).Select(form => $"Nobody submitted {form}. Add its page to Stops."),
            .. NotWalked.Keys.Except(missed).Select(form => $"{form} is walked or gone. Take it out of NotWalked."),
        ];
        Assert.True(faults.Length == 0, string.Join('\n', faults));
    }

    private static async Task AddWhatTheDemonstrationLacks(WholeHost hub)
    {
        await using var staff = await (await HubSession.SignIn(hub.Address, Staff)).Connect();
        foreach (var measure in (BillId[])[new(Measure), new(OtherMeasure)])
            await Send(measure.Stream, new BillCommand.Enter(measure.Number!, $"Rules {measure}", new("CalRecycle", "", null, "")));
        AskedMember caller = new(new(Chair), "") { Calls = [new(new("4"), "Assembly District 4")] };
        var call = new AlertCommand.Call("Call your member.", TestClock.Now.AddDays(9), ["Davis"], [caller]);
        await Send(new AlertId(Bill).Stream, call with { Script = new("CX10", "Assembly Housing Committee", "It costs homes.") });
        await hub.CaughtUp();

        async Task Send(StreamId to, ICommand command)
        {
            var answer = await staff.Execute(to, Guid.NewGuid().ToString("N"), command);
            Assert.True(answer.Outcome is ExecuteAnswer.Recorded, $"{command}: {answer}");
        }
    }
}
