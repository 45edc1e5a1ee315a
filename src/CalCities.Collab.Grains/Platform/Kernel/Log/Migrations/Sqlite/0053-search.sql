-- What search finds. An id begins with the passage's shelf; see SearchShelf.
create table search_passages (
    id integer primary key,
    stream text not null,
    part text not null,
    audience text not null,
    address text not null,
    bill text,
    field integer not null,
    day integer,
    title text not null,
    byline text not null,
    body text not null
) strict;
create index search_passages_by_part on search_passages (stream, part);

-- The analyzer's words of each passage, under the same id. FTS5 only divides them at spaces.
create virtual table search_terms using fts5 (terms, tokenize = 'ascii', content = '', contentless_delete = 1);
create trigger search_terms_go_with_their_passage after delete on search_passages
begin
    delete from search_terms where rowid = old.id;
end;

-- The audiences that passages have, so that a search can work out which of them its reader belongs to.
create table search_audiences (
    kind integer not null,
    audience text not null,
    primary key (kind, audience)
) strict, without rowid;

-- Words to correct a misspelling to. They come only from what every member may read.
create table search_vocabulary (
    word text primary key
) strict, without rowid;

-- The position in the log at which a bill's words last changed.
create table search_bills_indexed (
    id integer primary key check (id = 1),
    position integer not null
) strict;

-- The league's position in force and its priority, for bills that have either.
create table positions_list (
    bill text primary key,
    position integer,
    tier integer
) strict, without rowid;
