-- Briefings as lists show them. Times: milliseconds since 1970.
create table briefings (
    id text collate "C" primary key,
    title text not null,
    bill text collate "C" not null,
    starts bigint not null,
    ends bigint not null,
    called_off integer not null
);

create table briefing_people (
    briefing text collate "C" not null,
    attendee text collate "C" not null,
    booking integer not null,
    primary key (briefing, attendee)
);
create index briefing_people_of on briefing_people (attendee);

-- Who is owed an email for which event.
create table briefing_notices (
    position bigint not null,
    attendee text collate "C" not null,
    briefing text collate "C" not null,
    news integer not null,
    at bigint not null,
    primary key (position, attendee)
);
