-- Briefings as lists show them. Times: milliseconds since 1970.
create table briefings (
    id text primary key,
    title text not null,
    bill text not null,
    starts integer not null,
    ends integer not null,
    called_off integer not null
) strict;

create table briefing_people (
    briefing text not null,
    attendee text not null,
    booking integer not null,
    primary key (briefing, attendee)
) strict;
create index briefing_people_of on briefing_people (attendee);

-- Who is owed an email for which event.
create table briefing_notices (
    position integer not null,
    attendee text not null,
    briefing text not null,
    news integer not null,
    at integer not null,
    primary key (position, attendee)
) strict;
