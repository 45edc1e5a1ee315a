namespace CalCities.Collab.Legislators;

/// <summary>The rules of the list of legislators: imports say what is public, and staff's corrections outlast them.</summary>
public sealed class LegislatureDecider : IDecider<LegislatureView, LegislatureCommand, LegislatureEvent>
{
    /// <summary>Several sessions' legislators, all committees, or all cities.</summary>
    public const int MaxRows = 1_000;

    /// <summary>A name, an address or a telephone number.</summary>
    public const int MaxTextLength = 200;

    /// <summary>A large district has four offices.</summary>
    public const int MaxOfficesLength = 1_000;

    private static readonly Decision<LegislatureEvent> Unchanged = Decision<LegislatureEvent>.Accept();

    public static LegislatureView Initial => LegislatureView.Empty;

    public static Decision<LegislatureEvent> Decide(LegislatureView state, LegislatureCommand command, DecisionContext context)
    {
        if (Validate(command, context.Actor) is { } refusal)
            return refusal;
        if (context.To != LegislatureId.California.Stream)
            return LegislatorRefusals.OtherLegislature;
        return command switch
        {
            LegislatureCommand.Observe c => Observe(state, c),
            LegislatureCommand.ImportDetails c => ImportDetails(state, c, California.Day(context.Time)),
            LegislatureCommand.CheckCommittee c => CheckCommittee(state, c),
            LegislatureCommand.CorrectContact c => CorrectContact(state, c),
            LegislatureCommand.CorrectSeat c => CorrectSeat(state, c),
            LegislatureCommand.LinkName c => LinkName(state, c),
            LegislatureCommand.MoveTerm c => MoveTerm(state, c),
            LegislatureCommand.SetDistricts c => SetDistricts(state, c),
        };
    }

    public static LegislatureView Fold(LegislatureView state, Recorded<LegislatureEvent> recorded) => LegislatureView.Fold(state, recorded);

    public static Fact? GetFact(LegislatureView state) => new LegislatureFact(state);

    public static bool IsSession(string years) => years.Length == 8 && years.All(char.IsAsciiDigit);

    private static Refusal? Validate(LegislatureCommand command, Actor actor) => (command, actor) switch
    {
        (LegislatureCommand.Observe, _) => LegislatorRights.Observe.Validate(Relations.Of(actor)),
        (LegislatureCommand.SetDistricts { Cities: [{ } only] }, Actor.Person by) =>
            LegislatorRights.SetDistricts.Validate(by.Profile.To(only.City)),
        (LegislatureCommand.SetDistricts, _) => LegislatorRights.SetDistricts.Validate(Relations.Of(actor)),
        _ => LegislatorRights.Edit.Validate(Relations.Of(actor)),
    };

    private static Decision<LegislatureEvent> Observe(LegislatureView state, LegislatureCommand.Observe c)
    {
        if (!AreRows(c.Seats) || c.Seats.Any(seat => !IsSession(seat.Years) || !seat.District.Exists))
            return LegislatorRefusals.BadList;
        return Decision<LegislatureEvent>.Accept(Succession.Changes(state, c.Seats));
    }

