-- Who is told of which event, one row a member and event (item tells several things of one event apart); news as in InboxNews.
create table inbox (
    position integer not null,
    item integer not null,
    member text not null,
    news integer not null,
    primary key (position, item, member)
) strict, without rowid;
create index inbox_of on inbox (member, position);

-- What is told: words once for all whom it is told. Times are milliseconds since 1970; removed: a post that was hidden or withdrawn, a vote that was voided.
create table inbox_events (
    position integer not null,
    item integer not null,
    subject text not null,
    by_name text not null,
    words text not null,
    part text,
    version integer not null,
    at integer not null,
    removed integer not null default 0,
    primary key (position, item)
) strict, without rowid;
create index inbox_events_by_part on inbox_events (part, subject) where part is not null;

-- What entries are about. Readers as in Readers for a thread; starts of a meeting.
create table inbox_subjects (
    subject text primary key,
    title text not null,
    detail text not null,
    group_slug text,
    bill text,
    readers integer,
    starts integer
) strict, without rowid;

create table inbox_follows (
    subject text not null,
    member text not null,
    primary key (subject, member)
) strict, without rowid;

create table inbox_seats (
    group_slug text not null,
    member text not null,
    muted integer not null default 0,
    seated integer not null default 0,
    primary key (group_slug, member)
) strict, without rowid;

-- Who wrote what, for replies.
create table inbox_posts (
    post text not null,
    thread text not null,
    author text not null,
    by_name text not null,
    primary key (post, thread)
) strict, without rowid;

-- Changes of bills that have been told, by their key.
create table inbox_told (
    bill text not null,
    news text not null,
    primary key (bill, news)
) strict, without rowid;

-- Items, motions and votes of meetings, as far as a result names them.
create table inbox_motions (
    meeting text not null,
    motion integer not null,
    item integer,
    covers integer not null,
    primary key (meeting, motion)
) strict, without rowid;

create table inbox_items (
    meeting text not null,
    item integer not null,
    title text not null,
    primary key (meeting, item)
) strict, without rowid;

create table inbox_votes (
    meeting text not null,
    vote integer not null,
    motion integer not null,
    primary key (meeting, vote)
) strict, without rowid;
