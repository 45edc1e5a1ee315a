-- How committees of the Legislature take letters, as staff have set it: counts as in LetterCount, hour in minutes since midnight, lists as in ListedWords.
create table letter_rules (
    code text collate "C" primary key,
    counts integer not null,
    number integer not null,
    hour integer not null,
    lists integer not null,
    page text not null,
    year integer not null
);

-- What cities ask in their letters on a bill, by the name of the position; letter 0 is the city's own position.
create table inbox_letters (
    letters text collate "C" not null,
    letter integer not null,
    position text not null,
    primary key (letters, letter)
);

-- The letter by which someone took part.
alter table inbox_parts add column letters text collate "C";
alter table inbox_parts add column letter integer;
