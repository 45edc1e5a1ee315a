-- Who sits in which seat of a meeting, and that seat's last ballot.
create table inbox_roll (
    meeting text collate "C" not null,
    seat text collate "C" not null,
    member text collate "C" not null,
    vote integer not null,
    primary key (meeting, seat)
);

-- Who debated, voted or wrote on a bill.
create table inbox_parts (
    bill text collate "C" not null,
    member text collate "C" not null,
    primary key (bill, member)
);

-- How often a meeting was moved, renamed or cancelled, and when last: calendars that have it already take the later word.
alter table meetings_list add column changes integer not null default 0;
alter table meetings_list add column changed bigint not null default 0;
