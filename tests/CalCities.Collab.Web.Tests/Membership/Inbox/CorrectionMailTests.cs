using CalCities.Collab.Accounts;
using CalCities.Collab.Hearings;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Positions;
using CalCities.Collab.Records;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Inbox;

public sealed class CorrectionMailTests : HearingMailSteps
{
    private const string Taken = "The league took a position on AB 1.", TakenBack = $"An earlier notice was taken back: “{Taken}”";

    private static readonly MailChoices AtOnce =
        MailChoices.Usual with { Ways = MailChoices.Usual.Ways.Add(InboxKind.Bills, MailWay.AtOnce) };

    [Fact]
    public async Task A_withdrawal_is_emailed_to_whoever_was_emailed_even_if_she_read_it_or_left_unless_she_opted_out()
    {
        var bill = await Bill(1);
        var (left, optedOut) = (await Mayor("Arcata", AtOnce), await Mayor("Biggs", AtOnce));
        var (byDigest, neverEmailed) = (await Mayor("Colusa", MailChoices.Usual), await Mayor("Davis", MailChoices.Usual));
        foreach (var member in new[] { left, optedOut, byDigest, neverEmailed })
            await Follow(member, bill);
        await Do(Staff, PositionId.Of(bill), new PositionCommand.TakeUnderPolicy(new(Position.Support, "", ""), "Urban forests, p. 4"));
        await ReadAll(neverEmailed);
        Assert.Equal([$"arcata: {Taken}", $"biggs: {Taken}", $"colusa: {Taken}"], await SentByDay(1));

        await Unfollow(left, bill);
        await InboxOf(optedOut).Stop(InboxKind.Bills);
        await Do(Staff, PositionId.Of(bill), new PositionCommand.TakeBackEntry(1, "The wrong bill."));
        await ReadAll(byDigest);

        Assert.Equal([$"arcata: {TakenBack}", $"colusa: {TakenBack}"], await SentByDay(2));
        Assert.Empty(await SentByDay(3));
    }

    [Fact]
    public async Task A_result_that_is_corrected_after_adjournment_is_one_email_that_says_what_changed()
    {
        var (body, clerk) = await AdjournWithOneResult();

        await Correct(body, clerk, new RecordCorrection.Void(1));

        var mail = Assert.Single(await Sent());
        Assert.Equal("Correction: What was decided in “June meeting”.", mail.Subject);
        Assert.Contains("Vote 1 is void.", mail.Text, StringComparison.Ordinal);
        Assert.Empty(await SentByDay(2));
    }

    [Fact]
    public async Task A_correction_at_the_end_of_a_long_motion_is_emailed_with_the_new_words()
    {
        var (body, clerk) = await AdjournWithOneResult();
        var history = await Host.Grains.GetGrain<IMeetingGrain>(body.Meeting.Stream.Key).ReadAfter(0);
        var moved = history.Events.Single(recorded => recorded.Event is MeetingEvent.Moved).Version;
        var start = string.Concat(Enumerable.Repeat("plant more trees, ", 20));
        await Correct(body, clerk, new RecordCorrection.Wording(moved, new(null, "", $"{start}by June")));
        await Sent();

        await Correct(body, clerk, new RecordCorrection.Wording(moved, new(null, "", $"{start}by July")));

        var mail = Assert.Single(await Sent(), mail => mail.Subject == "Correction: What was decided in “June meeting”.");
        Assert.Contains("The wording of the motion in vote 1 was corrected.", mail.Text, StringComparison.Ordinal);
        Assert.Contains("by July", mail.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task After_a_meeting_one_email_lists_what_others_entered_and_whoever_acted_alone_gets_none()
    {
        var body = await SittingBody.On(Host);
        await Get<IAccountBook>().Save([(body.Ana, "ana@city.example"), (body.Ben, "ben@city.example")]);
        await Get<AccountDirectory>().NoteSignedIn(body.Ana, TestClock.Now);
        await Get<AccountDirectory>().NoteSignedIn(body.Ben, TestClock.Now);
        await body.OpenVote();
        await body.Vote(body.Chair, Choice.Yes);
        await body.Vote(body.Ben, Choice.No);
        await body.Do(body.Chair, new MeetingCommand.EnterBallot(1, body.Ana, Choice.Yes, 1, Replaces: false));
        await body.Do(body.Chair, new MeetingCommand.CloseVote(1));
        await body.Do(body.Chair, new MeetingCommand.Leave(body.Ana));
        await body.Do(body.Chair, new MeetingCommand.Adjourn());

        Clock.Later = TimeSpan.FromDays(1);
        var mail = Assert.Single(await Sent(), one => one.Subject.Contains("in your name", StringComparison.Ordinal));

        Assert.Equal("ana@city.example", mail.To);
        Assert.Matches(
            $"(?s)- Voted Yes in vote 1: .*Entered by the chair.*- Left at .*That’s not right.*{body.Meeting}.*statement", mail.Text);
    }

    private async Task<(SittingBody Body, MemberId Clerk)> AdjournWithOneResult()
    {
        var (body, clerk) = (await SittingBody.On(Host, voice: true), await Host.Join("clerk", "Clerk", null, Duty.Clerk));
        await Get<IAccountBook>().Save([(body.Ana, "ana@city.example")]);
        await Get<AccountDirectory>().NoteSignedIn(body.Ana, TestClock.Now);
        await body.Do(body.Chair, new MeetingCommand.OpenVote(1, VoteMethod.Voice));
        await body.Do(body.Chair, new MeetingCommand.DeclareVoiceVote(1, AyesHaveIt: true));
        await body.Do(body.Chair, new MeetingCommand.FinishItem());
        await body.Do(body.Chair, new MeetingCommand.Adjourn());
        Assert.Contains("ana: What was decided in “June meeting”.", await SentByDay(1), StringComparer.Ordinal);
        return (body, clerk);
    }

    private async Task Correct(SittingBody body, MemberId clerk, RecordCorrection correction)
    {
        var propose = new MeetingCommand.ProposeCorrection(correction, "The record is wrong.");
        var proposed = await Host.Dispatcher.Execute(
            Caller.InProcess(clerk), body.Meeting, new($"{Guid.NewGuid():N}"), propose, Xunit.TestContext.Current.CancellationToken);
        await body.Do(body.Chair, new MeetingCommand.ConfirmCorrection(Assert.IsType<Outcome.Recorded>(proposed).Version, Results: 1));
    }

    private async Task ReadAll(MemberId member) => await InboxOf(member).MarkAllRead(await Get<RecordQueries>().Head(default));

    private async Task<List<string>> SentByDay(int day)
    {
        Clock.Later = TimeSpan.FromDays(day);
        return [.. (await Sent()).Select(mail => $"{mail.To.Split('@')[0]}: {mail.Subject}")];
    }
}
