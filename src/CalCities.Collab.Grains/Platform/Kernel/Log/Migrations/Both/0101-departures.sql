alter table members_list add column has_left integer not null default 0;

-- The rosters that groups' next terms begin with.
create table next_seats_list (member {key} not null, group_slug {key} not null, primary key (member, group_slug)) {strict, without rowid};
