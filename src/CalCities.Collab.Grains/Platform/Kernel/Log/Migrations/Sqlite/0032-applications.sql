-- Rounds of applications. Plan: JSON as it was opened; last_day: the deadline now, in days since January 1 of the year 1.
create table rounds (
    id text primary key,
    plan text not null,
    last_day integer not null,
    finished integer not null
) strict;

-- Who has applied, and on whose desk it waits: null once it has an answer.
create table round_applicants (
    round text not null,
    member text not null,
    desk text,
    primary key (member, round)
) strict;
