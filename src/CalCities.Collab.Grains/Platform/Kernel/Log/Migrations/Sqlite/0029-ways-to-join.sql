-- How one joins from elsewhere, for calendars.
alter table meetings_list add column video text not null default '';
alter table meetings_list add column telephone text not null default '';
