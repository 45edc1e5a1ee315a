using System.Text.Json;
using CalCities.Collab.Accounts;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Live;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>
/// Brings rosters in and takes them back, by the commands that everybody else uses. Each command's id derives from the import and its row, so an
/// import that was cut off goes on where it stopped, and nothing is there twice. One that is refused anything is taken back whole.
/// </summary>
internal sealed class RosterImport(
    ICommandDispatcher dispatcher, IGrainFactory grains, IAccountBook accounts, RosterQueries imports, MemberQueries members,
        GroupQueries groups,
    RosterAddresses addresses, LiveTopics topics, FileStore files, ILogger<RosterImport> logger)
{
    /// <summary>What a page can say; the log has all.</summary>
    private const int MaxNamed = 10;

    private static readonly Actor.Program Roster = RosterSending.Sender;

    /// <summary>Whether an import of this id was begun, as its log has it.</summary>
    public async Task<bool> HasBegun(RosterId id) =>
        await grains.GetGrain<IStreamGrain<RosterEvent>>(GrainId.Create(id.Stream.Type, id.Stream.Key)).CommittedVersion() > 0;

    /// <summary>Begins an import for whoever asks, runs it to its end, and answers what became of the beginning; the same id begins it once.</summary>
    public async Task<Outcome> Begin(RosterId id, string file, RosterPlan plan, Caller caller, CancellationToken cancel)
    {
        var stored = await files.Save(RosterFileKinds.Plan, JsonSerializer.SerializeToUtf8Bytes(plan, Kinds.Json), cancel);
        var begun = await dispatcher.Execute(caller, id, new("begin"), new RosterCommand.Begin(file, stored, plan.People.Length, plan.Seats.Length), cancel);
        if (begun is not Outcome.Recorded)
            return begun;
        await Run(id, plan, caller.Credential);
        await files.Discard(RosterFileKinds.Roster, file);
        return begun;
    }

    /// <summary>Takes an import back for whoever asks; null when all of it was, else why not, or what was refused.</summary>
    public async Task<string?> Undo(RosterRow import, Viewer by, Caller caller, CancellationToken cancel)
    {
        // Pressed again later, it would take back what was changed since.
        if (import.Stage is RosterStage.GivenUp or RosterStage.Undone)
            return import.Stage is RosterStage.Undone ? Partly(import.Reason) : null;
        if (await ValidateUndo(import, by, cancel) is { } changed)
            return changed;
        switch (await dispatcher.Execute(caller, import.Id, new("undo"), new RosterCommand.Undo(), cancel))
        {
            case Outcome.Refused refused:
                return refused.Refusal.Sentence;
            case Outcome.Unknown:
                return "That may not have been saved. It is safe to press the button again.";
        }

        return Partly(await RunUndo(import.Id, await Plan(import, cancel), caller.Credential));
    }

    /// <summary>Why someone can't take it back: it changed an admin, or what it changed was changed since; null when they can.</summary>
    public async Task<string?> ValidateUndo(RosterRow import, Viewer by, CancellationToken cancel)
    {
        if (import.Stage is RosterStage.Undone)
            return Partly(import.Reason);
        var plan = await Plan(import, cancel);
        return plan.People.Select(change => change.Validate(by.Profile)).FirstOrDefault(refusal => refusal is not null)?.Sentence
            ?? (import.Stage == RosterStage.Finished ? await Changed(plan, by, cancel) : null);
    }

    /// <summary>Goes on with what a host left under way.</summary>
    public async Task Resume(CancellationToken cancel)
    {
        foreach (var import in await imports.Unfinished(cancel))
        {
            var plan = await Plan(import, cancel);
            await (import.Stage == RosterStage.UnderWay ? Run(import.Id, plan, null) : RunUndo(import.Id, plan, null));
        }
    }

    /// <summary>The rows of a group as a file, with those of the next term; of everyone where no group is named.</summary>
    public async Task<IReadOnlyList<IReadOnlyDictionary<string, string>>> Rows(GroupId? only, CancellationToken cancel)
    {
        List<(MemberId Member, GroupRow Group, Held Held, string Term)> seats = [];
        foreach (var group in (await groups.All()).Where(group => only is null || group.Group == only))
        {
            var view = await topics.ReadGroup(group.Group);
            seats.AddRange(view.Seats.Select(seat => (new MemberId(seat.Key), group, seat.Value, "")));
            if (view.Next is { } next)
                seats.AddRange(next.Seats.Select(seat => (new MemberId(seat.Key), group, seat.Value, next.Name)));
        }

        var people = only is null ? await members.Everyone(cancel) : await members.Named([.. seats.Select(seat => seat.Member)], cancel);
        var emails = await accounts.EmailsOf([.. people.Keys.Concat(seats.Select(seat => seat.Held.AlternateFor).OfType<MemberId>())], cancel);
        var bySeat = seats.ToLookup(seat => seat.Member);
        return
        [
            .. from person in people.Values.OrderBy(one => one.City, SearchText.Alphabetical)
                   .ThenBy(one => one.Office, SearchText.Alphabetical).ThenBy(one => one.Member.Value, StringComparer.Ordinal)
               from seat in bySeat[person.Member].DefaultIfEmpty()
               select RowOf(person, emails, seat.Group?.Group, seat.Held, seat.Term),
        ];
    }

    /// <summary>One person's row without a seat; null where there is no such person.</summary>
    public async Task<IReadOnlyDictionary<string, string>?> Row(MemberId member, CancellationToken cancel) =>
        (await members.Named([member], cancel)).GetValueOrDefault(member) is { } person
            ? RowOf(person, await accounts.EmailsOf([member], cancel), null, null, null)
            : null;

    private static Dictionary<string, string> RowOf(
        MemberRow person, ImmutableDictionary<MemberId, string> emails, GroupId? group, Held? held, string? term) =>
        new(StringComparer.Ordinal)
        {
            ["email"] = emails.GetValueOrDefault(person.Member, ""),
            ["name"] = person.Name ?? "",
            ["office"] = person.Office,
            ["city"] = person.City ?? "",
            ["duty"] = RosterWords.Of(person.Duty),
            ["body"] = person.Body ?? "",
            ["group"] = group?.Value ?? "",
            ["role"] = held is null ? "" : RosterWords.Of(held.Role),
            ["appointer"] = held?.By?.Value ?? "",
            ["term"] = term ?? "",
            ["alternate_for"] = held?.AlternateFor is { } holder ? emails.GetValueOrDefault(holder, holder.Value) : "",
            ["member"] = person.Member.Value,
        };

    private async Task Run(RosterId id, RosterPlan plan, string? session)
    {
        if (!await addresses.Give(plan, session))
        {
            await GiveUp(id, "Two people would share an email address. Give each their own.");
            return;
        }

        var refused = await new RosterSending(dispatcher, grains, $"{id}:do", isWayBack: false).Send(plan);
        if (refused is not [var first, ..])
        {
            await dispatcher.Execute(Roster, id, new($"{id}:finish"), new RosterCommand.Finish());
            return;
        }

        // No seat is touched once a person is refused, and what was refused on the way in needs no taking back.
        var left = await TakeBack(id, "back", first.Group is null ? plan with { Seats = [] } : plan, session);
        var neverMade = refused.Select(one => (one.Member, one.Group)).ToHashSet();
        var stays = await InWords(id, left.FindAll(one => !neverMade.Contains((one.Member, one.Group))));
        await GiveUp(id, $"Line {first.Line}: {first.Sentence}{(stays is null ? "" : $" Check what could not be taken back: {stays}")}");
    }

    private async Task GiveUp(RosterId id, string reason)
    {
        logger.LogWarning("The import {Import} was refused something and is taken back: {Reason}", id, reason);
        await dispatcher.Execute(Roster, id, new($"{id}:give-up"), new RosterCommand.GiveUp(reason));
    }

    /// <summary>Answers what could not be taken back; null when all was.</summary>
    private async Task<string?> RunUndo(RosterId id, RosterPlan plan, string? session)
    {
        var refused = await InWords(id, await TakeBack(id, "undo", plan, session));
        await dispatcher.Execute(Roster, id, new($"{id}:undone"), new RosterCommand.FinishUndo { Refused = refused });
        return refused;
    }

    private async Task<List<RefusedChange>> TakeBack(RosterId id, string pass, RosterPlan plan, string? session)
    {
        const string Taken = "The earlier email address is someone else’s now, so this account has none.";
        var without = await addresses.TakeBack(plan, session);
        var refused = await new RosterSending(dispatcher, grains, $"{id}:{pass}", isWayBack: true).Send(plan.Reversed());
        return [.. without.Select(change => new RefusedChange(change.Line, change.Member, null, Taken)), .. refused];
    }

    /// <summary>By name, since whoever undoes an import may not have its file; null for nothing.</summary>
    private async Task<string?> InWords(RosterId id, List<RefusedChange> refused)
    {
        if (refused.Count == 0)
            return null;
        logger.LogWarning("Something of the import {Import} could not be taken back: {Refused}", id, string.Join(' ', refused));
        var named = refused.Take(MaxNamed).ToList();
        var people = await members.Named([.. named.Select(one => one.Member)], CancellationToken.None);
        var places = (await groups.All()).ToDictionary(row => row.Group, row => row.Name);
        var sentences = from one in named
                        let place = one.Group is { } seated ? $" in {places.GetValueOrDefault(seated, seated.Value)}" : ""
                        select $"{people.GetValueOrDefault(one.Member)?.DisplayName ?? one.Member.Value}{place}: {one.Sentence}";
        return string.Join(' ', sentences) + (refused.Count > MaxNamed ? $" The hub’s log names {refused.Count - MaxNamed} more." : "");
    }

    private static string? Partly(string? refused) =>
        refused is null ? null : $"The import is only partly undone. Change the rest by hand. {refused}";

    private async Task<RosterPlan> Plan(RosterRow import, CancellationToken cancel) =>
        await files.Read(RosterFileKinds.Plan, import.Plan, cancel) is { } content
            ? JsonSerializer.Deserialize<RosterPlan>(content, Kinds.Json)!
            : throw new InvalidOperationException($"The plan of the import {import.Id} is gone.");

    /// <summary>What is not any more as the import left it; null when all is.</summary>
    private async Task<string?> Changed(RosterPlan plan, Viewer by, CancellationToken cancel)
    {
        var now = await members.Named([.. plan.People.Select(change => change.Member)], cancel);
        var emails = await accounts.EmailsOf([.. now.Keys], cancel);
        bool HasMovedOn(PersonChange change) =>
            change.WritesAddress && !change.Email!.Equals(emails.GetValueOrDefault(change.Member), StringComparison.OrdinalIgnoreCase);

        foreach (var change in plan.People)
            if (now.GetValueOrDefault(change.Member) is not { } row || PersonState.Of(row) != change.After with { BodyCity = null }
                || row.Member == by.Member || HasMovedOn(change))
                return $"{now.GetValueOrDefault(change.Member)?.DisplayName ?? change.After.Office} has changed since the import. Undo reverses only what hasn’t changed; edit the rest by hand.";
        foreach (var some in plan.Seats.GroupBy(seat => seat.Group))
        {
            var view = await topics.ReadGroup(some.Key);
            foreach (var seat in some)
            {
                var held = (seat.Term is null ? view.Seats : view.Next?.Name == seat.Term ? view.Next.Seats : null)?.GetValueOrDefault(seat.Member.Value);
                if ((held is null ? null : SeatState.Of(held)) != seat.After)
                    return $"A seat in {view.Name} has changed since the import. Undo reverses only what hasn’t changed; edit the rest by hand.";
            }
        }

        return null;
    }
}

/// <summary>Goes on with imports that a stopped host left under way, once the hub answers.</summary>
internal sealed class RosterResume(RosterImport import, ILogger<RosterResume> logger) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            await import.Resume(stoppingToken);
        }
        catch (Exception failure) when (failure is not OperationCanceledException) // Said in the log and in the list of imports; the next start tries again.
        {
            logger.LogError(failure, "An import of a roster that was left under way could not go on.");
        }
    }
}
