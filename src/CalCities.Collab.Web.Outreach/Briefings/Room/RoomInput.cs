using System.Globalization;

namespace CalCities.Collab.Briefings.Room;

/// <summary>Any form in a briefing's room.</summary>
/// <param name="Do">The pressed button: a verb, then what it acts on.</param>
/// <param name="Topic">By the number of the question, like <paramref name="Answer"/>.</param>
/// <param name="Wording">By the number of the draft poll, like <paramref name="Options"/>.</param>
internal sealed record RoomInput(
    string Do, string Words, string Choices, string Address, Dictionary<string, string> Topic, Dictionary<string, string> Answer,
    Dictionary<string, string> Wording, Dictionary<string, string> Options)
{
    public static RoomInput Empty => new("", "", "", "", [], [], [], []);

    /// <summary>Null for what no page sends.</summary>
    public BriefingCommand? Command => Do.Split(' ') switch
    {
        ["ask"] => new BriefingCommand.Ask(Words),
        ["vote", var question] => new BriefingCommand.VoteUp(Number(question)),
        ["answer", var poll, var choice] => new BriefingCommand.AnswerPoll(Number(poll), Number(choice)),
        [("show" or "hide") and var verb, var question] => new BriefingCommand.Handle(
            Number(question), Topic.GetValueOrDefault(question, ""), Answer.GetValueOrDefault(question, ""), verb == "hide"),
        ["poll"] => new BriefingCommand.AddPoll(Words, [.. Choices.Split('\n')]),
        ["edit", var poll] => new BriefingCommand.EditPoll(
            Number(poll), Wording.GetValueOrDefault(poll, ""), [.. Options.GetValueOrDefault(poll, "").Split('\n')]),
        ["remove", var poll] => new BriefingCommand.RemovePoll(Number(poll)),
        [("open" or "close") and var verb, var poll] => new BriefingCommand.SetPoll(Number(poll), verb == "open"),
        ["floor", .. var speaker] => new BriefingCommand.GiveFloor(string.Join(' ', speaker)),
        ["share"] => new BriefingCommand.Share(new(Words, Address)),
        ["unshare", .. var address] => new BriefingCommand.Unshare(string.Join(' ', address)),
        ["end"] => new BriefingCommand.End(),
        _ => null,
    };

    private static int Number(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : -1;
}
