-- Texts of the public pages. Head: all but the body, as JSON. Times: milliseconds since 1970.
create table articles (
    id text collate "C" primary key,
    kind integer not null,
    is_public integer not null,
    published bigint not null,
    changed bigint not null,
    head text not null,
    body text not null
);

-- The pictures that public articles show.
create table article_pictures (
    hash text collate "C" not null,
    article text collate "C" not null,
    primary key (hash, article)
);
