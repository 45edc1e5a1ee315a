-- Rounds of applications. Plan: JSON as it was opened; last_day: the deadline now, in days since January 1 of the year 1.
create table rounds (
    id text collate "C" primary key,
    plan text not null,
    last_day integer not null,
    finished integer not null
);

-- Who has applied, and on whose desk it waits: null once it has an answer.
create table round_applicants (
    round text collate "C" not null,
    member text collate "C" not null,
    desk text collate "C",
    primary key (member, round)
);