    private static Decision<LegislatureEvent> ImportDetails(LegislatureView state, LegislatureCommand.ImportDetails c, DateOnly today)
    {
        var known = state.Lookup();
        if (!AreRows(c.Contacts) || !AreRows(c.Committees) || !c.Committees.All(IsCommittee))
            return LegislatorRefusals.BadList;
        if (c.Unmatched is { } listed && (!AreRows(listed) || !listed.All(IsPerson)))
            return LegislatorRefusals.BadList;
        if (c.Contacts.Any(one => known.Find(one.Legislator) is null))
            return LegislatorRefusals.NoSuchLegislator;
        if (c.Contacts.Any(one => !Fits(one.Contact) || one.OpenStatesId.Length > MaxTextLength))
            return LegislatorRefusals.TooLong;

        var events = ImmutableArray.CreateBuilder<LegislatureEvent>();
        ImmutableArray<ImportedContact> changed =
        [
            .. from one in c.Contacts.Select(one => one with { Contact = one.Contact.Cleaned() })
               let person = known.Find(one.Legislator)!
               where (person.OpenStatesId, person.Imported) != (one.OpenStatesId, one.Contact)
               select one,
        ];
        if (!changed.IsEmpty)
            events.Add(new LegislatureEvent.ContactsImported(changed));
        var unmatched = c.Unmatched?.Select(one => one with { Contact = one.Contact.Cleaned() }).ToImmutableArray() ?? state.Unmatched;
        if (!unmatched.SequenceEqual(state.Unmatched))
            events.Add(new LegislatureEvent.UnmatchedListed(unmatched));
        var dating = new CommitteeDating(state, known.LatestSession, today);
        var all = c.Committees.Select(one => dating.Date(one, c.CurrentHouses ?? []))
            .Concat(c.HasAllCommittees ? [] : state.ImportedCommittees)
            .DistinctBy(one => one.Key, StringComparer.Ordinal);
        if (!c.Committees.IsEmpty)
            events.Add(new LegislatureEvent.CommitteesImported([.. all.Take(MaxRows)]) { IsDated = true });
        return Decision<LegislatureEvent>.Accept(events.ToImmutable());
    }

    private static Decision<LegislatureEvent> CheckCommittee(LegislatureView state, LegislatureCommand.CheckCommittee c)
    {
        var known = state.Lookup();
        if (known.LatestSession is not { } years || known.Committee(c.Chamber, c.Committee) is not { Members.IsEmpty: false } roster)
            return LegislatorRefusals.NoMembers;
        if (roster.IsConfirmedFor(years) == c.IsConfirmed)
            return Unchanged;
        if (c.Shown != roster.InWords())
            return LegislatorRefusals.MembersChanged;
        return new LegislatureEvent.CommitteeChecked(new(roster.Key, years, c.IsConfirmed));
    }

    private static Decision<LegislatureEvent> CorrectContact(LegislatureView state, LegislatureCommand.CorrectContact c)
    {
        var contact = c.Corrections.Cleaned();
        if (state.Lookup().Find(c.Legislator) is not { } person)
            return LegislatorRefusals.NoSuchLegislator;
        if (!Fits(contact))
            return LegislatorRefusals.TooLong;
        if (new[] { contact.CapitolPhone, contact.DistrictPhone }.Any(phone => phone.Length > 0 && Contact.Digits(phone) is null))
            return LegislatorRefusals.BadPhone;
        return contact == person.Corrections ? Unchanged : new LegislatureEvent.ContactCorrected(c.Legislator, contact);
    }

    private static Decision<LegislatureEvent> CorrectSeat(LegislatureView state, LegislatureCommand.CorrectSeat c)
    {
        var seat = c.Seat with { Committee = PlainText.Line(c.Seat.Committee), Years = null };
        var same = state.SeatCorrections.FirstOrDefault(other => other with { Years = null } == seat);
        var saved = state.Lookup().Committee(seat.Chamber, seat.Committee)?.CorrectedRoleOf(seat.Legislator) ?? "";
        if (Edits.WouldOverwrite(c.Replaces, saved, c.IsRemoved ? "" : seat.Role.ToString()))
            return LegislatorRefusals.SeatChanged;
        if (c.IsRemoved)
            return same is not null ? new LegislatureEvent.SeatCorrected(seat, IsRemoved: true) : Unchanged;
        if (state.Lookup().Find(seat.Legislator) is not { } person)
            return LegislatorRefusals.NoSuchLegislator;
        var terms = seat.Role == CommitteeRole.NotAMember ? person.Terms : [person.Latest];
        if (!terms.Any(term => term.District.Chamber == seat.Chamber))
            return LegislatorRefusals.OtherHouse;
        if (!PlainText.Fits(seat.Committee, MaxTextLength) || !Enum.IsDefined(seat.Role))
            return LegislatorRefusals.BadCommittee;
        return same?.Years == state.Lookup().LatestSession ? Unchanged : new LegislatureEvent.SeatCorrected(seat, IsRemoved: false);
    }

