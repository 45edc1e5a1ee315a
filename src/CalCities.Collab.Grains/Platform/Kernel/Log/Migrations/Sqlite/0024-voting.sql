-- A vote is open: 1 or 0.
alter table meetings_list add column voting integer not null default 0;
