-- Until when what is told can be acted on, in milliseconds since 1970.
alter table inbox_events add column due integer;

-- Whether who is on the roll is in the room: 1 or 0.
alter table inbox_roll add column here integer not null default 0;

-- Who takes no part in an item.
create table inbox_recused (
    meeting text not null,
    item integer not null,
    member text not null,
    primary key (meeting, item, member)
) strict, without rowid;
