using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Notices;
using static CalCities.Collab.Notices.NoticeAction;

namespace CalCities.Collab.Conferences;

/// <summary>Tells a resolution's sponsor and supporters each step, and whoever must act next. No notice holds an instruction.</summary>
public sealed class ConferenceNotices : INoticeRules<ConferenceEvent, Conference>
{
    public static readonly NoticeType ToDo = new("resolution-to-do", InboxKind.Reviews, NoticeType.AnyMember) { StandsAlone = true };

    public static readonly NoticeType Moved = new("resolution-moved", InboxKind.Results, NoticeType.AnyMember) { StandsAlone = true };

    public static int Version => 4;

    public static IEnumerable<NoticeAction> When(Recorded<ConferenceEvent> recorded, Conference view)
    {
        var subject = SubjectId.Of(recorded.Stream);
        return recorded.Event switch
        {
            ConferenceEvent.DeadlinesMoved e => [new Retract(subject, "deadlines"), DeadlinesMoved(e.Plan)],
            ConferenceEvent.Signed e => Signed(Of(e.Number)),
            ConferenceEvent.SignatureTakenBack e when Of(e.Number).Signatures.Count < view.Plan!.Concurrences => [Done(e.Number, "submit")],
            ConferenceEvent.Reworded e => Reworded(e.Number),
            ConferenceEvent.Submitted e when Of(e.Number).Draft.IsPetition =>
                [Notify(e.Number, "submitted", Supporters(e.Number).Plus(Officers), Moved, "has qualified by petition.")],
            ConferenceEvent.Submitted e =>
                [Done(e.Number, "submit"), Notify(e.Number, "submitted", Officers, ToDo, "was submitted. Refer it to policy committees.")],
            ConferenceEvent.FellShort e =>
                [Done(e.Number, "submitted"), Notify(e.Number, "short", Supporters(e.Number), Moved, "lost a city and is a draft again.")],
            ConferenceEvent.Referred e => [Done(e.Number, "submitted"), Done(e.Number, "referred"), Referred(e)],
            ConferenceEvent.Withdrawn e =>
            [
                Done(e.Number, "submit"), new Expire(subject, $"{e.Number}"),
                Notify(e.Number, "withdrawn", Supporters(e.Number).Plus(Officers), Moved, "was withdrawn.") with { Claim = "withdrawn" },
            ],
            ConferenceEvent.Restored e => [new Withdraw(subject, $"{e.Number}/withdrawn")],
            ConferenceEvent.ActionRecorded e => Acted(e),
            ConferenceEvent.EditionRecorded e => [Done(e.Number, "edition")],
            _ => [],
        };

        ConferenceResolution Of(int number) => view.Find(number)!;

        Audience Supporters(int number) => Audience.Of(Of(number).Signatures.Select(one => one.By).Append(Of(number).Author).Distinct());

        Retract Done(int number, string key) => new(subject, $"{number}/{key}");

        Notify Notify(int number, string key, Audience to, NoticeType type, string predicate) =>
            new(to, About(number, key, type, $"{Of(number).Name} {predicate}"));

        Notice About(int number, string key, NoticeType type, string sentence) =>
            new(type, subject, view.Plan!.Title, sentence, $"/conferences/{recorded.Stream.Key}/{number}")
            {
                Key = $"{number}/{key}",
                Excerpt = Notice.Shorten(Of(number).Draft.Title),
            };

        Notify DeadlinesMoved(ConferencePlan plan)
        {
            var authors = view.Resolutions.Where(one => one is { Submitted: null, Withdrawn: null }).Select(one => one.Author).Distinct();
            var sentence = $"A meeting of the conference has moved. Resolutions are due {California.DateAndTime(plan.SubmitBy)}, "
                + $"and petitions close {California.DateAndTime(plan.SignBy)}";
            var notice = new Notice(ToDo, subject, plan.Title, $"{sentence.TrimEnd('.')}.", $"/resolutions?of={recorded.Stream.Key}");
            return new(Audience.Of(authors).Plus(Audiences.Staff), notice with { Key = "deadlines" });
        }

        IEnumerable<NoticeAction> Signed(ConferenceResolution one)
        {
            yield return new Join(SignersOf(subject, one.Number), Audience.Of(one.Signatures[^1].By));
            if (one is { Draft.IsPetition: false, Submitted: null } && one.Signatures.Count == view.Plan!.Concurrences)
                yield return Notify(one.Number, "submit", Audience.Of(one.Author), ToDo, "has the cities that it needs. Submit it.");
        }

        // The view has forgotten who signed the old words, so an audience remembers them.
        NoticeAction[] Reworded(int number) =>
        [
            Done(number, "submit"), Done(number, "submitted"),
            Notify(number, "reworded", SignersOf(subject, number), ToDo, "was reworded, so your city’s support has lapsed. Read it again."),
            new Leave(SignersOf(subject, number)),
        ];

        Notify Referred(ConferenceEvent.Referred e)
        {
            var to = e.Committees.Aggregate(Supporters(e.Number), (all, body) => all.Plus(Audiences.ChairsOf(body.Group)));
            var names = e.Committees.IsEmpty ? view.CommitteeName : string.Join("; ", e.Committees.Select(body => body.Name));
            return Notify(e.Number, "referred", to, Moved, $"was referred to {names}.");
        }

        IEnumerable<NoticeAction> Acted(ConferenceEvent.ActionRecorded e)
        {
            var key = $"action/{e.Meeting}";
            yield return Done(e.Number, "edition");
            if (EditionToDo(Of(e.Number), view) is { } toDo)
                yield return Notify(e.Number, "edition", Audiences.Staff, ToDo, toDo);
            if (e.Action is not { } action)
            {
                yield return new Withdraw(subject, $"{e.Number}/{key}");
                yield break;
            }

            var to = action.ReferredTo is { } other ? Supporters(e.Number).Plus(Audiences.ChairsOf(other.Group)) : Supporters(e.Number);
            var sentence = action.InWords(Of(e.Number).Name);
            yield return new Notify(to, About(e.Number, key, Moved, sentence)) { Claim = sentence };
        }
    }

    private static string? EditionToDo(ConferenceResolution resolution, Conference conference) =>
        (resolution.Draft.AmendsBylaws, ResolutionRoute.Of(conference, resolution).Stage, resolution.Edition) switch
        {
            (true, ResolutionStage.Adopted, null) => "amended the bylaws. Publish the new edition when the meeting has adjourned.",
            (true, not ResolutionStage.Adopted, not null) => "is in the published bylaws, but is no longer adopted. Publish a correction.",
            _ => null,
        };

    private static Audience Officers => Audiences.ChairsOf(GroupId.Board).Plus(Audiences.Staff);

    private static Audience.Named SignersOf(SubjectId conference, int number) => new($"signers/{conference}/{number}");
}
