-- The Legislature's moment of what is known of a bill; the fingerprint of what it was told last has a better place below.
alter table bills add column as_of text not null default '';
alter table bills drop column fingerprint;

-- What imports have seen already, so that they neither read nor tell it again: of a bill (its id) the fingerprint of what it was told last,
-- of a print's words (the version's id) a mark of their file and the hash that they are kept under. Made again by the next import.
create table extract_marks (
    name text primary key,
    mark text not null,
    text text
) strict, without rowid;
