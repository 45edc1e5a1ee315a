-- Each upload that an event has named, once for each place (a stream) that has had it. The name is empty once the file is erased.
create table uploads (
    kind {key} not null,
    hash {key} not null,
    place {key} not null,
    name text not null,
    at {long} not null,
    primary key (kind, hash, place)
) {strict, without rowid};

create index uploads_by_place on uploads (place);

-- The uploads that the file store hands to nobody. Erased is 0 while a request waits for its second person, and then 1.
create table taken_down_files (
    kind {key} not null,
    hash {key} not null,
    erased {long} not null,
    at {long} not null,
    primary key (kind, hash)
) {strict, without rowid};
