-- Who sits in which seat of a meeting, and that seat's last ballot.
create table inbox_roll (
    meeting text not null,
    seat text not null,
    member text not null,
    vote integer not null,
    primary key (meeting, seat)
) strict, without rowid;

-- Who debated, voted or wrote on a bill.
create table inbox_parts (
    bill text not null,
    member text not null,
    primary key (bill, member)
) strict, without rowid;

-- How often a meeting was moved, renamed or cancelled, and when last: calendars that have it already take the later word.
alter table meetings_list add column changes integer not null default 0;
alter table meetings_list add column changed integer not null default 0;
