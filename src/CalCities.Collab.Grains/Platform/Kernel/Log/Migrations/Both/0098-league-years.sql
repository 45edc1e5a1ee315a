-- Which city a member was of, from one instant until another. The first row begins at 0, and the present one never ends.
create table year_homes (
    member {key} not null,
    position {long} not null,
    city {key} not null,
    since {long} not null,
    until {long} not null,
    primary key (member, position)
) {strict, without rowid};

-- Who held which seat, in the same way.
create table year_seats (
    group_slug {key} not null,
    member {key} not null,
    position {long} not null,
    role {long} not null,
    since {long} not null,
    until {long} not null,
    primary key (group_slug, member, position)
) {strict, without rowid};

-- Each post, with the city that its author was of. Removed: withdrawn or hidden.
create table year_posts (
    thread {key} not null,
    post {key} not null,
    year {long} not null,
    city {key} not null,
    removed {long} not null default 0,
    withheld {long} not null default 0,
    primary key (thread, post)
) {strict, without rowid};
create index year_posts_by_city on year_posts (year, city);

-- Every group that a thread has been in.
create table year_thread_groups (
    thread {key} not null,
    group_slug {key} not null,
    primary key (thread, group_slug)
) {strict, without rowid};

-- The threads, positions and elections that may have something for a year's archive.
create table year_streams (year {long} not null, stream {key} not null, primary key (year, stream)) {strict, without rowid};
