-- planned: a meeting's scheduled start. Its starts is the call to order where that was on another day.
-- proposed: how many corrections to its record wait for a second officer.
alter table meetings_list add column planned {long} not null default 0;
alter table meetings_list add column proposed integer not null default 0;
