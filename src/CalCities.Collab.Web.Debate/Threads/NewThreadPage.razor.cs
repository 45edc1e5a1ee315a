using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.Threads.Attachments;
using CalCities.Collab.Threads.Writing;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Threads;

/// <summary>Starts a discussion with its first post. The thread's id is the draft's, so a form that is sent twice starts one.</summary>
public sealed partial class NewThreadPage : LiveComponent
{
    /// <summary>More than one discussion is about.</summary>
    private const int MaxNumbers = 5;

    private Watch<MemberView>? me;
    private Profile? addressee;
    private List<GroupRow>? choices;
    private string group = "", title = "", guardSubject = "";
    private Readers readers = Readers.GroupOnly;

    /// <summary>The bill numbers in the title, and the bills that are offered.</summary>
    private string[] numbers = [];
    private List<BillRow> bills = [];
    private BillRow? bill, askedBill;
    private Task lookup = Task.CompletedTask;
    private ThreadList existing = new([]);
    private ThreadId? warnedOf;
    private Refusal? refused;
    private ThreadId refusedThread;
    private bool isBillChosen, isStarted;

    [SupplyParameterFromQuery(Name = "group")] private string? AskedGroup { get; set; }
    [SupplyParameterFromQuery(Name = "bill")] private string? AskedBill { get; set; }
    [SupplyParameterFromQuery(Name = "to")] private string? AskedPerson { get; set; }

    [Inject] private GroupQueries Groups { get; set; } = null!;
    [Inject] private BillQueries Bills { get; set; } = null!;
    [Inject] private ThreadQueries Threads { get; set; } = null!;
    [Inject] private FileStore Files { get; set; } = null!;

    private MemberId Addressee => new(AskedPerson ?? "");

    private GroupId Group => new(group);

    private bool IsGroupOnly => readers == Readers.GroupOnly;

    /// <summary>Where its draft is kept. No thread can have this id.</summary>
    private ThreadId Place => new($"{StoredCopies.NewDraftPrefix}{(addressee is null ? "thread" : AskedPerson)}");

    private string BillHint => (bill, bills.Count, numbers) switch
    {
        (not null, _, _) => $"It will be linked to {bill.Number}.",
        (_, 0, [var unknown, ..]) => $"The hub has no {unknown}. Check the number, or go on without a bill.",
        (_, 0, _) => "If it is about a bill, include the number, such as SB 54.",
        _ => "It will not be linked to a bill.",
    };

    protected override async Task Follow()
    {
        me = await Watch(Me);
        if (me.Viewer is not { } viewer)
            return;
        List<GroupRow> groups = [.. (await Groups.All()).Where(row => ThreadRights.MayWrite(viewer.Profile, row.Group))];
        addressee = AskedPerson is not null && Addressee.Stream.IsWellFormed() ? (await Watch(Addressee)).View?.Profile : null;
        askedBill = AskedBill is null ? null : (await Bills.Named([new BillId(AskedBill)])).FirstOrDefault();
        await OfferBills(lookup);
        if (group.Length == 0)
            Preselect(groups);
        choices = groups;
    }

    private static string[] NumbersIn(string text) =>
        [.. BillSpelling.MeasuresIn(text).Select(one => one.ToString()).Distinct(StringComparer.Ordinal).Take(MaxNumbers)];

    /// <summary>The group that was asked for, one that the addressee sits in, or the only one. Otherwise the person chooses.</summary>
    private void Preselect(List<GroupRow> groups)
    {
        var likely = groups.Find(row => row.Group.Value == AskedGroup) ?? groups.Find(row => addressee?.RoleIn(row.Group) is not null);
        group = (likely ?? (groups is [var only] ? only : null))?.Group.Value ?? "";
        if (addressee is not null && !ThreadRights.MayRead(addressee, Group, readers))
            readers = Readers.AllMembers;
    }

    private Task FindBills() => NumbersIn(title).SequenceEqual(numbers, StringComparer.Ordinal) && lookup.IsCompleted
        ? Task.CompletedTask
        : lookup = OfferBills(lookup);

    private Task ChooseBill(BillRow? chosen)
    {
        (bill, isBillChosen) = (chosen, true);
        return ListExisting();
    }

    /// <summary>One lookup waits for the one before, so that the last key decides.</summary>
    private async Task OfferBills(Task earlier)
    {
        await earlier;
        var typed = NumbersIn(title);
        var found = await Numbered(typed);
        (numbers, bill) = (typed, isBillChosen ? bill : askedBill ?? found.FirstOrDefault());
        bills = [.. found.Prepend(askedBill).Append(bill).OfType<BillRow>().DistinctBy(row => row.Id)];
        await ListExisting();
    }

    private async Task<List<BillRow>> Numbered(string[] typed) =>
        [.. (await Task.WhenAll(typed.Select(number => Bills.Numbered(number)))).SelectMany(rows => rows)];

    private async Task ListExisting() => existing = bill is null ? new([]) : await Threads.On(bill.Id);

    private async Task<Outcome> Start(Draft draft, PostId? _)
    {
        await lookup;
        var thread = new ThreadId(draft.Post.Value);
        var outcome = await Problem(draft, thread) is { } why ? new Outcome.Refused(new("NotSent", why)) : await Open(draft, thread);
        (refused, guardSubject) = ((outcome as Outcome.Refused)?.Refusal, bill?.Id.Value ?? thread.Value);
        refusedThread = thread;
        isStarted = outcome is Outcome.Recorded;
        StateHasChanged();
        if (isStarted)
            Navigation.NavigateTo($"/threads/{thread}", replace: true);
        return outcome;
    }

    private async Task<Outcome> Open(Draft draft, ThreadId thread)
    {
        await Files.CopyAttachments(draft, Me, Place, thread);
        var open = new ThreadCommand.Open(Group, bill?.Id, title, readers) { FirstPost = draft.ToPost(Stance.None) };
        return await Execute(thread, draft.Command, open);
    }

    /// <summary>What is missing, or what the person is asked once.</summary>
    private async Task<string?> Problem(Draft draft, ThreadId own)
    {
        if (choices!.Find(row => row.Group == Group) is not { } chosen)
            return "Choose the group.";
        if (PlainText.IsBlank(title))
            return "Fill in “What is it about?”, which becomes the title.";
        if (addressee is not null && draft.Mentions.Contains(Addressee) && !ThreadRights.MayRead(addressee, Group, readers))
            return $"{addressee.DisplayName} couldn’t read it. Choose a group that they sit in, or “Everyone with an account”.";
        if (bills.Count == 0 && await Numbered(NumbersIn(draft.Text)) is [var named, ..] inPost)
        {
            bills = inPost;
            return $"Your post names {named.Number}. If the discussion is about it, choose it under Bill. Then press the button again.";
        }

        await ListExisting();
        var open = (await Threads.OpenIn(Group)).Rows.RemoveAll(row => row.Thread == own);
        if (open.FirstOrDefault(row => SearchText.Of(row.Title) == SearchText.Of(title)) is { } twin)
        {
            existing = new([.. existing.Rows.Prepend(twin).DistinctBy(row => row.Thread)]);
            return $"{chosen.Name} already has a discussion with this title. Write there, or give yours another title.";
        }

        if (bill is null || open.FirstOrDefault(row => row.Bill == bill.Id) is not { } other || warnedOf == other.Thread)
            return null;
        warnedOf = other.Thread;
        return $"{chosen.Name} is already discussing {bill.Number}. Write there, or press the button again to start another discussion.";
    }
}
