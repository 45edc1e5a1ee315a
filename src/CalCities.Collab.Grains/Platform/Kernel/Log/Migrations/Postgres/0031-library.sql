-- Editions of the library's documents. Head and chapters: JSON.
create table editions (
    document text collate "C" not null,
    number integer not null,
    head text not null,
    chapters text not null,
    primary key (document, number)
);
