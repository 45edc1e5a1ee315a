-- What was reported from the room and not taken back, by the entry's number; at: milliseconds since 1970.
create table hearing_reports (
    hearing text not null,
    entry integer not null,
    bill text not null,
    at integer not null,
    primary key (hearing, entry)
) strict, without rowid;
alter table hearing_bills drop column heard;
