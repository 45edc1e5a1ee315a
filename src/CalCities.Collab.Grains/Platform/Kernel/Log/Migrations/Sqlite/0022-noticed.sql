-- The latest start that the last agenda posted in time, or one after it, named; null without one. The meeting is noticed for that start and any later one.
alter table meetings_list add column noticed integer;
alter table meetings_list drop column in_time;
