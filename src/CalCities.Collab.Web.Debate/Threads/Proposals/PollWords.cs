using CalCities.Collab.Voting;

namespace CalCities.Collab.Threads.Proposals;

public static class PollWords
{
    /// <summary>A choice as it was typed, or a date as people say it: "Tuesday, Jan 12, 2027, 2:30 p.m."</summary>
    public static string Choice(Poll poll, int place)
    {
        if (poll.Kind != PollKind.Dates || Poll.DateOf(poll.Choices[place]) is not var (day, time))
            return poll.Choices[place];
        var date = $"{day.DayOfWeek}, {California.Date(day)}";
        return time is { } at ? $"{date}, {California.Time(at)}" : date;
    }

    public static string HowToAnswer(PollKind kind) => kind switch
    {
        PollKind.OneChoice => "Pick one.",
        PollKind.SeveralChoices => "Pick all that apply.",
        _ => "Pick all that work for you. Times are Pacific.",
    };
}
