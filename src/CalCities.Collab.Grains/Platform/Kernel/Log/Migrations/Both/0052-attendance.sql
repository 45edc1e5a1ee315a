-- Each term of a group, by the log position at which it began.
create table attendance_terms (
    group_slug {key} not null,
    begun {long} not null,
    name text not null,
    primary key (group_slug, begun)
) {strict, without rowid};

-- Meetings that have adjourned. Term is the "begun" of the term in which the roll was opened, or 0 before the group's first term.
create table attendance_meetings (
    meeting {key} primary key,
    group_slug {key} not null,
    term {long} not null
) {strict, without rowid};
create index attendance_meetings_by_term on attendance_meetings (group_slug, term);

-- How each of those meetings counts for each seat holder on its roll, as in Turnout.
create table attendance_seats (
    meeting {key} not null,
    member {key} not null,
    turnout {long} not null,
    primary key (meeting, member)
) {strict, without rowid};
