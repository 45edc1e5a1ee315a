-- Who is told of which event, one row a member and event (item tells several things of one event apart); news as in InboxNews.
create table inbox (
    position bigint not null,
    item integer not null,
    member text collate "C" not null,
    news integer not null,
    primary key (position, item, member)
);
create index inbox_of on inbox (member, position);

-- What is told: words once for all whom it is told. Times are milliseconds since 1970; removed: a post that was hidden or withdrawn, a vote that was voided.
create table inbox_events (
    position bigint not null,
    item integer not null,
    subject text collate "C" not null,
    by_name text not null,
    words text not null,
    part text collate "C",
    version bigint not null,
    at bigint not null,
    removed integer not null default 0,
    primary key (position, item)
);
create index inbox_events_by_part on inbox_events (part, subject) where part is not null;

-- What entries are about. Readers as in Readers for a thread; starts of a meeting.
create table inbox_subjects (
    subject text collate "C" primary key,
    title text not null,
    detail text not null,
    group_slug text collate "C",
    bill text collate "C",
    readers integer,
    starts bigint
);

create table inbox_follows (
    subject text collate "C" not null,
    member text collate "C" not null,
    primary key (subject, member)
);

create table inbox_seats (
    group_slug text collate "C" not null,
    member text collate "C" not null,
    muted integer not null default 0,
    seated integer not null default 0,
    primary key (group_slug, member)
);

-- Who wrote what, for replies.
create table inbox_posts (
    post text collate "C" not null,
    thread text collate "C" not null,
    author text collate "C" not null,
    by_name text not null,
    primary key (post, thread)
);

-- Changes of bills that have been told, by their key.
create table inbox_told (
    bill text collate "C" not null,
    news text collate "C" not null,
    primary key (bill, news)
);

-- Items, motions and votes of meetings, as far as a result names them.
create table inbox_motions (
    meeting text collate "C" not null,
    motion integer not null,
    item integer,
    covers integer not null,
    primary key (meeting, motion)
);

create table inbox_items (
    meeting text collate "C" not null,
    item integer not null,
    title text not null,
    primary key (meeting, item)
);

create table inbox_votes (
    meeting text collate "C" not null,
    vote integer not null,
    motion integer not null,
    primary key (meeting, vote)
);
