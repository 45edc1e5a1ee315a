-- What lists need of an article: the hash of its first picture, and as day numbers the issue that staff chose for it and its last day
-- as the lead story. Empty or 0 where it has none.
alter table articles add column picture text not null default '';
alter table articles add column issue {long} not null default 0;
alter table articles add column leads_until {long} not null default 0;
