-- Rulemaking and cover are empty where there is none. Has_ended: its moderator ended it, and ends is when.
alter table briefings add column rulemaking text not null default '';
alter table briefings add column cover text not null default '';
alter table briefings add column has_ended integer not null default 0;

-- Whose certificate each number is.
create table briefing_certificates (
    briefing {key} not null,
    attendee {key} not null,
    number {key} not null,
    primary key (briefing, attendee)
) {strict, without rowid};
create index briefing_certificates_by_number on briefing_certificates (number);
