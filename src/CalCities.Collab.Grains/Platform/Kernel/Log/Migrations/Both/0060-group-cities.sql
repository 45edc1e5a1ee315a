-- How many cities a group lists, as the Coastal Cities Group does.
alter table groups_list add column cities {long} not null default 0;
