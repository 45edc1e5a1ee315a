-- What was reported from the room and not taken back, by the entry's number; at: milliseconds since 1970.
create table hearing_reports (
    hearing text collate "C" not null,
    entry integer not null,
    bill text collate "C" not null,
    at bigint not null,
    primary key (hearing, entry)
);
alter table hearing_bills drop column heard;
