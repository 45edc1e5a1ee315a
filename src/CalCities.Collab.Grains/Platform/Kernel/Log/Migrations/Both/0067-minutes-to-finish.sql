-- 1 while minutes that were approved as corrected wait for the clerk's corrections.
alter table meetings_list add column awaits_corrections integer not null default 0;
