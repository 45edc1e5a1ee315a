-- The inbox is rebuilt from the log.
drop table inbox;
drop table inbox_events;
drop table inbox_subjects;
drop table inbox_follows;
drop table inbox_seats;
drop table inbox_posts;
drop table inbox_told;
drop table inbox_motions;
drop table inbox_items;
drop table inbox_votes;
drop table inbox_roll;
drop table inbox_recused;
drop table inbox_parts;
drop table inbox_letters;
delete from checkpoints where name = 'index:inbox';

-- Each notice once, for all who get it. Number counts an event's notices, and path is the subject followed by the notice's key.
-- Times are milliseconds since 1970.
create table inbox_notices (
    position {long} not null,
    number integer not null,
    type text not null,
    subject text not null,
    path {key} not null,
    read_key {key} not null,
    title text not null,
    sentence text not null,
    excerpt text not null,
    address text not null,
    group_slug text,
    group_only integer not null,
    due {long},
    version {long} not null,
    at {long} not null,
    retracted integer not null default 0,
    primary key (position, number)
) {strict};
create index inbox_notices_by_path on inbox_notices (path);
create index inbox_notices_by_read_key on inbox_notices (read_key, position);

-- Who got which notice, by its number. Fallback takes its place if it is retracted from this member; -1 is none.
create table inbox (
    position {long} not null,
    member {key} not null,
    item integer not null,
    notice integer not null,
    fallback integer not null default -1,
    primary key (position, member, item)
) {strict, without rowid};
create index inbox_by_member on inbox (member, position);

-- A member's read keys with their newest position, so that the inbox is paged by entries and a busy thread takes one place.
create table inbox_entries (
    member {key} not null,
    read_key {key} not null,
    kind integer not null,
    position {long} not null,
    primary key (member, read_key)
) {strict, without rowid};
create index inbox_entries_by_position on inbox_entries (member, position);

-- Member is a member's id, or the path of a linked audience.
create table inbox_audiences (
    path {key} not null,
    member {key} not null,
    primary key (path, member)
) {strict, without rowid};
create index inbox_audiences_by_member on inbox_audiences (member, path);

-- Keys that were told once, and the last state told of each topic.
create table inbox_told (
    path {key} not null,
    scope {key} not null,
    state text not null,
    primary key (path, scope)
) {strict, without rowid};
