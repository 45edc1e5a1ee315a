-- What search finds. An id begins with the passage's shelf; see SearchShelf. Terms holds the analyzer's words.
create table search_passages (
    id bigint primary key,
    stream text collate "C" not null,
    part text collate "C" not null,
    audience text collate "C" not null,
    address text not null,
    bill text collate "C",
    field integer not null,
    day integer,
    title text not null,
    byline text not null,
    body text not null,
    terms tsvector not null
) partition by range (id);

-- Each large shelf is a partition, so that the planner knows how common a word is there.
create table search_bill_headings partition of search_passages for values from (0) to (1::bigint << 58);
create table search_bill_digests partition of search_passages for values from (1::bigint << 58) to (2::bigint << 58);
create table search_bill_texts partition of search_passages for values from (2::bigint << 58) to (3::bigint << 58);
create table search_posts partition of search_passages for values from (5::bigint << 58) to (6::bigint << 58);
create table search_others partition of search_passages default;
-- Phrases are checked against the stored words, which is faster where they are not compressed.
alter table search_bill_texts alter column terms set storage external;
create index search_passages_by_part on search_passages (stream, part);
create index search_passages_by_terms on search_passages using gin (terms) with (gin_pending_list_limit = 512);

-- The audiences that passages have, so that a search can work out which of them its reader belongs to.
create table search_audiences (
    kind integer not null,
    audience text collate "C" not null,
    primary key (kind, audience)
);

-- Words to correct a misspelling to. They come only from what every member may read.
create table search_vocabulary (
    word text collate "C" primary key
);

-- The position in the log at which a bill's words last changed.
create table search_bills_indexed (
    id integer primary key check (id = 1),
    position bigint not null
);

-- The league's position in force and its priority, for bills that have either.
create table positions_list (
    bill text collate "C" primary key,
    position integer,
    tier integer
);
