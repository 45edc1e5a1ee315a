-- Texts of the public pages. Head: all but the body, as JSON. Times: milliseconds since 1970.
create table articles (
    id text primary key,
    kind integer not null,
    is_public integer not null,
    published integer not null,
    changed integer not null,
    head text not null,
    body text not null
) strict;

-- The pictures that public articles show.
create table article_pictures (
    hash text not null,
    article text not null,
    primary key (hash, article)
) strict;