    private static Decision<LegislatureEvent> LinkName(LegislatureView state, LegislatureCommand.LinkName c)
    {
        if (c.IsRemoved)
            return state.Links.Contains(c.Link) ? new LegislatureEvent.NameLinked(c.Link, IsRemoved: true) : Unchanged;
        if (state.Lookup().Find(c.Link.Legislator) is not { } person)
            return LegislatorRefusals.NoSuchLegislator;
        if (!person.Terms.Any(term => (term.Years, term.District.Chamber) == (c.Link.Years, c.Link.Chamber)))
            return LegislatorRefusals.OtherHouse;
        if (!PlainText.Fits(c.Link.Name, MaxTextLength))
            return LegislatorRefusals.TooLong;
        if (state.Links.Contains(c.Link))
            return Unchanged;
        // A link to someone whom staff have since joined to another legislator links nobody.
        if (state.Links.Any(link => c.Link.Replaces(link) && state.Lookup().Find(link.Legislator) is not null))
            return LegislatorRefusals.LinkedMeanwhile;
        return new LegislatureEvent.NameLinked(c.Link, IsRemoved: false);
    }

    private static Decision<LegislatureEvent> MoveTerm(LegislatureView state, LegislatureCommand.MoveTerm c)
    {
        var known = state.Lookup();
        var from = known.Find(c.From);
        if (from?.Terms.FirstOrDefault(one => (one.Years, one.District) == (c.Years, c.District)) is not { } term)
            return LegislatorRefusals.NoSuchLegislator;
        if (c.To is not { } to)
            return from.Terms.Length == 1 ? Unchanged : new LegislatureEvent.TermMoved(c.From, term, Succession.NextId(state));
        if (known.Find(to) is not { } other)
            return LegislatorRefusals.NoSuchLegislator;
        if (to == c.From)
            return Unchanged;
        if (term.IsSitting && other.Terms.Any(held => held.IsSitting && held.Years == term.Years))
            return LegislatorRefusals.TwoSeats;
        return new LegislatureEvent.TermMoved(c.From, term, to);
    }

    private static Decision<LegislatureEvent> SetDistricts(LegislatureView state, LegislatureCommand.SetDistricts c)
    {
        if (!AreRows(c.Cities) || c.Cities.Any(city => !new LocalBody(city.City, LocalBody.Council).IsAcceptable))
            return LegislatorRefusals.BadList;
        if (c.Cities.Any(city => city.Assembly.IsDefaultOrEmpty || city.Senate.IsDefaultOrEmpty || city.All().Any(one => !one.Exists)))
            return LegislatorRefusals.BadDistricts;
        ImmutableArray<CityDistricts> changed =
        [
            .. from city in c.Cities.DistinctBy(city => city.City)
               let sorted = new CityDistricts(city.City, [.. city.Assembly.Distinct().Order()], [.. city.Senate.Distinct().Order()])
               where !sorted.HasSame(state.Lookup().DistrictsOf(city.City))
               select sorted,
        ];
        return changed.IsEmpty ? Unchanged : new LegislatureEvent.DistrictsSet(changed);
    }

    private static bool AreRows<T>(ImmutableArray<T> rows) => !rows.IsDefault && rows.Length <= MaxRows && rows.All(row => row is not null);

    private static bool IsCommittee(LegislativeCommittee committee) =>
        Enum.IsDefined(committee.Chamber) && PlainText.Fits(committee.Name, MaxTextLength) && AreRows(committee.Members)
        && committee.Members.Length <= District.SeatsIn(committee.Chamber)
        && committee.Members.All(member => member.Name.Length <= MaxTextLength && Enum.IsDefined(member.Role));

    private static bool IsPerson(UnmatchedLegislator one) => one.District.Exists && Fits(one.Contact)
        && new[] { one.Name, one.Surname, one.OpenStatesId }.All(text => text.Length <= MaxTextLength);

    private static bool Fits(Contact contact) => contact.OtherOffices.Length <= MaxOfficesLength
        && new[] { contact.CapitolPhone, contact.CapitolAddress, contact.DistrictPhone, contact.DistrictAddress, contact.Email }
            .All(text => text.Length <= MaxTextLength);
}
