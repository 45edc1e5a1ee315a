-- Replaced: a later notice took its place. Wrong: its claim was corrected or withdrawn.
alter table inbox_notices add column claim text;
alter table inbox_notices add column replaced integer not null default 0;
alter table inbox_notices add column wrong integer not null default 0;

-- A withdrawal is a copy of its source, the notice that it takes back. A restored notice is a copy of its withdrawal.
alter table inbox_notices add column withdrawal integer not null default 0;
alter table inbox_notices add column source_position {long};
alter table inbox_notices add column source_number integer;

-- Whether the member had an earlier notice of the same matter, and whether this one is called its correction.
alter table inbox add column replaces integer not null default 0;
alter table inbox add column corrects integer not null default 0;

-- Which notices with a claim went out by email or push. The log doesn't say, so a rebuild leaves this table alone.
create table sent_notices (
    member {key} not null,
    channel {key} not null,
    position {long} not null,
    item integer not null,
    at {long} not null,
    primary key (member, channel, position, item)
) {strict, without rowid};
create index sent_notices_by_time on sent_notices (at);
