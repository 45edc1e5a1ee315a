-- Hearings of the Legislature, as lists show them. Clock and staff_clock: minutes since midnight by the Legislature's and by staff's words, -1 where words name no hour;
-- times are milliseconds since 1970; letters_due: where the committee's rule doesn't hold; heard: when the last word came from the room; version: the stream's.
create table hearings_list (
    id text collate "C" primary key,
    day text collate "C" not null,
    code text collate "C" not null,
    name text not null default '',
    clock integer,
    staff_clock integer,
    room text not null default '',
    cancelled integer not null default 0,
    letters_due bigint,
    heard bigint,
    version bigint not null
);
create index hearings_by_day on hearings_list (day);

-- Standing as in HearingStanding; listed: whether the Legislature's table has it there.
create table hearing_bills (
    hearing text collate "C" not null,
    bill text collate "C" not null,
    number text not null,
    item integer,
    standing integer not null,
    moved_to text,
    listed integer not null,
    primary key (hearing, bill)
);
create index hearing_bills_by_bill on hearing_bills (bill);

-- Bills that matter to someone here: the league has said something of them, or a member follows them.
create table hearing_minded (
    bill text collate "C" not null,
    by text collate "C" not null,
    primary key (bill, by)
);

-- What was told last under this key: a hearing is set, is off, is set again.
alter table inbox_told add column state text not null default '';
