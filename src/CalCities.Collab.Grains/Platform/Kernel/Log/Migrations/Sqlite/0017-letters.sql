-- Cities' letters on measures. Stage as in LetterProgress; sent_on (yyyy-mm-dd) and sent_by are empty until it is sent.
create table letters_list (
    city text not null,
    bill text not null,
    letter integer not null,
    number text not null,
    position integer not null,
    own integer not null,
    to_kind integer not null,
    to_name text not null,
    stage integer not null,
    sent_on text not null,
    sent_by text not null,
    primary key (city, bill, letter)
) strict, without rowid;
create index letters_by_bill on letters_list (bill, stage);

-- Measures for which staff have written a sample letter, and the position that it speaks for.
create table letter_samples (
    bill text primary key,
    number text not null,
    position integer not null
) strict, without rowid;
