-- Who presides over a group, and so hears of applications on its desk.
alter table inbox_seats add column presides integer not null default 0;
