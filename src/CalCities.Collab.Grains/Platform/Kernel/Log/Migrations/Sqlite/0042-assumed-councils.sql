-- Whether a council's size is only assumed.
alter table cities_list add column council_assumed integer not null default 0;
