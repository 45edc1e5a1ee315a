-- Stored files, each once per kind. The hash is the SHA-256 of the content, in hexadecimal, and null until the last piece is written.
-- Expires is in milliseconds since 1970: the file is removed after that unless an event names it. Null means that it stays.
-- The table texts keeps the files of earlier releases and gets no new rows.
create table files (
    id {key} primary key,
    kind {key} not null,
    hash {key},
    length {long} not null,
    expires {long},
    unique (kind, hash)
) {strict};

create index files_by_expiry on files (expires) where expires is not null;

-- Numbered from 0. Length is that of the content; a body that is shorter is compressed with gzip.
-- No foreign key: a file's row goes first, and then its pieces, one transaction each.
create table file_pieces (
    file {key} not null,
    number {long} not null,
    length {long} not null,
    body {bytes} not null,
    primary key (file, number)
) {strict};
