-- The library's paragraphs that anything said of a bill's position has cited.
create table library_citations (
    document {key} not null,
    address {key} not null,
    bill {key} not null,
    primary key (document, address, bill)
) {strict, without rowid};
